// The examples cache, queue and sessions, each with a real client, through a planned stop, a crash
// and a resize. The app installs a release, and the release file resizes it.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis as Client } from 'ioredis';
import { parse, stringify } from 'yaml';
import { Engine } from '../../../lib';
import { Running } from '../../support/clients/running';
import { installQueueClients, readVariables, renderApp } from '../../support/e2e/applications';
import { sessionWith } from '../../support/e2e/cli-session';
import { kubectl } from '../../support/e2e/command';
import { drainQueue } from '../../support/e2e/queue';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { root, synthesize } from '../../support/releases';
import { until } from '../../support/servers/poll';

const { release, folder, attempt, command, step } = sessionWith(
  new SentinelRelease(Engine.redis('8.2')),
  {},
);

/** The jobs that wait until the end. */
const BACKLOG = 500;

const clients: Running[] = [];
afterAll(() => {
  for (const client of clients) client.end();
});

/** Installs a whole app with one command, and returns the variables in its application's pod. */
async function install(name: string, workload: string): Promise<Record<string, string>> {
  const { objects } = synthesize(name, `examples/${name}/main`);
  const text = renderApp(objects, release).replaceAll(/\bshop\b/g, release.namespace);
  writeFileSync(join(folder, 'app.k8s.yaml'), text);
  expect(await command('apply', 'app.k8s.yaml', '--yes')).not.toContain('Still to do');
  return readVariables(release, workload);
}

function start(name: string, program: string, env: Record<string, string>): Running {
  const client = new Running(folder, { name, user: {}, write: ['node', program] }, env);
  clients.push(client);
  return client;
}

/** Waits until `status` is clean, and returns the master. */
async function waitUntilWell(name: string): Promise<string> {
  let output = '';
  const isWell = async () => {
    const { stdout, code } = await attempt('status', name, '--output', 'json');
    output = stdout;
    return code === 0;
  };
  await until(`a clean status of ${name}`, 240, isWell, () => output, 2000);
  await release.available();
  expect(JSON.parse(output)).toMatchObject({ problems: [], refusals: [] });
  return JSON.parse(output).master;
}

async function expectWrites(client: Running): Promise<void> {
  await client.writes(120);
  if (client.failure) throw client.failure;
}

async function stopMaster(name: string): Promise<void> {
  const master = await waitUntilWell(name);
  await release.deletePods([master]);
  expect(await waitUntilWell(name)).not.toBe(master);
}

async function crashMaster(name: string): Promise<void> {
  const master = await waitUntilWell(name);
  await release.signal(master, 'kill -KILL $pid');
  const restarts = () =>
    release.field(`pod/${master}`, '.status.containerStatuses[*].restartCount');
  await until('the restart', 120, async () => /[1-9]/.test(await restarts()), undefined, 1000);
  await waitUntilWell(name);
}

async function resize(name: string): Promise<void> {
  const settings = parse(readFileSync(join(root, 'examples', name, 'release.yaml'), 'utf8'));
  const resources = { redis: { memoryLimit: '1536Mi' } };
  const file = join(folder, 'release.yaml');
  writeFileSync(file, stringify({ ...settings, namespace: release.namespace, resources }));
  await command('apply', file, '--yes');
  const limit = '.spec.containers[0].resources.limits.memory';
  expect(await release.field(`pod/${await waitUntilWell(name)}`, limit)).toBe('1536Mi');
}

/** Runs the three events, and returns whether a write was acknowledged during the crash. */
async function runEvents(name: string, client: Running): Promise<(write: number) => boolean> {
  await expectWrites(client);
  await stopMaster(name);
  await expectWrites(client);
  const beforeCrash = Number(client.wrote.at(-1));
  await crashMaster(name);
  await expectWrites(client);
  const afterCrash = Number(client.wrote.at(-1));
  await resize(name);
  await expectWrites(client);
  return (write) => write > beforeCrash && write <= afterCrash;
}

/** The nodes have no room for all three. */
const uninstall = (name: string) => command('uninstall', name, '--delete-data', '--yes');

step('the clients and the pods for crashes are installed', async () => {
  installQueueClients(folder);
  const labels = { 'pod-security.kubernetes.io/enforce': 'privileged' };
  const metadata = { name: release.outside.namespace, labels };
  await kubectl('create -f -', { apiVersion: 'v1', kind: 'Namespace', metadata });
  await release.outside.install(release.engine.image);
});

step('the queue runs each job once, and a backup after a drain is the latest', async () => {
  const env = await install('queue', 'worker');
  const client = start('BullMQ', 'queue.mjs', { ...env, BACKLOG: String(BACKLOG) });
  const isInCrash = await runEvents('queue', client);
  const backUp = async () => JSON.parse(await command('backup', 'create', 'queue', '-o', 'json'));
  const full = await backUp();
  expect(full.keys).toBeGreaterThan(BACKLOG);

  await drainQueue(folder, client);
  expect(client.errors).toMatch(/^unconfirmed/m);
  expect(client.repeated.filter((job) => !isInCrash(job))).toEqual([]);
  process.stderr.write(`figure: queue: ${client.wrote.length} jobs, ${client.did.size} done\n`);

  const drained = await backUp();
  expect(drained.keys).toBeLessThan(full.keys / 2);
  const plan = await command('restore', 'latest', 'queue', '--dry-run', '--output', 'json');
  expect(JSON.parse(plan).backup).toBe(drained.id);
  await waitUntilWell('queue');
  client.end();
  await uninstall('queue');
});

for (const [name, workload] of [
  ['cache', 'catalog'],
  ['sessions', 'web'],
])
  step(`${name}: only a crash may lose writes`, async () => {
    const env = await install(name, workload);
    const client = start(name, 'keys.mjs', env);
    const isInCrash = await runEvents(name, client);
    client.end();
    const promised = client.wrote.filter((write) => !isInCrash(write));
    const reader = new Client(env.REDIS_URL);
    const found = await reader.exists(promised.map((write) => `key:${write}`));
    reader.disconnect();
    expect(found).toBe(promised.length);
    await uninstall(name);
  });
