// The lines of `status` about who may connect, and who was refused.

import { MEMBER_COMPONENT } from '../../../lib/internal';
import { counted, duration } from '../../units';
import type { Access } from './access';

/** The members' clients, and the proxy's if they differ. */
export function formatAdmitted({ admits }: Access): string | undefined {
  if (admits === undefined) return undefined;
  const format = (clients: readonly string[]) =>
    clients.join('; ') || "no clients, only the release's own pods";
  const direct = format(admits[MEMBER_COMPONENT]);
  const proxied = admits.proxy ? format(admits.proxy) : direct;
  return proxied === direct ? direct : `${direct}. The proxy admits ${proxied}`;
}

/** One sentence for each refusal. */
export function listRefusalLines({ refusals, moreRefusals }: Access): string[] {
  const lines = refusals.map((refusal) => {
    const { client, address, count, secondsAgo } = refusal;
    const source = client ?? address ?? 'an unknown address';
    const last = `${duration(secondsAgo)} ago from ${source}`;
    return `${describeReason(refusal)}: ${counted(count, 'time')}, last ${last}`;
  });
  return moreRefusals > 0 ? [...lines, `${moreRefusals} more`] : lines;
}

function describeReason({ user, reason, object }: Access['refusals'][number]): string {
  const who = user === undefined ? 'an unknown user' : `the user ${user}`;
  if (reason !== 'auth') {
    const what = object === undefined ? `a ${reason}` : `the ${reason} ${object}`;
    return `NOPERM, ${who} may not use ${what}`;
  }
  if (user === undefined) return 'WRONGPASS, no such user (not shown, as it may be a password)';
  // A client that sends only a password logs in as `default`.
  const hint = user === 'default' ? ', or no user name' : '';
  return `WRONGPASS, a wrong password for ${who}${hint}`;
}
