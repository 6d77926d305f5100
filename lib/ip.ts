/**
 * Returns an IP address's version, or 0 for any other text. Like Node's `isIP`, which browsers
 * lack, but rejects zone IDs such as `%eth0`, as Kubernetes does.
 */
export function isIP(text: string): 0 | 4 | 6 {
  if (/^((25[0-5]|(2[0-4]|1\d|[1-9])?\d)(\.(?!$)|$)){4}$/.test(text)) return 4;
  return /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`) ? 6 : 0;
}
