// Prepared states of a Sentinel, for a release whose master is named "redis".

import type { Scene } from './scene';

export const HELLO = 'PUBLISH __sentinel__:hello';
export const HOLD_BACK = 'CONFIG SET replica-priority 0 replica-announced no';
export const NAMED = 'SENTINEL GET-MASTER-ADDR';
export const PROMOTE = 'REPLICAOF NO ONE';
export const SENTINEL_CONF = '/run/redis/shared/sentinel.conf';

/** In the trace, if a script has asked run-redis.sh to kill Redis. */
export const FUSE_BLOWN = 'file /run/redis/shared/fuse';
export const REFUSED = 'Could not connect to Redis: Connection refused';

/** Adds signals to the trace. Sentinel is process 7. */
export const TRACED_KILL = 'set -- 7; kill() { record kill "$@"; }';

/** Adds what a script tells elections.sh to the trace. */
export const TRACED_NOTIFY = 'notify() { record notify "$@"; }';

/** The reply to SUBSCRIBE, if Sentinel publishes these events. Each is a name and details. */
export function events(...all: string[]): Scene {
  const messages = all.map((event) => `message\n${event.replace(' ', '\n')}`);
  return { replies: { 'self:26379 SUBSCRIBE': entries(...messages) } };
}

/** The replies to the transaction that promotes a replica. */
export const PROMOTION = { '* CLIENT KILL': 'QUEUED', '* EXEC': 'OK\n0' };

/** Shell commands that write the file of a Sentinel that has voted in epoch 7. */
export function monitoring(master: string, members = ['self', 'peer', 'third']): string {
  const replicas = members.filter((member) => member !== master);
  const lines = [
    `sentinel monitor redis ${master} 6379 2`,
    'sentinel current-epoch 7',
    ...replicas.map((replica) => `sentinel known-replica redis ${replica} 6379`),
  ];
  return `echo '${lines.join('\n')}' > ${SENTINEL_CONF}`;
}

/** The reply to SENTINEL MASTER. `silence` is the age of the master's last reply. */
export function seen(ip: string, { flags = 'master', silence = 10, runid = 'abc' } = {}): string {
  return pairs({ name: 'redis', ip, port: 6379, runid, flags, 'last-ok-ping-reply': silence });
}

/** One entry in the reply to SENTINEL SENTINELS. `ping` is the age of an unanswered one. */
export function heard(ip: string, { flags = 'sentinel', ping = 0, hello = 10 } = {}): string {
  return pairs({ ip, flags, 'last-ping-sent': ping, 'last-hello-message': hello });
}

/** One entry in the reply to SENTINEL REPLICAS. */
export function listed({ flags = 'slave', priority = 99 } = {}): string {
  return pairs({ flags, 'slave-priority': priority });
}

export function entries(...all: string[]): string {
  return all.join('\n');
}

/** Adds stubs to those of the base scene. */
export function withStubs(base: Scene, stubs: string): Scene {
  return { stubs: `${base.stubs ?? ''}\n${stubs}` };
}

function pairs(fields: Record<string, string | number>): string {
  return Object.entries(fields).flat().join('\n');
}
