import { refuse } from '../../core';
import { closestLines, type Engine } from '../engine';

/**
 * The eviction policy that applies when memory usage reaches `maxmemory`. The `VOLATILE` policies
 * evict only keys with a TTL, and reject writes when none are left.
 */
export enum MaxmemoryPolicy {
  /** Reject writes and keep every key. Suitable for a database or a queue. */
  NOEVICTION = 'noeviction',
  /** Evict the least recently used keys. Suitable for a cache. */
  ALLKEYS_LRU = 'allkeys-lru',
  /** Evict the least frequently used keys. */
  ALLKEYS_LFU = 'allkeys-lfu',
  /** Evict the least recently modified keys. Requires Redis 8.6 or newer. */
  ALLKEYS_LRM = 'allkeys-lrm',
  /** Evict random keys. */
  ALLKEYS_RANDOM = 'allkeys-random',
  /** Evict the least recently used keys with a TTL. */
  VOLATILE_LRU = 'volatile-lru',
  /** Evict the least frequently used keys with a TTL. */
  VOLATILE_LFU = 'volatile-lfu',
  /** Evict the least recently modified keys with a TTL. Requires Redis 8.6 or newer. */
  VOLATILE_LRM = 'volatile-lrm',
  /** Evict random keys with a TTL. */
  VOLATILE_RANDOM = 'volatile-random',
  /** Evict the keys with the shortest remaining TTL. */
  VOLATILE_TTL = 'volatile-ttl',
}

/**
 * Resolves the `maxmemoryPolicy` prop.
 *
 * @throws if the engine does not have the policy
 */
export function resolveMaxmemoryPolicy(
  engine: Engine,
  policy = MaxmemoryPolicy.NOEVICTION,
): MaxmemoryPolicy {
  const { lines } = closestLines(engine);
  // The recorded type of the directive lists its values: `enum noeviction allkeys-lru ...`.
  const isSupported = lines.every((line) =>
    line.directives.get('maxmemory-policy')?.includes(policy),
  );
  if (isSupported) return policy;
  return refuse({
    prop: 'maxmemoryPolicy',
    reason: `${engine.family} ${engine.version} does not have this policy, and would not start`,
    got: policy,
    allowed: 'the LRM policies with Redis 8.6 or newer',
    fix: 'use MaxmemoryPolicy.ALLKEYS_LRU or MaxmemoryPolicy.VOLATILE_LRU, or upgrade the engine',
  });
}
