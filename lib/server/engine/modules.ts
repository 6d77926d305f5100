import { refuse } from '../../core';
import type { Engine } from './engine';
import { suggestSuccessor } from './suggestions';
import { MODULES_SINCE, parseVersion } from './versions';

/** A module bundled with the official Redis image since Redis 8.0. */
export enum RedisModule {
  /** JSON documents (`JSON.*` commands). */
  JSON = 'rejson',
  /** Secondary indexes, full-text search and vector search (`FT.*` commands). */
  SEARCH = 'redisearch',
  /**
   * Bloom filters, top-k and other probabilistic data types (`BF.*`, `TOPK.*` and related
   * commands).
   */
  BLOOM = 'redisbloom',
  /** Time series (`TS.*` commands). */
  TIME_SERIES = 'redistimeseries',
}

/**
 * The module files to load in redis.conf. The image's entrypoint would load them too, but the
 * release starts its servers without it.
 *
 * @throws if the engine has no modules
 * @see https://github.com/redis/docker-library-redis/blob/release/8.6/debian/docker-entrypoint.sh
 */
export function moduleFiles(engine: Engine, modules: readonly RedisModule[] = []): string[] {
  if (modules.length > 0 && !engine._hasModules) {
    refuse({
      prop: 'modules',
      reason: `${engine.family} ${engine.version} does not include the Redis modules`,
      got: modules.join(', '),
      allowed: `redis ${MODULES_SINCE} or newer`,
      fix:
        `use ${suggestSuccessor('redis', parseVersion(MODULES_SINCE))}; or load a file from your ` +
        "image: redisConfig: { loadmodule: '/usr/lib/valkey/libjson.so' }",
    });
  }
  return modules.map((module) => `/usr/local/lib/redis/modules/${module}.so`);
}

/** The prefixes of each module's directives, commands and ACL categories: `json.get`. */
export const MODULE_PREFIXES: { readonly [module in RedisModule]: RegExp } = {
  [RedisModule.JSON]: /^(re)?json\b/,
  [RedisModule.SEARCH]: /^(search|_?ft)\b/,
  [RedisModule.BLOOM]: /^(bf|bloom|cf|cms|cuckoo|tdigest|topk)\b/,
  [RedisModule.TIME_SERIES]: /^(timeseries|ts)\b/,
};

/** Whether one of these module files may define a directive, a command or an ACL category. */
export function modulesMayDefine(files: readonly string[], name: string): boolean {
  return files.some((file) => {
    const officialModule = Object.values(RedisModule).find((module) => isModuleFile(module, file));
    // Nothing is known about a third-party module, so it may define any name.
    if (officialModule === undefined) return true;
    return MODULE_PREFIXES[officialModule].test(name);
  });
}

/** Whether a path names an official module's file. */
export function isModuleFile(module: RedisModule, file: string): boolean {
  return file.endsWith(`/${module}.so`);
}
