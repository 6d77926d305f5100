import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  adopt,
  call,
  expectAdoption,
  prepare,
  programs,
  readMinimums,
  servers,
  write,
} from '../../support/servers/adoption';
import { until } from '../../support/servers/poll';
import { PASSWORD } from '../../support/servers/release';

// The chart's Job on real servers. unit/scripts/guards-transfers.test.ts has its guards.

test('redis-7.0 is adopted by redis-8.2 with every write, with Sentinels', () =>
  expectAdoption('redis-7.0', 'redis-8.2', 'sentinel', {}));

test('a standalone redis-8.2 is adopted by one server with every write', () =>
  expectAdoption('redis-8.2', 'redis-8.2', 'server', { members: 1 }));

test('data that the release cannot read leaves the old server untouched', async () => {
  await prepare('redis-8.2', 'valkey-8.1', 'server', {});
  expect(await adopt().ended).toEqual({ code: 1, log: expect.stringMatching(/RDB|load/) });
  expect(await call(servers.hosts[0], 'INFO', 'commandstats')).not.toContain('config|set');
  expect(await write()).toBe('OK');
});

describe('a Job that has fenced two of three servers', () => {
  /** The script runs each command through `timeout`. This one first runs `interruption`. */
  async function interrupt(interruption: string) {
    await prepare('redis-8.2', 'redis-8.2', 'sentinel', {});
    await call(servers.hosts[1], 'CONFIG', 'SET', 'min-replicas-to-write', '1');
    const script = `#!/bin/sh
      case "$*" in *"${servers.hosts[2]} CONFIG SET"*1000) ${interruption} ;; esac
      exec /usr/bin/timeout "$@"`;
    writeFileSync(join(programs, 'timeout'), script, { mode: 0o755 });
    return adopt();
  }

  test('lifts the fence when its pod is deleted', async () => {
    const job = await interrupt('kill -TERM 1');
    expect(await job.ended).toEqual({ code: 1, log: expect.stringContaining('lifted') });
    expect(await readMinimums()).toEqual([0, 1, 0]);
  });

  test('has logged the command that lifts the fence when it is killed', async () => {
    const job = await interrupt('sleep 600');
    await until('two fences', 60, async () => (await readMinimums())[1] === 1001, job.log);
    await job.crash();
    const { log } = await job.ended;
    await expect(write()).rejects.toThrow('NOREPLICAS');

    const [, script] = /-- sh -c '(.*)'; done$/ms.exec(log) ?? [];
    await servers.exec(['env', `REDIS_PASSWORD=${PASSWORD}`, 'sh', '-c', script]);
    expect(await readMinimums()).toEqual([0, 1, 0]);
    expect(await write()).toBe('OK');
  });
});
