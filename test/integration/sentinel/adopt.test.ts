import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RedisProps } from '../../../lib';
import { templateOn } from '../../support/chart/api-server';
import { HELMS } from '../../support/chart/helm';
import { renderStandIn } from '../../support/chart/stand-in';
import { openPlainWriter } from '../../support/load';
import { startJob } from '../../support/servers/job';
import { until } from '../../support/servers/poll';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { createWithSource, type SourceServers } from '../../support/servers/source-servers';

// The chart's Job on real servers. guards-transfers.test.ts has its guards.

jest.setTimeout(300_000);

let release: LocalRelease;
let servers: SourceServers;
let programs: string;

afterEach(async () => {
  await servers.close();
  await release.close();
  rmSync(programs, { recursive: true });
});

const call = (host: string, command: string, ...words: string[]) =>
  release.askAt(host, 6379, (redis) => redis.call(command, words));
const write = () => call(servers.hosts[0], 'SET', 'key', 'value');
const readMinimums = () =>
  Promise.all(
    servers.hosts.map(async (host) =>
      Number(String(await call(host, 'CONFIG', 'GET', 'min-replicas-to-write')).split(',')[1]),
    ),
  );

async function prepare(source: string, engine: string, hasSentinels: boolean, props: RedisProps) {
  programs = mkdtempSync(join(tmpdir(), 'programs-'));
  ({ release, servers } = createWithSource(engine, source, hasSentinels, programs));
  const [family, version] = engine.split('-');
  const values = { adopt: {}, proxy: {}, engine: { [family]: version }, ...props };
  const { objects, refusal } = await templateOn(await renderStandIn(), values, {
    program: HELMS[0],
  });
  if (objects === undefined) throw new Error(refusal);
  release.manifests = objects;
  await until('the old servers', 60, async () => (await readMinimums()) && write());
}

const adopt = () =>
  startJob(release, 'adopt', {
    claims: { 'data-redis-0': release.dataDirectory(0) },
    env: { OLD_SERVERS: servers.hosts.join(' ') },
  });

const SNAPSHOTS = { redisConfig: { appendonly: 'no', save: '3600 1' } };

test.each([
  ['redis-7.0', 'redis-8.2', 'with Sentinels', true, {}],
  ['valkey-8.1', 'valkey-9.1', 'to snapshots @soak', false, SNAPSHOTS],
  ['redis-7.0', 'valkey-8.1', 'alone @soak', false, {}],
])('%s is adopted by %s with every write, %s', async (source, engine, _, hasSentinels, props) => {
  await prepare(source, engine, hasSentinels, props);
  const [host] = servers.hosts;
  const connect = () => openPlainWriter({ host, port: 6379 }, release.connection);
  const load = await release.load({ connect, writers: 2 });
  expect(await adopt().ended).toEqual({ code: 0, log: expect.anything() });

  // Whichever old server is the master now, not even a script can write to it.
  for (const each of servers.hosts) {
    const reply = release.askAt(each, 6379, async (redis) => {
      await redis.replicaof('NO', 'ONE');
      return redis.eval('return redis.call("SET", "a", "b")', 0);
    });
    await expect(reply).rejects.toThrow('NOREPLICAS');
  }
  await load.stop();
  await servers.close();
  release.start();
  await release.settled();
  expect((await load.finish({ replicas: 2 })).lost).toBe(0);
});

test('data that the release cannot read leaves the old server untouched', async () => {
  await prepare('redis-8.2', 'valkey-8.1', false, {});
  expect(await adopt().ended).toEqual({ code: 1, log: expect.stringMatching(/RDB|load/) });
  expect(await call(servers.hosts[0], 'INFO', 'commandstats')).not.toContain('config|set');
  expect(await write()).toBe('OK');
});

describe('a Job that has fenced two of three servers', () => {
  /** The script runs each command through `timeout`. This one first runs `interruption`. */
  async function interrupt(interruption: string) {
    await prepare('redis-8.2', 'redis-8.2', true, {});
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
