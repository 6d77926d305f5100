/**
 * The version of an IP address, or 0 for any other text. Like `isIP` of Node, which a browser
 * lacks, but without zones such as `%eth0`, which Kubernetes rejects.
 */
export function isIP(text: string): 0 | 4 | 6 {
  if (/^((25[0-5]|(2[0-4]|1\d|[1-9])?\d)(\.(?!$)|$)){4}$/.test(text)) return 4;
  return /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`) ? 6 : 0;
}
