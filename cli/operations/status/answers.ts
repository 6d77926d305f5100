import { X509Certificate } from 'node:crypto';
import type { Share } from './state';

/** Runs in a member's container. Each query times out after two seconds, in case a server hangs. */
export const QUESTIONS = `
. /etc/redis/release.env
ask() { timeout 2 sh /etc/redis/cli.sh "$@" 2>&1; }
echo '=== members'; echo "$MEMBERS"
echo '=== source'; if [ -e /etc/redis/source.sh ]; then (. /etc/redis/source.sh; address=$(live_source) && ask_source $address INFO); fi
echo '=== copy'; grep -sx keep /data/source-stream
echo '=== info'; ask INFO; if [ -e /etc/redis/guard.sh ]; then grep -s . /data/skipped-writes; fi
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

/** The parsed results of QUESTIONS. */
export interface Answers {
  /** All members' addresses, in pod order. */
  readonly members: readonly string[];
  /** The fields of INFO; empty if Redis does not respond. */
  readonly info: ReadonlyMap<string, string>;
  /** The error that Redis returns instead. */
  readonly error?: string;
  /** Sentinel's view of the master; empty if it does not respond. */
  readonly sentinel: ReadonlyMap<string, string>;
  readonly canFailOver: boolean;
  readonly minReplicas?: number;
  readonly hasOldPassword: boolean;
  /** Whether it is waiting for or loading a backup before Redis starts. */
  readonly takesBackup: boolean;
  readonly volume?: Share;
  /** The fields of INFO from the source of a standby or a migration. */
  readonly sourceInfo: ReadonlyMap<string, string>;
  /** Whether a standby has stopped replicating, because its primary has lost most keys. */
  readonly keepsCopy: boolean;
  /** When the certificate or its CA expires, whichever is sooner, in ISO 8601. */
  readonly certificateEnds?: string;
}

export function answersIn(text: string): Answers {
  const [, ...parts] = text.split(/^=== (\w+)\r?\n/m);
  const part = (name: string) => (parts.includes(name) ? parts[parts.indexOf(name) + 1] : '');
  const lines = part('sentinel').trim().split(/\r?\n/);
  const [, size, used] = part('volume').trim().split(/\s+/).map(Number);
  const answered = /^role:/m.test(part('info'));
  return {
    members: part('members').trim().split(/\s+/),
    error: answered ? undefined : /\b(ERR|BUSY|WRONGPASS) [^.\n]*/.exec(part('info'))?.[0],
    info: fieldsIn(answered ? part('info') : ''),
    // Names and values alternate.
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
    sourceInfo: fieldsIn(part('source')),
    keepsCopy: part('copy').startsWith('keep'),
    certificateEnds: endOf(
      certificatesIn(part('certificate')),
      certificatesIn(part('authorities')),
    ),
  };
}

const fieldsIn = (info: string) =>
  new Map([...info.matchAll(/^(\w+):(.*?)\r?$/gm)].map(([, name, value]) => [name, value]));

/** A server's replicas, each with its unacknowledged bytes. */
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

/** The earliest expiry in a chain. Of the CAs that signed it, the longest-lived one counts. */
function endOf(chain: X509Certificate[], authorities: X509Certificate[]): string | undefined {
  const ends = (list: X509Certificate[]) =>
    list.map(({ validTo }) => new Date(validTo).toISOString()).sort();
  const signers = authorities.filter(({ publicKey }) => chain.at(-1)?.verify(publicKey));
  return [...ends(chain), ...ends(signers).slice(-1)].sort()[0];
}
