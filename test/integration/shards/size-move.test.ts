// The room that a slot needs in its target. With too little, Valkey ended each attempt with
// "Ran out of memory (OOM) during slot import", or the target's pod was OOMKilled.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { root } from '../../support/releases';
import { withBareServer } from '../../support/servers/bare-server';
import { until } from '../../support/servers/poll';

const SCRIPT = readFileSync(join(root, 'lib/cluster/scripts/size-move.lua'), 'utf8');
/** That of the hash tag `{a}`. */
const SLOT = 15495;
const MEGABYTE = 1e6;
const CLUSTER = ['--cluster-enabled', 'yes', '--bind', '127.0.0.1'];

/** Each makes 16 MB in the slot. */
const FILLS: Record<string, (redis: Redis) => Promise<unknown>> = {
  'one string': (redis) => redis.set('a', Buffer.alloc(16 * MEGABYTE)),
  'a list of few elements': (redis) => redis.rpush('a', ...Array(8).fill(Buffer.alloc(2e6))),
  'a list of many elements': (redis) => redis.rpush('a', ...Array(4000).fill(Buffer.alloc(4000))),
  'several strings': (redis) =>
    Promise.all([...'12345678'].map((key) => redis.set(`{a}${key}`, Buffer.alloc(2e6)))),
};

async function fits(redis: Redis, room: number): Promise<boolean> {
  let reply = `at ${SLOT}`;
  while (reply.startsWith('at ')) {
    const position = reply.split(' ').slice(1);
    reply = String(await redis.eval(SCRIPT, 0, SLOT, 1e5, 1e8, room, ...position));
  }
  return reply.startsWith('move 1 ');
}

describe.each(['valkey-9.1', 'redis-8.6'])('%s', (engine) => {
  test.each([
    ['one string', 75, 90],
    ['a list of few elements', 75, 90],
    ['a list of many elements', 15, 24],
    ['several strings', 22, 28],
  ])('%s does not fit in %i MB, but in %i MB', (shape, tooLittle, enough) =>
    withBareServer(engine, CLUSTER, async (redis) => {
      await redis.call('CLUSTER', 'ADDSLOTSRANGE', 0, 16383);
      await until('the cluster', 30, async () => /state:ok/.test(await redis.cluster('INFO')));
      await FILLS[shape](redis);
      expect(await fits(redis, tooLittle * MEGABYTE)).toBe(false);
      expect(await fits(redis, enough * MEGABYTE)).toBe(true);
    }),
  );
});
