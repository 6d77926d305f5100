// A probe is one shell script that reads a member's whole state, so that `status` needs only one
// `kubectl exec` for each pod. Its output has named sections. It is not a Kubernetes probe.

import { X509Certificate } from 'node:crypto';
import { RUN_PATH, TLS_CA_FILE, TLS_CERT_FILE } from '../../lib/internal';
import { Info } from './info';
import { redisCliCommand, shellCommand } from './member';

/** Shell code by section name. `query` runs redis-cli, with a timeout in case a server hangs. */
export type ProbeSections = { readonly [name: string]: string };

/** Whether the pod's scripts deal with other members. Those of one server do not. */
const HAS_GROUP = `[ -n "\${MEMBER_COUNT:-}" ]`;

const SECTIONS: ProbeSections = {
  // The addresses of the group's members, separated by spaces.
  members: `! ${HAS_GROUP} || echo "$MEMBERS"`,
  info: 'info=$(query INFO); printf "%s\\n" "$info"',
  // This script changes nothing, but with a shebang, a server rejects it whenever it rejects writes.
  // If an ACL forbids scripts, a write that is queued and never run gets the same errors except OOM.
  write: `case $info in
  *role:master*)
    reply=$(query EVAL '#!lua\nreturn 1' 0 || echo TIMEOUT)
    case $reply in
      NOPERM*) printf '%s\\n' MULTI 'SWAPDB 0 0' | query || echo TIMEOUT ;;
      *) echo "$reply" ;;
    esac ;;
esac`,
  persistence: 'echo "$PERSISTENCE"',
  replicas: 'query CONFIG GET min-replicas-to-write | tail -n 1',
  largestValue: 'query CONFIG GET proto-max-bulk-len | tail -n 1',
  // $PASSWORDS has the passwords that this pod started with, and $MOUNTED those that a new pod
  // would get. A pod logs in with the file `default`, and also accepts `default.other` during a
  // rotation.
  // Prints `changed` unless the two pods would accept each other's password. One server logs in to
  // no other pod, so it only has to accept the Secret's.
  password: `first() { head -n 1 "$1" 2> /dev/null; }
accepts() {
  [ "$(first "$2/default")" = "$(first "$1/default")" ] ||
    [ "$(first "$2/default")" = "$(first "$1/default.other")" ]
}
old=$PASSWORDS new=$MOUNTED
if [ -e $old/default ] && [ -e $new/default ]; then
  if ! accepts $old $new; then
    echo changed
  elif ${HAS_GROUP} && ! accepts $new $old; then
    echo changed
  fi
fi`,
  // The users that have a second password: prints `app` if the file `app.other` exists.
  rotating: `for file in "$PASSWORDS"/*.other; do
  [ ! -e "$file" ] || basename "$file" .other
done`,
  // Prints `no` until the start script writes the configuration, just before it starts the server.
  started: '[ -e "$REDIS_CONF" ] || echo no',
  // The socket exists only while the member waits for a backup or loads it.
  restore: `[ ! -S ${RUN_PATH}/socket ] || echo waits`,
  // The mark of restore-mark.sh.
  unfinished: 'query FUNCTION LIST LIBRARYNAME unfinished_restore | grep -x unfinished_restore',
  volume: 'df -Pk /data | tail -n 1',
  certificate: `cat ${TLS_CERT_FILE} 2> /dev/null; echo`,
  // Why the server has not loaded a renewed certificate, from reload-tls.sh.
  reload: `cat ${RUN_PATH}/tls-error 2> /dev/null`,
  authorities: `cat ${TLS_CA_FILE} 2> /dev/null`,
};

/** The line that begins a section, such as `=== info`. */
const SECTION_HEADER = /^=== (\w+)\r?\n/m;

/** The first sentence of an error reply, such as `ERR max number of clients reached`. */
const ERROR_REPLY = /\b(ERR|BUSY|WRONGPASS) [^.\n]*/;

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/** The command that runs a probe. */
export function probeCommand(topologySections: ProbeSections): string[] {
  const sections = Object.entries({ ...SECTIONS, ...topologySections }).map(
    ([name, code]) => `echo '=== ${name}'\n${code}`,
  );
  const client = redisCliCommand('"$@"').join(' ');
  const query = `query() { timeout 2 ${client} 2>&1; }`;
  // The final `true` keeps a failure of the last section from failing the whole probe.
  return shellCommand([query, ...sections, 'true'].join('\n'));
}

/** The output of `probeCommand`. */
export class MemberProbe {
  private readonly sections = new Map<string, string>();
  public readonly info: Info;
  /** The addresses of its group's members, in pod order. */
  public readonly addresses: readonly string[];

  public constructor(output: string) {
    // `split` keeps the captured names: ['', 'members', '10.0.0.7 …', 'info', '# Server …', …].
    const parts = output.split(SECTION_HEADER);
    for (let index = 1; index < parts.length; index += 2) {
      this.sections.set(parts[index], parts[index + 1].trim());
    }
    this.info = new Info(this.section('info'));
    this.addresses = this.section('members').match(/\S+/g) ?? [];
  }

  /** Empty for a section that the output does not have. */
  public section(name: string): string {
    return this.sections.get(name) ?? '';
  }

  /** The error that a server has replied with in a section. */
  public findError(section: string): string | undefined {
    return ERROR_REPLY.exec(this.section(section))?.[0];
  }

  /**
   * When the certificate chain or its CA expires, whichever is first, in ISO 8601. If ca.crt has
   * several certificates that verify the chain, such as a CA and its renewal with the same key, the
   * one that expires last is used.
   */
  public get certificateEnds(): string | undefined {
    const chain = parseCertificates(this.section('certificate'));
    const authorities = parseCertificates(this.section('authorities'));
    const signers = authorities.filter(({ publicKey }) => chain.at(-1)?.verify(publicKey));
    const lastSignerExpiry = signers.map(expiry).sort().at(-1);

    const expiries = chain.map(expiry);
    if (lastSignerExpiry !== undefined) expiries.push(lastSignerExpiry);
    return expiries.sort().at(0);
  }
}

export function parseCertificates(text: string): X509Certificate[] {
  const blocks = text.match(PEM_CERTIFICATE) ?? [];
  return blocks.map((pem) => new X509Certificate(pem));
}

/** In ISO 8601, which sorts by time. */
const expiry = ({ validTo }: X509Certificate) => new Date(validTo).toISOString();
