import {
  compare,
  describeCost,
  listRows,
  listSteps,
  planChange,
  rowVerdict,
} from '../../../cli/changes';
import { parseQuantity } from '../../../cli/kube';
import type { Row } from '../../../cli/topology';
import { cluster } from '../../../cli/topology/cluster';
import { sentinel } from '../../../cli/topology/sentinel';
import {
  Auth,
  ClaimRetention,
  Engine,
  MaxmemoryPolicy,
  Peer,
  ProxyTls,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../lib';
import { CLASSES, STRUCTS } from '../../../tables/props';
import { find, type Manifest, render } from '../../support';
import {
  backup,
  cache,
  claim,
  ephemeral,
  grown,
  mutual,
  ON_MANIFESTS,
  one,
  oneWay,
  open,
  redis7,
  SIBLINGS,
  snapshots,
} from '../../support/cli/change-cases';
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
  ['starts-empty', { storage: RedisStorage.emptyDir() }, /"partition":0/g, '"maxUnavailable":3'],
])('%s is found in patched manifests', (id, props, pattern, patch) => {
  const json = JSON.stringify(renderObjects({ ...props, redisConfig: { hz: 20 } }));
  const after = JSON.parse(json.replaceAll(pattern, patch));
  expect(compare(renderObjects(props), after).plans[0].rows).toMatchObject([{ id }]);
});

test('a release without persistence starts empty after it is scaled to zero', () => {
  const objects = renderObjects(cache);
  const stopped = objects.map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, replicas: 0 } } : each,
  );
  expect(compare(objects, stopped).plans[0].rows).toMatchObject([{ id: 'starts-empty' }]);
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
    'leave-client-redis-port': 'client-redis-port',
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
    auth: Auth.acl({
      users: [...users, { name: 'app', passwordKey: 'redis-password', keys: ['app:*'] }],
    }),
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
  test('with TLS stops writes for longer', () => {
    const tls = Tls.fromSecret('redis-tls');
    const growth = plan({ ...one, tls }, { ...grown, tls });
    expect(describeCost(growth)[0]).toContain('about 13 s');
  });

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
    ['create-secrets', {}, { auth: Auth.fromSecret('other') }],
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
    'memory-above-limit',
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
  const known = listSteps(topology).map(({ id }) => id);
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
    'delete-jobs',
    'orphan-pods',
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
