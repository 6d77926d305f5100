import { refuse } from '../../core';
import { integer, TEXT } from './types';

const IDENTITY = "each member announces its own Service's address, which it looks up at startup";
const ROLE = 'the Sentinels decide which member is master';
const PASSWORDS = 'passwords come from a Secret and are never written to a ConfigMap';
const PLACE =
  'the data files have fixed names: with another name, an existing release would start empty';
const PROCESS = "the process runs in the container's foreground and logs to standard output";
const VERSION =
  'the value depends on the version: on some versions, it makes Sentinel list replicas that do not exist';
const STOP = 'the grace period depends on it, and a stopping server must wait for its replicas';

// Reserved redis.conf directives, each with the reason and the fix.
export const REDIS = new Map<string, [reason: string, fix: string]>([
  ['port', ['Services and probes use the default port', 'leave it out']],
  ['bind', ['a member listens on every address of its pod', 'leave it out']],
  ['bind-source-addr', ['a pod has one address', 'leave it out']],
  ['protected-mode', ['members must reach each other', 'leave it out']],
  ['dir', [PLACE, 'use the storage prop']],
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
  ['masterauth', [PASSWORDS, 'use the auth prop']],
  ['masteruser', [PASSWORDS, 'use the auth prop']],
  ['requirepass', [PASSWORDS, 'use the auth prop']],
  ['user', [PASSWORDS, 'use the auth prop']],
  ['aclfile', [PASSWORDS, 'use the auth prop']],
  [
    'include',
    ['changing the included file would not restart the pods', 'put the directives in redisConfig'],
  ],
  ['sentinel', ['Redis and Sentinel have separate config files', 'use the sentinelConfig prop']],
  ['daemonize', [PROCESS, 'leave it out']],
  ['supervised', [PROCESS, 'leave it out']],
  ['pidfile', [PROCESS, 'leave it out']],
  ['logfile', [PROCESS, 'leave it out']],
  ['maxmemory', ['it depends on the memory limit and the volume size', 'use the maxmemory prop']],
  ['maxmemory-policy', ['it has its own prop', 'use the maxmemoryPolicy prop']],
  [
    'min-replicas-to-write',
    ['it depends on the number of members', 'set failover.minReplicasToWrite'],
  ],
  ['min-replicas-max-lag', ['it must be below down-after', 'set failover.minReplicasMaxLag']],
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
export const SENTINEL = new Map<string, [reason: string, fix: string]>([
  ['monitor', [MASTER, 'use the masterName and failover.quorum props']],
  [
    'down-after-milliseconds',
    ['each member waits a little longer than the previous one', 'set failover.downAfter'],
  ],
  ['failover-timeout', ['it must be at least down-after', 'set failover.timeout']],
  [
    'client-reconfig-script',
    ['its own script demotes a master that was replaced', "use 'sentinel notification-script'"],
  ],
  ['auth-pass', [PASSWORDS, 'use the auth prop']],
  ['auth-user', [PASSWORDS, 'use the auth prop']],
  ['sentinel-pass', [PASSWORDS, 'use the auth prop']],
  ['sentinel-user', [PASSWORDS, 'use the auth prop']],
  [
    'myid',
    ['all members share one config file, and each Sentinel needs a unique ID', 'leave it out'],
  ],
  ['announce-ip', [IDENTITY, 'leave it out']],
  ['announce-port', [IDENTITY, 'leave it out']],
  ['announce-hostnames', ['with host names, a failover would depend on DNS', 'leave it out']],
  ['resolve-hostnames', ['with host names, a failover would depend on DNS', 'leave it out']],
  [
    'deny-scripts-reconfig',
    ['a client with the password could run programs in the pod', 'leave it out'],
  ],
  ['rename-command', ['Redis never renames the commands that Sentinel sends', 'leave it out']],
  ['loadmodule', ['Sentinel loads no modules', 'use the modules or redisConfig prop']],
  ['config-epoch', ['Sentinel manages its own epochs', 'leave it out']],
  ['leader-epoch', ['Sentinel manages its own epochs', 'leave it out']],
  ['current-epoch', ['Sentinel manages its own epochs', 'leave it out']],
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
    reason: 'the directive lacks the sentinel prefix, so Sentinel would not start',
    got: value,
    allowed: `sentinel ${name}`,
    fix: `write { 'sentinel ${name}': '${value}' }`,
  });
}

function refuseFamilies(path: string, value: string, name: string): void {
  if (name.startsWith('tls-'))
    refuseIfReserved(path, value, [
      'every script and client needs the certificates too',
      'use the tls prop',
    ]);
  if (/^(unixsocket|rdma-)/.test(name))
    refuseIfReserved(path, value, [
      'members listen only on their TCP ports, which TLS and the NetworkPolicy protect',
      'leave it out',
    ]);
  if (name.startsWith('cluster-'))
    refuseIfReserved(path, value, ['cluster mode is incompatible with Sentinel', 'leave it out']);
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
