// The changes of a queue's first month, each one `apply`, while a BullMQ worker runs.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chart, Testing } from 'cdk8s';
import { Capability, Deployment, SeccompProfileType } from 'cdk8s-plus-34';
import { Auth, BackupStore, Engine, Redis, type RedisProps, RedisStorage } from '../../../lib';
import { Running } from '../../support/clients/running';
import { installQueueClients, readVariables, renderApp } from '../../support/e2e/applications';
import { PROGRAM, sessionWith } from '../../support/e2e/cli-session';
import { kubectl } from '../../support/e2e/command';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { runWith } from '../../support/run';
import { until } from '../../support/servers/poll';

const { release, folder, command, step } = sessionWith(
  new SentinelRelease(Engine.redis('8.2')),
  {},
);

/** The jobs that wait until the end. */
const BACKLOG = 500;
const OTHER_CLASS = release.namespace;

let props: RedisProps = {
  engine: Engine.redis('8.2'),
  resources: { redis: { memoryLimit: '256Mi' } },
  storage: RedisStorage.emptyDir(),
  backup: { schedule: '@yearly', retention: 1, acceptFewerKeys: true, to: BackupStore.volume('b') },
};
let client: Running;
afterAll(async () => {
  client?.end();
  await kubectl(`delete storageclass ${OTHER_CLASS} --ignore-not-found`);
});

/** Writes the app with these changes, and returns its file. */
function edit(changes: RedisProps, user?: string): string {
  props = { ...props, ...changes };
  const chart = new Chart(Testing.app(), 'shop', { namespace: release.namespace });
  const worker = new Deployment(chart, 'worker', { metadata: { name: 'worker' } });
  worker.addContainer({ image: 'worker', securityContext: RESTRICTED });
  new Redis(chart, 'redis', props).connect(worker, { user });
  const file = join(folder, 'app.k8s.yaml');
  writeFileSync(file, renderApp(Testing.synth(chart), release));
  return file;
}

const RESTRICTED = {
  user: 10001,
  capabilities: { drop: [Capability.ALL] },
  seccompProfile: { type: SeccompProfileType.RUNTIME_DEFAULT },
};

const claims = (size: string, storageClassName?: string) => ({
  storage: RedisStorage.persistentVolumeClaim({ size, storageClassName }),
});

async function listClaims(path: string): Promise<string[]> {
  const selector = '--selector=cdk8s-redis-ha/release';
  const output = `--output=jsonpath={.items[*]${path}}`;
  return (await release.kubectl(['get', 'pvc', selector, output])).split(' ');
}

/** Kills an apply as soon as it has replaced the first pod. */
async function interrupt(file: string): Promise<void> {
  const readPods = () => release.kubectl('get pods redis-0 redis-1 redis-2 -o jsonpath={..uid}');
  const before = await readPods();
  const child = spawn(process.execPath, [PROGRAM, 'apply', file, '--yes'], { stdio: 'ignore' });
  await until('a new pod', 120, async () => (await readPods()) !== before, undefined, 300);
  expect(child.exitCode).toBeNull();
  child.kill('SIGKILL');
  await once(child, 'exit');
}

async function apply(file: string, ...flags: string[]): Promise<void> {
  const start = Date.now();
  await command('apply', file, '--yes', ...flags);
  const seconds = Math.round((Date.now() - start) / 1000);
  await client.writes();
  if (client.failure) throw client.failure;
  process.stderr.write(`figure: ${expect.getState().currentTestName}: ${seconds} s\n`);
}

step('a queue on an emptyDir is installed', async () => {
  installQueueClients(folder);
  const { provisioner, volumeBindingMode } = JSON.parse(await kubectl('get storageclass -o json'))
    .items[0];
  const metadata = { name: OTHER_CLASS };
  const storageClass = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata };
  await kubectl('create -f -', { ...storageClass, provisioner, volumeBindingMode });
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'b' }, spec };
  await release.kubectl('create -f -', claim);
  await command('apply', edit({}), '--yes');
  const env = { ...(await readVariables(release, 'worker')), BACKLOG: String(BACKLOG) };
  client = new Running(folder, { name: 'BullMQ', user: {}, write: ['node', 'queue.mjs'] }, env);
  await client.writes();
});

step('it moves to PVCs, with an interruption', async () => {
  const file = edit(claims('2Gi'));
  await interrupt(file);
  await apply(file);
  expect(await listClaims('.status.phase')).toEqual(['Bound', 'Bound', 'Bound']);
});

step('it moves to smaller volumes of another class, with an interruption', async () => {
  const file = edit(claims('1Gi', OTHER_CLASS));
  await interrupt(file);
  await apply(file);
  expect(await listClaims('.spec.storageClassName')).toEqual(Array(3).fill(OTHER_CLASS));
  expect(await command('apply', file, '--yes')).toContain('up to date');
});

step('it goes back to an emptyDir, and its worker gets the first user', async () => {
  const auth = Auth.fromSecret(undefined, { users: [{ name: 'worker', keys: ['bull:*'] }] });
  await apply(edit({ storage: RedisStorage.emptyDir(), auth }, 'worker'), '--checked');
  const env = await readVariables(release, 'worker');
  expect(env.REDIS_USERNAME).toBe('worker');
  expect(runWith(folder, env, 'node', 'dashboard.mjs')).toContain('"added":true');
});

let wayBack: string;

step('an upgrade takes a backup, which pruning spares', async () => {
  await apply(edit({ engine: Engine.redis('8.8') }, 'worker'));
  await command('backup', 'create');
  const backups = JSON.parse(await command('backup', 'list', '--output', 'json'));
  expect(backups).toHaveLength(2);
  expect(backups[1].keys).toBeGreaterThan(BACKLOG);
  wayBack = backups[1].id;
});

step('each job has run once', async () => {
  writeFileSync(join(folder, 'stop'), '');
  await until('the last job', 60, () => client.errors.includes('stopped\n'));
  const listUndone = () => client.wrote.filter((job) => !client.did.has(job));
  // BullMQ takes up to a minute to redeliver a job whose reply was lost.
  await until(
    'all jobs',
    240,
    () => listUndone().length === 0,
    () => `not done: ${listUndone()}`,
  );
  client.end();
  expect(client.errors).toMatch(/^unconfirmed/m);
  expect(client.repeated).toEqual([]);
  process.stderr.write(`figure: ${client.wrote.length} jobs\n`);
});

step('the backup leads back to the old engine, as operate.md says', async () => {
  await command('backup', 'download', wayBack, '--to', 'way-back.rdb');
  await command('uninstall', '--yes', '--delete-data');
  await command('apply', edit({ engine: Engine.redis('8.2') }, 'worker'), '--yes');
  const { keys } = JSON.parse(await command('restore', 'way-back.rdb', '--yes', '-o', 'json'));
  expect(keys).toBeGreaterThan(BACKLOG);
});
