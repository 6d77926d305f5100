import { refuse } from '../refusal';
import { integer, TEXT } from './types';

const IDENTITY =
  'a member announces the address of its own Service, which it looks up at its start';
const ROLE = 'the sentinels decide which member is master';
const PASSWORDS = 'passwords come from a Secret and are never written to a ConfigMap';
const PLACE =
  'the data has fixed names on the volume: with another name, an installed release would start empty';
const PROCESS = 'the process runs in the foreground of a container and logs to its standard output';
const VERSION =
  'the value depends on the version: on some versions, it makes Sentinel list replicas that do not exist';
const STOP = 'the grace period depends on it, and a server that stops must wait for its replicas';

// Reserved redis.conf directives, each with the reason and the fix.
const REDIS = new Map<string, [reason: string, fix: string]>([
  ['port', ['Services and probes use the default port', 'leave it out']],
  ['bind', ['a member listens on every address of its pod', 'leave it out']],
  ['bind-source-addr', ['a pod has one address', 'leave it out']],
  ['protected-mode', ['members must reach each other', 'leave it out']],
  ['dir', [PLACE, 'use the prop storage']],
  ['dbfilename', [PLACE, 'leave it out']],
  ['appendfilename', [PLACE, 'leave it out']],
  ['appenddirname', [PLACE, 'leave it out']],
  ['replicaof', [ROLE, 'leave it out']],
  [
    'replica-priority',
    [`${ROLE}, and the priority is 0 until a replica has been in sync once`, 'leave it out'],
  ],
  [
    'replica-read-only',
    ['a write to a replica is lost at its next synchronization', 'write to the master'],
  ],
  ['replica-announce-ip', [IDENTITY, 'leave it out']],
  ['replica-announce-port', [IDENTITY, 'leave it out']],
  [
    'replica-announced',
    ['Sentinel would not see the replica and could not promote it', 'leave it out'],
  ],
  ['masterauth', [PASSWORDS, 'use the prop auth']],
  ['masteruser', [PASSWORDS, 'use the prop auth']],
  ['requirepass', [PASSWORDS, 'use the prop auth']],
  ['user', [PASSWORDS, 'use the prop auth']],
  ['aclfile', [PASSWORDS, 'use the prop auth']],
  [
    'include',
    [
      'a change of the included file would not restart the pods',
      'write the directives into redisConfig',
    ],
  ],
  ['sentinel', ['redis and Sentinel have separate files', 'use the prop sentinelConfig']],
  ['daemonize', [PROCESS, 'leave it out']],
  ['supervised', [PROCESS, 'leave it out']],
  ['pidfile', [PROCESS, 'leave it out']],
  ['logfile', [PROCESS, 'leave it out']],
  [
    'maxmemory',
    ['it depends on the memory limit and on the size of the volume', 'use the prop maxmemory'],
  ],
  ['maxmemory-policy', ['it has a prop of its own', 'use the prop maxmemoryPolicy']],
  [
    'min-replicas-to-write',
    ['it depends on the number of members', 'use the prop failover.minReplicasToWrite'],
  ],
  [
    'min-replicas-max-lag',
    ['it must be below down-after', 'use the prop failover.minReplicasMaxLag'],
  ],
  ['shutdown-timeout', [STOP, 'leave it out']],
  ['shutdown-on-sigterm', [STOP, 'leave it out']],
  ['shutdown-on-sigint', [STOP, 'leave it out']],
  ['repl-rdb-channel', [VERSION, 'leave it out']],
  ['dual-channel-replication-enabled', [VERSION, 'leave it out']],
  [
    'repl-diskless-load',
    [
      'a replica keeps its data until the new copy is complete, and swapdb would need memory for both',
      'leave it out',
    ],
  ],
]);

const MASTER = 'a release has one master, whose name and quorum are props';
// Reserved sentinel.conf directives, in addition to the redis.conf directives above.
const SENTINEL = new Map<string, [reason: string, fix: string]>([
  ['monitor', [MASTER, 'use the props masterName and failover.quorum']],
  [
    'down-after-milliseconds',
    ['each member waits a little longer than the previous one', 'use the prop failover.downAfter'],
  ],
  ['failover-timeout', ['it must be at least down-after', 'use the prop failover.timeout']],
  [
    'client-reconfig-script',
    ['its own script demotes a master that was replaced', "use 'sentinel notification-script'"],
  ],
  ['auth-pass', [PASSWORDS, 'use the prop auth']],
  ['auth-user', [PASSWORDS, 'use the prop auth']],
  ['sentinel-pass', [PASSWORDS, 'use the prop auth']],
  ['sentinel-user', [PASSWORDS, 'use the prop auth']],
  [
    'myid',
    ['all members have the same file, and each sentinel needs an id of its own', 'leave it out'],
  ],
  ['announce-ip', [IDENTITY, 'leave it out']],
  ['announce-port', [IDENTITY, 'leave it out']],
  ['announce-hostnames', ['with host names, a failover would depend on DNS', 'leave it out']],
  ['resolve-hostnames', ['with host names, a failover would depend on DNS', 'leave it out']],
  [
    'deny-scripts-reconfig',
    ['a client with the password could run programs in the pod', 'leave it out'],
  ],
  ['rename-command', ['redis keeps the names of all commands that Sentinel sends', 'leave it out']],
  ['loadmodule', ['Sentinel loads no modules', 'use the prop modules or redisConfig']],
  ['config-epoch', ['Sentinel counts its elections itself', 'leave it out']],
  ['leader-epoch', ['Sentinel counts its elections itself', 'leave it out']],
  ['current-epoch', ['Sentinel counts its elections itself', 'leave it out']],
  ['known-sentinel', ['Sentinel discovers its peers itself', 'leave it out']],
  ['known-replica', ['Sentinel discovers the replicas itself', 'leave it out']],
]);

// Per-master directives that a user may set, as `sentinel <directive>`.
export const OF_MASTER = new Map([
  ['master-reboot-down-after-period', integer(0n)],
  ['notification-script', TEXT],
  ['parallel-syncs', integer(1n)],
]);

/**
 * Rejects a reserved directive in `redisConfig`.
 *
 * @throws with the reason and the prop to use instead
 */
export function refuseReservedByRedis(key: string, value: string, name: string): void {
  const path = `redisConfig['${key}']`;
  refuseFamilies(path, value, name);
  refuseIfReserved(path, value, REDIS.get(name));
}

/**
 * Rejects a reserved directive in `sentinelConfig`.
 *
 * @throws with the reason and the prop to use instead
 */
export function refuseReservedBySentinel(
  key: string,
  value: string,
  { name, ofMaster }: { name: string; ofMaster: boolean },
): void {
  const path = `sentinelConfig['${key}']`;
  if (!ofMaster) refuseFamilies(path, value, name);
  // Sentinel fails to start if one of its own directives lacks the `sentinel` prefix.
  refuseIfReserved(
    path,
    value,
    ofMaster ? SENTINEL.get(name) : (REDIS.get(name) ?? SENTINEL.get(name)),
  );
  if (ofMaster || !OF_MASTER.has(name)) return;
  refuse({
    prop: path,
    reason: 'the word sentinel is missing before the directive, so Sentinel would not start',
    got: value,
    allowed: `sentinel ${name}`,
    fix: `write { 'sentinel ${name}': '${value}' }`,
  });
}

function refuseFamilies(path: string, value: string, name: string): void {
  if (name.startsWith('tls-'))
    refuseIfReserved(path, value, [
      'every script and client needs the certificates too',
      'use the prop tls',
    ]);
  if (/^(unixsocket|rdma-)/.test(name))
    refuseIfReserved(path, value, [
      'members listen only on their TCP ports, which TLS and the NetworkPolicy protect',
      'leave it out',
    ]);
  if (name.startsWith('cluster-'))
    refuseIfReserved(path, value, ['cluster mode and Sentinel exclude each other', 'leave it out']);
}

function refuseIfReserved(
  path: string,
  value: string,
  reserved: [reason: string, fix: string] | undefined,
): void {
  if (!reserved) return;
  const [reason, fix] = reserved;
  refuse({
    prop: path,
    reason: `the release sets this directive, because ${reason}`,
    got: value,
    allowed: 'directives that the release does not set',
    fix,
    reserved: true,
  });
}
