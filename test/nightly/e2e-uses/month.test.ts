// The changes of a queue's first month, each one `apply`, while a BullMQ worker runs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chart, Testing } from 'cdk8s';
import { Capability, Deployment, SeccompProfileType } from 'cdk8s-plus-34';
import { Auth, BackupStore, Engine, Redis, type RedisProps, RedisStorage } from '../../../lib';
import { Running } from '../../support/clients/running';
import { installQueueClients, readVariables, renderApp } from '../../support/e2e/applications';
import { sessionWith } from '../../support/e2e/cli-session';
import { kubectl } from '../../support/e2e/command';
import { drainQueue } from '../../support/e2e/queue';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { runWith } from '../../support/run';

const { release, folder, command, interruptApply, step } = sessionWith(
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
  await interruptApply(file);
  await apply(file);
  expect(await listClaims('.status.phase')).toEqual(['Bound', 'Bound', 'Bound']);
});

step('it moves to smaller volumes of another class, with an interruption', async () => {
  const file = edit(claims('1Gi', OTHER_CLASS));
  await interruptApply(file);
  await apply(file);
  expect(await listClaims('.spec.storageClassName')).toEqual(Array(3).fill(OTHER_CLASS));
  expect(await command('apply', file, '--yes')).toContain('up to date');
});

step('it goes back to an emptyDir', () =>
  apply(edit({ storage: RedisStorage.emptyDir() }), '--checked'),
);

const WITH_USER = Auth.fromSecret(undefined, { users: [{ name: 'worker', keys: ['bull:*'] }] });

async function expectLogin(user: string | undefined): Promise<void> {
  const env = await readVariables(release, 'worker');
  expect(env.REDIS_USERNAME).toBe(user);
  expect(runWith(folder, env, 'node', 'dashboard.mjs')).toContain('"added":true');
}

step('its worker gets the first user, with an interruption', async () => {
  const file = edit({ auth: WITH_USER }, 'worker');
  await interruptApply(file);
  await apply(file);
  await expectLogin('worker');
});

step('the previous file takes the user away again', async () => {
  await apply(edit({ auth: undefined }), '--checked');
  await expectLogin(undefined);
});

let wayBack: string;

step('an upgrade takes a backup, which pruning spares, with an interruption', async () => {
  const file = edit({ engine: Engine.redis('8.8') });
  await interruptApply(file);
  await apply(file);
  await command('backup', 'create');
  const backups = JSON.parse(await command('backup', 'list', '--output', 'json'));
  expect(backups).toHaveLength(2);
  expect(backups[1].keys).toBeGreaterThan(BACKLOG);
  wayBack = backups[1].id;
});

step('each job has run once', async () => {
  await drainQueue(folder, client);
  client.end();
  expect(client.errors).toMatch(/^unconfirmed/m);
  expect(client.repeated).toEqual([]);
  process.stderr.write(`figure: ${client.wrote.length} jobs\n`);
});

step('the backup leads back to the old engine, as operate.md says', async () => {
  await command('backup', 'download', wayBack, '--to', 'way-back.rdb');
  await command('uninstall', '--yes', '--delete-data');
  await command('apply', edit({ engine: Engine.redis('8.2') }), '--yes');
  const { keys } = JSON.parse(await command('restore', 'way-back.rdb', '--yes', '-o', 'json'));
  expect(keys).toBeGreaterThan(BACKLOG);
});
