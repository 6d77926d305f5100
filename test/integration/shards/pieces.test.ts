// The size of the pieces in which a restore and the copy Job read a large key.

import { sum } from 'es-toolkit/math';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { withBareServer } from '../../support/servers/bare-server';

const SCRIPT = SCRIPTS['pieces.lua'] + SCRIPTS['large-key.lua'];

test.each([
  ['list', ['RPUSH', 'key']],
  ['stream', ['XADD', 'key', '*', 'field']],
])('small elements at the start of a %s do not make a piece huge', (_, [command, ...words]) =>
  withBareServer('valkey-9.1', [], async (redis) => {
    const values = [...Array(500).fill('small'), ...Array(100).fill('x'.repeat(250_000))];
    await Promise.all(values.map((value) => redis.call(command, ...words, value)));
    const sizes: number[] = [];
    for (let at = '0'; at !== 'end';) {
      const piece = String(
        await redis.eval(SCRIPT, 0, Buffer.from('key').toString('hex'), at, 1e6),
      );
      at = piece.slice('at '.length, piece.indexOf('\n'));
      sizes.push(piece.length);
    }
    expect(sum(sizes)).toBeGreaterThan(25e6);
    expect(Math.max(...sizes)).toBeLessThan(7e6);
  }),
);
