import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { JsonPatch } from 'cdk8s';
import type { Redis } from 'ioredis';
import { BackupStore } from '../../lib';
import { fill, picture } from '../servers/copied-data';
import { until } from '../servers/poll';
import { findMaster, readBack } from '../support/load';
import { asking } from '../support/load/topology';
import { run } from './command';
import type { ClusterRelease } from './release';
import type { installedSuite } from './suite';

const command = ({ namespace }: ClusterRelease, ...words: string[]) =>
  run('node', [join(__dirname, '../../build/cli/main.js'), ...words, '--namespace', namespace]);

export function scaledToZero({ release, scenario }: ReturnType<typeof installedSuite>): void {
  scenario(
    'a release that its code scales to nothing comes back with all data and the same master',
    async () => {
      const master = await release.settled();
      const load = await release.load();
      await load.steady();
      await release.apply({}, ({ statefulSet }) =>
        statefulSet.addJsonPatch(JsonPatch.replace('/spec/replicas', 0)),
      );
      await release.kubectl(
        'wait --for=delete pod -l app.kubernetes.io/component=database --timeout=90s',
      );
      await load.stop();
      await release.apply({});
      await release.rolledOut();
      expect(await release.settled()).toBe(master);
      expect(
        (await readBack(load.ledger, await findMaster(release.connection), release.connection))
          .lost,
      ).toBe(0);
    },
  );
}

export function backups({ release, scenario }: ReturnType<typeof installedSuite>): void {
  scenario('when a gigabyte is lost, a backup has every key with its expiry', async () => {
    const props = { resources: { redis: { memoryLimit: '2560Mi' } } };
    await release.remove(); // sooner than a rolling update
    // More memory makes the default volumes larger.
    await release.kubectl('delete persistentvolumeclaim -l app.kubernetes.io/instance=redis');
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    await release.kubectl('create -f -', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'backups' },
      spec,
    });
    const store = BackupStore.volume('backups');
    await release.apply({ ...props, backup: { schedule: '0 2 29 2 *', to: store } });
    const onMaster = async <T>(question: Parameters<typeof asking<T>>[2]) =>
      asking(await findMaster(release.connection), release.connection, question);
    await release.settled();
    await onMaster((redis) => redis.flushall());
    const gigabyte = new Gigabyte();
    await onMaster((redis) => gigabyte.write(redis));
    await onMaster((redis) => fill(redis, true));
    const before = await onMaster(picture);
    await release.settled();
    await rewritten(release);
    await onMaster((redis) => redis.config('SET', 'latency-monitor-threshold', 5));

    const report = await release.underLoad('backup', async () => {
      await release.kubectl('create job --from=cronjob/redis-backup now');
      await release.kubectl('wait --for=condition=Complete job/now --timeout=240s');
      const events = (await onMaster((redis) => redis.latency('LATEST'))) as unknown[][];
      process.stderr.write(
        `figure: the master's own pauses: ` +
          `${events.map(([name, , , longest]) => `${name} ${longest} ms`).join(', ')}\n`,
      );
    });
    for (const sentinel of release.connection.sentinels)
      expect(
        await asking(sentinel, release.connection, (redis) =>
          redis.call('SENTINEL', 'REPLICAS', 'redis'),
        ),
      ).toHaveLength(2);
    expect(report.lost).toBe(0);
    expect(report.longestStallMs).toBeLessThan(1000);
    const { result } = JSON.parse(await command(release, 'status', '--output', 'json')).backups;
    expect(result.bytes).toBeGreaterThan(1e9);

    await release.remove();
    await release.kubectl('delete persistentvolumeclaim -l app.kubernetes.io/instance=redis');
    const began = Date.now();
    await release.apply({ ...props, restore: { from: store } });
    await release.kubectl('wait --for=condition=Complete job/redis-restore --timeout=240s');
    await release.settled(240);
    await release.rolledOut();
    const seconds = Math.round((Date.now() - began) / 1000);
    process.stderr.write(
      `figure: ${release.engine.image}: a gigabyte: backup ${result.seconds} s, ` +
        `new release and restore ${seconds} s\n`,
    );
    expect(await onMaster(picture)).toMatchObject(before);
    const { restore } = JSON.parse(await command(release, 'status', '--output', 'json'));
    expect(restore.result).toBe(`${result.keys} keys from ${result.file}`);
    expect(await onMaster((redis) => gigabyte.missing(redis))).toBe(0);

    // Deleting gigabytes keeps the disk busy, and Sentinel syncs its file twice during a failover.
    // So finish that before another test times a failover.
    const volumes = await release.kubectl(['get', 'pvc', '-o', 'jsonpath={..spec.volumeName}']);
    await release.remove();
    await release.kubectl('delete jobs,pvc --all');
    const names = volumes.split(' ').map((name) => `pv/${name}`);
    await release.kubectl(['wait', '--for=delete', ...names, '--timeout=120s']);
  });
}

/** Waits until the members have rewritten their append-only files, which is no part of a backup. */
async function rewritten({ connection }: ClusterRelease): Promise<void> {
  for (const { host } of connection.sentinels) {
    const info = () =>
      asking({ host, port: 6379 }, connection, (redis) => redis.info('persistence'));
    await until('the end of the rewrite', 120, async () =>
      (await info()).includes('aof_rewrite_in_progress:0'),
    );
  }
}

/**
 * 100,000 keys in database 1, each with 10,000 bytes that can't be compressed, and an expiry of its
 * own.
 */
class Gigabyte {
  private readonly noise = randomBytes(110_000);
  private readonly soon = Math.round(Date.now() / 1000) + 3600;
  private readonly parts = Array.from({ length: 200 }, (_, part) =>
    Array.from({ length: 500 }, (_, index) => part * 500 + index),
  );

  async write(redis: Redis): Promise<void> {
    await redis.select(1);
    for (const keys of this.parts) {
      await Promise.all(
        keys.map((key) => redis.set(`${key}`, this.value(key), 'EXAT', this.soon + key)),
      );
      await redis.wait(2, 5000);
    }
  }

  /** How many keys are not as they were written. */
  async missing(redis: Redis): Promise<number> {
    await redis.select(1);
    const isThere = async (key: number) =>
      (await redis.getBuffer(`${key}`))?.equals(this.value(key)) &&
      (await redis.expiretime(`${key}`)) === this.soon + key;
    let count = 0;
    for (const keys of this.parts)
      count += (await Promise.all(keys.map(isThere))).filter((there) => !there).length;
    return count;
  }

  private value(key: number): Buffer {
    return this.noise.subarray(key, key + 10_000);
  }
}
