// The size of the pieces in which a restore and the copy Job read a large key. A piece that was too
// large ended a restore with "the command in the pod exited with 137".

import { sum } from 'es-toolkit/math';
import type { Redis } from 'ioredis';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { withBareServer } from '../../support/servers/bare-server';

const SCRIPT = SCRIPTS['pieces.lua'] + SCRIPTS['large-key.lua'];

const ADD: Record<string, (redis: Redis, name: string, value: string) => Promise<unknown>> = {
  list: (redis, _, value) => redis.rpush('key', value),
  stream: (redis, name, value) => redis.xadd('key', '*', name, value),
  hash: (redis, name, value) => redis.hset('key', name, value),
  zset: (redis, name, value) => redis.zadd('key', name, name + value),
  set: (redis, name, value) => redis.sadd('key', name + value),
};

/** Writes a key with elements of these sizes, and returns the sizes of its pieces. */
async function measurePieces(redis: Redis, type: string, elements: number[]): Promise<number[]> {
  await Promise.all(elements.map((bytes, name) => ADD[type](redis, `${name}`, 'x'.repeat(bytes))));
  const sizes: number[] = [];
  for (let at = '0'; at !== 'end';) {
    const parts = await redis.eval(SCRIPT, 0, Buffer.from('key').toString('hex'), at, 1e7);
    const piece = [parts].flat().join('');
    at = piece.slice('at '.length, piece.indexOf('\n'));
    sizes.push(piece.length);
  }
  return sizes;
}

describe.each([
  ['many small, then medium', [...Array(500).fill(5), ...Array(100).fill(250_000)]],
  ['a few small, then huge', [...Array(100).fill(5), ...Array(16).fill(3e6)]],
  ['only huge', Array(16).fill(3e6)],
])('with %s elements', (_, elements) => {
  test.each(['list', 'stream', 'hash', 'zset'])('no piece of a %s is huge', (type) =>
    withBareServer('valkey-9.1', [], async (redis) => {
      const sizes = await measurePieces(redis, type, elements);
      expect(sum(sizes) / sum(elements)).toBeCloseTo(1);
      expect(Math.max(...sizes)).toBeLessThan(7e6);
    }),
  );
});

test('a set of huge members is refused by its name', () =>
  withBareServer('valkey-9.1', [], (redis) =>
    expect(measurePieces(redis, 'set', Array(16).fill(3e6))).rejects.toThrow('set "key"'),
  ));
