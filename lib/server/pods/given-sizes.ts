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
    memoryLimit: optionalBytes(redis.memoryLimit),
    memoryRequest: optionalBytes(redis.memoryRequest),
    volume: storage && givenVolume(storage, redis),
  };
}

/** The data volume with the tightest size limit that the user has set for it, if any. */
function givenVolume(
  storage: RedisStorage,
  redis: RedisContainerResources,
): GivenVolume | undefined {
  const { size, inMemory, claimTemplate } = storage._volume();
  // An emptyDir volume on disk counts as ephemeral storage, so that limit applies to it too.
  const isEphemeral = !inMemory && !claimTemplate;
  const ephemeralLimit = isEphemeral ? optionalBytes(redis.ephemeralStorageLimit) : undefined;
  if (ephemeralLimit !== undefined && ephemeralLimit < (size ?? Number.POSITIVE_INFINITY)) {
    return { prop: 'resources.redis.ephemeralStorageLimit', size: ephemeralLimit, inMemory };
  }
  if (size === undefined) return undefined;
  return { prop: 'storage', size, inMemory };
}

function optionalBytes(given: Size | string | undefined): number | undefined {
  return given === undefined ? undefined : parseBytes(given);
}
