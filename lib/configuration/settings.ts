import type { Size } from 'cdk8s';
import type { Engine } from '../engine';
import { type Directive, splitArguments, type UserDirectives } from './directives';
import type { MaxmemoryPolicy } from './maxmemory-policy';
import { type MemorySettings, planMemory } from './memory';
import { loadedModules, userRedisDirectives, userSentinelDirectives } from './user-directives';
import { bufferSize, redisBytes } from './values';
import { checkVolume, defaultRewrites, type Rewrites } from './volume';

/** What the settings of the servers depend on. */
export interface ServerProps {
  /** The name of the release, for warnings. */
  readonly release: string;
  readonly engine: Engine;
  /** Whether an exporter sends commands to the members. */
  readonly exporter: boolean;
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
  /** The files of all modules that redis loads, also by `loadmodule`. */
  readonly modules: string[];
  /** The user's directives for sentinel.conf. */
  readonly sentinel: Directive[];
}

/**
 * Resolves the settings of the servers.
 *
 * @throws if the memory or the volume is too small, or the release refuses a directive
 */
export function resolveSettings(inputs: ServerProps): ServerSettings {
  const redis = userRedisDirectives(inputs.redisConfig ?? {}, inputs, inputs);
  const memory = memoryPlan(inputs, redis);
  return {
    memory,
    rewrites: defaultRewrites(memory),
    maxmemoryPolicy: inputs.maxmemoryPolicy,
    appendOnly: argumentsOf(redis, 'appendonly')[0]?.[0]?.toLowerCase() !== 'no',
    snapshots: argumentsOf(redis, 'save').some(([seconds]) => Boolean(seconds)),
    redis: [...inputs.modules.map((file) => ({ name: 'loadmodule', text: file })), ...redis],
    modules: [...inputs.modules, ...loadedModules(redis)],
    sentinel: userSentinelDirectives(inputs.sentinelConfig ?? {}, inputs, inputs.masterName),
  };
}

function argumentsOf(directives: Directive[], name: string): string[][] {
  return directives
    .filter((directive) => directive.name === name)
    .map((directive) => splitArguments(directive.text) ?? []);
}

function memoryPlan(inputs: ServerProps, directives: Directive[]): MemorySettings {
  const [backlog] = argumentsOf(directives, 'repl-backlog-size');
  const replica = argumentsOf(directives, 'client-output-buffer-limit').find(([kind]) =>
    /^(replica|slave)$/i.test(kind),
  );
  const plan = planMemory({
    limit: inputs.memoryLimit,
    volumeInMemory: inputs.volumeInMemory ? inputs.volumeSize : undefined,
    maxmemory: inputs.maxmemory,
    backlog: backlog && bufferSize("redisConfig['repl-backlog-size']", backlog[0]),
    replicaBuffer:
      replica && bufferSize("redisConfig['client-output-buffer-limit replica']", replica[1]),
  });
  if (inputs.volumeSize !== undefined) {
    const [percentage] = argumentsOf(directives, 'auto-aof-rewrite-percentage');
    const [minSize] = argumentsOf(directives, 'auto-aof-rewrite-min-size');
    const rewrites = defaultRewrites(plan);
    const chosen = inputs.maxmemory === undefined ? 'resources.redis.memoryLimit' : 'maxmemory';
    checkVolume(inputs.hasStorageProp ? 'storage' : chosen, inputs.volumeSize, plan, {
      percentage: percentage ? Number(percentage[0]) : rewrites.percentage,
      minSize: minSize ? Number(redisBytes(minSize[0])) : rewrites.minSize,
    });
  }
  return plan;
}
