// `diff` and `apply` look up what the pods of the new templates need.

import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { run } from '../../../cli';
import {
  apply,
  BASE,
  cluster,
  file,
  folder,
  install,
  sabotage,
  succeed,
} from '../../support/cli/apply';
import { failed, forbidden } from '../../support/cli/kubectl';
import { fixture, type Kind } from '../../support/manifests';

const TUNED = { redisConfig: { hz: 20 } };
const ACCOUNT = { pod: { serviceAccountName: 'mine' } };
const flat = (text = '') => text.replace(/\s+/g, ' ');

const withVariable = (valueFrom: object) => ({ pod: { env: [{ name: 'TZ', valueFrom }] } });
const fromConfigMap = (key: string) => withVariable({ configMapKeyRef: { name: 'mine', key } });
const fromSecret = (key: string) => withVariable({ secretKeyRef: { name: 'mine', key } });
const withClaim = {
  pod: { volumes: [{ name: 'extra', persistentVolumeClaim: { claimName: 'mine' } }] },
};
const backupAccount = {
  backup: { schedule: '@daily', to: { volume: 'backups' }, serviceAccountName: 'mine' },
};

/** Adds an object of the user's, which has the key `zone` if it has any. */
function addMine(kind: string) {
  const object = cluster.add(kind as Kind, 'mine', { data: { zone: btoa('UTC') } } as never);
  object.metadata.labels = {};
  return object;
}

/** @param others the user's objects in the same file */
async function diff(settings: object, ...others: object[]) {
  writeFileSync(file, stringify({ ...BASE, namespace: 'shop', ...settings }));
  const { output: release } = await run(['synth', file]);
  const path = join(folder, 'all.yaml');
  writeFileSync(path, [release, ...others.map((object) => stringify(object))].join('---\n'));
  const { output, code } = await run(['diff', path, '-n', 'shop']);
  return { output: flat(output), code };
}

/** Expects that `diff` names an object and does not approve, and that `apply` changes nothing. */
async function expectHeldBack(settings: object, object: string, fault = 'does not exist') {
  expect(await diff(settings)).toEqual({ output: expect.stringContaining(object), code: 2 });
  const { stderr, code } = await apply(settings);
  expect(flat(stderr)).toContain(`${object} ${fault}`);
  expect(code).toBe(2);
  expect(cluster.writes).toEqual([]);
}

const NEEDED_BY_MEMBERS: [kind: string, settings: object][] = [
  ['ServiceAccount', ACCOUNT],
  ['PriorityClass', { placement: { priorityClassName: 'mine' } }],
  ['RuntimeClass', { pod: { runtimeClassName: 'mine' } }],
  ['PersistentVolumeClaim', withClaim],
  ['ConfigMap', fromConfigMap('zone')],
  ['Secret', fromSecret('zone')],
];

test.each<[string, object]>([...NEEDED_BY_MEMBERS, ['ServiceAccount', backupAccount]])(
  'a change that adds a %s waits until that exists: %j',
  async (kind, settings) => {
    await install();
    await expectHeldBack(settings, `${kind} mine`);
    addMine(kind);
    await succeed(settings);
  },
);

test.each([
  ['ConfigMap', fromConfigMap],
  ['Secret', fromSecret],
])('a mistyped key of a %s does not stop the only server', async (kind, withKey) => {
  addMine(kind);
  await install({ members: 1, ...withKey('zone') });
  await expectHeldBack({ members: 1, ...withKey('zoen') }, `${kind} mine`, 'has no key zoen');
});

test('the rollback is not refused "because the ConfigMap mine has no key zoen"', async () => {
  const configMap = Object.assign(addMine('ConfigMap'), { data: { zone: 'UTC', zoen: 'UTC' } });
  await install(fromConfigMap('zone'));
  await succeed(fromConfigMap('zoen'));
  Object.assign(configMap, { data: { zone: 'UTC' } });
  const problem = { what: 'no key zoen', page: 'troubleshooting', risk: 'object' } as const;
  const state = { ...cluster.state, problems: [problem] };
  jest.spyOn(cluster, 'state', 'get').mockReturnValue(state);
  expect((await diff(fromConfigMap('zone'))).code).toBe(0);
  await apply(fromConfigMap('zone'));
  expect(JSON.stringify(cluster.all('Pod'))).not.toContain('zoen');
});

test('a deleted object holds back only a change that starts pods which need it', async () => {
  const account = addMine('ServiceAccount');
  await install(ACCOUNT);
  cluster.remove(account);
  await expectHeldBack({ ...ACCOUNT, ...TUNED }, 'ServiceAccount mine');
  expect((await diff(ACCOUNT)).code).toBe(0);
  expect((await diff({})).code).toBe(0);
  await succeed({ ...ACCOUNT, networkPolicy: { allowFrom: [{ pods: { app: 'web' } }] } }, [
    '--yes',
    '--checked',
  ]);
  await succeed();
});

test('an unchanged file brings back a deleted PVC for backups', async () => {
  const backup = { schedule: '@daily', to: { volume: 'backups' } };
  await install({ backup });
  cluster.remove(cluster.find('PersistentVolumeClaim', 'backups'));
  await succeed({ backup });
  expect(cluster.find('PersistentVolumeClaim', 'backups')).toBeDefined();
});

test('diff warns of a restart without the password', async () => {
  await install();
  cluster.remove(cluster.find('Secret', 'redis'));
  expect((await diff(TUNED)).output).toContain('the Secret redis does not exist');
});

test('diff counts what the same file brings, with its keys and in its namespace', async () => {
  await install();
  const configMap = (namespace: string) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'mine', namespace },
    data: { zone: 'UTC' },
  });
  expect((await diff(fromConfigMap('zone'), configMap('shop'))).code).toBe(0);
  expect((await diff(fromConfigMap('zoen'), configMap('shop'))).output).toContain('no key zoen');
  expect((await diff(fromConfigMap('zone'), configMap('web'))).output).toContain('not exist');
});

test.each([
  ['ConfigMap', fromConfigMap],
  ['Secret', fromSecret],
])('diff does not say "has no key" of a %s that a controller has filled', async (kind, withKey) => {
  const stub = { apiVersion: 'v1', kind, metadata: { name: 'mine', namespace: 'shop' } };
  const changed = { ...withKey('zone'), ...TUNED };
  const live = addMine(kind);
  await install(withKey('zone'));
  expect((await diff(changed, stub)).code).toBe(0);
  Object.assign(live, { data: {} });
  expect((await diff(changed, stub)).output).toContain('no key zone');
});

test('diff does not say "has no key ca.crt" of a TLS Secret that a controller has filled', async () => {
  // Kubernetes requires these two keys in a Secret of this type, so its stub has them, but empty.
  const data = { 'tls.crt': '', 'tls.key': '' };
  const metadata = { name: 'mine', namespace: 'shop' };
  const stub = { apiVersion: 'v1', kind: 'Secret', type: 'kubernetes.io/tls', metadata, data };
  const filled = { 'tls.crt': btoa('certificate'), 'tls.key': btoa('key') };
  const tls = { tls: { fromSecret: 'mine' } };
  Object.assign(addMine('Secret'), { data: { ...filled, 'ca.crt': btoa('authority') } });
  await install(tls);
  expect((await diff({ ...tls, ...TUNED }, stub)).code).toBe(0);
  const withoutAuthority = { ...stub, data: filled };
  expect((await diff({ ...tls, ...TUNED }, withoutAuthority)).output).toContain('no key ca.crt');
});

test('an empty ConfigMap in the same file is enough only if no key is needed', async () => {
  const metadata = { name: 'mine', namespace: 'shop' };
  const stub = { apiVersion: 'v1', kind: 'ConfigMap', metadata };
  const withVolume = { pod: { volumes: [{ name: 'extra', configMap: { name: 'mine' } }] } };
  await install();
  expect((await diff(withVolume, stub)).code).toBe(0);
  expect((await diff(fromConfigMap('zone'), stub)).code).toBe(2);
});

test.each<[string, object]>([
  ['Secret redis-tsl', { tls: { fromSecret: 'redis-tsl' } }],
  ['Secret redis-tsl', { tls: { fromSecret: 'redis-tsl' }, ...ACCOUNT }],
  ['no key zoen', fromSecret('zoen')],
  ['ServiceAccount mine', { tls: { fromSecret: 'mine' }, ...ACCOUNT }],
  ...NEEDED_BY_MEMBERS.filter(([kind]) => kind !== 'Secret'),
])('--force is not advised, and stops no member, for "%s": %j', async (fault, settings) => {
  const data = { 'tls.crt': btoa('certificate'), 'tls.key': btoa('key'), 'ca.crt': btoa('ca') };
  Object.assign(addMine('Secret'), { data });
  await install();
  for (const flags of [['--force'], []]) {
    const { stderr, code } = await apply(settings, ['--yes', '--checked', ...flags]);
    expect(cluster.writes).toEqual([]);
    expect(code).toBe(2);
    expect(flat(stderr)).toContain(fault);
    expect(stderr).not.toContain('--force');
  }
});

test.each(NEEDED_BY_MEMBERS)(
  'the previous file applies while the running one lacks its %s',
  async (kind, settings) => {
    const object = addMine(kind);
    await install();
    await succeed(settings);
    cluster.remove(object);
    await succeed();
    expect(JSON.stringify(cluster.all('Pod'))).not.toContain('"mine"');
  },
);

test("--force covers the keys that only backups need, even in the members' Secret", async () => {
  const s3 = { bucket: 'backups', region: 'eu-west-1', secret: 'mine' };
  const settings = { ...fromSecret('zone'), backup: { schedule: '@daily', to: { s3 } } };
  addMine('Secret');
  await install();
  expect((await apply(settings)).stderr).toContain('--force');
  await succeed(settings, ['--dry-run', '--force']);
});

test("an install needs neither a password nor the Secret of the file's Certificate", async () => {
  cluster.crds = ['certificates.cert-manager.io'];
  const certificate = { tls: { certManager: { issuerRef: { name: 'ca' } } } };
  expect((await diff(certificate)).code).toBe(0);
  expect((await diff({ tls: { fromSecret: 'mine' } })).output).toContain('mine does not exist');
});

test('an object that the user may not read does not count as missing', async () => {
  await install();
  sabotage.override = ({ line }) =>
    line.startsWith('get serviceaccounts') && forbidden('get', 'serviceaccounts');
  expect((await diff(ACCOUNT)).code).toBe(0);
  await succeed(ACCOUNT);
});

test('a lookup that times out stops no pod, and calls nothing missing', async () => {
  await install();
  sabotage.override = ({ line }) => line.startsWith('get serviceaccounts') && failed('timed out');
  expect(await apply(ACCOUNT)).toMatchObject({ stderr: expect.stringMatching(/timed out/) });
  expect(cluster.writes).toEqual([]);
});

test.each([
  ['redis-0', true],
  ['redis-1', true],
  ['redis-2', false],
])('with %s down, diff warns exactly if apply refuses', async (pod, isRefused) => {
  await install();
  cluster.haltedPod = pod;
  cluster.tick();
  const { output, code } = await diff(TUNED);
  expect(output.includes(`${pod} is not ready`)).toBe(isRefused);
  expect(code).toBe(isRefused ? 2 : 0);
  expect((await apply(TUNED, ['--dry-run'])).code ?? 0).toBe(code);
});

test('a stuck rollout blames the proxy that cannot start, and not an evicted one', async () => {
  await install({ proxy: {} });
  const proxy = (name: string, phase: string) =>
    fixture('Pod', name, {
      metadata: { ownerReferences: [{ kind: 'ReplicaSet' }] },
      spec: { containers: [] },
      status: { phase },
    });
  cluster.first = {
    '^get statefulsets.apps,deployments.apps,pods': () => [
      ...cluster.objects,
      proxy('proxy-evicted', 'Failed'),
      proxy('proxy-new', 'Pending'),
    ],
  };
  const { stderr } = await apply({ proxy: {}, ...TUNED });
  expect(stderr).toContain('proxy-new');
  expect(stderr).not.toContain('proxy-evicted');
});

test('apply refuses edited scripts, even with --force, until their ConfigMap is gone', async () => {
  await install();
  const [configMap] = cluster.all('ConfigMap');
  configMap.data['init.sh'] = 'edited';
  const { stderr, code } = await apply({}, ['--yes', '--force']);
  expect({ message: flat(stderr), code, writes: cluster.writes }).toEqual({
    message: expect.stringMatching(/redis-config-.*envsubst/),
    code: 2,
    writes: [],
  });
  cluster.remove(configMap);
  await succeed();
  expect(cluster.find('ConfigMap', configMap.metadata.name).data['init.sh']).not.toBe('edited');
});

test('apply and diff refuse edited scripts in a first install', async () => {
  writeFileSync(file, stringify(BASE));
  const { output = '' } = await run(['synth', file]);
  writeFileSync(file, output.replaceAll(/\$\w+/g, ''));
  for (const words of [
    ['apply', file, '--yes'],
    ['apply', file, '--yes', '--namespace', 'new', '--create-namespace'],
    ['diff', file, '--allow-new'],
  ]) {
    const { stderr, code } = await run(words);
    expect({ message: flat(stderr), code, writes: cluster.writes }).toEqual({
      message: expect.stringMatching(/redis-config-.*envsubst/),
      code: 2,
      writes: [],
    });
  }
});
