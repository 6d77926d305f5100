import assert from 'node:assert';
import { parse } from 'yaml';
import { formatReport, type ImportedRelease, needsDecision } from '../../../../cli/import';
import { valueAt } from '../../../../cli/import/tree';
import { bitnami, dangerousKeys, imported, outcomes, synthesize } from '../../../support/import';

test.each<[string, string, unknown]>([
  ['replica: { replicaCount: 1 }', 'members', 3],
  ['replica: { replicaCount: 2 }', 'members', 3],
  ['replica: { replicaCount: 4 }', 'members', 5],
  ['sentinel: { quorum: 1 }', 'failover.quorum', undefined],
  ['sentinel: { downAfterMilliseconds: 1500 }', 'failover.downAfter', undefined],
  ['sentinel: { failoverTimeout: 18000 }', 'failover.timeout', undefined],
  ['sentinel: { terminationGracePeriodSeconds: 10 }', 'pod.terminationGracePeriod', undefined],
  ['replica: { persistence: { size: 100Mi } }', 'storage.persistentVolumeClaim.size', '2Gi'],
])('%s has one safe answer, which the report names', (text, prop, value) => {
  const found = imported([bitnami, text]);
  expect(valueAt(found.release, prop)).toBe(value);
  expect(formatReport(found)).toContain(`${prop}: `);
  expect(needsDecision(found)).toBe(false);
});

test.each([
  ['200Mi', '{ enabled: false, sizeLimit: 100Mi }', ''],
  ['4Gi', '{ enabled: false, sizeLimit: 100Mi }', ''],
  ['4Gi', '{ size: 1Gi }', ''],
  ['200Mi', '{ size: 1Gi }', 'maxmemory 200mb'],
])('one server keeps its room of %s, with the volume %s and "%s"', (memory, volume, conf) => {
  const found = imported(`architecture: standalone
commonConfiguration: "${conf}"
master: { resources: { limits: { memory: ${memory} } }, persistence: ${volume} }`);
  expect(found.refusals).toEqual([]);
  expect(found.steps.join()).toContain(`used_memory must fit in ${memory},`);
  expect(formatReport(found)).not.toContain('replication');
});

test.each([
  ['lua-time-limit', 5000, 4000, undefined],
  ['busy-reply-threshold', 0, 4000, undefined],
  ['busy-reply-threshold', 30_000, 30_000, 30_000],
])('%s %d stays only if it is safe with a downAfter of %d', (name, limit, downAfter, kept) => {
  const text = `commonConfiguration: ${name} ${limit}
sentinel: { downAfterMilliseconds: ${downAfter} }`;
  const found = imported([bitnami, text]);
  expect(valueAt(found.release, `redisConfig.${name}`)).toBe(kept);
  expect(found.refusals).toEqual([]);
  expect(formatReport(found).includes(name)).toBe(kept === undefined);
});

test('one server keeps any busy-reply-threshold', () => {
  const found = imported('architecture: standalone\ncommonConfiguration: lua-time-limit 0');
  expect(valueAt(found.release, 'redisConfig.lua-time-limit')).toBe(0);
});

test('timings that the user chose stay if they are in range', () => {
  const text = 'sentinel: { downAfterMilliseconds: 20000, failoverTimeout: 20000 }';
  expect(imported([bitnami, text]).release.failover).toEqual({ downAfter: '20s', timeout: '20s' });
});

test.each([
  ['{}', 10_000, 3],
  ['{ downAfterMilliseconds: 60000, failoverTimeout: 180000 }', 10_000, 3],
  ['{ failoverTimeout: 6000 }', 6000, 3],
  ['{ downAfterMilliseconds: 4000 }', 4000, 3],
  ['{ downAfterMilliseconds: 8000 }', 8000, 3],
  ['{ downAfterMilliseconds: 30000 }', 30_000, 3],
])(
  'with TLS, sentinel: %s gives a downAfter of %d ms and a lag of %d s',
  (timings, downAfter, lag) => {
    const found = imported([
      bitnami,
      'tls: { enabled: true, existingSecret: redis-tls, authClients: false }',
      'commonConfiguration: min-replicas-to-write 1',
      `sentinel: ${timings}`,
    ]);
    const { data } = synthesize(found).find(({ kind }) => kind === 'ConfigMap');
    const files = Object.values(data).join('\n');
    expect(files).toMatch(new RegExp(`^DOWN_AFTER_MS=${downAfter}\\b`, 'm'));
    expect(files).toContain(`min-replicas-max-lag ${lag}\n`);
  },
);

test("the chart's defaults are left out, restated or not", () => {
  const restated = imported([
    bitnami,
    `sentinel: { failoverTimeout: 180000, downAfterMilliseconds: 60000 }
replica: { containerSecurityContext: { runAsUser: 1001 }, configuration: replica-read-only yes }`,
  ]);
  expect(restated.release).toEqual(imported(bitnami).release);
  expect(restated.release).not.toHaveProperty('failover');
  expect(outcomes(restated, 'sentinel.failoverTimeout')).toEqual(['adjusted']);
  expect(outcomes(restated, 'replica.configuration')).toEqual(['adjusted']);
  expect(needsDecision(restated)).toBe(false);
});

test.each([
  ...[
    'bind 127.0.0.1',
    'protected-mode yes',
    'aclfile /a',
    'include /a',
    'tls-port 6379',
    'port 0',
    'replica-read-only no',
    'min-replicas-to-write 0',
  ].map((line) => `commonConfiguration: ${line}`),
  'networkPolicy: { allowExternal: false, ingressNSMatchLabels: shop }',
  'networkPolicy: { allowExternal: false, ingressNSMatchLabels: { team: null } }',
])('%s has no safe answer, and is refused', (text) => {
  expect(imported([bitnami, text]).refusals).not.toEqual([]);
});

test.each<[string, number]>([
  ['{}', 192],
  ['{ resourcesPreset: 2xlarge }', 12288],
  ['{ resources: { limits: { memory: 32Mi } } }', 32],
  ['{ resources: { limits: { memory: 1073741824 } } }', 1024],
  ['{ resources: { limits: { memory: 1048576Ki } } }', 1024],
  ['{ resources: { requests: { memory: 2Gi } } }', 2048],
  ['{ resourcesPreset: small, configuration: maxmemory 700mb }', 700],
  ['{ persistence: { enabled: false, medium: Memory, sizeLimit: 100Mi } }', 192],
])('the data that fitted in %s still fits', (replica, mebibytes) => {
  const manifests = JSON.stringify(synthesize(imported(`${bitnami}replica: ${replica}`)));
  const read = (name: string) => Number(new RegExp(`n${name} (\\d+)mb`).exec(manifests)?.[1]);
  expect(read('maxmemory') - read('repl-backlog-size')).toBeGreaterThanOrEqual(mebibytes);
});

test.each(['512', '512m', '512MB'])('a memory limit of %s is refused, and not guessed', (size) => {
  const found = imported(`${bitnami}replica: { resources: { limits: { memory: ${size} } } }`);
  expect(valueAt(found.release, 'resources.redis.memoryLimit')).toBe(size);
  expect(found.refusals).not.toEqual([]);
});

const LIMITED = '{ limits: { ephemeral-storage: 50Mi } }';
const AGENT = `[{ name: agent, image: "agent:1", resources: ${LIMITED} }]`;
const NO_PVC = 'replica: { persistence: { enabled: false } }';
const REDIS_LIMIT = 'resources.redis.ephemeralStorageLimit';

function findRoom({ steps }: ImportedRelease): string {
  const [room] = /used_memory must fit in \d+\w+/.exec(steps.join()) ?? assert.fail('no room');
  return room;
}

describe.each([
  `sentinel: { resources: ${LIMITED} }`,
  `metrics: { enabled: true, resources: ${LIMITED} }`,
  `replica: { sidecars: ${AGENT} }`,
  `replica: { initContainers: ${AGENT} }`,
])('the ephemeral storage limit in %s', (text) => {
  test.each([
    '{}',
    'replica: { resourcesPreset: none }',
    'replica: { resources: { limits: { memory: 4Gi } } }',
    'replica: { resources: { limits: { memory: 1073741824 } } }',
    'replica: { resources: { requests: { ephemeral-storage: 1Ti } } }',
    'replica: { resources: { requests: { ephemeral-storage: 50Mi } } }',
    'replica: { resources: { requests: { ephemeral-storage: 50Gi } } }',
    'replica: { persistence: { sizeLimit: 100Mi } }',
  ])('gives Redis one that holds as much data as before, with %s', (other) => {
    const found = imported([bitnami, NO_PVC, text, other]);
    const withoutLimit = imported([bitnami, NO_PVC, other]);
    expect(needsDecision(found)).toBe(false);
    expect(outcomes(found, REDIS_LIMIT)).toEqual(['adjusted']);
    expect(findRoom(found)).toBe(findRoom(withoutLimit));
  });

  test.each([
    '{}',
    'replica: { persistence: { enabled: false, medium: Memory, sizeLimit: 1Gi } }',
    'replica: { persistence: { enabled: false }, resources: { limits: { ephemeral-storage: 9Gi } } }',
  ])('changes nothing with %s', (other) => {
    const found = imported([bitnami, text, other]);
    expect(needsDecision(found)).toBe(false);
    expect(outcomes(found, REDIS_LIMIT)).toEqual([]);
  });
});

test('one server without data files gets an ephemeral storage limit that synth accepts', () => {
  const found = imported(`architecture: standalone
commonConfiguration: "appendonly no\\nsave \\"\\""
master: { persistence: { enabled: false } }
metrics: { enabled: true, resources: ${LIMITED} }`);
  expect(found.refusals).toEqual([]);
  expect(outcomes(found, REDIS_LIMIT)).toEqual(['adjusted']);
});

test('the report names a setting that our chart lacks, and offers a swap only without one', () => {
  const sidecar = imported(`${bitnami}replica: { sidecars: [{ name: a, image: "a:1" }] }`);
  expect(formatReport(sidecar)).toContain('pod.sidecars');
  expect(formatReport(sidecar)).not.toContain('--adopt');
  const monitor = 'metrics: { enabled: true, serviceMonitor: { enabled: true, namespace: a } }';
  expect(formatReport(imported(bitnami + monitor, { namespace: 'shop' }))).toContain('--adopt');
});

describe('adopt', () => {
  test("a subchart keeps its section, its names and its password's key", () => {
    const text = 'cache: { fullnameOverride: shop }';
    const found = imported(text, { chart: 'bitnami/valkey', at: 'cache', adopt: true });
    expect(parse(found.file).cache).toMatchObject({
      name: 'shop',
      adopt: {},
      auth: { fromSecret: { key: 'valkey-password' } },
      services: { master: { name: 'shop-primary' } },
    });
    expect(needsDecision(found)).toBe(false);
  });

  test.each([
    'tls: { enabled: true, existingSecret: a }',
    'master: { persistence: { enabled: false } }',
    `commonConfiguration: 'save ""'`,
  ])('is refused with %s', (text) => {
    expect(imported(text, { adopt: true }).refusals.join()).toContain('adopt');
  });

  test.each([{ chart: 'redis-ha' }, { keepNames: false }])('is refused with %j', (options) => {
    expect(() => imported('{}', { ...options, adopt: true })).toThrow('--adopt');
  });
});

test.each(['0.9.0', '1.0.0'])('users of the Valkey chart %s count only with auth', (version) => {
  const withAuth = (enabled: boolean) =>
    imported(
      `auth: { enabled: ${enabled}, aclUsers: { default: { permissions: '~* &* +@all' } } }`,
      { chart: `valkey-io/valkey@${version}` },
    );
  expect(outcomes(withAuth(false), 'auth.aclUsers')).toEqual(['harmless']);
  expect(withAuth(false).release).toHaveProperty('auth.none');
  expect(withAuth(true).release).not.toHaveProperty('auth.none');
});

test.each([
  ['commonLabels: LABELS', 'labels'],
  ['replica: { podLabels: LABELS }', 'pod.memberLabels'],
  [
    'metrics: { enabled: true, serviceMonitor: { enabled: true, additionalLabels: LABELS } }',
    'metrics.serviceMonitor.labels',
  ],
])('%s leaves out a label that the release sets to the same value', (text, prop) => {
  const withInstance = (instance: string) => {
    const labels = `{ app.kubernetes.io/instance: ${instance}, team: web }`;
    return imported([bitnami, 'fullnameOverride: shop', text.replace('LABELS', labels)]);
  };
  expect(valueAt(withInstance('shop').release, prop)).toEqual({ team: 'web' });
  expect(withInstance('shop').refusals).toEqual([]);
  expect(withInstance('other').refusals).toHaveLength(1);
});

test.each([
  ['serviceMonitor', 'ServiceMonitor'],
  ['prometheusRule', 'PrometheusRule'],
])('metrics.%s stays on if its only label is left out', (key, kind) => {
  const section = '{ enabled: true, additionalLabels: { app.kubernetes.io/name: redis } }';
  const text = `metrics: { enabled: true, ${key}: ${section} }`;
  const found = imported([bitnami, text], { namespace: 'shop' });
  expect(synthesize(found).map((object) => object.kind)).toContain(kind);
});

test.each(['bitnami/redis', 'bitnami/valkey', 'bitnami/redis-cluster@11.0.0'])(
  'the commonAnnotations of %s are reported, and do not reach the pods',
  (chart) => {
    const text = `commonAnnotations:
  cluster-autoscaler.kubernetes.io/safe-to-evict: "false"`;
    const found = imported(text, { chart });
    const templates = synthesize(found).map(({ spec }) => spec?.template);
    expect(JSON.stringify(templates)).not.toContain('safe-to-evict');
    expect(outcomes(found, 'commonAnnotations')).toEqual(['dangerous']);
  },
);

test.each([
  ['adjusted', 'replica: { pdb: { create: false } }'],
  ['harmless', 'replica: { pdb: { create: true } }'],
])('the disruption budget of a release is %s for %s', (outcome, values) => {
  expect(outcomes(imported([bitnami, values]), 'replica.pdb')).toEqual([outcome]);
});

test('two masters need a decision, and count as pods', () => {
  const result = imported('master: { count: 2 }');
  expect(dangerousKeys(result)).toEqual(['master.count']);
  expect(formatReport(result, { width: Infinity })).toContain('3 instead of the 5 pods');
  expect(dangerousKeys(imported('master: { count: 1 }'))).toEqual([]);
});

test.each([
  ['cloudpirates/valkey', 'config: { extraConfig: [appendonly yes] }', true],
  ['bitnami/redis', 'commonConfiguration: appendonly yes', true],
  ['bitnami/redis', '{}', false],
])('%s with %s loses its snapshots: %s', (chart, values, isReported) => {
  const report = formatReport(imported(values, { chart }));
  expect(report.includes('redisConfig.save')).toBe(isReported);
});
