import { setTimeout as sleep } from 'node:timers/promises';
import { MEBIBYTE } from '../../../lib/core';
import { until } from '../../support/servers/poll';
import { type Master, TAG } from './master';

interface Scene {
  /** It starts empty, with its statistics reset. */
  readonly master: Master;
  /** The memory limit, the room for data and a usual value, in bytes. */
  readonly limit: number;
  readonly room: number;
  readonly size: number;
  /** Sets a directive on the master and its replicas. */
  readonly configure: (name: string, value: string) => Promise<void>;
  /** Each returns when the server has loaded its data, and the release has settled. */
  readonly restartMaster: () => Promise<void>;
  readonly restartReplica?: () => Promise<void>;
}

/** Each workload ends with the proof that its fault happened. */
type Workloads = Record<string, (scene: Scene) => Promise<void>>;

/** The rest of the room is for the test's own connections, and for values that vary in size. */
const FULL = 0.95;

async function overwriteDuring({ master, size }: Scene, rate: number, event: Promise<unknown>) {
  let isOver = false;
  const end = event.finally(() => {
    isOver = true;
  });
  await Promise.all([
    end,
    master.pace(
      { rate, size },
      (count) => master.overwrite(count, size),
      () => isOver,
    ),
  ]);
}

/** Connects as a replica, as the backup Job does, and returns once it has the data. */
async function syncBackup(master: Master) {
  const socket = (await master.open('SYNC')).resume();
  await until('the backup has synced', 120, async () =>
    (await master.client.info('replication')).includes('port=0,state=online'),
  );
  return socket;
}

export const CACHE_WORKLOADS: Workloads = {
  async 'values double'({ master, room, size }) {
    await master.fill(FULL * room, size);
    const doubled = 2 * size;
    // Random reads scatter the evictions over all pages.
    const addAndRead = (count: number) =>
      Promise.all([
        master.add(count, doubled),
        master.repeat(count, "redis.call('TOUCH', key(math.random(keys)))"),
      ]);
    await master.pace(
      { rate: 2500, size: doubled },
      addAndRead,
      (writes) => writes * doubled > room,
    );
    expect((await master.stat('evicted_keys')) * size).toBeGreaterThan(room / 2);
  },

  async 'a replica stalls'({ master, room, limit, configure }) {
    const size = 20_000;
    // This is about the buffer alone. No share could also cover a save that copies all the data.
    await configure('auto-aof-rewrite-percentage', '0');
    await master.fill(FULL * room, size);
    (await syncBackup(master)).pause();
    const overwrite = (count: number) => master.overwrite(count, size);
    await master.pace(
      { rate: limit / 5 / size, size },
      overwrite,
      (writes) => writes * size > limit,
    );
    expect(await master.stat('client_output_buffer_limit_disconnections')).toBeGreaterThan(0);
  },
};

export const DATABASE_WORKLOADS: Workloads = {
  async 'a rewrite under load'({ master, room, size }) {
    await master.fill(FULL * room, size);
    // On any machine, the fork sees the writes of a save at 100 MiB a second, because it is slowed.
    const rate = 40_000;
    const total = (rate * room) / (100 * MEBIBYTE);
    await master.client.config('SET', 'rdb-key-save-delay', 50);
    await master.client.bgrewriteaof();
    await master.client.config('SET', 'rdb-key-save-delay', 0);
    await master.pace(
      { rate, size },
      (count) => master.overwrite(count, size),
      (writes) => writes > total,
    );
    expect(await master.stat('aof_rewrite_in_progress')).toBe(1);
    await master.saved();
  },

  async 'a slow download'(scene) {
    const { master, room, size } = scene;
    await master.fill(FULL * room, size);
    const socket = await master.open('REPLCONF capa eof rdb-only 1', 'SYNC');
    const download = async () => {
      for await (const chunk of socket) await sleep((1000 * chunk.length) / (5 * MEBIBYTE));
    };
    await overwriteDuring(scene, 2000, download());
    expect(socket.bytesRead).toBeGreaterThan(0.9 * master.keys * size);
  },

  async 'clients stop reading'({ master, room }) {
    await master.client.set(TAG, Buffer.alloc(500_000));
    await master.fill(FULL * room, 4000);
    for (let n = 0; n < 10; n++) await master.open('SUBSCRIBE news');
    for (let n = 0; n < 2250; n++) await master.client.publish('news', Buffer.alloc(10_000));
    for (let n = 0; n < 50; n++) await master.open(`GET ${TAG}\r\n`.repeat(40));
    await sleep(1000);
    expect(await master.stat('evicted_clients')).toBeGreaterThan(0);
  },

  async 'a full sync under load'(scene) {
    const { master, room, size, restartReplica = () => syncBackup(master) } = scene;
    await master.fill(FULL * room, size);
    const before = await master.stat('sync_full');
    // The writes go on while a replica rewrites its append-only file, and the backlog fills.
    await overwriteDuring(
      scene,
      5000,
      restartReplica().then(() => sleep(5000)),
    );
    expect(await master.stat('sync_full')).toBeGreaterThan(before);
  },

  async 'a queue fills, then a restart'({ master, room, restartMaster }) {
    const fillUp = async () => {
      await expect(master.fill(2 * room, 1000)).rejects.toThrow(/OOM command not allowed/);
      expect(await master.data()).toBeGreaterThan(0.98 * room);
    };
    let consumed = 0;
    await fillUp();
    for (let turn = 0; turn < 2; turn++) {
      for (const half = (consumed + master.keys) / 2; consumed < half; consumed += 500) {
        await master.client.del(Array.from({ length: 500 }, (_, n) => `${TAG}${consumed + n}`));
      }
      await fillUp();
    }
    await restartMaster();
  },
};
