import type { Size } from 'cdk8s';
import { parseBytes } from '../../core';
import type { GivenSizes, GivenVolume } from '../configuration';
import type { RedisContainerResources } from './resources';
import {
  isEmptyDirOnDisk,
  isInMemory,
  type RedisStorage,
  type StorageSettings,
  volumeBytes,
} from './storage';

/** The sizes that the user has set in `storage` and `resources.redis`. */
export function givenSizes(
  storage?: RedisStorage,
  redis: RedisContainerResources = {},
): GivenSizes {
  return {
    memoryLimit: optionalBytes(redis.memoryLimit),
    memoryRequest: optionalBytes(redis.memoryRequest),
    volume: storage && givenVolume(storage._settings(), redis),
  };
}

/**
 * The size that the user allows the data volume, and the prop that sets it. If two props limit the
 * size, the smaller one applies. Undefined if the size is unlimited.
 */
function givenVolume(
  storage: StorageSettings,
  redis: RedisContainerResources,
): GivenVolume | undefined {
  const size = volumeBytes(storage);
  const inMemory = isInMemory(storage);
  const ephemeralLimit = isEmptyDirOnDisk(storage)
    ? optionalBytes(redis.ephemeralStorageLimit)
    : undefined;
  const volumeLimit = size ?? Number.POSITIVE_INFINITY;
  if (ephemeralLimit !== undefined && ephemeralLimit < volumeLimit) {
    return { prop: 'resources.redis.ephemeralStorageLimit', size: ephemeralLimit, inMemory };
  }
  if (size === undefined) return undefined;
  return { prop: 'storage', size, inMemory };
}

function optionalBytes(given: Size | string | undefined): number | undefined {
  return given === undefined ? undefined : parseBytes(given);
}
