import '../../support/cli/apply'; // first, because it mocks modules of the command line
import {
  addForeign,
  apply,
  BACKUPS,
  CACHE,
  cluster,
  DOUBLED,
  install,
  installMigration,
  SNAPSHOTS,
  SOURCE,
  sabotage,
  secret,
  succeed,
  TUNED,
  USERS,
} from '../../support/cli/apply';
import { failed, forbidden } from '../../support/cli/kubectl';
import type { Fixture, Kind } from '../../support/manifests';

test('--yes does not vouch for a step that is up to the user', async () => {
  await install();
  const cache = { redisConfig: { appendonly: 'no' } };
  expect(await apply(cache)).toMatchObject({ code: 2 });
  expect(cluster.writes).toEqual([]);
  await succeed(cache, ['--yes', '--checked']);
});

const ONE_IN_MEMORY = { members: 1, storage: { emptyDir: {} } };
const backups = (schedule: string) => ({ backup: { schedule, to: { volume: 'backups' } } });

test.each([
  [ONE_IN_MEMORY, { labels: { a: 'b' } }, 2],
  [{ ...ONE_IN_MEMORY, maxmemoryPolicy: 'volatile-lru' }, { labels: { a: 'b' } }, 2],
  [{ ...ONE_IN_MEMORY, maxmemoryPolicy: 'allkeys-lru' }, { labels: { a: 'b' } }, undefined],
  [{ storage: { emptyDir: {} } }, { masterName: 'other' }, 2],
  [{}, { maxmemoryPolicy: 'allkeys-lru' }, 2],
  [backups('@daily'), backups('@hourly'), 2],
])('--yes alone deletes nothing that the release must keep: %j with %j', async (from, to, code) => {
  await install(from);
  expect((await apply({ ...from, ...to })).code).toBe(code);
  expect(cluster.writes.length > 0).toBe(code === undefined);
  expect((await apply({ ...from, ...to }, ['--yes', '--checked'])).code).toBeUndefined();
});

test('--dry-run, and a missing --yes, change nothing', async () => {
  await install();
  const { output = '' } = await succeed(DOUBLED, ['--dry-run', '-o', 'json']);
  expect(JSON.parse(output)).toMatchObject([{ name: 'redis', result: 'dry run' }]);
  expect((await apply(DOUBLED, [])).stderr).toContain('add --yes');
  expect(cluster.writes).toEqual([]);
});

test('does not choose between the namespaces of the file and of the command', async () => {
  const { code } = await apply({ namespace: 'shop' }, ['--yes', '--namespace=staging']);
  expect(code).toBe(1);
  expect(cluster.writes).toEqual([]);
});

describe('stops with its reason, before it changes anything:', () => {
  const without = (kind: Kind, kept = 0) => cluster.remove(...cluster.all(kind).slice(kept));
  const mark = (metadata: Fixture['metadata']) => async () => {
    await install();
    const set = cluster.find('StatefulSet', 'redis');
    Object.assign(set.metadata, metadata);
  };
  const spoiled = (spoil: () => unknown) => async () => {
    await install();
    spoil();
    cluster.tick();
  };
  const uninstalled = spoiled(() => (['StatefulSet', 'Pod'] as const).map((kind) => without(kind)));
  const migration = { migration: SOURCE };
  const tracked = { annotations: { 'argocd.argoproj.io/tracking-id': 'shop' } };
  const S3 = { s3: { bucket: 'backups', region: 'eu-west-1', secret: 's3' } };
  const moved = { auth: { fromSecret: { secret: 'moved' } } };

  test.each<[RegExp, () => unknown, object]>([
    [/prod has no namespace shop/, () => without('Namespace'), {}],
    [
      /needs 3 nodes, and the cluster has 2/,
      () => without('Node', 2),
      { placement: { antiAffinity: 'REQUIRED' } },
    ],
    [/no node that can run/, () => {}, { placement: { nodeSelector: { pool: 'typo' } } }],
    [/no default StorageClass/, () => without('StorageClass'), {}],
    [/no CRD for Certificate/, () => {}, { tls: { certManager: { issuerRef: { name: 'ca' } } } }],
    [/Secret certs does not exist/, () => {}, { tls: { fromSecret: { secret: 'certs' } } }],
    [
      /PersistentVolumeClaim backups does not exist/,
      () => {},
      { ...BACKUPS, storage: { emptyDir: {} } },
    ],
    [/Secret s3 does not exist/, () => {}, { backup: { ...BACKUPS.backup, to: S3 } }],
    ...['redis-password', 'exporter-password-other'].map((key): [RegExp, () => unknown, object] => [
      new RegExp(`key ${key} .* same password as the key internal-password `),
      () => {
        const data = { 'internal-password': btoa('same\n'), [key]: btoa('same') };
        cluster.add('Secret', 'redis', { data });
      },
      { auth: { acl: {} } },
    ]),
    [/Argo CD manages redis/, mark(tracked), DOUBLED],
    [/Flux manages redis/, mark({ managedFields: [{ manager: 'kustomize-controller' }] }), DOUBLED],
    [/another tool created/, mark({ labels: {} }), {}],
    [/Service redis-1 belongs to the release redis,/, install, { name: 'redis-1' }],
    [
      /key redis-password of the Secret redis is gone, and the running pods still use/,
      () => install().then(() => without('Secret')),
      {},
    ],
    [
      /password in the Secret was replaced/,
      () => install().then(() => Object.assign(secret(), { 'redis-password': btoa('new') })),
      { redisConfig: { hz: 20 } },
    ],
    [/add --checked/, uninstalled, {}],
    [/does not use all of them/, uninstalled, { members: 1 }],
    [/migration would overwrite/, uninstalled, migration],
    [/is not possible/, () => installMigration({ members: 5 }), migration],
    [/is not possible/, install, { engine: { valkey: '9.1' } }],
    [/no default StorageClass;/, spoiled(() => without('StorageClass')), DOUBLED],
    [/Secret redis does not exist/, () => {}, migration],
    [/Secret redis does not exist/, () => install().then(() => without('Secret')), moved],
    [/no quorum/, spoiled(() => Object.assign(cluster, { obstacle: 'no quorum' })), TUNED],
    [/redis-1 /, spoiled(() => Object.assign(cluster, { haltedPod: 'redis-1' })), TUNED],
    [/no master to copy from/, installMigration, { ...migration, ...DOUBLED }],
    [
      /no provisioner/,
      spoiled(() =>
        Object.assign(cluster.all('StorageClass')[0], {
          provisioner: 'kubernetes.io/no-provisioner',
        }),
      ),
      DOUBLED,
    ],
    [
      /exceeded quota/, // which a new PVC would exceed too
      spoiled(() => Object.assign(cluster, { first: { '^patch pvc': failed('exceeded quota') } })),
      DOUBLED,
    ],
    [/only copy/, () => install({ members: 1 }), { members: 1, ...DOUBLED }],
    [
      /differs/,
      spoiled(() => cluster.add('Secret', 'moved', { data: { 'redis-password': 'eA==' } })),
      moved,
    ],
    [
      /redis-1 is not running: its node/,
      spoiled(() => Object.assign(cluster, { lostPod: 'redis-1' })),
      USERS,
    ],
    [
      /redis-2 is not running: its node/, // although its pod is still ready
      () => install().then(() => Object.assign(cluster, { lostPod: 'redis-2' })),
      USERS,
    ],
    [
      /because redis-1 is not responding/,
      spoiled(() => Object.assign(cluster, { silentPod: 'redis-1' })),
      USERS,
    ],
    [
      /only redis-2 is up/,
      async () => {
        await install(CACHE);
        cluster.remove(...cluster.all('Pod').slice(0, 2));
      },
      { redisConfig: { ...CACHE.redisConfig, hz: 20 } },
    ],
    [
      /no member is ready/,
      async () => {
        await install(CACHE);
        const containerStatuses = [{ name: 'redis', started: true }];
        for (const pod of cluster.all('Pod'))
          Object.assign(pod.status, { conditions: [], containerStatuses });
      },
      { redisConfig: { ...CACHE.redisConfig, hz: 20 } },
    ],
    [
      /redis-1 cannot save/,
      () => install(SNAPSHOTS).then(() => Object.assign(cluster, { fullPod: 'redis-1' })),
      { ...SNAPSHOTS, ...USERS },
    ],
    [
      /redis-2 cannot save/,
      async () => {
        await install(SNAPSHOTS);
        cluster.remove(...cluster.all('Pod').slice(0, 2));
        Object.assign(cluster, { master: 'redis-2', fullPod: 'redis-2' });
      },
      { redisConfig: { ...SNAPSHOTS.redisConfig, hz: 20 } },
    ],
    [
      /lack.*: delete pods$/,
      spoiled(() => Object.assign(cluster, { denied: /delete pods/ })),
      DOUBLED,
    ],
    [
      /jo is not allowed to get statefulsets/,
      () => {
        sabotage.override = ({ line }) =>
          line.includes('statefulset') && forbidden('get', 'statefulsets');
      },
      {},
    ],
  ])('%s', async (message, prepare, settings) => {
    await prepare();
    const { stderr = '', code } = await apply(settings);
    const [, reason, ...advice] = stderr.trimEnd().split('\n');
    expect(reason).toMatch(message);
    expect(advice.length).toBeLessThanOrEqual(2);
    expect(code).toBeGreaterThan(0);
    expect(cluster.writes).toEqual([]);
  });
});

test.each([
  ['Service', 'redis'],
  ['NetworkPolicy', 'redis'],
  ['PersistentVolumeClaim', 'data-redis-1'],
] as const)("--yes does not take over a chart's %s", async (kind, name) => {
  addForeign(kind, name, { resources: { requests: { storage: '1Gi' } } });
  expect(await apply()).toMatchObject({ code: 2 });
  expect(cluster.writes).toEqual([]);
  await succeed({}, ['--yes', '--checked']);
});
