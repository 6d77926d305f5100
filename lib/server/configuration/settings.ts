import { refuse } from '../../core';
import { closestLines, type Engine, type Server } from '../engine';
import type { Directive, UserDirective, UserDirectives } from './directives';
import { MaxmemoryPolicy } from './maxmemory-policy';
import type { Buffers } from './memory';
import { loadedModules, parseRedisConfig } from './redis-config';
import type { Reservation } from './reserved';
import { type GivenSizes, planSizes, type Sizes } from './sizes';
import { parseBufferSize, parseRedisSize } from './values';
import { defaultRewriteThresholds, type RewriteThresholds } from './volume';

/** The `tcp-keepalive` of redis.conf. */
export const DEFAULT_KEEPALIVE_SECONDS = 60;

/** The inputs to the server settings. */
export interface ServerInputs extends Server {
  /** The directives that the topology does not let users set. */
  readonly reserved: readonly Reservation[];
  readonly sizes: GivenSizes;
  /** Whether a member can receive a full sync, from its master or from a backup. */
  readonly receivesFullSyncs: boolean;
  /** Whether the release has only one server. */
  readonly isSingleServer?: boolean;
  readonly maxmemoryPolicy: MaxmemoryPolicy;
  readonly redisConfig?: UserDirectives;
}

/** The validated server settings, with defaults applied. */
export interface ServerSettings extends Sizes {
  /** The default thresholds for an AOF rewrite. `addedDirectives` may override them. */
  readonly rewrites: RewriteThresholds;
  readonly maxmemoryPolicy: string;
  readonly evicts: boolean;
  /** The number of logical databases. */
  readonly databases: number;
  /** How long a client may be silent before the server probes it. 0 turns the probes off. */
  readonly keepaliveSeconds: number;
  /** `replica-serve-stale-data` before and after a member was in sync. The user's holds for both. */
  readonly staleReads: { readonly heldBack: string; readonly released: string };
  /** Whether defrag.sh turns on active defragmentation. The user's own `activedefrag` wins. */
  readonly enablesDefrag: boolean;
  /** Whether the append-only file is enabled. */
  readonly appendOnly: boolean;
  /** Whether periodic snapshots (`save`) are enabled. */
  readonly snapshots: boolean;
  /** What is appended to redis.conf: the `modules` in their order, then `redisConfig` by key. */
  readonly addedDirectives: Directive[];
  /** All module files that Redis loads, including those from `loadmodule`. */
  readonly modules: string[];
}

/**
 * Resolves the server settings.
 *
 * @throws if the memory or the volume is too small, or the release refuses a directive
 */
export function resolveSettings(inputs: ServerInputs): ServerSettings {
  const { directives, warnings } = parseRedisConfig(
    inputs.redisConfig ?? {},
    inputs,
    inputs.reserved,
  );
  const appendOnly = firstArgument(directives, 'appendonly') !== 'no';
  // Snapshots are off by default, and with `save ""`. `save 3600 1` turns them on.
  const savePoints = firstArgument(directives, 'save') ?? '';
  const snapshots = savePoints !== '';
  const files = {
    appendOnly,
    snapshots,
    receivesFullSyncs: inputs.receivesFullSyncs,
    rewrites: appendOnly ? givenRewriteThresholds(directives) : {},
  };
  const buffers = givenBuffers(directives);
  const sizes = planSizes({
    ...inputs.sizes,
    buffers,
    files,
    isSingleServer: inputs.isSingleServer,
  });

  checkTimeoutExceedsPingPeriod(directives);
  if (!appendOnly && !snapshots) checkSyncFilesDeleted(directives);
  const modules = [...inputs.modules, ...loadedModules(directives)];
  const hasModules = modules.length > 0 || hasBuiltInModules(inputs.engine);
  if (appendOnly && hasModules) checkRdbPreambleEnabled(directives);

  const evicts = inputs.maxmemoryPolicy !== MaxmemoryPolicy.NOEVICTION;
  const moduleDirectives = inputs.modules.map((file) => ({ name: 'loadmodule', text: file }));
  const staleReads = firstArgument(directives, 'replica-serve-stale-data');
  return {
    ...sizes,
    rewrites: defaultRewriteThresholds(sizes.memory.maxmemory),
    maxmemoryPolicy: inputs.maxmemoryPolicy,
    evicts,
    databases: Number(firstArgument(directives, 'databases') ?? 16),
    staleReads: { heldBack: staleReads ?? 'no', released: staleReads ?? 'yes' },
    keepaliveSeconds: Number(
      firstArgument(directives, 'tcp-keepalive') ?? DEFAULT_KEEPALIVE_SECONDS,
    ),
    enablesDefrag: evicts && firstArgument(directives, 'activedefrag') === undefined,
    appendOnly,
    snapshots,
    addedDirectives: [...moduleDirectives, ...directives],
    modules,
    warnings: [...warnings, ...sizes.warnings],
  };
}

function hasBuiltInModules(engine: Engine): boolean {
  return closestLines(engine).lines.some((line) => line.moduleCommands.size > 0);
}

/** A directive's first argument, in lowercase because the server ignores the case of keywords. */
function firstArgument(directives: UserDirective[], name: string): string | undefined {
  return directives.find((directive) => directive.name === name)?.args[0].toLowerCase();
}

/** The buffer sizes that the user has set in `redisConfig`. */
function givenBuffers(directives: UserDirective[]): Buffers {
  const backlog = directives.find(({ name }) => name === 'repl-backlog-size');
  const replicaLimit = directives.find(
    ({ setting }) => setting === 'client-output-buffer-limit replica',
  );
  return {
    backlog: backlog && parseBufferSize(backlog.prop, backlog.args[0]),
    // The hard limit follows the client class: `replica 256mb 64mb 60`.
    replicaBuffer: replicaLimit && parseBufferSize(replicaLimit.prop, replicaLimit.args[1]),
  };
}

function givenRewriteThresholds(directives: UserDirective[]): Partial<RewriteThresholds> {
  const percentage = firstArgument(directives, 'auto-aof-rewrite-percentage');
  const minSize = firstArgument(directives, 'auto-aof-rewrite-min-size');
  if (percentage === '0') {
    refuse({
      prop: "redisConfig['auto-aof-rewrite-percentage']",
      reason: 'the append-only file would grow until the volume is full',
      got: percentage,
      allowed: 'a number above 0',
      fix: 'leave it out',
    });
  }
  return {
    percentage: percentage === undefined ? undefined : Number(percentage),
    minSize: minSize === undefined ? undefined : Number(parseRedisSize(minSize)),
  };
}

/**
 * An idle master sends only pings, and a replica drops a link that is silent for `repl-timeout`.
 * The defaults below are those of lib/server/scripts/redis.conf.
 */
function checkTimeoutExceedsPingPeriod(directives: UserDirective[]): void {
  const givenTimeout = firstArgument(directives, 'repl-timeout');
  const timeout = givenTimeout ?? '15';
  const period = firstArgument(directives, 'repl-ping-replica-period') ?? '5';
  if (Number(timeout) > Number(period)) return;
  const givenDirective = givenTimeout === undefined ? 'repl-ping-replica-period' : 'repl-timeout';
  refuse({
    prop: `redisConfig['${givenDirective}']`,
    reason: 'replicas would keep disconnecting from an idle master',
    got: givenTimeout ?? period,
    allowed: `a repl-timeout (${timeout}) above repl-ping-replica-period (${period})`,
    fix: 'raise repl-timeout, or lower repl-ping-replica-period',
  });
}

/**
 * A full sync leaves a snapshot file on the replica's volume. Without persistence, that file is
 * never updated, yet the server would load it at its next start. `rdb-del-sync-files` deletes it.
 */
function checkSyncFilesDeleted(directives: UserDirective[]): void {
  if (firstArgument(directives, 'rdb-del-sync-files') !== 'no') return;
  refuse({
    prop: "redisConfig['rdb-del-sync-files']",
    reason:
      'persistence is off, so a restarted member would load outdated data from its last full sync',
    got: 'no',
    allowed: 'yes, if persistence is off',
    fix: 'leave it out',
  });
}

/**
 * Some data can be saved only in the RDB format, so the append-only file needs its RDB preamble:
 * what modules keep outside of keys, such as index definitions, and the vector sets that are built
 * into Redis 8. Without the preamble, a single vector set crashes every rewrite.
 */
function checkRdbPreambleEnabled(directives: UserDirective[]): void {
  if (firstArgument(directives, 'aof-use-rdb-preamble') !== 'no') return;
  refuse({
    prop: "redisConfig['aof-use-rdb-preamble']",
    reason:
      'with modules or vector sets, a rewrite of the append-only file could fail, or lose search ' +
      'indexes',
    got: 'no',
    allowed: 'yes, with Redis 8 or later, or if the release loads a module',
    fix: 'leave it out',
  });
}
