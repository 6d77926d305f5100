import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { requireEngine } from './engines';

/** Runs a test with a server that has only these arguments, and none of a release's scripts. */
export async function withBareServer(
  engine: string,
  args: readonly string[],
  body: (redis: Redis) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'server-'));
  const path = join(folder, 'socket');
  const program = join(requireEngine(engine).programs, `${engine.split('-')[0]}-server`);
  const server = spawn(program, ['--port', '0', '--unixsocket', path, ...args], { cwd: folder });
  const redis = new Redis({ path, maxRetriesPerRequest: null }).on('error', () => {});
  try {
    await body(redis);
  } finally {
    redis.disconnect();
    server.kill('SIGKILL');
    await once(server, 'exit');
    rmSync(folder, { recursive: true });
  }
}
