import { randomBytes } from 'node:crypto';
import type { Cluster } from 'ioredis';
import { askingCluster, type ShardsConnection } from './shards';

/** How to write a value as one type, and whether a key holds it. */
interface Kind {
  write(redis: Cluster, key: string, value: string, expiry: number): Promise<unknown>;
  read(redis: Cluster, key: string): Promise<unknown>;
  expected(value: string, expiry: number): unknown;
}

const KINDS: readonly Kind[] = [
  {
    write: (redis, key, value) => redis.set(key, value),
    read: (redis, key) => redis.get(key),
    expected: (value) => value,
  },
  {
    write: (redis, key, value) => redis.rpush(key, value, 'same', 'same'),
    read: (redis, key) => redis.lrange(key, 0, -1),
    expected: (value) => [value, 'same', 'same'],
  },
  {
    write: (redis, key, value) => redis.sadd(key, value, '1'),
    read: async (redis, key) => (await redis.smembers(key)).sort(),
    expected: (value) => ['1', value],
  },
  {
    write: (redis, key, value) => redis.zadd(key, 1.5, value),
    read: async (redis, key) => String(await redis.zrange(key, 0, '-1', 'WITHSCORES')),
    expected: (value) => `${value},1.5`,
  },
  {
    write: (redis, key, value) => redis.hset(key, 'field', value, 'other', ''),
    read: async (redis, key) => Object.entries(await redis.hgetall(key)).sort(),
    expected: (value) => [
      ['field', value],
      ['other', ''],
    ],
  },
  {
    write: (redis, key, value, expiry) =>
      redis.call('hsetex', key, 'PXAT', expiry, 'FIELDS', 1, 'field', value),
    read: (redis, key) =>
      Promise.all([
        redis.hget(key, 'field'),
        redis.call('hpexpiretime', key, 'FIELDS', 1, 'field'),
      ]),
    expected: (value, expiry) => [value, [expiry]],
  },
  {
    write: (redis, key, value) => redis.xadd(key, '1-1', 'field', value),
    read: (redis, key) => redis.xrange(key, '-', '+'),
    expected: (value) => [['1-1', ['field', value]]],
  },
];

const BATCH = 1000;

/**
 * Keys of every type that were written before a fault; a third of them have a TTL. Unlike the
 * latest writes, no crash may lose one.
 */
export class OldKeys {
  /** Writes the keys. Wait for the replicas before a fault, as `shardsSettled` does. */
  static async seed(connection: ShardsConnection, count: number, bytes = 100): Promise<OldKeys> {
    const keys = new OldKeys(count, bytes);
    await keys.forEach(connection, 0, async (redis, { kind, key, value, expires }) => {
      await kind.write(redis, key, value, keys.expiry);
      if (expires) await redis.pexpireat(key, keys.expiry);
    });
    return keys;
  }

  private readonly prefix = `load:old:${randomBytes(3).toString('hex')}`;
  private readonly expiry = Date.now() + 24 * 3_600_000;
  /** Random, so that a snapshot is about as large as the data. */
  private readonly padding: string;

  private constructor(
    readonly count: number,
    bytes: number,
  ) {
    this.padding = randomBytes(bytes).toString('base64').slice(0, bytes);
  }

  /**
   * Reads all keys back, and returns those that are missing, or have another value or TTL. With
   * `copy` 1, it reads from the first replica of each shard.
   */
  async lost(connection: ShardsConnection, copy = 0): Promise<string[]> {
    const lost: string[] = [];
    await this.forEach(connection, copy, async (redis, { kind, key, value, expires }) => {
      const found = await Promise.all([kind.read(redis, key), redis.pexpiretime(key)]);
      const wanted = [kind.expected(value, this.expiry), expires ? this.expiry : -1];
      if (JSON.stringify(found) !== JSON.stringify(wanted)) lost.push(key);
    });
    return lost;
  }

  private describe(index: number) {
    const key = `${this.prefix}:${index}`;
    const kind = KINDS[index % KINDS.length];
    return { kind, key, value: `${key} ${this.padding}`, expires: index % 3 === 0 };
  }

  private forEach(
    connection: ShardsConnection,
    copy: number,
    visit: (redis: Cluster, entry: ReturnType<OldKeys['describe']>) => Promise<void>,
  ): Promise<void> {
    const visitAll = async (redis: Cluster) => {
      for (let first = 0; first < this.count; first += BATCH) {
        const length = Math.min(BATCH, this.count - first);
        await Promise.all(
          Array.from({ length }, (_, index) => visit(redis, this.describe(first + index))),
        );
      }
    };
    return askingCluster(connection, visitAll, copy);
  }
}
