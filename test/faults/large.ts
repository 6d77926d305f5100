import { randomBytes } from 'node:crypto';
import type { SentinelRelease } from '../support/e2e/sentinel-release';
import { findMaster } from '../support/load';
import { asking, field } from '../support/load/topology';

/** The dataset sizes of the published rolling updates. */
export const GIGABYTES = [0, 0.5, 2];

/** The smallest round memory limit that holds the largest of them. */
export const LARGE_RELEASE = { resources: { redis: { memoryLimit: '5Gi' } } };

/** Grows the dataset to this size, and times a rolling update under one paced writer. */
export async function rollingUpdate(release: SentinelRelease, gigabytes: number) {
  await growTo(release, gigabytes * 1e9);
  let seconds = 0;
  const update = async () => {
    const start = Date.now();
    await release.kubectl('rollout restart statefulset/redis');
    await release.kubectl('rollout status statefulset/redis --timeout=20m');
    seconds = (Date.now() - start) / 1000;
  };
  const report = await release.underLoad(`rolling update with ${gigabytes} GB`, update, {
    writers: 1,
  });
  if (!report.isMasterNew) throw new Error('the rolling update has missed the master');
  return { gigabytes, seconds, stall: report.longestStallMs, lost: report.lost };
}

/** Adds random values of 1 KB, which do not compress. */
async function growTo(release: SentinelRelease, bytes: number): Promise<void> {
  await asking(await findMaster(release.connection), release.connection, async (redis) => {
    while (Number(field(await redis.info('memory'), 'used_memory_dataset')) < bytes) {
      const batch = Array.from({ length: 2000 }, () => [
        `key:${randomBytes(8).toString('hex')}`,
        randomBytes(1000),
      ]);
      await redis.mset(...batch.flat());
      await redis.wait(2, 500); // otherwise the replicas' buffers overflow
    }
  });
}
