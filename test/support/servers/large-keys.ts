import { createHash, randomBytes } from 'node:crypto';
import type { Redis } from 'ioredis';

export const KEY_TYPES = ['list', 'stream', 'hash', 'set', 'zset', 'string'] as const;
export type KeyType = (typeof KEY_TYPES)[number];

const PAGE_BYTES = 1_000_000;
const PAGES_IN_FLIGHT = 10;
const SMALL_VALUES = Array.from({ length: 200 }, () => randomBytes(10));

type Append = (redis: Redis, key: string, values: Buffer[]) => Promise<unknown>;
const APPEND: Record<Exclude<KeyType, 'string'>, Append> = {
  list: (redis, key, values) => redis.rpush(key, ...values),
  set: (redis, key, values) => redis.sadd(key, ...values),
  hash: (redis, key, values) =>
    redis.hset(key, ...values.flatMap((value) => [value.subarray(0, 8), value])),
  zset: (redis, key, values) =>
    redis.zadd(key, ...values.flatMap((value) => [value.readInt32BE() / 7, value])),
  stream: (redis, key, values) =>
    Promise.all(values.map((value) => redis.xadd(key, '*', 'field', value))),
};

/** A server holds writes in memory while its disk is busy, so a burst could exceed a small limit. */
async function pace(redis: Redis, page: number): Promise<void> {
  if (page % PAGES_IN_FLIGHT === 0) await redis.call('WAITAOF', 1, 1, 30_000);
}

/** The end comes first, because a string that grows is copied again and again. */
async function fillString(redis: Redis, key: string, bytes: number): Promise<void> {
  for (let page = Math.floor(bytes / PAGE_BYTES) - 1; page >= 0; page--) {
    await redis.setrange(key, page * PAGE_BYTES, randomBytes(PAGE_BYTES));
    await pace(redis, page);
  }
}

/**
 * Writes a key with a TTL. A list or a stream begins with small elements. Of a stream's entries, a
 * part is pending in each of two groups.
 */
export async function fillLargeKey(
  redis: Redis,
  key: string,
  type: KeyType,
  { bytes, elementBytes }: { bytes: number; elementBytes: number },
): Promise<void> {
  const length = Math.ceil(PAGE_BYTES / elementBytes);
  const newValues = () => Array.from({ length }, () => randomBytes(elementBytes));
  // These are read in the order of writing, so their first elements mislead about the rest.
  const isMixed = type === 'list' || type === 'stream';
  if (isMixed) await APPEND[type](redis, key, SMALL_VALUES);
  const usage = async () => Number(await redis.memory('USAGE', key, 'SAMPLES', isMixed ? 0 : 5));
  if (type === 'string') await fillString(redis, key, bytes);
  else
    for (let page = 1; (await usage()) < bytes; page++) {
      await APPEND[type](redis, key, newValues());
      await pace(redis, elementBytes > PAGE_BYTES ? 0 : page);
    }
  await redis.expire(key, 36_000);
  if (type !== 'stream') return;
  for (const group of ['first', 'second']) {
    await redis.xgroup('CREATE', key, group, '0');
    for (const consumer of ['ann', 'bob', 'ann'])
      await redis.xreadgroup('GROUP', group, consumer, 'COUNT', length, 'STREAMS', key, '>');
  }
}

/** A key's content and time of expiry, read in pages by the commands that applications use. */
export async function fingerprint(redis: Redis, key: string, elementBytes: number) {
  const type = (await redis.type(key)) as KeyType;
  const hash = createHash('sha1');
  for await (const element of read(redis, key, type, Math.ceil(PAGE_BYTES / elementBytes)))
    hash.update(element);
  return { type, expires: await redis.pexpiretime(key), content: hash.digest('hex') };
}

async function* read(redis: Redis, key: string, type: KeyType, count: number) {
  if (type === 'set' || type === 'hash') yield* await readUnordered(redis, key, type, count);
  else if (type === 'stream') yield* readStream(redis, key, count);
  else {
    const step = type === 'string' ? PAGE_BYTES : count;
    const command = { list: 'LRANGE', zset: 'ZRANGE', string: 'GETRANGE' }[type];
    const options = type === 'zset' ? ['WITHSCORES'] : [];
    for (let first = 0; ; first += step) {
      const page = await redis.callBuffer(command, key, first, first + step - 1, ...options);
      if ((page as Buffer[]).length === 0) return;
      yield* [page as Buffer | Buffer[]].flat();
    }
  }
}

async function readUnordered(redis: Redis, key: string, type: 'set' | 'hash', count: number) {
  const scan = type === 'set' ? redis.sscanBufferStream : redis.hscanBufferStream;
  const width = type === 'set' ? 1 : 2;
  const digests = new Set<string>();
  for await (const page of scan.call(redis, key, { count }))
    for (let index = 0; index < page.length; index += width) {
      const element = Buffer.concat(page.slice(index, index + width));
      digests.add(createHash('sha1').update(element).digest('hex'));
    }
  return [...digests].sort();
}

async function* readStream(redis: Redis, key: string, count: number) {
  let page = await redis.xrangeBuffer(key, '-', '+', 'COUNT', count);
  while (page.length > 0) {
    yield* page.flat(2);
    page = await redis.xrangeBuffer(key, `(${page.at(-1)?.[0]}`, '+', 'COUNT', count);
  }
  for (const group of (await redis.xinfo('GROUPS', key)) as string[][]) {
    yield String(group);
    const pending = (await redis.xpending(key, group[1], '-', '+', 1e6)) as unknown[][];
    yield* pending.map(([id, consumer, , deliveries]) => `${id} ${consumer} ${deliveries}`);
  }
}
