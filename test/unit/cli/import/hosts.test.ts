// "Update clients that use these names": a client that follows this step must find what it had.

import { CHARTS, type ImportedRelease } from '../../../../cli/import';
import { imported, synthesize } from '../../../support/import';

/** What a client finds at a host. Only `master` is certain to accept writes. */
type Target = 'master' | 'server' | 'sentinel';
type Hosts = { readonly [host: string]: Target };

const SENTINEL = 'architecture: replication\nsentinel: { enabled: true }';
const sentinelWith = (key: string) => SENTINEL.replace(' }', `, ${key} }`);
const VALKEY_SENTINEL = 'replica: { enabled: true }\nsentinel: { enabled: true }';

const bitnamiStandalone = (role: string): Hosts => ({
  [`old-${role}`]: 'master',
  'old-headless': 'master',
  [`old-${role}-0.old-headless`]: 'master',
});
const bitnamiReplication = (role: string, replicas = 'replicas'): Hosts => ({
  ...bitnamiStandalone(role),
  'old-headless': 'server',
  [`old-${replicas}`]: 'server',
});
const BITNAMI_SENTINEL: Hosts = {
  old: 'sentinel',
  'old-headless': 'sentinel',
  'old-node-N': 'sentinel',
};
const BITNAMI_CLUSTER: Hosts = { old: 'server', 'old-headless': 'server', 'old-N': 'server' };

const CLOUDPIRATES_STANDALONE: Hosts = { old: 'master', 'old-headless': 'master' };
const CLOUDPIRATES_EARLY_REPLICATION: Hosts = {
  old: 'server',
  'old-headless': 'server',
  'old-0.old-headless': 'master',
};
const CLOUDPIRATES_REPLICATION: Hosts = {
  ...CLOUDPIRATES_EARLY_REPLICATION,
  'old-master': 'master',
};
const CLOUDPIRATES_SENTINEL: Hosts = {
  old: 'sentinel',
  'old-headless': 'sentinel',
  'old-sentinel': 'sentinel',
};

const VALKEY_REPLICATION: Hosts = {
  old: 'master',
  'old-headless': 'server',
  'old-0.old-headless': 'master',
};
const VALKEY_NODES: Hosts = { old: 'server', 'old-headless': 'server' };
const VALKEY_WITH_SENTINEL: Hosts = {
  ...VALKEY_NODES,
  'old-read': 'server',
  'old-sentinel': 'sentinel',
};

const REDIS_HA: Hosts = { old: 'sentinel', 'old-announce-N': 'sentinel' };

/**
 * Each chart's hosts, if its objects are named `old`: the Services that `helm template` renders for
 * clients, and the pods that clients address. Those of valkey-io/valkey 1.0.0 are from its README.
 */
const MODES: [chart: string, values: string, hosts: Hosts][] = [
  ['bitnami/redis@20.1.0', 'architecture: standalone', bitnamiStandalone('master')],
  ['bitnami/redis@20.1.0', 'replica: { replicaCount: 0 }', bitnamiStandalone('master')],
  ['bitnami/redis@19.5.5', 'architecture: replication', bitnamiReplication('master')],
  ['bitnami/redis@20.1.0', SENTINEL, BITNAMI_SENTINEL],
  [
    'bitnami/redis@23.0.1',
    sentinelWith('masterService: { enabled: true }'),
    { ...BITNAMI_SENTINEL, 'old-master': 'master' },
  ],
  ['bitnami/redis@12.0.0', 'cluster: { enabled: false }', bitnamiStandalone('master')],
  ['bitnami/redis@12.0.0', '', bitnamiReplication('master', 'slave')],
  ['bitnami/redis@12.0.0', 'sentinel: { enabled: true }', BITNAMI_SENTINEL],

  ['bitnami/valkey@3.0.0', 'architecture: standalone', bitnamiStandalone('primary')],
  ['bitnami/valkey@3.0.0', '', bitnamiReplication('primary')],
  ['bitnami/valkey@3.0.0', SENTINEL, BITNAMI_SENTINEL],
  [
    'bitnami/valkey@3.0.0',
    sentinelWith('service: { createPrimary: true }'),
    { ...BITNAMI_SENTINEL, 'old-primary': 'master' },
  ],
  ['bitnami/valkey@1.0.3', 'architecture: standalone', bitnamiStandalone('master')],
  ['bitnami/valkey@1.0.3', '', bitnamiReplication('master')],
  [
    'bitnami/valkey@1.0.3',
    sentinelWith('service: { createMaster: true }'),
    { ...BITNAMI_SENTINEL, 'old-master': 'master' },
  ],

  ['bitnami/redis-cluster@11.0.0', '', BITNAMI_CLUSTER],

  ['cloudpirates/redis@0.34.18', '', CLOUDPIRATES_STANDALONE],
  ['cloudpirates/redis@0.10.2', 'architecture: replication', CLOUDPIRATES_EARLY_REPLICATION],
  ['cloudpirates/redis@0.11.0', 'architecture: replication', CLOUDPIRATES_REPLICATION],
  [
    'cloudpirates/redis@0.34.18',
    'architecture: replication\nreplicaCount: 1',
    { ...CLOUDPIRATES_REPLICATION, ...CLOUDPIRATES_STANDALONE },
  ],
  ['cloudpirates/redis@0.34.18', SENTINEL, CLOUDPIRATES_SENTINEL],
  [
    'cloudpirates/redis@0.34.18',
    sentinelWith('masterService: { enabled: true }'),
    { ...CLOUDPIRATES_SENTINEL, 'old-master': 'master' },
  ],

  ['cloudpirates/valkey@0.25.5', '', CLOUDPIRATES_STANDALONE],
  ['cloudpirates/valkey@0.9.0', 'architecture: replication', CLOUDPIRATES_REPLICATION],
  ['cloudpirates/valkey@0.25.5', SENTINEL, CLOUDPIRATES_SENTINEL],
  [
    'cloudpirates/valkey@0.25.5',
    sentinelWith('masterProxy: { enabled: true }'),
    { ...CLOUDPIRATES_SENTINEL, 'old-master': 'master' },
  ],

  ['valkey-io/valkey@0.11.0', '', { old: 'master' }],
  [
    'valkey-io/valkey@0.11.0',
    'replica: { enabled: true }',
    { ...VALKEY_REPLICATION, 'old-read': 'server' },
  ],
  [
    'valkey-io/valkey@0.11.0',
    'replica: { enabled: true, service: { enabled: false } }',
    VALKEY_REPLICATION,
  ],
  [
    'valkey-io/valkey@1.0.0',
    'replica: { enabled: true, replicas: 1 }',
    { ...VALKEY_REPLICATION, 'old-read': 'master' },
  ],
  ['valkey-io/valkey@1.0.0', VALKEY_SENTINEL, VALKEY_WITH_SENTINEL],
  [
    'valkey-io/valkey@1.0.0',
    `${VALKEY_SENTINEL}\nhaproxy: { enabled: true }`,
    { ...VALKEY_WITH_SENTINEL, 'old-haproxy': 'master' },
  ],
  [
    'valkey-io/valkey@1.0.0',
    VALKEY_SENTINEL.replaceAll(' }', ', service: { enabled: false } }'),
    VALKEY_NODES,
  ],

  ['redis-ha@4.39.0', '', REDIS_HA],
  ['redis-ha@4.39.0', 'haproxy: { enabled: true }', { ...REDIS_HA, 'old-haproxy': 'master' }],
  [
    'redis-ha@2.2.3',
    '',
    { 'old-master-svc': 'master', 'old-slave-svc': 'server', 'old-sentinel': 'sentinel' },
  ],
];

const NAMINGS = {
  'kept names': { keepNames: true },
  'new names': { keepNames: false },
  '--adopt': { adopt: true },
};

const findChart = (option: string) => CHARTS.find(({ name }) => option.startsWith(`${name}@`));

const CASES = MODES.flatMap(([chart, values, hosts]) =>
  Object.entries(NAMINGS)
    .filter(([naming]) => naming !== '--adopt' || findChart(chart)?.isAdoptable)
    .map(([naming, options]) => ({ chart, values, hosts, naming, options })),
);

const STEP = 'Update clients that use these names: ';
const NEEDS_PROXY = ' (needs proxy: {})';

/** The new host for each old one. */
function readRenames({ steps }: ImportedRelease): Map<string, string> {
  const list = steps.find((step) => step.startsWith(STEP))?.slice(STEP.length, -1);
  const renames = list?.split(', ').filter((rename) => !rename.startsWith('master name ')) ?? [];
  return new Map(renames.map((rename) => rename.split(' -> ') as [string, string]));
}

/** What a client finds at a host of the release, from the Service that synth renders. */
function listTargets(found: ImportedRelease, host: string): Target[] {
  const proxy = host.endsWith(NEEDS_PROXY) ? { proxy: {} } : {};
  const name = host.replace(NEEDS_PROXY, '').replace(/-N$/, '-0').replace(/S-M$/, '0-0');
  const objects = synthesize({ ...found, file: JSON.stringify({ ...found.release, ...proxy }) });
  const service = objects.find(
    ({ kind, metadata }) => kind === 'Service' && metadata.name === name,
  );
  if (service === undefined) return [];

  const leadsTo = (portName: string) =>
    service.spec.ports.some(({ targetPort }: { targetPort: unknown }) => targetPort === portName);
  const isForWrites = service.spec.selector['cdk8s-redis-ha/endpoint'] === 'master';
  const hasRedisPort = service.spec.ports.some(({ port }: { port: number }) => port === 6379);
  const targets: Target[] = hasRedisPort ? ['server'] : [];
  if (isForWrites || found.release.members === 1) targets.push('master');
  if (leadsTo('tcp-sentinel')) targets.push('sentinel');
  return targets;
}

test.each(CASES)('$chart $values, with $naming', ({ chart, values, hosts, options }) => {
  const found = imported(`${values}\nfullnameOverride: old`, { chart, ...options });
  const renames = readRenames(found);

  expect(Object.keys(hosts)).toEqual(expect.arrayContaining([...renames.keys()]));
  for (const [oldHost, target] of Object.entries(hosts)) {
    expect(renames.get(oldHost)).not.toBe(oldHost);
    const host = renames.get(oldHost) ?? oldHost;
    expect({ oldHost, host, targets: listTargets(found, host) }).toEqual({
      oldHost,
      host,
      targets: expect.arrayContaining([target]),
    });
  }
});

test.each(CASES.filter(({ hosts }) => hosts.old === 'sentinel'))(
  "the readers of the chart's Sentinel Service keep port 6379: $chart $values, with $naming",
  ({ chart, values, options }) => {
    const found = imported(`${values}\nfullnameOverride: old`, { chart, ...options });
    expect(listTargets(found, readRenames(found).get('old') ?? 'old')).toContain('server');
  },
);

test.each([
  ['bitnami/redis@20.1.0', 'architecture: replication'],
  ['valkey-io/valkey@0.11.0', 'replica: { enabled: true }'],
])('<name> leads to no replica if it did not in the chart: %s', (chart, values) => {
  const found = imported(`${values}\nfullnameOverride: old`, { chart, keepNames: true });
  expect(listTargets(found, 'old')).toEqual(['sentinel']);
});

test('the table has every chart', () => {
  expect(new Set(MODES.map(([chart]) => findChart(chart)))).toEqual(new Set(CHARTS));
});

test("the writers of Bitnami's default mode get no READONLY under new names", () => {
  const found = imported('redis: { architecture: replication }', { at: 'redis' });
  expect(Object.fromEntries(readRenames(found))).toEqual({
    'redis-master': 'redis-ha-master',
    'redis-replicas': 'redis-ha-replicas',
    'redis-headless': 'redis-ha-master',
    'redis-master-0.redis-headless': 'redis-ha-master',
  });
});

test.each(CASES.filter(({ hosts }) => 'old-node-N' in hosts))(
  'the clients that wrote to the only pod get a host for writes: $chart $values, with $naming',
  ({ chart, values, options }) => {
    const onePod = chart.endsWith('@12.0.0')
      ? 'cluster: { slaveCount: 1 }'
      : 'replica: { replicaCount: 1 }';
    const found = imported(`${values}\n${onePod}\nfullnameOverride: old`, { chart, ...options });
    const [, host = ''] = /this host instead: (.*)\./.exec(found.steps.join('\n')) ?? [];
    expect(found.release.members).toBe(3);
    expect(listTargets(found, host)).toContain('master');
  },
);
