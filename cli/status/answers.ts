import { X509Certificate } from 'node:crypto';
import type { Share } from './state';

/** Runs in the container `redis` of a member. Each question has two seconds, because a server may hang. */
export const QUESTIONS = `
. /etc/redis/release.env
ask() { timeout 2 sh /etc/redis/cli.sh "$@" 2>&1; }
echo '=== members'; echo "$MEMBERS"
echo '=== source'; if [ -e /etc/redis/source.sh ]; then (. /etc/redis/source.sh; address=$(live_source) && ask_source $address INFO replication); fi
echo '=== info'; ask INFO
echo '=== replicas'; ask CONFIG GET min-replicas-to-write | tail -n 1
echo '=== password'
accepts() { [ "$(head -n 1 "$2/default")" = "$(head -n 1 "$1/default")" ] || [ "$(head -n 1 "$2/default")" = "$(head -n 1 "$1/default.other")" ]; }
old=/run/redis/passwords new=/run/secrets/redis
if [ -e $old/default ] && [ -e $new/default ]; then { accepts $old $new && accepts $new $old; } 2> /dev/null || echo changed; fi
echo '=== sentinel'; ask -p 26379 SENTINEL MASTER "$MASTER_NAME"
echo '=== quorum'; ask -p 26379 SENTINEL CKQUORUM "$MASTER_NAME"
echo '=== restore'; if [ -S /run/redis/socket ]; then echo waits; fi
echo '=== volume'; df -Pk /data | tail -n 1
echo '=== certificate'; cat /run/tls/tls.crt 2> /dev/null
echo; echo '=== authorities'; cat /run/tls/ca.crt 2> /dev/null
true`;

/** What the questions have found out. */
export interface Answers {
  /** The addresses of all members, in the order of their pods. */
  readonly members: readonly string[];
  /** The fields of INFO; empty if redis does not answer. */
  readonly info: ReadonlyMap<string, string>;
  /** The error with which redis answers instead. */
  readonly error?: string;
  /** What Sentinel says of the master; empty if it does not answer. */
  readonly sentinel: ReadonlyMap<string, string>;
  readonly canFailOver: boolean;
  readonly minReplicas?: number;
  readonly hasOldPassword: boolean;
  /** Whether it waits for a backup, or copies one, before its redis starts. */
  readonly takesBackup: boolean;
  readonly volume?: Share;
  /** How much the server has that a standby follows, in bytes. */
  readonly sourceOffset?: number;
  /** When the certificate ends, or its authority if that ends sooner, in ISO 8601. */
  readonly certificateEnds?: string;
}

export function answersIn(text: string): Answers {
  const [, ...parts] = text.split(/^=== (\w+)\r?\n/m);
  const part = (name: string) => (parts.includes(name) ? parts[parts.indexOf(name) + 1] : '');
  const lines = part('sentinel').trim().split(/\r?\n/);
  const [, size, used] = part('volume').trim().split(/\s+/).map(Number);
  const answered = /^role:/m.test(part('info'));
  const offset = /^master_repl_offset:(\d+)/m.exec(part('source'))?.[1];
  return {
    members: part('members').trim().split(/\s+/),
    error: answered ? undefined : /\b(ERR|BUSY|WRONGPASS) [^.\n]*/.exec(part('info'))?.[0],
    info: new Map(
      [...(answered ? part('info') : '').matchAll(/^(\w+):(.*?)\r?$/gm)].map(([, name, value]) => [
        name,
        value,
      ]),
    ),
    // names and values take turns
    sentinel: new Map(
      lines.flatMap((name, index) =>
        index % 2 === 0 && index + 1 < lines.length ? [[name, lines[index + 1]]] : [],
      ),
    ),
    canFailOver: part('quorum').startsWith('OK '),
    minReplicas: /^\d+\s*$/.test(part('replicas')) ? Number(part('replicas')) : undefined,
    hasOldPassword: part('password').startsWith('changed'),
    takesBackup: part('restore').startsWith('waits'),
    volume: size > 0 ? { used: used * 1024, limit: size * 1024 } : undefined,
    sourceOffset: offset === undefined ? undefined : Number(offset),
    certificateEnds: endOf(
      certificatesIn(part('certificate')),
      certificatesIn(part('authorities')),
    ),
  };
}

/** The replicas of a server, each with the bytes that it has not confirmed yet. */
export function replicasIn(info: Answers['info'] = new Map()): { host: string; lag: number }[] {
  return [...info.values()].flatMap((value) => {
    const [, host, offset] = /^ip=([^,]+),.*\boffset=(\d+)/.exec(value) ?? [];
    return host ? [{ host, lag: Number(info.get('master_repl_offset')) - Number(offset) }] : [];
  });
}

const certificatesIn = (text: string) =>
  (text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).map(
    (each) => new X509Certificate(each),
  );

/** The first end in a chain. Of the authorities that have signed it, the one that lasts longest counts. */
function endOf(chain: X509Certificate[], authorities: X509Certificate[]): string | undefined {
  const ends = (list: X509Certificate[]) =>
    list.map(({ validTo }) => new Date(validTo).toISOString()).sort();
  const signers = authorities.filter(({ publicKey }) => chain.at(-1)?.verify(publicKey));
  return [...ends(chain), ...ends(signers).slice(-1)].sort()[0];
}
