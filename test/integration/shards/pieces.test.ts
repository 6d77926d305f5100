// The size of the pieces in which a restore and the copy Job read a large key.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sum } from 'es-toolkit/math';
import { Redis } from 'ioredis';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { requireEngine } from '../../support/servers/engines';

const SCRIPT = SCRIPTS['pieces.lua'] + SCRIPTS['large-key.lua'];

test.each([
  ['list', ['RPUSH', 'key']],
  ['stream', ['XADD', 'key', '*', 'field']],
])(
  'small elements at the start of a %s do not make a piece huge',
  async (_, [command, ...words]) => {
    const folder = mkdtempSync(join(tmpdir(), 'pieces-'));
    const path = join(folder, 'socket');
    const program = join(requireEngine('valkey-9.1').programs, 'valkey-server');
    const server = spawn(program, ['--port', '0', '--unixsocket', path], { cwd: folder });
    const redis = new Redis({ path, maxRetriesPerRequest: null }).on('error', () => {});
    try {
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
    } finally {
      redis.disconnect();
      server.kill('SIGKILL');
      await once(server, 'exit');
      rmSync(folder, { recursive: true });
    }
  },
);
