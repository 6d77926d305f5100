// The props, directives and modules that work in a `Redis` release, but not in a cluster.

import { refuse } from '../core';
import {
  hasClaims,
  RESERVED_DIRECTIVES,
  RedisModule,
  type Reservation,
  type ServerSettings,
  type StorageSettings,
} from '../server';

const NO_EXTERNAL_SOURCE = {
  reason: "a member of a cluster can't replicate from a server outside it",
  fix: "move the data with the CLI's backup and restore",
};
const ONLY_DATABASE_ZERO = 'a cluster uses only database 0';
const NO_SENTINEL = { reason: 'a cluster has no Sentinels', fix: 'leave it out' };

/** The props of `Redis` and its `connect()` that a cluster does not have, each with the alternative. */
const UNSUPPORTED_PROPS: { readonly [prop: string]: { reason: string; fix: string } } = {
  proxy: {
    reason: "HAProxy can't route by key",
    fix: 'use a client with cluster support, or Redis instead of RedisCluster',
  },
  services: {
    reason: 'redirects name cluster IPs, so clients must run inside Kubernetes',
    fix: 'leave it out, or use Redis instead of RedisCluster for access from outside',
  },
  migration: NO_EXTERNAL_SOURCE,
  copy: NO_EXTERNAL_SOURCE,
  restore: {
    reason: 'keys must be sent to their shards, which exist only once the release runs',
    fix: "install the release, then use the CLI's restore",
  },
  verification: {
    reason: 'the manager checks the cluster continuously',
    fix: "wait until the manager's Deployment is ready",
  },
  members: { reason: 'each shard has its own members', fix: 'set shards and membersPerShard' },
  database: { reason: ONLY_DATABASE_ZERO, fix: 'leave it out, and give your keys a prefix' },
  url: { reason: 'a cluster has no REDIS_URL', fix: 'leave it out' },
  masterName: NO_SENTINEL,
  sentinelConfig: NO_SENTINEL,
  passwordlessDiscovery: NO_SENTINEL,
};

/**
 * The fix for a user who writes `replicas`. `RedisClusterProps` declares that field with this
 * string as its type, so that the TypeScript compiler's error shows the fix too.
 */
export const REPLICAS_HINT = 'write membersPerShard: 2, which counts the master and its replicas';

/**
 * Refuses the props that only `Redis` has. Also refuses `replicas` and `replicaCount`, which other
 * Helm charts use for what is `membersPerShard` here.
 */
export function refuseUnsupported(props: object): void {
  // This runs before the type check, so `props` may be null. `Object()` turns that into `{}`.
  for (const [prop, got] of Object.entries(Object(props))) {
    if (got === undefined) continue;
    if (prop === 'replicas' || prop === 'replicaCount')
      refuse({
        prop,
        got,
        reason: 'unknown field',
        allowed: 'membersPerShard',
        fix: REPLICAS_HINT,
      });
    if (Object.hasOwn(UNSUPPORTED_PROPS, prop))
      refuse({ prop, got, allowed: 'only in a Redis release', ...UNSUPPORTED_PROPS[prop] });
  }
}

/** The directives of redis.conf that users cannot set. */
export const RESERVED_IN_CLUSTER: readonly Reservation[] = [
  ...RESERVED_DIRECTIVES,
  {
    names: ['cluster-node-timeout'],
    reason: "the scripts' waits depend on it",
    fix: 'set failover.nodeTimeout',
  },
  {
    names: ['cluster-require-full-coverage'],
    reason: 'it has its own setting',
    fix: 'set requireFullCoverage',
  },
  {
    names: ['cluster-*', 'replicaof', 'replica-priority', 'replica-announced'],
    reason: 'its scripts and its manager decide on roles, addresses and slots',
  },
  {
    names: ['min-replicas-*'],
    reason: 'a shard would reject writes whenever a replica restarts',
    fix: 'leave it out, and use the WAIT command for writes that must reach a replica',
  },
  { names: ['databases'], reason: ONLY_DATABASE_ZERO },
  {
    names: ['no-appendfsync-on-rewrite'],
    reason: 'the target of a move must have each key on disk when the source deletes it',
  },
];

const USE_REDIS_INSTEAD = 'leave it out, or use Redis instead of RedisCluster';

/**
 * If no replica can take over from a failed master, the master restarts with the data on its own
 * disk. So every member needs a PVC and an append-only file.
 *
 * @throws if a member's data would not survive a restart
 */
export function checkPersistence({ appendOnly }: ServerSettings, storage: StorageSettings): void {
  const reason = 'a master returns from its own disk when no replica may replace it';
  if (!hasClaims(storage))
    refuse({ prop: 'storage', reason, got: 'emptyDir', allowed: 'a PVC', fix: USE_REDIS_INSTEAD });
  if (!appendOnly)
    refuse({
      prop: "redisConfig['appendonly']",
      reason,
      got: 'no',
      allowed: 'yes',
      fix: USE_REDIS_INSTEAD,
    });
}

/** By a word in the filename, which also finds other builds, such as Valkey's `libsearch.so`. */
const UNSUPPORTED_MODULES = [
  {
    module: RedisModule.SEARCH,
    file: /search[^/]*$/,
    reason: 'search indexes are not tested with moving slots',
  },
  {
    module: RedisModule.TIME_SERIES,
    file: /timeseries[^/]*$/,
    reason: 'TS.MRANGE would read only one shard, and a move or a restore loses compaction rules',
  },
];

/** @throws if a module does not work across shards */
export function checkModules({ modules }: ServerSettings): void {
  for (const { module, file, reason } of UNSUPPORTED_MODULES) {
    const path = modules.find((each) => file.test(each));
    if (path === undefined) continue;
    // Names the prop that loads the module. The `modules` prop uses the filename in the Redis image.
    const prop = path.endsWith(`/${module}.so`) ? 'modules' : "redisConfig['loadmodule']";
    refuse({ prop, reason, got: path, allowed: 'other modules', fix: USE_REDIS_INSTEAD });
  }
}
