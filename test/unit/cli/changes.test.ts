import { parseQuantity } from '../../../cli/kube';
import {
  compare,
  describeCost,
  listRows,
  listSteps,
  planChange,
  rowVerdict,
} from '../../../cli/operations/diff';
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
  MaxmemoryPolicy,
  Peer,
  ProxyTls,
  RedisModule,
  type RedisProps,
  RedisServiceType,
  RedisStorage,
  Tls,
} from '../../../lib';
import { find, type Manifest, render } from '../../support';
import { SCENARIOS } from '../../support/servers/change-scenarios';

const TABLE = listRows(sentinel);

/** `a.{b,c}` is `a.b` and `a.c`. */
function expandBraces(path: string): string[] {
  const [, head, choices, tail] = /^(.*?)\{(.*?)\}(.*)$/.exec(path) ?? [];
  return choices ? choices.split(',').flatMap((each) => expandBraces(head + each + tail)) : [path];
}

const renderObjects = (props: RedisProps): Manifest[] => render(props, 'redis', 'shop').objects;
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
  function listPaths(path: string, name: string): string[] {
    const below = (fields: object) =>
      Object.entries(fields).flatMap(([field, each]) =>
        listPaths(field === 'props' ? path : `${path}.${field}`, each.name),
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
const one = { members: 1 };
const grown = { members: 3, proxy: {} };
const migration = { migration: { from } };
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

interface ChangeCase {
  readonly name: string;
  /** The IDs of the rows that match, separated by spaces. */
  readonly rows: string;
  readonly before: RedisProps;
  readonly after: RedisProps;
}

/** Rows that the API server, the scheduler, the kernel or a client decides, and no server. */
const ON_MANIFESTS: ChangeCase[] = [
  { name: 'a larger volume', rows: 'larger-volumes', before: {}, after: claim({ size: '20Gi' }) },
  {
    name: '9G to 9Gi',
    rows: 'larger-volumes',
    before: claim({ size: '9G' }),
    after: claim({ size: '9Gi' }),
  },
  {
    name: 'a smaller volume',
    rows: 'other-volumes',
    before: claim({ size: '20Gi' }),
    after: claim({ size: '10Gi' }),
  },
  {
    name: 'another storage class',
    rows: 'other-volumes',
    before: {},
    after: claim({ storageClassName: 'fast' }),
  },
  {
    name: 'another access mode',
    rows: 'other-volumes',
    before: {},
    after: claim({ accessModes: [AccessMode.READ_WRITE_ONCE_POD] }),
  },
  {
    name: 'a PVC to an emptyDir',
    rows: 'other-volumes',
    before: {},
    after: { storage: RedisStorage.emptyDir() },
  },
  {
    name: 'an emptyDir to a PVC',
    rows: 'other-volumes',
    before: { storage: RedisStorage.emptyDir() },
    after: {},
  },
  {
    name: 'another user ID',
    rows: 'file-owner',
    before: {},
    after: { pod: { securityContext: { runAsUser: 1001 } } },
  },
  {
    name: 'IDs that the platform assigns',
    rows: 'file-owner',
    before: {},
    after: { pod: { securityContext: { assignedByPlatform: true } } },
  },
  {
    name: 'a password and a NodePort at once',
    rows: 'exposure password new-secret',
    before: open,
    after: external,
  },
  {
    name: 'an upgrade from Redis 7.2 with snapshots',
    rows: 'engine-hincrbyfloat engine-upgrade',
    before: { ...redis7, ...snapshots },
    after: snapshots,
  },
  {
    name: 'more databases with snapshots',
    rows: 'more-databases',
    before: snapshots,
    after: { redisConfig: { ...snapshots.redisConfig, databases: 32 } },
  },
  { name: 'growth without the proxy', rows: 'growth-without-proxy growth', before: one, after: {} },
  {
    name: 'three members to one',
    rows: 'back-to-one memory-unknown fewer-members',
    before: grown,
    after: one,
  },
  { name: 'another name', rows: 'name', before: {}, after: { name: 'cache' } },
  {
    name: 'another image for the verification Job',
    rows: 'job',
    before: { verification: {} },
    after: { verification: {}, engine: Engine.redis('8.2.11-alpine') },
  },
  {
    name: 'another backup to restore',
    rows: 'job',
    before: restore({}),
    after: restore({ backup: 'dump.rdb' }),
  },
  {
    name: 'another load balancer class',
    rows: 'load-balancer-class',
    before: balanced('example.com/one'),
    after: balanced('example.com/other'),
  },
  {
    name: 'IPv6',
    rows: 'ip-family',
    before: {},
    after: { services: { ipFamilies: [IpFamily.IPV6] } },
  },
  {
    name: 'a proxy that starts to originate TLS',
    rows: 'proxy-tls',
    before: proxied(ProxyTls.PASSTHROUGH),
    after: proxied(ProxyTls.ORIGINATE),
  },
];

/** Further ways into rows, beside those of the scenarios. */
const SIBLINGS: ChangeCase[] = [
  {
    name: 'more members without anti-affinity',
    rows: 'combined more-members',
    before: { placement: { antiAffinity: AntiAffinity.REQUIRED } },
    after: { members: 5 },
  },
  {
    name: 'more members without the spread over nodes',
    rows: 'more-members',
    before: {},
    after: { members: 5, placement: { antiAffinity: AntiAffinity.NONE } },
  },
  {
    name: 'another master name and snapshots',
    rows: 'combined master-name persistence',
    before: {},
    after: { masterName: 'other', ...snapshots },
  },
  {
    name: 'fewer databases and snapshots',
    rows: 'combined fewer-databases persistence',
    before: {},
    after: { redisConfig: { ...snapshots.redisConfig, databases: 4 } },
  },
  {
    name: 'a disabled command and no persistence',
    rows: 'combined disable-command persistence-off',
    before: {},
    after: { redisConfig: { appendonly: 'no', 'rename-command FLUSHDB': '' } },
  },
  {
    name: 'a downgrade and snapshots',
    rows: 'combined engine-downgrade persistence',
    before: { engine: Engine.valkey('8.1') },
    after: { ...snapshots, engine: Engine.redis('7.2') },
  },
  {
    name: 'fewer databases and the AOF',
    rows: 'fewer-databases persistence',
    before: snapshots,
    after: { redisConfig: { databases: 4 } },
  },
  {
    name: 'fewer members and no password',
    rows: 'combined password fewer-members',
    before: { members: 5 },
    after: open,
  },
  {
    name: 'a directive of a single member without a PVC',
    rows: 'volatile',
    before: ephemeral,
    after: { ...ephemeral, redisConfig: { hz: 20 } },
  },
  {
    name: 'no persistence for a single member',
    rows: 'volatile',
    before: { members: 1 },
    after: { members: 1, redisConfig: { appendonly: 'no' } },
  },
  {
    name: 'a removed module',
    rows: 'remove-module',
    before: { modules: [RedisModule.JSON] },
    after: {},
  },
  {
    name: 'a password and no NetworkPolicy',
    rows: 'exposure password new-secret',
    before: open,
    after: { networkPolicy: { enabled: false } },
  },
  {
    name: 'a password and clients from any namespace',
    rows: 'exposure password new-secret',
    before: open,
    after: clients(Peer.podsAnywhere({ app: 'shop' })),
  },
  {
    name: 'a password and the default clients',
    rows: 'exposure password new-secret',
    before: { ...open, ...clients(Peer.pods({ app: 'shop' })) },
    after: {},
  },
  {
    name: 'TLS and a proxy on a NodePort',
    rows: 'exposure tls',
    before: {},
    after: { ...issued('one'), ...exposedProxy },
  },
  {
    name: 'no password and no more NodePort',
    rows: 'exposure password',
    before: exposedProxy,
    after: open,
  },
  {
    name: 'required client certificates and clients from any namespace',
    rows: 'exposure client-auth-required',
    before: optional,
    after: { ...mutual, ...anywhere },
  },
  {
    name: 'a password for discovery and clients from any namespace',
    rows: 'exposure discovery',
    before: { passwordlessDiscovery: true },
    after: anywhere,
  },
  {
    name: 'TLS and no more source ranges',
    rows: 'exposure new-secret tls',
    before: reachable({ loadBalancerSourceRanges: ['10.0.0.0/8'] }),
    after: { ...oneWay, ...reachable({}) },
  },
  {
    name: 'TLS and no more internal load balancer',
    rows: 'exposure new-secret tls',
    before: reachable({ annotations: { 'a.io/load-balancer': 'internal' } }),
    after: { ...oneWay, ...reachable({}) },
  },
  { name: 'one-way to mutual TLS', rows: 'client-auth-switch', before: oneWay, after: mutual },
  { name: 'mutual to one-way TLS', rows: 'client-auth-switch', before: mutual, after: oneWay },
  { name: 'required to optional client certificates', rows: '', before: mutual, after: optional },
  {
    name: 'another master name for a cache',
    rows: 'volatile master-name',
    before: cache,
    after: { ...cache, masterName: 'other' },
  },
  {
    name: 'the end of a migration and more members',
    rows: 'combined end-migration more-members',
    before: migration,
    after: { members: 5 },
  },
  { name: 'an added restore', rows: 'add-restore', before: {}, after: restore({}) },
  {
    name: 'a password and a proxy that originates mutual TLS',
    rows: 'proxy-exposure password new-secret',
    before: { ...mutual, ...open },
    after: originating,
  },
  {
    name: 'no password and no more proxy that originates mutual TLS',
    rows: 'proxy-exposure password',
    before: originating,
    after: { ...mutual, ...open },
  },
  {
    name: 'no password and a proxy that stops originating mutual TLS',
    rows: 'proxy-exposure password proxy-tls',
    before: originating,
    after: { ...mutual, ...open, proxy: {} },
  },
  {
    name: 'a password and a proxy that passes mutual TLS through',
    rows: 'password new-secret',
    before: { ...mutual, ...open },
    after: { ...mutual, proxy: {} },
  },
  {
    name: 'no password and no more clients from any namespace',
    rows: 'exposure password',
    before: { ...anywhere, proxy: {} },
    after: open,
  },
  { name: 'no password and no more proxy', rows: 'password', before: { proxy: {} }, after: open },
  {
    name: 'TLS passthrough and a proxy on a NodePort',
    rows: 'exposure proxy-tls',
    before: proxied(ProxyTls.ORIGINATE),
    after: { ...exposedProxy, ...proxied(ProxyTls.PASSTHROUGH) },
  },
  {
    name: 'a password, a proxy and selected clients',
    rows: 'password new-secret',
    before: open,
    after: { ...clients(Peer.pods({ app: 'shop' })), proxy: {} },
  },
  {
    name: 'a password for an existing NodePort',
    rows: 'password new-secret',
    before: { ...open, ...external },
    after: external,
  },
  { name: 'a NodePort with an existing password', rows: '', before: {}, after: external },
  { name: 'an upgrade from Redis 7.2', rows: 'engine-upgrade', before: redis7, after: {} },
  {
    name: 'a downgrade to Redis 7.4',
    rows: 'engine-downgrade engine-hincrbyfloat',
    before: {},
    after: { engine: Engine.redis('7.4') },
  },
  {
    name: 'Valkey 8.1 to Redis 7.2',
    rows: 'engine-downgrade',
    before: { engine: Engine.valkey('8.1') },
    after: { engine: Engine.redis('7.2') },
  },
  {
    name: 'Valkey 8.1 to the default engine',
    rows: 'engine-downgrade engine-upgrade',
    before: { engine: Engine.valkey('8.1') },
    after: {},
  },
  {
    name: 'an older patch release',
    rows: '',
    before: { engine: Engine.redis('8.2.11') },
    after: { engine: Engine.redis('8.2.10') },
  },
  {
    name: 'Redis 7.2 to Valkey 7.2',
    rows: '',
    before: { engine: Engine.redis('7.2') },
    after: { engine: Engine.valkey('7.2') },
  },
  {
    name: 'fewer databases in quotes',
    rows: 'fewer-databases',
    before: {},
    after: { redisConfig: { databases: '"4"' } },
  },
  {
    name: 'the AOF in quotes for a single member',
    rows: 'persistence-single',
    before: { members: 1, ...snapshots },
    after: { members: 1, redisConfig: { ...snapshots.redisConfig, appendonly: '"yes"' } },
  },
  {
    name: 'fewer members of a migration',
    rows: 'fewer-members-with-source fewer-members',
    before: { ...migration, members: 5 },
    after: migration,
  },
  { name: 'an added migration', rows: 'add-source', before: {}, after: { migration: { from } } },
  {
    name: 'another source of a migration',
    rows: 'other-source',
    before: migration,
    after: { migration: { from: ExternalRedis.server({ host: 'new.shop.svc' }) } },
  },
  {
    name: 'another issuer',
    rows: 'certificate-source',
    before: issued('one'),
    after: issued('other'),
  },
  { name: 'TLS from cert-manager', rows: 'tls', before: {}, after: issued('one') },
  {
    name: 'a proxy for a release with ACL users',
    rows: 'new-secret',
    before: { auth: Auth.acl() },
    after: { auth: Auth.acl(), proxy: {} },
  },
  {
    name: 'another key of the internal password',
    rows: 'password-source',
    before: { auth: Auth.acl() },
    after: { auth: Auth.acl({ internalKey: 'other' }) },
  },
  {
    name: 'passwordless discovery with ACL users',
    rows: 'discovery',
    before: { auth: Auth.acl() },
    after: { auth: Auth.acl(), passwordlessDiscovery: true },
  },
  { name: 'a lower maxmemory', rows: 'memory-unknown', before: {}, after: { maxmemory: '100Mi' } },
  {
    name: 'a removed ziplist limit',
    rows: 'encodings',
    before: { redisConfig: { 'zset-max-ziplist-value': '1kb' } },
    after: {},
  },
  {
    name: 'no more list compression',
    rows: 'encodings',
    before: { redisConfig: { 'list-compress-depth': 1 } },
    after: {},
  },
  {
    name: 'no more intsets',
    rows: 'encodings',
    before: {},
    after: { redisConfig: { 'set-max-intset-entries': 0 } },
  },
  {
    name: 'more compact encodings',
    rows: '',
    before: {},
    after: { redisConfig: { 'hash-max-listpack-entries': 1024, 'list-compress-depth': 1 } },
  },
  {
    name: 'a removed ziplist limit that equals the default',
    rows: '',
    before: { redisConfig: { 'hash-max-ziplist-entries': 512 } },
    after: {},
  },
  {
    name: 'a command that is enabled again',
    rows: '',
    before: { redisConfig: { 'rename-command FLUSHALL': '' } },
    after: {},
  },
  {
    name: 'the AOF and a command that is enabled again',
    rows: 'disable-command',
    before: { redisConfig: { ...snapshots.redisConfig, 'rename-command FLUSHDB': '' } },
    after: snapshots,
  },
  { name: 'more databases', rows: '', before: {}, after: { redisConfig: { databases: 32 } } },
  {
    name: 'a NodePort for a proxy that stops originating TLS',
    rows: 'exposure proxy-tls',
    before: proxied(ProxyTls.ORIGINATE),
    after: { ...exposedProxy, ...proxied(ProxyTls.PASSTHROUGH) },
  },
  {
    name: 'the same volume size in another unit',
    rows: '',
    before: claim({ size: '8192Mi' }),
    after: {},
  },
  { name: 'an added proxy', rows: '', before: {}, after: { proxy: {} } },
  { name: 'IPv4', rows: '', before: {}, after: { services: { ipFamilies: [IpFamily.IPV4] } } },
];

test.each([...ON_MANIFESTS, ...SIBLINGS])(
  'finds the rows [$rows] in the manifests for $name',
  ({ rows, before, after }) => {
    expect(matchingRows(before, after).join(' ')).toBe(rows);
  },
);

test.each<{ name: string; before: RedisProps; after: RedisProps }>([
  {
    name: 'a change of clients',
    before: {},
    after: { networkPolicy: { allowFrom: [Peer.pods({ app: 'shop' })] } },
  },
  { name: 'an added proxy', before: {}, after: { proxy: {} } },
  {
    name: 'a Service annotation',
    before: {},
    after: { services: { client: { annotations: { team: 'shop' } } } },
  },
  {
    name: 'another PVC retention',
    before: {},
    after: claim({ retentionWhenDeleted: ClaimRetention.DELETE }),
  },
  {
    name: 'an added ServiceMonitor',
    before: {},
    after: { metrics: { sentinel: false, serviceMonitor: {} } },
  },
  { name: 'another backup schedule', before: backup('0 2 * * *'), after: backup('0 3 * * *') },
])('objects: $name rolls, and replaces no member', ({ before, after }) => {
  const { plans, effects, added } = compare(renderObjects(before), renderObjects(after));
  expect(plans[0].verdict).toBe('rolls');
  expect(describeCost(plans[0])[1]).toBe('Restarts: none of the running members');
  expect(effects.length + added.length).toBeGreaterThan(0);
});

test.each([
  ['StatefulSet', 'selector'],
  ['StatefulSet', 'serviceName'],
  ['StatefulSet', 'podManagementPolicy'],
  ['Deployment', 'selector'],
])("selector: a patch of a %s's %s can't be applied", (kind, field) => {
  const objects = renderObjects({ proxy: {} });
  const patched = objects.map((each) =>
    each.kind === kind && 'spec' in each
      ? ({ ...each, spec: { ...each.spec, [field]: 'other' } } as Manifest)
      : each,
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
      'add-restore ip-family missing-members selector add-source fewer-members-with-source ' +
      'back-to-one',
    'restart-all': 'password acl tls client-auth-switch master-name discovery',
    'drop-history': 'engine-downgrade engine-hincrbyfloat',
    'stop-newer-commands': 'engine-downgrade',
    'stop-hincrbyfloat': 'engine-hincrbyfloat',
    'avoid-databases': 'more-databases',
    'check-ca': 'certificate-source',
    'client-certificates': 'client-auth-required',
    'update-clients': 'proxy-tls growth-without-proxy',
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
  const { metadata } = find(older, 'StatefulSet');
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

describe('growth from one server', () => {
  test.each<[RedisProps, number]>([
    [{}, 7],
    [{ failover: { downAfter: '10s' } }, 13],
  ])('with %j is one rollout, which stops writes for about %d s', (props, seconds) => {
    const growth = plan(one, { ...grown, ...props });
    expect(growth).toMatchObject({ verdict: 'rolls', rows: [{ id: 'growth' }] });
    expect(describeCost(growth)[0]).toBe(`Downtime: writes stop once, for about ${seconds} s`);
  });

  test.each<RedisProps>([{ auth: Auth.acl() }, oneWay, cache, { maxmemory: '100Mi' }])(
    'needs no step if both have %j',
    (both) => expect(plan({ ...both, ...one }, { ...both, ...grown }).verdict).toBe('rolls'),
  );

  test.each<[string, string, RedisProps, RedisProps]>([
    ['combined', 'a first password', open, {}],
    ['combined', 'ACL users', {}, { auth: Auth.acl() }],
    ['combined', 'TLS', {}, oneWay],
    ['combined', 'required client certificates', oneWay, mutual],
    ['combined', 'passwordless discovery', {}, { passwordlessDiscovery: true }],
    ['combined', 'persistence', cache, {}],
    ['other-volumes', 'a PVC', ephemeral, {}],
    ['engine-unreadable', 'an older data format', {}, redis7],
  ])('is impossible (%s) together with %s', (id, _, before, after) => {
    const { verdict, rows } = plan({ ...before, ...one }, { ...after, ...grown });
    expect({ verdict, id: rows[0].id }).toEqual({ verdict: 'impossible', id });
  });

  test.each<[string, RedisProps, RedisProps]>([
    ['copy-passwords', {}, { auth: Auth.fromSecret('other') }],
    ['expand-volumes', {}, claim({ size: '20Gi' })],
    ['stop-newer-commands', {}, { engine: Engine.redis('8.0') }],
    ['check-memory', {}, { maxmemory: '100Mi' }],
    ['update-clients', oneWay, { ...oneWay, proxy: { tls: ProxyTls.ORIGINATE } }],
  ])('can need the step %s', (step, before, after) => {
    const { steps } = plan({ ...one, ...before }, { ...grown, ...after });
    expect(steps.map(({ id }) => id)).toContain(step);
  });

  const evicting = { maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU };
  test.each<[string, number, RedisProps]>([
    ['rolls', 100, {}],
    ['impossible', 490, {}],
    ['rolls', 500, evicting],
    ['impossible', 200, { ...evicting, maxmemory: '100Mi' }],
  ])('%s with %d of 500 MiB in use and %j', (verdict, used, props) => {
    const memory = { maxmemory: '500Mi' };
    const { change } = plan({ ...one, ...memory }, { ...grown, ...memory, ...props });
    expect(planChange({ ...change, live: { usedMemory: used * 2 ** 20 } }).verdict).toBe(verdict);
  });
});

test('a first password for one server needs no restart besides the apply', () => {
  const { steps } = plan({ ...one, ...open }, one);
  expect(steps.map(({ id }) => id)).toEqual(['create-secrets', 'apply', 'update-clients', 'wait']);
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
  const checked = [...own, ...ON_MANIFESTS.flatMap(({ rows }) => rows.split(' '))];
  expect(TABLE.map(({ id }) => id).sort()).toEqual([...new Set([...run, ...checked])].sort());
});

test.each([
  { kind: 'Redis', topology: sentinel },
  { kind: 'RedisCluster', topology: cluster },
])('every step that a row of $kind names exists', ({ topology }) => {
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

test.each<{ name: string; before: RedisProps; after: RedisProps; manual: string }>([
  {
    name: 'fewer databases',
    before: {},
    after: { redisConfig: { databases: 4 } },
    manual: 'empty-databases drop-history',
  },
  {
    name: 'fewer databases with snapshots',
    before: snapshots,
    after: { redisConfig: { ...snapshots.redisConfig, databases: 4 } },
    manual: 'empty-databases drop-history',
  },
  // A snapshot would bring back outdated data.
  {
    name: 'fewer databases in a cache',
    before: cache,
    after: { redisConfig: { ...cache.redisConfig, databases: 4 } },
    manual: 'empty-databases',
  },
  {
    name: 'a disabled command',
    before: {},
    after: { redisConfig: { 'rename-command FLUSHALL': '' } },
    manual: 'stop-commands drop-history',
  },
  {
    name: 'no more intsets',
    before: {},
    after: { redisConfig: { 'set-max-intset-entries': 0 } },
    manual: 'check-growth',
  },
  {
    name: 'snapshots for a single member',
    before: { members: 1 },
    after: { members: 1, ...snapshots },
    manual: 'write-new-file',
  },
])('a rare change has only manual steps: $name', ({ before, after, manual }) => {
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
  const NONE = {
    effects: [],
    added: [],
    leftBehind: [],
    plans: [{ verdict: 'rolls' }],
  };

  test('the ConfigMaps of earlier revisions', () => {
    const earlier = render({ redisConfig: { hz: 20 } }, 'redis', 'shop').configMap;
    expect(compare([earlier, ...renderObjects({})], renderObjects({}))).toMatchObject(NONE);
  });

  test('the Jobs of the backup CronJob', () => {
    const objects: Manifest[] = renderObjects(backup('0 2 * * *'));
    const { metadata, spec } = find(objects, 'CronJob').spec.jobTemplate;
    const job = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { ...metadata, name: 'now' },
      spec,
    } as Manifest<'Job'>;
    expect(compare([job, ...objects], objects)).toMatchObject(NONE);
  });

  test('the defaults of a Job and of a PVC template', () => {
    const objects = renderObjects({ verification: {} });
    const live: Manifest[] = JSON.parse(JSON.stringify(objects));
    const [job, set] = [find(live, 'Job'), find(live, 'StatefulSet')];
    job.metadata.uid = '1';
    job.spec.template.spec.containers[0].resources.limits.memory = String(
      parseQuantity(job.spec.template.spec.containers[0].resources.limits.memory),
    );
    Object.assign(job.spec, { selector: { matchLabels: {} } });
    job.spec.template.spec.dnsPolicy = 'ClusterFirst';
    set.spec.volumeClaimTemplates[0].status = { phase: 'Pending' };
    Object.assign(set.spec.volumeClaimTemplates[0].metadata, { creationTimestamp: null });
    expect(compare(live, objects)).toMatchObject(NONE);
  });
});
