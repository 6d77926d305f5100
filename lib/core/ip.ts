// IP addresses as patterns, so that the JSON schemas and the Helm chart can check them too.

/** A number from 0 to 255, without leading zeros. */
const BYTE = '(25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)';
/** `192.0.2.1` */
export const IPV4 = `(${BYTE}\\.){3}${BYTE}`;

// An IPv6 address has eight groups, and `::` stands for one or more groups of zeros. The patterns
// follow the grammar in RFC 3986, section 3.2.2.

/** `db8` */
const GROUP = '[\\da-fA-F]{1,4}';

/** Matches at most `count` groups with colons between them: `2001:db8`. */
function groupsUpTo(count: number): string {
  if (count === 0) return '';
  return `((${GROUP}:){0,${count - 1}}${GROUP})?`;
}

/**
 * Matches the first six groups when `::` replaces some of them: `2001:db8::1:2:3:`.
 *
 * @param maxGroupsBeforeGap how many groups may come before the `::`
 */
function shortenedFirstSix(maxGroupsBeforeGap: number): string {
  // The `::` itself replaces at least one of the six.
  const groupsAfterGap = 5 - maxGroupsBeforeGap;
  return `${groupsUpTo(maxGroupsBeforeGap)}::(${GROUP}:){${groupsAfterGap}}`;
}

const SHORTENED_FIRST_SIX = [0, 1, 2, 3, 4, 5].map(shortenedFirstSix).join('|');
/** The first six groups, either written in full or shortened with `::`. */
const FIRST_SIX = `((${GROUP}:){6}|${SHORTENED_FIRST_SIX})`;
/** The last two groups may be written as an IPv4 address. */
const LAST_TWO = `(${GROUP}:${GROUP}|${IPV4})`;
/** `2001:db8::1` */
const ONE_GROUP_AFTER_GAP = `${groupsUpTo(6)}::${GROUP}`;
/** `2001:db8::` */
const NO_GROUP_AFTER_GAP = `${groupsUpTo(7)}::`;
/** Any IPv6 address. */
export const IPV6 = `(${FIRST_SIX}${LAST_TWO}|${ONE_GROUP_AFTER_GAP}|${NO_GROUP_AFTER_GAP})`;

/**
 * Returns an IP address's version, or 0 for any other text. Like Node's `isIP`, which browsers
 * lack, but rejects zone IDs such as `%eth0`, as Kubernetes does.
 */
export function isIP(text: string): 0 | 4 | 6 {
  if (new RegExp(`^${IPV4}$`).test(text)) return 4;
  if (new RegExp(`^${IPV6}$`).test(text)) return 6;
  return 0;
}

/**
 * The IP version of a valid CIDR range, and the bits that all of its addresses share. For
 * `10.0.0.0/8`, that is `4:00001010`. The result for a subnet starts with the result for its
 * network.
 */
export function networkPrefix(cidr: string): string {
  const [address, prefixLength] = cidr.split('/');
  const version = isIP(address);
  const bits = version === 4 ? ipv4Bits(address) : ipv6Bits(address);
  const sharedBits = bits.slice(0, Number(prefixLength));
  return `${version}:${sharedBits}`;
}

function ipv4Bits(address: string): string {
  const bytes = address.split('.').map(Number);
  return bytes.map((byte) => toBinary(byte, 8)).join('');
}

function ipv6Bits(address: string): string {
  const groups = expandGroups(address).map((group) => Number.parseInt(group, 16));
  return groups.map((group) => toBinary(group, 16)).join('');
}

function toBinary(value: number, digits: number): string {
  return value.toString(2).padStart(digits, '0');
}

/** All eight groups of an IPv6 address, including the zeros that `::` stands for. */
function expandGroups(address: string): string[] {
  // `URL` converts an embedded IPv4 address to two groups.
  const normalized = new URL(`http://[${address}]`).hostname;
  const [beforeGap, afterGap = ''] = normalized.split('::');
  // The groups on each side, without the colons and the brackets.
  const head = beforeGap.match(/\w+/g) ?? [];
  const tail = afterGap.match(/\w+/g) ?? [];
  const zeros = Array(8 - head.length - tail.length).fill('0');
  return [...head, ...zeros, ...tail];
}
