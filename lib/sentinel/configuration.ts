// What users may set in `redisConfig` and `sentinelConfig` of a release with Sentinels.

import { refuse } from '../core';
import {
  checkNoDuplicateDirectives,
  checkNotReserved,
  checkSyntax,
  type Directive,
  integerSyntax,
  parseDirective,
  RESERVED_DIRECTIVES,
  type Reservation,
  type Server,
  sortedEntries,
  TEXT_SYNTAX,
  type UserDirective,
  type UserDirectives,
  validateDirective,
  validateSafety,
} from '../server';

/** The directives that users cannot set in either redis.conf or sentinel.conf. */
export const RESERVED_IN_REDIS: readonly Reservation[] = [
  ...RESERVED_DIRECTIVES,
  {
    names: ['replicaof', 'replica-priority', 'replica-announced'],
    reason: 'the Sentinels choose the master, from the replicas that have been in sync',
  },
  {
    names: ['min-replicas-to-write'],
    reason: 'it depends on the number of members',
    fix: 'set failover.minReplicasToWrite',
  },
  {
    names: ['min-replicas-max-lag'],
    reason: 'it must be below down-after',
    fix: 'set failover.minReplicasMaxLag',
  },
  {
    names: ['repl-rdb-channel', 'dual-channel-replication-enabled'],
    reason: 'on some versions, it makes Sentinel list replicas that do not exist',
  },
  {
    names: ['sentinel'],
    reason: 'Redis and Sentinel have separate config files',
    fix: 'use the sentinelConfig setting',
  },
  { names: ['cluster-*'], reason: 'cluster mode is incompatible with Sentinel' },
];

/** Directives that are also reserved in sentinel.conf, with or without the `sentinel` prefix. */
export const RESERVED_IN_SENTINEL: readonly Reservation[] = [
  {
    names: ['monitor'],
    reason: 'a release has one master, whose name and quorum are settings',
    fix: 'use the masterName and failover.quorum settings',
  },
  {
    names: ['down-after-milliseconds'],
    reason: 'each member waits a little longer than the previous one',
    fix: 'set failover.downAfter',
  },
  {
    names: ['failover-timeout'],
    reason: 'it must be at least down-after',
    fix: 'set failover.timeout',
  },
  {
    names: ['client-reconfig-script'],
    reason: 'its own script demotes a master that was replaced',
    fix: "use 'sentinel notification-script'",
  },
  {
    names: ['auth-pass', 'auth-user', 'sentinel-pass', 'sentinel-user'],
    reason: 'passwords come from a Secret',
    fix: 'use the auth setting',
  },
  {
    names: ['myid', 'announce-ip', 'announce-port'],
    reason: 'each Sentinel needs its own ID and address, which it derives at startup',
  },
  {
    names: ['announce-hostnames', 'resolve-hostnames'],
    reason: 'with host names, a failover would depend on DNS',
  },
  {
    names: ['deny-scripts-reconfig'],
    reason: 'a client with the password could run programs in the pod',
  },
  { names: ['rename-command'], reason: 'Redis never renames the commands that Sentinel sends' },
  {
    names: ['loadmodule'],
    reason: 'Sentinel loads no modules',
    fix: 'use the modules or redisConfig setting',
  },
  {
    names: ['config-epoch', 'leader-epoch', 'current-epoch', 'known-sentinel', 'known-replica'],
    reason: 'Sentinel maintains this state itself',
  },
];

/** The per-master directives that users may set as `sentinel <directive>`, with their syntax. */
export const PER_MASTER_DIRECTIVES = new Map([
  ['master-reboot-down-after-period', integerSyntax('0')],
  ['notification-script', TEXT_SYNTAX],
  ['parallel-syncs', integerSyntax('1')],
]);

/**
 * Until `busy-reply-threshold`, a master in a script reads no command, so it can't be stopped before
 * it is replaced. With 0, it never does.
 *
 * @throws if `redisConfig` sets it to 0, or above `downAfter`
 */
export function checkBusyThreshold(config: UserDirectives, downAfterMilliseconds: number): void {
  for (const [key, value] of sortedEntries(config)) {
    const { prop, name, args } = parseDirective(`redisConfig['${key}']`, key, value);
    const milliseconds = Number(args[0]);
    const isUnsafe = milliseconds === 0 || milliseconds > downAfterMilliseconds;
    if (name !== 'busy-reply-threshold' || !isUnsafe) continue;
    refuse({
      prop,
      reason: 'a master could be replaced during a script, and still acknowledge its writes',
      got: value,
      allowed: `1 to ${downAfterMilliseconds}, which is failover.downAfter in milliseconds`,
      fix: 'leave it out; for longer scripts, raise failover.downAfter',
    });
  }
}

/** The start of a per-master directive's key, as in `sentinel parallel-syncs`. */
const SENTINEL_PREFIX = /^\s*sentinel\s+/i;

/**
 * Parses `sentinelConfig`. A key that starts with `sentinel` is a per-master directive, and gets
 * the master name as its first argument. Any other key is a global directive. For example, `{
 * 'sentinel parallel-syncs': 2, loglevel: 'verbose' }` gives the lines `sentinel parallel-syncs
 * <master> 2` and `loglevel verbose`.
 *
 * @throws if a directive is invalid, reserved or set twice
 */
export function parseSentinelConfig(
  config: UserDirectives,
  server: Server,
  masterName: string,
): { directives: Directive[]; warnings: string[] } {
  const warnings: string[] = [];
  const directives: UserDirective[] = [];
  for (const [key, value] of sortedEntries(config)) {
    const directive = parseEntry(key, value);
    if (SENTINEL_PREFIX.test(key)) {
      checkPerMaster(server, directive);
    } else {
      checkGlobal(directive);
      warnings.push(...validateDirective(server, directive), ...validateSafety(directive));
    }
    directives.push(directive);
  }
  checkNoDuplicateDirectives(directives);
  return {
    directives: directives.map((directive) => withMasterName(directive, masterName)),
    warnings,
  };
}

function parseEntry(key: string, value: string): UserDirective {
  const prop = `sentinelConfig['${key}']`;
  const name = key.replace(SENTINEL_PREFIX, '').trim();
  // A key with arguments, such as `sentinel parallel-syncs other`, could address another master.
  const hasArguments = /\s/.test(name);
  if (hasArguments) {
    refuse({
      prop,
      reason: 'the key must be just the directive name, because the release adds the master name',
      got: value,
      allowed: "'<directive>', or 'sentinel <directive>' for a per-master directive",
      fix: "write it like { loglevel: 'verbose' } or { 'sentinel parallel-syncs': 1 }",
    });
  }
  return parseDirective(prop, name, value);
}

/** Turns `parallel-syncs` into `sentinel parallel-syncs <master>`. Global ones are unchanged. */
function withMasterName({ name, text }: UserDirective, masterName: string): Directive {
  if (!PER_MASTER_DIRECTIVES.has(name)) return { name, text };
  return { name: `sentinel ${name} ${masterName}`, text };
}

function checkPerMaster(server: Server, directive: UserDirective): void {
  checkNotReserved(directive, RESERVED_IN_SENTINEL);
  const syntax = PER_MASTER_DIRECTIVES.get(directive.name);
  if (!syntax) {
    refuse({
      prop: directive.prop,
      reason: 'Sentinel has no such directive and would not start',
      got: directive.name,
      allowed: [...PER_MASTER_DIRECTIVES.keys()].join(', '),
      fix: 'correct the name, or leave it out',
    });
  }
  checkSyntax(server, directive, syntax);
}

/** Refuses a global directive that is reserved, or that needs the `sentinel` prefix. */
function checkGlobal(directive: UserDirective): void {
  const { prop, name, value } = directive;
  checkNotReserved(directive, [...RESERVED_IN_REDIS, ...RESERVED_IN_SENTINEL]);
  if (PER_MASTER_DIRECTIVES.has(name)) {
    refuse({
      prop,
      reason: 'the directive lacks the sentinel prefix, so Sentinel would not start',
      got: value,
      allowed: `sentinel ${name}`,
      fix: `write { 'sentinel ${name}': '${value}' }`,
    });
  }
}
