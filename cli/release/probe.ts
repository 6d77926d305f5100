import { X509Certificate } from 'node:crypto';
import { Info } from './info';
import { cliCommand, shellCommand } from './member';

/** Shell code by section name. `query` runs redis-cli, with a timeout in case a server hangs. */
export type ProbeSections = { readonly [name: string]: string };

const SECTIONS: ProbeSections = {
  members: 'echo "$MEMBERS"',
  info: 'query INFO',
  replicas: 'query CONFIG GET min-replicas-to-write | tail -n 1',
  password: `first() { head -n 1 "$1" 2> /dev/null; }
accepts() {
  [ "$(first "$2/default")" = "$(first "$1/default")" ] ||
    [ "$(first "$2/default")" = "$(first "$1/default.other")" ]
}
old=$PASSWORDS new=$SECRET
if [ -e $old/default ] && [ -e $new/default ]; then
  accepts $old $new && accepts $new $old || echo changed
fi`,
  rotating: `for file in "$PASSWORDS"/*.other; do
  [ ! -e "$file" ] || basename "$file" .other
done`,
  started: '[ -e "$REDIS_CONF" ] || echo no',
  restore: '[ ! -S /run/redis/socket ] || echo waits',
  volume: 'df -Pk /data | tail -n 1',
  certificate: 'cat /run/tls/tls.crt 2> /dev/null; echo',
  authorities: 'cat /run/tls/ca.crt 2> /dev/null',
};

/** The command that reads all about a member in one `exec`. A topology adds its own sections. */
export function probeCommand(extra: ProbeSections): string[] {
  const sections = Object.entries({ ...SECTIONS, ...extra }).map(
    ([name, code]) => `echo '=== ${name}'\n${code}`,
  );
  const query = `query() { timeout 2 ${cliCommand('"$@"').join(' ')} 2>&1; }`;
  return shellCommand([query, ...sections, 'true'].join('\n'));
}

/** The output of `probeCommand`. */
export class MemberProbe {
  private readonly parts: readonly string[];
  public readonly info: Info;
  /** The addresses of its group's members, in pod order. */
  public readonly addresses: readonly string[];

  public constructor(output: string) {
    this.parts = output.split(/^=== (\w+)\r?\n/m);
    this.info = new Info(this.section('info'));
    this.addresses = this.section('members').split(/\s+/);
  }

  public section(name: string): string {
    return this.parts.includes(name) ? this.parts[this.parts.indexOf(name) + 1].trim() : '';
  }

  /** When the certificate chain expires, in ISO 8601. Of its CAs, the longest-lived one counts. */
  public get certificateEnds(): string | undefined {
    const [chain, authorities] = ['certificate', 'authorities'].map((name) =>
      (this.section(name).match(PEM) ?? []).map((each) => new X509Certificate(each)),
    );
    const ends = (list: X509Certificate[]) =>
      list.map(({ validTo }) => new Date(validTo).toISOString()).sort();
    const signers = authorities.filter(({ publicKey }) => chain.at(-1)?.verify(publicKey));
    return [...ends(chain), ...ends(signers).slice(-1)].sort()[0];
  }
}

const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
