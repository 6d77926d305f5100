// Runs the chart's adoption Job against real servers.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RedisProps } from '../../../lib';
import { templateOn } from '../chart/api-server';
import { HELMS } from '../chart/helm';
import { renderStandIn } from '../chart/stand-in';
import { openPlainWriter } from '../load';
import { startJob } from './job';
import { until } from './poll';
import type { LocalRelease } from './release';
import { createWithSource, type SourceKind, type SourceServers } from './source-servers';

jest.setTimeout(300_000);

let release: LocalRelease;
export let servers: SourceServers;
export let programs: string;

afterEach(async () => {
  await servers.close();
  await release.close();
  rmSync(programs, { recursive: true });
});

export const call = (host: string, command: string, ...words: string[]) =>
  release.askAt(host, 6379, (redis) => redis.call(command, words));
export const write = () => call(servers.hosts[0], 'SET', 'key', 'value');
export const readMinimums = () =>
  Promise.all(
    servers.hosts.map(async (host) =>
      Number(String(await call(host, 'CONFIG', 'GET', 'min-replicas-to-write')).split(',')[1]),
    ),
  );

export async function prepare(
  source: string,
  engine: string,
  sourceKind: SourceKind,
  props: RedisProps,
) {
  programs = mkdtempSync(join(tmpdir(), 'programs-'));
  ({ release, servers } = createWithSource(engine, source, sourceKind, programs));
  const [family, version] = engine.split('-');
  const proxy = props.members === 1 ? undefined : {};
  const values = { adopt: {}, proxy, engine: { [family]: version }, ...props };
  const { objects, refusal } = await templateOn(await renderStandIn(), values, {
    program: HELMS[0],
  });
  if (objects === undefined) throw new Error(refusal);
  release.manifests = objects;
  await until('the old servers', 60, async () => (await readMinimums()) && write());
}

export const adopt = () =>
  startJob(release, 'adopt', {
    claims: { 'data-redis-0': release.dataDirectory(0) },
    env: { OLD_SERVERS: servers.hosts.join(' ') },
  });

export async function expectAdoption(
  source: string,
  engine: string,
  sourceKind: SourceKind,
  props: RedisProps,
): Promise<void> {
  await prepare(source, engine, sourceKind, props);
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
  expect((await load.finish({ replicas: release.members - 1 })).lost).toBe(0);
}
