import type { Size } from 'cdk8s';
import { type Directive, splitArguments, type UserDirectives } from './directives';
import type { MaxmemoryPolicy } from './maxmemory-policy';
import { type MemorySettings, planMemory } from './memory';
import { userRedisDirectives, userSentinelDirectives } from './user-directives';
import { parsePercentage, parseRedisSize, replicaBufferLimit } from './values';
import { checkVolume, defaultRewrites, type Rewrites } from './volume';

/** What the settings of the servers depend on. */
export interface ServerProps {
  readonly masterName: string;
  /** The memory limit of the container `redis`, in bytes. */
  readonly memoryLimit: number;
  /** The size of the data volume in bytes; undefined without a limit. */
  readonly volumeSize?: number;
  /** Whether the volume's content counts against the memory limit. */
  readonly volumeInMemory: boolean;
  /** Whether the user has chosen the volume. */
  readonly hasStorageProp: boolean;
  readonly maxmemory?: Size | string;
  readonly maxmemoryPolicy: MaxmemoryPolicy;
  /** The files of the modules that redis loads. */
  readonly modules: readonly string[];
  readonly redisConfig?: UserDirectives;
  readonly sentinelConfig?: UserDirectives;
}

/** The settings of the servers, checked and complete. */
export interface ServerSettings {
  readonly memory: MemorySettings;
  readonly rewrites: Rewrites;
  readonly maxmemoryPolicy: string;
  /** Whether writes go to an append-only file, and not only into snapshots. */
  readonly appendOnly: boolean;
  /** Whether redis writes snapshots by itself (`save`). */
  readonly snapshots: boolean;
  /** The user's directives for redis.conf, and those that load modules. */
  readonly redis: Directive[];
  /** The user's directives for sentinel.conf. */
  readonly sentinel: Directive[];
}

/**
 * Resolves the settings of the servers.
 *
 * @throws if the memory or the volume is too small, or the release refuses a directive
 */
export function resolveSettings(inputs: ServerProps): ServerSettings {
  const redis = userRedisDirectives(inputs.redisConfig ?? {});
  const memory = memoryPlan(inputs, redis);
  return {
    memory,
    rewrites: defaultRewrites(memory),
    maxmemoryPolicy: inputs.maxmemoryPolicy,
    appendOnly: argumentsOf(redis, 'appendonly')[0]?.[0]?.toLowerCase() !== 'no',
    snapshots: argumentsOf(redis, 'save').some(([seconds]) => Boolean(seconds)),
    redis: [...inputs.modules.map((file) => ({ name: 'loadmodule', text: file })), ...redis],
    sentinel: userSentinelDirectives(inputs.sentinelConfig ?? {}, inputs.masterName),
  };
}

function argumentsOf(directives: Directive[], name: string): string[][] {
  return directives
    .filter((directive) => directive.name === name)
    .map((directive) => splitArguments(directive.text) ?? []);
}

function memoryPlan(inputs: ServerProps, directives: Directive[]): MemorySettings {
  const [backlog] = argumentsOf(directives, 'repl-backlog-size');
  const plan = planMemory({
    limit: inputs.memoryLimit,
    volumeInMemory: inputs.volumeInMemory ? inputs.volumeSize : undefined,
    maxmemory: inputs.maxmemory,
    backlog: backlog && parseRedisSize("redisConfig['repl-backlog-size']", backlog[0] ?? ''),
    replicaBuffer: replicaBufferLimit(argumentsOf(directives, 'client-output-buffer-limit')),
  });
  if (inputs.volumeSize !== undefined) {
    const [percentage] = argumentsOf(directives, 'auto-aof-rewrite-percentage');
    const [minSize] = argumentsOf(directives, 'auto-aof-rewrite-min-size');
    const rewrites = defaultRewrites(plan);
    const chosen = inputs.maxmemory === undefined ? 'resources.redis.memoryLimit' : 'maxmemory';
    checkVolume(inputs.hasStorageProp ? 'storage' : chosen, inputs.volumeSize, plan, {
      percentage: percentage
        ? parsePercentage("redisConfig['auto-aof-rewrite-percentage']", percentage[0] ?? '')
        : rewrites.percentage,
      minSize: minSize
        ? parseRedisSize("redisConfig['auto-aof-rewrite-min-size']", minSize[0] ?? '')
        : rewrites.minSize,
    });
  }
  return plan;
}
