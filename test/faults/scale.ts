// How shards behave as they grow: the time to move data, the throughput, and the manager's cost.

import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ShardedRelease } from '../support/e2e/sharded-release';
import { type Address, askingCluster, type Credentials } from '../support/load';
import { asking, field } from '../support/load/topology';
import { requireEngine } from '../support/servers/engines';
import { until } from '../support/servers/poll';
import { LocalShards } from '../support/servers/shards';

export const THROUGHPUT_SIZES = [3, 6];
export const THROUGHPUT_CPU = '50m';
export const ROUND_SIZES = [3, 8, 16, 32];

export const SCALING_KEYS = 5_000_000;

const SECONDS_OF_WRITES = 30;

/** Times the draining of a fourth shard that holds 1 GB, under one paced writer. */
export async function timeMove(release: ShardedRelease) {
  const props = { resources: { redis: { memoryLimit: '2560Mi', memoryRequest: '256Mi' } } };
  await release.install({ ...props, shards: 4 });
  const { connection } = release;
  const master = (await release.findFinalMasters())[3];
  const tags = await findTags(master, connection);
  await asking(master, connection, async (redis) => {
    while (Number(field(await redis.info('memory'), 'used_memory_dataset')) < 1e9) {
      const suffix = randomBytes(8).toString('hex');
      await Promise.all(tags.map((tag) => redis.set(`{${tag}}${suffix}`, randomBytes(1000))));
      await redis.wait(1, 500); // otherwise the replica's buffer overflows
    }
  });
  const before = await countKeys(release);
  let seconds = 0;
  const drain = async () => {
    const start = Date.now();
    await release.apply({ ...props, drainingShards: 1 });
    await release.settled(290);
    seconds = (Date.now() - start) / 1000;
  };
  const report = await release.underLoad('moving 1 GB', drain, { writers: 1 });
  const lost = report.lost + Math.max(0, before - (await countKeys(release)));
  return { gigabytes: 1, seconds, stall: report.longestStallMs, lost };
}

/** Times going from three shards of the default size to four and back, under four writers. */
export async function timeScaling(release: ShardedRelease, record: (figures: object) => void) {
  const props = { resources: { redis: { cpuRequest: '100m', memoryRequest: '256Mi' } } };
  await release.install(props);
  for (const master of await release.findFinalMasters())
    await fillWithSmallKeys(master, release.connection, SCALING_KEYS / 3);
  for (const [shards, drainingShards] of [
    [4, 0],
    [3, 1],
  ]) {
    const before = await countKeys(release);
    let seconds = 0;
    const scale = async () => {
      const start = Date.now();
      await release.apply({ ...props, shards, drainingShards });
      await release.settled(900);
      seconds = (Date.now() - start) / 1000;
    };
    const report = await release.underLoad(`scaling to ${shards}`, scale, {
      pauseMilliseconds: 20,
    });
    const missing = Math.max(0, before - (await countKeys(release)));
    const lost = report.lost + report.setbacks.length + missing;
    record({ shards, seconds, stall: report.longestStallMs, lost, errors: report.errors });
  }
}

/** Spreads about this many keys with values of 20 bytes over a master's slots. */
async function fillWithSmallKeys(master: Address, credentials: Credentials, count: number) {
  const tags = await findTags(master, credentials);
  const script = "for n = 1, ARGV[1] do redis.call('SET', KEYS[1] .. n, ARGV[2]) end";
  await asking(master, credentials, async (redis) => {
    for (const tag of tags)
      await redis.eval(script, 1, `{${tag}}`, Math.ceil(count / tags.length), 'x'.repeat(20));
  });
}

function countKeys({ connection }: ShardedRelease): Promise<number> {
  return askingCluster(connection, async (cluster) => {
    await cluster.ping();
    const sizes = await Promise.all(cluster.nodes('master').map((redis) => redis.dbsize()));
    return sizes.reduce((sum, size) => sum + size);
  });
}

/** Those of so many hash tags whose slots a master owns. */
export function findTags(
  master: Address,
  credentials: Credentials,
  length = 20_000,
): Promise<string[]> {
  const tags = Array.from({ length }, (_, index) => String(index));
  return asking(master, credentials, async (redis) => {
    const owned: string[] = [];
    for (let first = 0; first < tags.length; first += 500) {
      const batch = tags.slice(first, first + 500);
      const replies = await Promise.allSettled(batch.map((tag) => redis.exists(tag)));
      owned.push(...batch.filter((_, index) => replies[index].status === 'fulfilled'));
    }
    return owned;
  });
}

/** Counts the writes that each size takes while a CPU limit holds every member back. */
export async function measureThroughput(
  release: ShardedRelease,
  record: (figures: object) => void,
): Promise<void> {
  const props = {
    development: true,
    metrics: { enabled: false },
    resources: { redis: { cpuLimit: THROUGHPUT_CPU } },
  };
  await release.install(props);
  for (const shards of THROUGHPUT_SIZES) {
    await release.apply({ ...props, shards });
    await release.settled(290);
    const { connection } = release;
    const masters = await release.findFinalMasters();
    const keys = await Promise.all(masters.map((master) => findTags(master, connection)));
    const counts = await Promise.all(
      masters.map((master, shard) => flood(master, connection, keys[shard])),
    );
    const writes = counts.reduce((sum, count) => sum + count);
    record({ shards, writesPerSecond: writes / SECONDS_OF_WRITES });
  }
}

/**
 * Writes in pipelines of 200, and counts the OK replies. A client library would take more CPU than
 * the servers, and so would measure itself.
 */
async function flood({ host, port }: Address, { password = '' }: Credentials, keys: string[]) {
  const encode = (...words: string[]) =>
    `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
  const sets = keys.slice(0, 200).map((key) => encode('SET', key, 'x'.repeat(100)));
  const pipeline = Buffer.from(sets.join(''));
  const OK = '+OK\r\n'.length;
  const socket = connect(port, host);
  let [bytes, sent] = [-OK, 0]; // the first reply is that to AUTH
  const failed = new Promise<never>((_, reject) => {
    socket.on('error', reject).on('data', (data: Buffer) => {
      if (data.includes('-')) reject(new Error(`${host}: ${data}`));
      bytes += data.length;
      if (bytes < sent * OK) return;
      sent += sets.length;
      socket.write(pipeline);
    });
  });
  socket.write(encode('AUTH', password));
  await Promise.race([failed, sleep(SECONDS_OF_WRITES * 1000)]).finally(() => socket.destroy());
  return Math.floor(bytes / OK);
}

/** Times a round of the manager of an idle cluster on loopback: the median of three. */
export async function timeRound(engine: string, shards: number) {
  const redis = { shards, development: true, metrics: { enabled: false } };
  const release = new LocalShards({ engine: requireEngine(engine), redis });
  try {
    release.start();
    await release.settled(600);
    // A round begins by truncating the first file, and ends by replacing the second.
    const stat = (name: string) => statSync(join(release.manager.volume('run'), name));
    const rounds: number[] = [];
    while (rounds.length < 3) {
      const { mtimeMs: viewed } = stat('views');
      await until('a round', 60, () => stat('views').mtimeMs > viewed, undefined, 5);
      const began = Date.now();
      await until('its end', 60, () => stat('problem').mtimeMs > began, undefined, 5);
      rounds.push((stat('problem').mtimeMs - began) / 1000);
    }
    return { shards, seconds: rounds.sort((one, other) => one - other)[1] };
  } finally {
    await release.close();
  }
}
