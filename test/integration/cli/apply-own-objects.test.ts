// The first `apply` of an app's whole output, with objects that belong to no release.

import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { ApiObject, Chart, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-34';
import { run } from '../../../cli';
import { Auth, BackupStore, Redis } from '../../../lib';
import { calls, cluster, sabotage } from '../../support/cli/apply';
import { failed } from '../../support/cli/kubectl';
import type { Manifest } from '../../support/manifests';

const SECRET = { kind: 'Secret', metadata: { name: 'own' }, stringData: { 'redis-password': 'a' } };
const CLAIM = { kind: 'PersistentVolumeClaim', metadata: { name: 'backups' }, spec: {} };
const SETTINGS = { kind: 'ConfigMap', metadata: { name: 'settings' } };

type OwnObject = { kind: string; metadata: { name: string } };

function applyApp(objects: readonly OwnObject[], image = 'web:1', flag = '--yes') {
  const app = Testing.app();
  const chart = new Chart(app, 'data', { namespace: 'shop' });
  const backup = { schedule: '0 2 * * *', to: BackupStore.volume('backups') };
  const redis = new Redis(chart, 'redis', { auth: Auth.fromSecret('own'), backup });
  redis.connect(
    new Deployment(chart, 'web', { metadata: { name: 'web' }, containers: [{ image }] }),
  );
  for (const object of objects) new ApiObject(chart, object.kind, { apiVersion: 'v1', ...object });
  app.synth();
  return run(['apply', app.outdir, flag]);
}

/** Each object that was sent to the cluster for good, in order. */
function listWritten(): string[] {
  const writes = calls.filter(({ line, input }) => cluster.writes.includes(line) && input !== '');
  const objects: Manifest[] = writes
    .map(({ input }) => JSON.parse(input))
    .flatMap((sent) => sent.items ?? sent);
  return objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
}

function forgetWrites(): void {
  calls.length = 0;
}

test('creates the PVC before the release, and the workload after it', async () => {
  const result = await applyApp([CLAIM]);
  expect(result).not.toHaveProperty('code');
  expect(result.output).not.toContain('Still to do');
  const order = [
    'PersistentVolumeClaim backups',
    'Secret own',
    'StatefulSet redis',
    'Deployment web',
  ];
  expect(listWritten().filter((title) => order.includes(title))).toEqual(order);
  expect(cluster.find('PersistentVolumeClaim', 'backups').spec).toEqual({});
});

test('a dry run shows the objects, and creates none', async () => {
  const { output } = await applyApp([CLAIM], 'web:1', '--dry-run');
  expect(output).toMatch(/PersistentVolumeClaim backups.*Deployment web/s);
  expect(cluster.writes).toEqual([]);
});

test("creates the file's namespace first, without a flag", async () => {
  cluster.remove(...cluster.all('Namespace'));
  const result = await applyApp([CLAIM, { kind: 'Namespace', metadata: { name: 'shop' } }]);
  expect(result).not.toHaveProperty('code');
  expect(listWritten()[0]).toBe('Namespace shop');
});

test.each([
  ['a Secret', SECRET],
  ['an ExternalSecret', { kind: 'ExternalSecret', metadata: { name: 'own' } }],
])('generates no password in place of %s', async (_, object) => {
  const { output } = await applyApp([CLAIM, object], 'web:1', '--dry-run');
  expect(output).toContain(`${object.kind} own`);
  expect(output).not.toContain('random password');
});

test('does not change an existing Secret that lacks a key of the file', async () => {
  cluster.add('Secret', 'own', { data: { other: 'Yg==' } });
  expect(await applyApp([CLAIM, SECRET])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Secret own'),
  });
  expect(cluster.writes).toEqual([]);
});

test('once the app is deployed, creates only what the release needs', async () => {
  await applyApp([CLAIM]);
  cluster.remove(cluster.find('PersistentVolumeClaim', 'backups'));
  forgetWrites();
  const { output } = await applyApp([CLAIM, SETTINGS], 'web:2');
  expect(listWritten()).toEqual(['PersistentVolumeClaim backups']);
  expect(output).toMatch(/Still to do:.*Deployment web.*ConfigMap settings/s);
});

test('leaves an object to the user who may not create it, or whose CRD is missing', async () => {
  cluster.denied = /create deployment/;
  sabotage.override = ({ input }) => input.includes('"Route"') && failed('no matches for kind');
  const result = await applyApp([CLAIM, { kind: 'Route', metadata: { name: 'web' } }]);
  expect(result).not.toHaveProperty('code');
  expect(result.output).toMatch(/Still to do:.*Deployment web.*Route web/s);
  expect(listWritten()).toContain('PersistentVolumeClaim backups');
});

test('names a Secret that a new workload still lacks', async () => {
  const container = { name: 'job', envFrom: [{ secretRef: { name: 'elsewhere' } }] };
  const pod = { kind: 'Pod', metadata: { name: 'job' }, spec: { containers: [container] } };
  const { output } = await applyApp([CLAIM, pod], 'web:1', '--dry-run');
  expect(output).toMatch(/Still to do:.*Secret elsewhere.*Pod job/s);
});

test('continues with the workload after an interruption', async () => {
  cluster.backupError = 'the store is full';
  expect((await applyApp([CLAIM])).code).toBe(2);
  cluster.backupError = undefined;
  expect(await applyApp([CLAIM])).not.toHaveProperty('code');
  expect(listWritten().at(-1)).toBe('Deployment web');
});
