import type { Size } from 'cdk8s';
import { parseBytes } from '../../core';
import type { GivenSizes, GivenVolume } from '../configuration';
import type { RedisContainerResources } from './resources';
import type { RedisStorage } from './storage';

/** The sizes that the user has set in `storage` and `resources.redis`. */
export function givenSizes(
  storage?: RedisStorage,
  redis: RedisContainerResources = {},
): GivenSizes {
  return {
    memoryLimit: bytes(redis.memoryLimit),
    memoryRequest: bytes(redis.memoryRequest),
    volume: storage && givenVolume(storage, redis),
  };
}

/** An emptyDir volume on disk is ephemeral storage, so that limit applies to it too. */
function givenVolume(
  storage: RedisStorage,
  redis: RedisContainerResources,
): GivenVolume | undefined {
  const { size, inMemory, claimTemplate } = storage._volume();
  const limit = bytes(redis.ephemeralStorageLimit);
  if (!inMemory && !claimTemplate && limit !== undefined && (size === undefined || limit < size))
    return { prop: 'resources.redis.ephemeralStorageLimit', size: limit, inMemory };
  return size === undefined ? undefined : { prop: 'storage', size, inMemory };
}

function bytes(given: Size | string | undefined): number | undefined {
  return given === undefined ? undefined : parseBytes(given);
}
