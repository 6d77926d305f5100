import { refuse, textFile } from '../../core';
import { closestLines, type Engine } from '../engine';
import { type Directive, splitArguments, type UserDirectives } from './directives';
import type { MaxmemoryPolicy } from './maxmemory-policy';
import type { Buffers } from './memory';
import type { Senders } from './renamed-commands';
import { type GivenSizes, planSizes, type Sizes } from './sizes';
import { loadedModules, userRedisDirectives, userSentinelDirectives } from './user-directives';
import { bufferSize, redisBytes } from './values';
import { defaultRewrites, type Rewrites } from './volume';

/** The inputs to the server settings. */
export interface ServerProps {
  /** The release name, for warnings. */
  readonly release: string;
  readonly engine: Engine;
  readonly senders: Senders;
  readonly masterName: string;
  readonly sizes: GivenSizes;
  /** Whether a member can receive a full sync, from its master or from a backup. */
  readonly receivesCopies: boolean;
  readonly maxmemoryPolicy: MaxmemoryPolicy;
  /** The module files that Redis loads. */
  readonly modules: readonly string[];
  readonly redisConfig?: UserDirectives;
  readonly sentinelConfig?: UserDirectives;
}

/** The validated server settings, with defaults applied. */
export interface ServerSettings extends Sizes {
  readonly rewrites: Rewrites;
  readonly maxmemoryPolicy: string;
  /** Whether the append-only file is enabled. */
  readonly appendOnly: boolean;
  /** Whether periodic snapshots (`save`) are enabled. */
  readonly snapshots: boolean;
  /** The user's directives for redis.conf, and those that load modules. */
  readonly redis: Directive[];
  /** All module files that Redis loads, including those from `loadmodule`. */
  readonly modules: string[];
  /** The user's directives for sentinel.conf. */
  readonly sentinel: Directive[];
}

/**
 * Resolves the server settings.
 *
 * @throws if the memory or the volume is too small, or the release refuses a directive
 */
export function resolveSettings(inputs: ServerProps): ServerSettings {
  const redis = userRedisDirectives(inputs.redisConfig ?? {}, inputs, inputs.senders);
  const appendOnly = argumentsOf(redis, 'appendonly')[0]?.[0]?.toLowerCase() !== 'no';
  const snapshots = argumentsOf(redis, 'save').some(([seconds]) => Boolean(seconds));
  const sizes = planSizes(inputs.sizes, givenBuffers(redis), {
    appendOnly,
    snapshots,
    copies: inputs.receivesCopies,
    rewrites: appendOnly ? givenRewrites(redis) : {},
  });
  checkHeartbeat(redis);
  if (!appendOnly && !snapshots) checkSyncFiles(redis);
  const modules = [...inputs.modules, ...loadedModules(redis)];
  const hasBuiltIn = closestLines(inputs.engine).lines.some((line) => line.moduleCommands.size > 0);
  if (appendOnly) checkPreamble(redis, modules.length > 0 || hasBuiltIn);
  return {
    ...sizes,
    rewrites: defaultRewrites(sizes.memory.maxmemory),
    maxmemoryPolicy: inputs.maxmemoryPolicy,
    appendOnly,
    snapshots,
    redis: [...inputs.modules.map((file) => ({ name: 'loadmodule', text: file })), ...redis],
    modules,
    sentinel: userSentinelDirectives(inputs.sentinelConfig ?? {}, inputs, inputs.masterName),
  };
}

function argumentsOf(directives: Directive[], name: string): string[][] {
  return directives
    .filter((directive) => directive.name === name)
    .map((directive) => splitArguments(directive.text) ?? []);
}

function givenBuffers(directives: Directive[]): Buffers {
  const [backlog] = argumentsOf(directives, 'repl-backlog-size');
  const replica = argumentsOf(directives, 'client-output-buffer-limit').find(([kind]) =>
    /^(replica|slave)$/i.test(kind),
  );
  return {
    backlog: backlog && bufferSize("redisConfig['repl-backlog-size']", backlog[0]),
    replicaBuffer:
      replica && bufferSize("redisConfig['client-output-buffer-limit replica']", replica[1]),
  };
}

function givenRewrites(directives: Directive[]): Partial<Rewrites> {
  const [percentage] = argumentsOf(directives, 'auto-aof-rewrite-percentage');
  const [minSize] = argumentsOf(directives, 'auto-aof-rewrite-min-size');
  if (percentage?.[0] === '0') {
    refuse({
      prop: "redisConfig['auto-aof-rewrite-percentage']",
      reason: 'the append-only file would grow until the volume is full',
      got: '0',
      allowed: 'a number above 0',
      fix: 'leave it out',
    });
  }
  return {
    percentage: percentage && Number(percentage[0]),
    minSize: minSize && Number(redisBytes(minSize[0])),
  };
}

/**
 * An idle master sends only pings, and a replica drops a link that is silent for `repl-timeout`.
 */
function checkHeartbeat(directives: Directive[]): void {
  const [timeout, period] = ['repl-timeout', 'repl-ping-replica-period'].map((name) => {
    const given = argumentsOf(directives, name)[0]?.[0];
    const preset = new RegExp(`^${name} (\\d+)$`, 'm').exec(
      textFile('server/scripts', 'redis.conf'),
    )?.[1];
    return { name, given, seconds: Number(given ?? preset) };
  });
  if (timeout.seconds > period.seconds) return;
  const { name, given } = timeout.given === undefined ? period : timeout;
  refuse({
    prop: `redisConfig['${name}']`,
    reason: 'replicas would keep disconnecting from an idle master',
    got: given,
    allowed: `a repl-timeout (${timeout.seconds}) above repl-ping-replica-period (${period.seconds})`,
    fix: 'raise repl-timeout, or lower repl-ping-replica-period',
  });
}

/** Without persistence, nothing updates the file that a full sync leaves on the volume. */
function checkSyncFiles(directives: Directive[]): void {
  const given = argumentsOf(directives, 'rdb-del-sync-files')[0]?.[0];
  if (given?.toLowerCase() !== 'no') return;
  refuse({
    prop: "redisConfig['rdb-del-sync-files']",
    reason:
      'persistence is off, so a restarted member would load outdated data from its last full sync',
    got: given,
    allowed: 'yes, if persistence is off',
    fix: 'leave it out',
  });
}

/**
 * Modules write data outside of keys, such as index definitions, only in the RDB format. So do the
 * vector sets that are built into Redis 8: one such key crashes every rewrite. Without that format,
 * a rewrite stores functions as FUNCTION LOAD, even if the command has another name.
 */
function checkPreamble(directives: Directive[], hasModules: boolean): void {
  const given = argumentsOf(directives, 'aof-use-rdb-preamble')[0]?.[0];
  if (given?.toLowerCase() !== 'no') return;
  const renamesFunction = argumentsOf(directives, 'rename-command').some(
    ([command]) => command.toLowerCase() === 'function',
  );
  if (!hasModules && !renamesFunction) return;
  refuse({
    prop: "redisConfig['aof-use-rdb-preamble']",
    reason: hasModules
      ? 'with modules or vector sets, a rewrite of the append-only file could fail, or lose search indexes'
      : 'FUNCTION is renamed or disabled, so a server could not load an append-only file that contains functions',
    got: given,
    allowed: hasModules
      ? 'yes, with Redis 8 or later, or if the release loads a module'
      : 'yes, if FUNCTION is renamed or disabled',
    fix: 'leave it out',
  });
}
