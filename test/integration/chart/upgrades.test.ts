import {
  APART,
  backup,
  CACHE,
  claim,
  GROWN,
  ONE,
  OPEN,
  redis,
  SNAPSHOTS,
  tls,
} from '../../support/chart/edits';
import {
  CHART_ROWS,
  expectSameRows,
  findRows,
  listReasons,
  upgrade,
} from '../../support/chart/upgrades';
import type { Values } from '../../support/manifests';
import { runWith } from '../../support/run';

// `helm upgrade` finds the same rows of the table of changes as `diff`.

const users = (...list: object[]) => ({ auth: { acl: { users: list } } });
const custom = (family: string, version: string) => ({
  engine: { fromImage: { image: `example.com/server:${version}`, family, version } },
});
const EVICTING = { ...CACHE, maxmemoryPolicy: 'allkeys-lru' };
const READ_PORT = { services: { clientRedisPort: true } };
const SINGLE = { ...CACHE, ...ONE };
const SMALL = { resources: { redis: { memoryLimit: '128Mi' } } };
const ORIGINATE = { ...tls('REQUIRED'), proxy: { tls: 'originate' } };

/** Each pair is tried in both directions. */
const PAIRS: [Values, Values][] = [
  [{}, { redisConfig: { timeout: 30 }, proxy: {}, pod: { labels: { a: 'b' } } }],
  [{}, OPEN],
  [{}, { auth: { acl: {} } }],
  [{}, { auth: { fromSecret: 'other' } }],
  [
    users({ name: 'a', passwordKey: 'one' }),
    users({ name: 'a', passwordKey: 'two' }, { name: 'b', passwordKey: 'one' }),
  ],
  [OPEN, { services: { client: { type: 'NodePort' } } }],
  [{}, READ_PORT],
  [
    { ...OPEN, services: { client: { type: 'NodePort' } } },
    { services: { client: { type: 'NodePort' }, clientRedisPort: true } },
  ],
  [{}, { networkPolicy: { podNetwork: [] } }],
  [{}, tls('NONE')],
  [tls('NONE'), tls('NONE', 'other')],
  [tls('NONE'), tls('OPTIONAL')],
  [tls('OPTIONAL'), tls('REQUIRED')],
  [tls('NONE'), tls('REQUIRED')],
  [ORIGINATE, { ...tls('REQUIRED'), proxy: {} }],
  [ORIGINATE, { ...tls('REQUIRED'), ...OPEN }],
  [{}, { masterName: 'other' }],
  [{}, { passwordlessDiscovery: true }],
  [{}, { name: 'other' }],
  [{}, { maxmemory: '200Mi' }],
  [EVICTING, { ...EVICTING, ...SMALL }],
  [{ maxmemory: '200Mi' }, { maxmemory: '200Mi', redisConfig: { 'repl-backlog-size': '64mb' } }],
  [{}, { redisConfig: { databases: 4 } }],
  [{ redisConfig: SNAPSHOTS }, { redisConfig: { ...SNAPSHOTS, databases: 32 } }],
  [{}, { redisConfig: { 'rename-command FLUSHALL': '' } }],
  [{}, { redisConfig: SNAPSHOTS }],
  [{}, { redisConfig: { ...SNAPSHOTS, databases: 4 } }],
  [{ members: 1 }, { members: 1, redisConfig: SNAPSHOTS }],
  [{}, { redisConfig: { appendonly: false } }],
  [CACHE, { ...CACHE, ...OPEN }],
  [
    { ...CACHE, members: 1 },
    { ...CACHE, members: 1, labels: { a: 'b' } },
  ],
  [
    { ...CACHE, members: 1 },
    { ...CACHE, members: 1, auth: { fromSecret: 'other' } },
  ],
  [SINGLE, { ...SINGLE, ...SMALL, ...redis('7.4') }],
  [{}, redis('8.2.10')],
  [{}, redis('8.6')],
  [{}, redis('8.8.4')],
  [redis('8.8.4'), redis('8.8.6')],
  [{ engine: { valkey: '9.1.2' } }, { engine: { valkey: '9.0.9' } }],
  [
    { tls: { fromSecret: 'a' } },
    { tls: { fromSecret: { secret: 'a', ca: { fromConfigMap: 'b' } } } },
  ],
  [{}, redis('7.4')],
  [{}, { engine: { valkey: '9.1' } }],
  [redis('7.2'), { engine: { valkey: '8.1' } }],
  [{}, custom('redis', '8.2.13')],
  [{}, custom('redis', '7.4')],
  [custom('redis', '7.2'), custom('valkey', '8.1')],
  [{ modules: ['JSON'] }, { modules: ['BLOOM', 'JSON'] }],
  [{ modules: ['JSON'] }, { redisConfig: { loadmodule: '/opt/rejson.so' } }],
  [{}, { redisConfig: { loadmodule: '/opt/own.so an-argument' } }],
  [{ proxy: {} }, { proxy: { image: 'example.com/haproxy:3.2' } }],
  ...[
    custom('redis', '8.2.13'),
    { metrics: { image: 'example.com/exporter:v1.86.0' } },
    { metrics: { env: [{ name: 'REDIS_EXPORTER_LOG_LEVEL', value: 'WARN' }] } },
    { metrics: { serviceMonitor: { namespace: 'monitoring' } } },
    { pod: { env: [{ name: 'TZ', value: 'UTC' }] } },
    { pod: { volumes: [{ name: 'more', emptyDir: {} }] } },
    { services: { master: { name: 'writes', type: 'NodePort', nodePort: 30379 } } },
  ].map((more): [Values, Values] => [SINGLE, { ...SINGLE, ...more }]),
  ...[{}, CACHE, SMALL, { ...CACHE, ...SMALL }, { maxmemory: '200Mi' }, tls('NONE')].map(
    (both): [Values, Values] => [
      { ...both, ...ONE },
      { ...both, ...GROWN },
    ],
  ),
  [ONE, {}],
  [ONE, { ...ONE, redisConfig: { appendonly: false } }],
  [ONE, { ...ONE, ...OPEN }],
  [ONE, { ...GROWN, ...OPEN }],
  [ONE, { ...GROWN, masterName: 'other' }],
  [ONE, { ...GROWN, passwordlessDiscovery: true }],
  [
    { ...ONE, ...tls('REQUIRED') },
    { ...GROWN, ...ORIGINATE },
  ],
  [{}, { members: 5 }],
  [{}, { members: 5, masterName: 'other' }],
  [claim('8Gi'), claim('16Gi')],
  [claim('8Gi'), claim('8192Mi')],
  [claim('8Gi'), claim('8Gi', { labels: { a: 'b' } })],
  [claim('8Gi', { annotations: { a: 'b' } }), claim('16Gi', { annotations: { a: '' } })],
  [claim('8Gi'), claim('8Gi', { storageClassName: 'fast' })],
  [{}, CACHE],
  [ONE, SINGLE],
  [{}, { ...CACHE, members: 5 }],
  [{}, { maxmemoryPolicy: 'volatile-lru' }],
  [{ maxmemoryPolicy: 'volatile-lru' }, { maxmemoryPolicy: 'allkeys-lru' }],
  [{}, { pod: { securityContext: { runAsUser: 1001 } } }],
  [{}, backup(2)],
  [backup(30), backup(2)],
  [backup(), backup(13)],
  [backup(), backup(14)],
  [APART, { members: 5 }],
  [APART, { ...APART, members: 5 }],
  [redis('7.4'), { redisConfig: SNAPSHOTS }],
  [{ ...redis('7.4'), redisConfig: SNAPSHOTS }, { redisConfig: SNAPSHOTS }],
  [{ redisConfig: SNAPSHOTS }, { redisConfig: { appendonly: false, databases: 32 } }],
];
const CHANGES = PAIRS.flatMap(([one, other]) => [
  [one, other],
  [other, one],
]);

test.concurrent.each(CHANGES)('%j -> %j', (before, after) => expectSameRows(before, after));

test('every row of the chart has a pair here', () => {
  const found = CHANGES.flatMap(([before, after]) => findRows(before, after));
  expect(new Set(found)).toEqual(new Set(CHART_ROWS));
});

test('a change with steps passes only with the number of this revision', async () => {
  const steps = await upgrade({}, OPEN);
  expect(steps).toMatch(/--set confirmRevision=1\n.*kubectl -n shop delete pods --selector=/s);
  expect(steps).not.toContain('{{');
  expect(await upgrade({}, { ...OPEN, confirmRevision: 1 })).toBe('');
  expect(await upgrade({}, { ...OPEN, confirmRevision: 7 })).not.toBe('');
});

test.each<Values>([{}, { development: true }, CACHE, SMALL, { auth: { acl: {} }, ...tls('NONE') }])(
  'one server grows in one upgrade: %j',
  async (both) =>
    expect(await upgrade({ ...both, ...ONE }, { ...both, ...GROWN, ...READ_PORT })).toBe(''),
);

test('a growth that closes port 6379 of <name> needs a confirmation', async () => {
  expect(await upgrade(ONE, GROWN)).toMatch(/\[client-redis-port\].*clientRedisPort/s);
  expect(await upgrade(ONE, { ...GROWN, confirmRevision: 1 })).toBe('');
});

test('a growth that leaves less memory for the data is refused with its steps', async () => {
  const cache = { ...CACHE, ...SMALL };
  const refusal = await upgrade({ ...cache, ...ONE }, { ...cache, ...GROWN, maxmemory: '30Mi' });
  expect(refusal).toMatch(/used_memory.*--set confirmRevision=1/s);
});

test('only the steps that turn off the persistence of one server delete its PVC', async () => {
  const off = { redisConfig: { appendonly: false } };
  const steps = await upgrade(ONE, { ...ONE, ...off });
  expect(steps).toMatch(/confirmRevision=1.*delete pvc .*delete pod .*rollout status/s);
  expect(steps).not.toContain('[persistence-off]');
  expect(await upgrade({}, off)).not.toContain('delete pvc');
  expect(await upgrade(ONE, { ...ONE, redisConfig: SNAPSHOTS })).not.toContain('delete pvc');
});

test('one server without a PVC starts empty once that is confirmed', async () => {
  const smaller = { ...SINGLE, ...SMALL };
  const question = await upgrade(SINGLE, smaller);
  expect(question).toMatch(/\[starts-empty\].*confirmRevision=1/s);
  expect(question).not.toMatch(/pvc/i);
  expect(await upgrade(SINGLE, { ...smaller, confirmRevision: 1 })).toBe('');
});

test('a full restart does not wait for a copy of data that it discards', async () => {
  expect(await upgrade(CACHE, { ...CACHE, ...OPEN })).toMatch(
    /delete pods --selector=.* --grace-period=1/,
  );
  expect(await upgrade({}, OPEN)).not.toContain('--grace-period');
});

test('going back to one member cannot be confirmed', async () => {
  const refusal = await upgrade(GROWN, { ...ONE, confirmRevision: 1 });
  expect(refusal).toMatch(/\[back-to-one\].*backup/s);
  expect(refusal).not.toMatch(/confirmRevision/);
});

test('a change that is not possible cannot be confirmed', async () => {
  const refusal = await upgrade(SINGLE, { ...ONE, confirmRevision: 1 });
  expect(refusal).toMatch(/other-volumes/);
  expect(refusal).not.toMatch(/confirmRevision/);
});

test.each([
  [{}, /roll-back-an-upgrade/],
  [{ backup: { schedule: '@daily', to: { volume: 'backups' } } }, /create job/],
])('an upgrade of the engine asks for a backup first: %j', async (both, step) => {
  expect(await upgrade({ ...both, ...redis('7.2') }, both)).toMatch(step);
});

// As a subchart, the only Helm release is the application, with its own PVCs.
test('the way out of a wrong StorageClass deletes only the StatefulSet and its PVC', async () => {
  const withClass = (storageClassName: string) => ({
    ...ONE,
    ...claim('8Gi', { storageClassName }),
  });
  const refusal = await upgrade(withClass('typo'), withClass('local'));
  expect(refusal).toMatch(/Pending.*delete only the StatefulSet/);
  expect(refusal).not.toMatch(/uninstall/i);
});

test('the steps for the metadata of the volumes pass each value as one argument', async () => {
  const after = claim('8Gi', { annotations: { note: "it's $(here) {{name}}" } });
  const steps = await upgrade(claim('8Gi', { labels: { old: 'a' } }), after);
  const commands = steps.match(/kubectl .* (label|annotate) pvc .*/g) ?? [];
  const script = `kubectl() { for last; do :; done; echo "$last"; }\n${commands.join('\n')}`;
  expect(runWith('.', {}, 'sh', '-c', script)).toBe("note=it's $(here) {{name}}\nold-\n");
});

describe('while members are unavailable', () => {
  const REPAIR = { metrics: { image: 'example.com/exporter:v1.86.0' } };
  const available = (availableReplicas?: number, updateRevision = 'a') => ({
    replicas: 3,
    availableReplicas,
    currentRevision: 'a',
    updateRevision,
  });

  test.concurrent.each<[string, Values, object]>([
    ['all are', CACHE, available(0)],
    ['the status omits the count', CACHE, available()],
    ['one is', CACHE, available(2)],
    ['a stuck rollout has spread', CACHE, available(1, 'b')],
    ['persistence is off', { redisConfig: { appendonly: false } }, available(0)],
  ])('a rollout must be confirmed if %s', async (_, both, status) => {
    const question = await upgrade(both, { ...both, ...REPAIR }, status);
    expect(listReasons(question)).toEqual(['unavailable-members']);
    expect(question).toContain('confirmRevision=1');
    expect(await upgrade(both, { ...both, ...REPAIR, confirmRevision: 1 }, status)).toBe('');
  });

  test.concurrent.each<[string, Values, Values, object]>([
    ['they are back', CACHE, REPAIR, available(3)],
    ['it repairs the first pod of a stuck rollout', CACHE, REPAIR, available(2, 'b')],
    ['it replaces no pod', CACHE, { networkPolicy: { podNetwork: [] } }, available(0)],
    ['the data is on PVCs', {}, REPAIR, available(0)],
  ])('an upgrade passes if %s', async (_, both, edit, status) => {
    expect(await upgrade(both, { ...both, ...edit }, status)).toBe('');
  });
});
