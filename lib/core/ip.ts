const BYTE = '(25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)';
export const IPV4 = `(${BYTE}\\.){3}${BYTE}`;

// The grammar of RFC 3986, section 3.2.2: the more groups before `::`, the fewer after it.
const GROUP = '[\\da-fA-F]{1,4}';
const LAST_TWO = `(${GROUP}:${GROUP}|${IPV4})`;
const upTo = (groups: number) => (groups > 0 ? `((${GROUP}:){0,${groups - 1}}${GROUP})?` : '');
const SHORTENED = [0, 1, 2, 3, 4, 5].map((before) => `${upTo(before)}::(${GROUP}:){${5 - before}}`);
const FIRST_SIX = `((${GROUP}:){6}|${SHORTENED.join('|')})`;
export const IPV6 = `(${FIRST_SIX}${LAST_TWO}|${upTo(6)}::${GROUP}|${upTo(7)}::)`;

/**
 * Returns an IP address's version, or 0 for any other text. Like Node's `isIP`, which browsers
 * lack, but rejects zone IDs such as `%eth0`, as Kubernetes does.
 */
export function isIP(text: string): 0 | 4 | 6 {
  if (new RegExp(`^${IPV4}$`).test(text)) return 4;
  return new RegExp(`^${IPV6}$`).test(text) ? 6 : 0;
}

/** The bits that all addresses in a valid CIDR range share, after the IP version: `4:00001010`. */
export function networkPrefix(cidr: string): string {
  const [address, length] = cidr.split('/');
  const version = isIP(address);
  const bits =
    version === 4
      ? address.split('.').map((part) => Number(part).toString(2).padStart(8, '0'))
      : splitGroups(address).map((group) =>
          Number.parseInt(group, 16).toString(2).padStart(16, '0'),
        );
  return `${version}:${bits.join('').slice(0, Number(length))}`;
}

/** The eight groups of an IPv6 address. `URL` converts an embedded IPv4 address to two groups. */
function splitGroups(address: string): string[] {
  const halves = new URL(`http://[${address}]`).hostname.split('::');
  const [head = [], tail = []] = halves.map((half) => half.match(/\w+/g) ?? []);
  return [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail];
}
