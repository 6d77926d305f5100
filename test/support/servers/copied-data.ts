import type { Redis } from 'ioredis';

const everyByte = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
const many = Array.from({ length: 2500 }, (_, index) => `${index}`);

/** Every type, with the contents that are hard to copy. */
export async function fill(client: Redis, hasFieldTimes: boolean): Promise<void> {
  const soon = Math.ceil(Date.now() / 1000) * 1000 + 3_600_000;
  await client.set(everyByte, everyByte);
  await client.set('', '');
  await client.set('ends with a blank ', 'a\n\nb\r\n');
  await client.set('"quoted" \\x41', '$6\r\nSELECT\r\n', 'PXAT', soon);
  await client.set('large', Buffer.alloc(3_500_000, everyByte));
  await client.rpush('list', ...many, everyByte, '', 'same', 'same');
  await client.sadd('set', ...many, everyByte, '');
  await client.sadd('numbers', 1, 2, 3);
  await client.hset('hash', ...many.flatMap((each) => [each, `${each} `]), everyByte, everyByte);
  if (hasFieldTimes) await client.call('HPEXPIREAT', 'hash', soon, 'FIELDS', 2, '7', everyByte);
  await client.zadd(
    'sorted',
    ...many.flatMap((each) => [Number(each) / 7, each]),
    '-inf',
    everyByte,
    'inf',
    'most',
    1e300,
    'large',
  );
  await client.pexpireat('sorted', soon);
  for (const id of many.slice(0, 300))
    await client.xadd('stream', `${id}-1`, 'field', everyByte, 'field', '');
  await client.xgroup('CREATE', 'stream', 'workers', '0');
  await client.xreadgroup('GROUP', 'workers', 'ann', 'COUNT', 250, 'STREAMS', 'stream', '>');
  await client.xreadgroup('GROUP', 'workers', 'bob', 'COUNT', 3, 'STREAMS', 'stream', '>');
  await client.xgroup('CREATECONSUMER', 'stream', 'workers', 'idle');
  await client.xack('stream', 'workers', '5-1');
  await client.xdel('stream', '6-1', '299-1');
  await client.xgroup('CREATE', 'empty stream', 'group', '$', 'MKSTREAM');
  await client.xadd('trimmed stream', 'MAXLEN', 0, '5-5', 'a', 'b');
  await client.pfadd('counter', ...many);
  await client.select(3);
  await client.set('elsewhere', 3);
  await client.select(0);
}

/**
 * All keys of a server with their type, time of expiry and content, read by the commands that
 * applications use.
 */
export async function picture(client: Redis, databases = [0, 3]): Promise<Record<string, unknown>> {
  const result: Record<string, unknown> = {};
  for (const database of databases) {
    await client.select(database);
    for (const key of await client.keysBuffer('*')) {
      const type = await client.type(key);
      result[`${database} ${key.toString('latin1')}`] = [
        type,
        Math.round((await client.pexpiretime(key)) / 1000),
        await contents[type]?.(client, key),
      ];
    }
  }
  return result;
}

function text(values: unknown): unknown {
  if (Buffer.isBuffer(values)) return values.toString('latin1');
  return Array.isArray(values) ? values.map(text) : values;
}

const pairs = (values: Buffer[]) =>
  values.flatMap((value, index) =>
    index % 2 ? [] : [`${text(value)} ${text(values[index + 1])}`],
  );

const contents: Record<string, (client: Redis, key: Buffer) => Promise<unknown>> = {
  string: async (client, key) => text(await client.getBuffer(key)),
  list: async (client, key) => text(await client.lrangeBuffer(key, 0, -1)),
  set: async (client, key) => (text(await client.smembersBuffer(key)) as string[]).sort(),
  zset: async (client, key) =>
    (await client.zrangeBuffer(key, 0, -1, 'WITHSCORES')).map((each, index) =>
      index % 2 ? Number(each) : text(each),
    ),
  hash: async (client, key) => [
    pairs((await client.callBuffer('HGETALL', key)) as Buffer[]).sort(),
    await client
      .call('HPEXPIRETIME', key, 'FIELDS', 3, '7', '8', everyByte)
      .catch(() => [-1, -1, -1]),
  ],
  stream: async (client, key) => {
    const state = (await client.xinfo('STREAM', key)) as unknown[];
    const groups = ((await client.xinfo('GROUPS', key)) as string[][]).map((group) => [
      group[1],
      group[group.indexOf('last-delivered-id') + 1],
      group[group.indexOf('consumers') + 1],
      group[group.indexOf('entries-read') + 1],
    ]);
    // A deleted entry may still be pending, and is not worth a copy.
    const pending = groups.map(async ([group]) =>
      ((await client.xpending(key, group, '-', '+', 1000)) as unknown[][]).flatMap(
        ([id, name, , times]) => (id === '6-1' ? [] : [[id, name, times]]),
      ),
    );
    return [
      text(await client.xrangeBuffer(key, '-', '+')),
      ['last-generated-id', 'entries-added', 'max-deleted-entry-id'].map(
        (name) => state[state.indexOf(name) + 1],
      ),
      groups,
      await Promise.all(pending),
    ];
  },
};

/** Writes hashes without a TTL whose only field expires: 100 of them vanish in each second. */
export async function vanishingHashes(client: Redis, seconds: number): Promise<void> {
  const commands = client.pipeline();
  for (let index = 1; index <= seconds * 100; index++)
    commands
      .hset(`vanishing:${index}`, 'field', 'value')
      .call('HPEXPIRE', `vanishing:${index}`, index * 10, 'FIELDS', 1, 'field');
  const errors = (await commands.exec())?.flatMap(([error]) => error ?? []);
  if (errors?.length) throw errors[0];
}
