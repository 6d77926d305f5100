import { bytes } from '../../../cli/kube';
import { compare, listRows, listSteps, planChange, rowVerdict } from '../../../cli/operations/diff';
import type { Row } from '../../../cli/topology';
import { cluster } from '../../../cli/topology/cluster';
import { sentinel } from '../../../cli/topology/sentinel';
import { CLASSES, STRUCTS } from '../../../data/props';
import {
  AccessMode,
  AntiAffinity,
  Auth,
  BackupStore,
  ClaimRetention,
  ClientAuthentication,
  Engine,
  ExternalRedis,
  IpFamily,
  Peer,
  ProxyTls,
  RedisModule,
  type RedisProps,
  RedisServiceType,
  RedisStorage,
  Tls,
} from '../../../lib';
import { type Json, render } from '../../support';
import { SCENARIOS } from '../../support/servers/change-scenarios';

const TABLE = listRows(sentinel);

/** `a.{b,c}` is `a.b` and `a.c`. */
function expandBraces(path: string): string[] {
  const [, head, choices, tail] = /^(.*?)\{(.*?)\}(.*)$/.exec(path) ?? [];
  return choices ? choices.split(',').flatMap((each) => expandBraces(head + each + tail)) : [path];
}

const renderObjects = (props: RedisProps): Json[] => render(props, 'redis', 'shop').objects;
const plan = (before: RedisProps, after: RedisProps) =>
  compare(renderObjects(before), renderObjects(after)).plans[0];
const matchingRows = (before: RedisProps, after: RedisProps) =>
  plan(before, after).rows.map(({ id }) => id);

describe('the table and the props', () => {
  /** Values that change as a whole: an engine, a location, a reference. */
  const WHOLE = [
    'Engine',
    'BackupStore',
    'ExternalRedis',
    'Peer',
    'AclAccess',
    'INamedSecret',
    'SecretKeyReference',
    'IssuerReference',
    'RelabelingProps',
  ];

  /** The paths of all settings, as a release file spells them. */
  function listPaths(path: string, type: string): string[] {
    const name = type.replaceAll(/[^\w |]/g, '');
    const below = (fields: object) =>
      Object.entries(fields).flatMap(([field, each]) =>
        listPaths(field === 'props' ? path : `${path}.${field}`, each),
      );
    if (WHOLE.includes(name)) return [path];
    if (name in STRUCTS) return below(STRUCTS[name]);
    if (!(name in CLASSES)) return [path];
    return Object.entries(CLASSES[name]).flatMap(([factory, parameters]) => {
      const paths = below(parameters).map((each) => each.replace(path, `${path}.${factory}`));
      return paths.length > 0 ? paths : [`${path}.${factory}`];
    });
  }

  const [paths, clusterPaths] = ['RedisProps', 'RedisClusterProps'].map((type) =>
    listPaths('', type).map((path) => path.slice(1)),
  );
  const named = (rows: readonly Partial<Row>[]) =>
    rows.flatMap(({ props = [] }) => props.flatMap(expandBraces));
  const findUnknown = (names: string[], known: string[]) =>
    names.filter((name) => !known.some((path) => `${path}.`.startsWith(`${name}.`)));

  test.each([
    ['Redis', paths, TABLE],
    ['RedisCluster', clusterPaths, listRows(cluster)],
  ])('every prop of %s has a row', (_, all, rows) => {
    expect(all).toContain('auth.acl.users.keys');
    expect(all.filter((path) => !named(rows).includes(path))).toEqual([]);
  });

  test('every prop that a row names exists', () => {
    const own = [...cluster.changeRows, ...Object.values(cluster.revisedRows ?? {})];
    expect(findUnknown(named(TABLE), paths)).toEqual([]);
    expect(findUnknown(named(own), clusterPaths)).toEqual([]);
  });

  test('every revised row exists', () => {
    const revised = Object.keys(cluster.revisedRows ?? {});
    expect(TABLE.map(({ id }) => id)).toEqual(expect.arrayContaining(revised));
  });
});

const claim = (props: object) => ({
  storage: RedisStorage.persistentVolumeClaim({ size: '8Gi', ...props }),
});
const balanced = (loadBalancerClass: string): RedisProps => ({
  proxy: {},
  services: { master: { type: RedisServiceType.LOAD_BALANCER, loadBalancerClass } },
});
const proxied = (tls: ProxyTls) => ({ tls: Tls.fromSecret('redis-tls'), proxy: { tls } });
const issued = (name: string) => ({ tls: Tls.certManager({ issuerRef: { name } }) });
const backup = (schedule: string) => ({ backup: { schedule, to: BackupStore.volume('backups') } });
const restore = (props: object) => ({ restore: { from: BackupStore.volume('b'), ...props } });
const from = ExternalRedis.server({ host: 'old.shop.svc' });
const ephemeral = { members: 1, storage: RedisStorage.emptyDir() };
const standby = { standby: { from } };
const snapshots = { redisConfig: { appendonly: 'no', save: '300 1' } };

const cache = { redisConfig: { appendonly: 'no' } };

const open = { auth: Auth.none() };
const external = { services: { client: { type: RedisServiceType.NODE_PORT } } };
const exposedProxy = { proxy: {}, services: { master: { type: RedisServiceType.NODE_PORT } } };
const clients = (peer: Peer) => ({ networkPolicy: { allowFrom: [peer] } });
const certified = (clientAuthentication: ClientAuthentication) => ({
  tls: Tls.fromSecret('redis-tls', { clientAuthentication }),
});
const oneWay = certified(ClientAuthentication.NONE);
const optional = certified(ClientAuthentication.OPTIONAL);
const mutual = certified(ClientAuthentication.REQUIRED);
const reachable = (props: object): RedisProps => ({
  proxy: {},
  services: { master: { type: RedisServiceType.LOAD_BALANCER, ...props } },
});
const originating = { ...mutual, proxy: { tls: ProxyTls.ORIGINATE } };
const anywhere = clients(Peer.podsAnywhere({ app: 'shop' }));
const redis7 = { engine: Engine.redis('7.2') };

/** Rows that the API server, the scheduler, the kernel or a client decides, and no server. */
const ON_MANIFESTS: [row: string, before: RedisProps, after: RedisProps][] = [
  ['larger-volumes', {}, claim({ size: '20Gi' })],
  ['larger-volumes', claim({ size: '9G' }), claim({ size: '9Gi' })],
  ['other-volumes', claim({ size: '20Gi' }), claim({ size: '10Gi' })],
  ['other-volumes', {}, claim({ storageClassName: 'fast' })],
  ['other-volumes', {}, claim({ accessModes: [AccessMode.READ_WRITE_ONCE_POD] })],
  ['other-volumes', {}, { storage: RedisStorage.emptyDir() }],
  ['other-volumes', { storage: RedisStorage.emptyDir() }, {}],
  ['file-owner', {}, { pod: { securityContext: { runAsUser: 1001 } } }],
  ['file-owner', {}, { pod: { securityContext: { assignedByPlatform: true } } }],
  ['exposure password new-secret', open, external],
  ['engine-hincrbyfloat engine-upgrade', { ...redis7, ...snapshots }, snapshots],
  ['more-databases', snapshots, { redisConfig: { ...snapshots.redisConfig, databases: 32 } }],
  ['name', {}, { name: 'cache' }],
  ['job', { verification: {} }, { verification: {}, engine: Engine.redis('8.2.11-alpine') }],
  ['job', restore({}), restore({ backup: 'dump.rdb' })],
  ['load-balancer-class', balanced('example.com/one'), balanced('example.com/other')],
  ['ip-family', {}, { services: { ipFamilies: [IpFamily.IPV6] } }],
  ['proxy-tls', proxied(ProxyTls.PASSTHROUGH), proxied(ProxyTls.ORIGINATE)],
];

/** Further ways into rows, beside those of the scenarios. */
const SIBLINGS: [rows: string, before: RedisProps, after: RedisProps][] = [
  ['combined more-members', {}, { members: 5, placement: { antiAffinity: AntiAffinity.NONE } }],
  ['combined master-name persistence', {}, { masterName: 'other', ...snapshots }],
  [
    'combined fewer-databases persistence',
    {},
    { redisConfig: { ...snapshots.redisConfig, databases: 4 } },
  ],
  [
    'combined disable-command persistence-off',
    {},
    { redisConfig: { appendonly: 'no', 'rename-command FLUSHDB': '' } },
  ],
  [
    'combined engine-downgrade persistence',
    { engine: Engine.valkey('8.1') },
    { ...snapshots, engine: Engine.redis('7.2') },
  ],
  ['fewer-databases persistence', snapshots, { redisConfig: { databases: 4 } }],
  ['combined password fewer-members', {}, { members: 1, auth: Auth.none() }],
  ['volatile', ephemeral, { ...ephemeral, redisConfig: { hz: 20 } }],
  ['volatile persistence-off', { members: 1 }, { members: 1, redisConfig: { appendonly: 'no' } }],
  ['remove-module', { modules: [RedisModule.JSON] }, {}],
  ['exposure password new-secret', open, { networkPolicy: { enabled: false } }],
  ['exposure password new-secret', open, clients(Peer.podsAnywhere({ app: 'shop' }))],
  ['exposure password new-secret', { ...open, ...clients(Peer.pods({ app: 'shop' })) }, {}],
  ['exposure tls', {}, { ...issued('one'), ...exposedProxy }],
  ['exposure password', exposedProxy, open],
  ['exposure client-auth-required', optional, { ...mutual, ...anywhere }],
  ['exposure discovery', { passwordlessDiscovery: true }, anywhere],
  [
    'exposure new-secret tls',
    reachable({ loadBalancerSourceRanges: ['10.0.0.0/8'] }),
    { ...oneWay, ...reachable({}) },
  ],
  [
    'exposure new-secret tls',
    reachable({ annotations: { 'a.io/load-balancer': 'internal' } }),
    { ...oneWay, ...reachable({}) },
  ],
  ['client-auth-switch', oneWay, mutual],
  ['client-auth-switch', mutual, oneWay],
  ['', mutual, optional],
  ['volatile master-name', cache, { ...cache, masterName: 'other' }],
  ['combined end-standby more-members', standby, { members: 5 }],
  ['add-restore', {}, restore({})],
  ['proxy-exposure password new-secret', { ...mutual, ...open }, originating],
  ['proxy-exposure password', originating, { ...mutual, ...open }],
  ['proxy-exposure password proxy-tls', originating, { ...mutual, ...open, proxy: {} }],
  ['password new-secret', { ...mutual, ...open }, { ...mutual, proxy: {} }],
  ['exposure password', { ...anywhere, proxy: {} }, open],
  ['password', { proxy: {} }, open],
  [
    'exposure proxy-tls',
    proxied(ProxyTls.ORIGINATE),
    { ...exposedProxy, ...proxied(ProxyTls.PASSTHROUGH) },
  ],
  ['password new-secret', open, { ...clients(Peer.pods({ app: 'shop' })), proxy: {} }],
  ['password new-secret', { ...open, ...external }, external],
  ['', {}, external],
  ['engine-upgrade', redis7, {}],
  ['memory-unknown more-members', { members: 1 }, {}],
  ['engine-downgrade engine-hincrbyfloat', {}, { engine: Engine.redis('7.4') }],
  ['engine-downgrade', { engine: Engine.valkey('8.1') }, { engine: Engine.redis('7.2') }],
  ['engine-downgrade engine-upgrade', { engine: Engine.valkey('8.1') }, {}],
  ['', { engine: Engine.redis('8.2.11') }, { engine: Engine.redis('8.2.10') }],
  ['', { engine: Engine.redis('7.2') }, { engine: Engine.valkey('7.2') }],
  ['fewer-databases', {}, { redisConfig: { databases: '"4"' } }],
  [
    'persistence-single',
    { members: 1, ...snapshots },
    { members: 1, redisConfig: { ...snapshots.redisConfig, appendonly: '"yes"' } },
  ],
  ['fewer-members-with-source fewer-members', { ...standby, members: 5 }, standby],
  ['add-source', {}, { migration: { from } }],
  ['add-source', {}, { standby: { from } }],
  ['other-source', { migration: { from } }, { standby: { from } }],
  ['other-source', standby, { standby: { from: ExternalRedis.server({ host: 'new.shop.svc' }) } }],
  ['certificate-source', issued('one'), issued('other')],
  ['tls', {}, issued('one')],
  ['new-secret', { auth: Auth.acl() }, { auth: Auth.acl(), proxy: {} }],
  ['password-source', { auth: Auth.acl() }, { auth: Auth.acl({ internalKey: 'other' }) }],
  ['discovery', { auth: Auth.acl() }, { auth: Auth.acl(), passwordlessDiscovery: true }],
  ['memory-unknown', {}, { maxmemory: '100Mi' }],
  ['encodings', { redisConfig: { 'zset-max-ziplist-value': '1kb' } }, {}],
  ['encodings', { redisConfig: { 'list-compress-depth': 1 } }, {}],
  ['encodings', {}, { redisConfig: { 'set-max-intset-entries': 0 } }],
  ['', {}, { redisConfig: { 'hash-max-listpack-entries': 1024, 'list-compress-depth': 1 } }],
  ['', { redisConfig: { 'hash-max-ziplist-entries': 512 } }, {}],
  ['', { redisConfig: { 'rename-command FLUSHALL': '' } }, {}],
  [
    'disable-command',
    { redisConfig: { ...snapshots.redisConfig, 'rename-command FLUSHDB': '' } },
    snapshots,
  ],
  ['', {}, { redisConfig: { databases: 32 } }],
  [
    'exposure proxy-tls',
    proxied(ProxyTls.ORIGINATE),
    { ...exposedProxy, ...proxied(ProxyTls.PASSTHROUGH) },
  ],
  ['', claim({ size: '8192Mi' }), {}],
  ['', {}, { proxy: {} }],
  ['', {}, { services: { ipFamilies: [IpFamily.IPV4] } }],
];

test.each([...ON_MANIFESTS, ...SIBLINGS])('%s is found in manifests (%#)', (ids, before, after) => {
  expect(matchingRows(before, after).join(' ')).toBe(ids);
});

test.each<[RedisProps, RedisProps]>([
  [{}, { networkPolicy: { allowFrom: [Peer.pods({ app: 'shop' })] } }],
  [{}, { proxy: {} }],
  [{}, { services: { client: { annotations: { team: 'shop' } } } }],
  [{}, claim({ retentionWhenDeleted: ClaimRetention.DELETE })],
  [{}, { metrics: { sentinel: false, serviceMonitor: {} } }],
  [backup('0 2 * * *'), backup('0 3 * * *')],
])('objects: a change to other objects rolls, and replaces no member (%#)', (before, after) => {
  const { plans, pods, objects, added } = compare(renderObjects(before), renderObjects(after));
  expect(plans[0].verdict).toBe('rolls');
  expect(pods).toEqual([]);
  expect(objects.length + added.length).toBeGreaterThan(0);
});

test.each([
  ['StatefulSet', 'selector'],
  ['StatefulSet', 'serviceName'],
  ['StatefulSet', 'podManagementPolicy'],
  ['Deployment', 'selector'],
])("selector: a patch of a %s's %s can't be applied", (kind, field) => {
  const objects = renderObjects({ proxy: {} });
  const patched = objects.map((each) =>
    each.kind === kind ? { ...each, spec: { ...each.spec, [field]: 'other' } } : each,
  );
  expect(compare(objects, patched).plans[0].rows).toMatchObject([{ id: 'selector' }]);
});

test('missing-members: patched replicas, or a file with only some of the objects', () => {
  const objects = renderObjects({});
  const scaled = objects.map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, replicas: 1 } } : each,
  );
  const some = objects.filter(({ kind }) => kind === 'StatefulSet' || kind === 'ConfigMap');
  for (const after of [scaled, some])
    expect(compare(objects, after).plans[0].rows).toMatchObject([{ id: 'missing-members' }]);
});

test.each<[string, RedisProps, RegExp, string]>([
  ['engine-unreadable', {}, /(?<=redis:)8\.2\.\d+/g, '7.2.4'],
  ['volatile', { storage: RedisStorage.emptyDir() }, /"partition":0/g, '"maxUnavailable":3'],
])('%s is found in patched manifests', (id, props, pattern, patch) => {
  const json = JSON.stringify(renderObjects({ ...props, redisConfig: { hz: 20 } }));
  const after = JSON.parse(json.replaceAll(pattern, patch));
  expect(compare(renderObjects(props), after).plans[0].rows).toMatchObject([{ id }]);
});

test('a release without persistence cannot be scaled to zero', () => {
  const objects = renderObjects(cache);
  const stopped = objects.map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, replicas: 0 } } : each,
  );
  expect(compare(objects, stopped).plans[0].rows).toMatchObject([{ id: 'volatile' }]);
});

test("a restart of all pods selects only the release's members", () => {
  const { matchLabels } = render().statefulSet.selector;
  const selector = Object.entries(matchLabels).map((label) => label.join('='));
  expect(plan({}, open).steps.find(({ id }) => id === 'restart-all')?.actions).toMatchObject([
    { args: ['delete', 'pods', `--selector=${selector}`] },
  ]);
});

// That a row is found protects nothing, unless it stops the change or has the step that matters.
test.each(
  Object.entries({
    impossible:
      'exposure proxy-exposure remove-module volatile combined other-volumes file-owner ' +
      'add-restore ip-family missing-members selector add-source fewer-members-with-source',
    'restart-all': 'password acl tls client-auth-switch master-name discovery',
    'drop-history': 'engine-downgrade engine-hincrbyfloat',
    'stop-newer-commands': 'engine-downgrade',
    'stop-hincrbyfloat': 'engine-hincrbyfloat',
    'avoid-databases': 'more-databases',
    'check-ca': 'certificate-source',
    'client-certificates': 'client-auth-required',
    'update-clients': 'proxy-tls',
    'check-source': 'other-source',
  }),
)('the answer is %s for: %s', (answer, ids) => {
  const rows = TABLE.filter((row) => [rowVerdict(row), ...(row.steps ?? [])].includes(answer));
  expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(ids.split(' ')));
});

test("password-reuse: the release's password does not become an application's", () => {
  const users = [{ name: 'reports', keys: ['report:*'] }];
  const before = { auth: Auth.acl({ internalKey: 'redis-password', users }) };
  const moved = { auth: Auth.acl({ users }) };
  const reused = {
    auth: Auth.acl({ users: [...users, { name: 'app', key: 'redis-password', keys: ['app:*'] }] }),
  };
  expect(plan(before, reused)).toMatchObject({ verdict: 'impossible', steps: [] });
  expect(plan(before, moved).verdict).toBe('steps');
  expect(plan(moved, reused).verdict).toBe('steps');
});

test.each([
  [ClaimRetention.DELETE, 'impossible'],
  [ClaimRetention.RETAIN, 'rolls'],
])('stop-deletes-volumes: with %s, scaling to zero is %s', (retentionWhenScaled, verdict) => {
  const objects = renderObjects(claim({ retentionWhenScaled }));
  const stopped = objects.map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, replicas: 0 } } : each,
  );
  expect(compare(objects, stopped).plans[0].verdict).toBe(verdict);
});

test("the engine is that of the pods: kubectl rollout undo leaves the StatefulSet's labels", () => {
  const older = renderObjects({ engine: Engine.redis('8.0.6') });
  const { metadata } = older.find(({ kind }) => kind === 'StatefulSet') as Json;
  const undone = renderObjects({}).map((each) =>
    each.kind === 'StatefulSet' ? { ...each, metadata } : each,
  );
  expect(compare(undone, older).plans[0].verdict).toBe('steps');
});

test('persistence cannot change while the release is stopped', () => {
  const stopped = renderObjects({}).map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, replicas: 0 } } : each,
  );
  expect(compare(renderObjects(cache), stopped).plans[0].verdict).toBe('impossible');
  expect(compare(stopped, renderObjects(snapshots)).plans[0].verdict).toBe('impossible');
});

test.each<[number | undefined, string]>([
  [undefined, 'memory-unknown'],
  [100, 'memory-fits'],
  [400, 'memory-below-data'],
])('a larger backlog takes its room from the data (%s MiB in use)', (used, id) => {
  const before = { maxmemory: '500Mi' };
  const after = { ...before, redisConfig: { 'repl-backlog-size': '256mb' } };
  const live = { usedMemory: used && used * 2 ** 20 };
  const { rows } = planChange({ ...plan(before, after).change, live });
  expect(rows.map(({ id }) => id)).toEqual([id]);
});

test('every row runs on servers, or checked here', () => {
  const run = SCENARIOS.flatMap(({ changes }) => changes.flatMap(({ rows }) => rows));
  const own = [
    'objects',
    'proxy',
    'proxy-exposure',
    'selector',
    'kind',
    'missing-members',
    'combined',
    'password-reuse',
    'stop-deletes-volumes',
    'fewer-members-with-source',
  ];
  const checked = [...own, ...ON_MANIFESTS.flatMap(([ids]) => ids.split(' '))];
  expect(TABLE.map(({ id }) => id).sort()).toEqual([...new Set([...run, ...checked])].sort());
});

test.each([sentinel, cluster])('every step that a row names exists (%#)', (topology) => {
  const known = listSteps(topology).map(([id]) => id);
  const named = listRows(topology).flatMap(({ steps = [] }) => steps);
  expect(named.filter((id) => !known.includes(id))).toEqual([]);
});

test('the steps of several rows run in one order, with one apply', () => {
  const { steps } = plan(
    { verification: {} },
    { verification: {}, auth: Auth.acl(), ...claim({ size: '20Gi' }) },
  );
  expect(steps.map(({ id }) => id)).toEqual([
    'create-secrets',
    'expand-volumes',
    'orphan-pods',
    'delete-jobs',
    'apply',
    'restart-all',
    'update-clients',
    'wait',
  ]);
  expect(steps[1].actions).toContainEqual({
    kind: 'kubectl',
    args: ['patch', 'pvc', 'data-redis-2', expect.stringContaining('"20Gi"')],
  });
});

test.each<[RedisProps, RedisProps, string]>([
  [{}, { redisConfig: { databases: 4 } }, 'empty-databases drop-history'],
  [
    snapshots,
    { redisConfig: { ...snapshots.redisConfig, databases: 4 } },
    'empty-databases drop-history',
  ],
  // A snapshot would bring back outdated data.
  [cache, { redisConfig: { ...cache.redisConfig, databases: 4 } }, 'empty-databases'],
  [{}, { redisConfig: { 'rename-command FLUSHALL': '' } }, 'stop-commands drop-history'],
  [{}, { redisConfig: { 'set-max-intset-entries': 0 } }, 'check-growth'],
  [{ members: 1 }, { members: 1, ...snapshots }, 'write-new-file'],
])('a rare change has only manual steps (%#)', (before, after, manual) => {
  const { verdict, steps } = plan(before, after);
  expect(verdict).toBe('steps');
  expect(steps.map(({ id }) => id).join(' ')).toBe(`${manual} apply wait`);
  expect(steps.slice(0, -2).flatMap(({ actions }) => actions)).toEqual([]);
});

test.each([
  ['Redis 8.2 to 8.0', Engine.redis('8.2'), Engine.redis('8.0')],
  ['Valkey 8.1 to Redis 8.2', Engine.valkey('8.1'), Engine.redis('8.2')],
])('%s: the same keys need more memory, so you must check that they fit', (_, from, to) => {
  const { steps } = plan({ engine: from }, { engine: to });
  expect(steps.map(({ id }) => id)).toContain('check-growth');
});

test('each release of a file has its own verdict', () => {
  const other = (props: RedisProps) => render(props, 'redis', 'staging').objects;
  const { plans } = compare(
    [...renderObjects({}), ...other({})],
    [...renderObjects({}), ...other({ masterName: 'other' })],
  );
  expect(plans.map(({ verdict }) => verdict)).toEqual(['rolls', 'steps']);
});

describe('what the API server adds to objects is no change', () => {
  const NONE = { pods: [], objects: [], added: [], left: [], plans: [{ verdict: 'rolls' }] };

  test('the ConfigMaps of earlier revisions', () => {
    const earlier = render({ redisConfig: { hz: 20 } }, 'redis', 'shop').configMap;
    expect(compare([earlier, ...renderObjects({})], renderObjects({}))).toMatchObject(NONE);
  });

  test('the Jobs of the backup CronJob', () => {
    const objects: Json[] = renderObjects(backup('0 2 * * *'));
    const { metadata, spec } = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate;
    const job = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { ...metadata, name: 'now' },
      spec,
    };
    expect(compare([job, ...objects], objects)).toMatchObject(NONE);
  });

  test('the defaults of a Job and of a PVC template', () => {
    const objects = renderObjects({ verification: {} });
    const live: Json[] = JSON.parse(JSON.stringify(objects));
    const [job, set] = ['Job', 'StatefulSet'].map((kind) =>
      live.find((each) => each.kind === kind),
    );
    job.metadata.uid = '1';
    job.spec.template.spec.containers[0].resources.limits.memory = String(
      bytes(job.spec.template.spec.containers[0].resources.limits.memory),
    );
    job.spec.selector = { matchLabels: {} };
    job.spec.template.spec.dnsPolicy = 'ClusterFirst';
    set.spec.volumeClaimTemplates[0].status = { phase: 'Pending' };
    set.spec.volumeClaimTemplates[0].metadata.creationTimestamp = null;
    expect(compare(live, objects)).toMatchObject(NONE);
  });
});
