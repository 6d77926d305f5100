import { expectSame, HELMS, rendersImport, synth, template } from '../../support/chart/helm';
import { listRuns, sampleValues } from '../../support/chart/values';
import { importFixtures } from '../../support/import';
import type { Values } from '../../support/manifests';
import { sampleForTier } from '../../support/tier';

// `helm template` and `synth` render the same objects, or both refuse.

const runs = listRuns(120);
let sample: Values[];

beforeAll(async () => {
  sample = await sampleValues(runs.length);
});

test.concurrent.each(sampleForTier(runs, String))('generated values %i', async (run) => {
  // With these flags, Helm always checks the schema itself.
  await expectSame(sample[run], { program: HELMS[run % HELMS.length], flags: ['--skip-tests'] });
});

test('most of the generated values are valid', () => {
  const valid = sample.filter((values) => synth(values).objects);
  expect(valid.length).toBeGreaterThan(sample.length / 2);
});

test('the valid ones include single servers', () => {
  const single = sample.filter((values) => values.members === 1 && synth(values).objects);
  expect(single.length).toBeGreaterThan(5);
});

const limited = (memoryLimit: string) => ({ resources: { redis: { memoryLimit } } });

test.concurrent.each<Values>([
  {},
  {
    metrics: {
      serviceMonitor: { namespace: 'ops' },
      env: [{ name: 'REDIS_EXPORTER_LOG_LEVEL', value: 'WARN' }],
    },
  },
  { development: true, metrics: { alerts: {}, dashboard: {}, serviceMonitor: {} } },
  { networkPolicy: { allowFrom: [] }, metrics: { enabled: false } },
  { tls: { certManager: { issuerRef: { name: 'ca' } } }, auth: { acl: {} } },
  { backup: { schedule: '@daily', to: { volume: 'backups' } } },
  { proxy: { enabled: false }, metrics: { sentinel: false } },
  limited('128Mi'),
  { ...limited('128Mi'), maxmemory: '78Mi' },
  { ...limited('64Mi'), maxmemoryPolicy: 'allkeys-lru' },
  { maxmemoryPolicy: 'allkeys-lru', redisConfig: { activedefrag: false } },
])('one server: %j', async (values) => {
  expect(await expectSame({ members: 1, ...values })).toBe('equal');
});

test.concurrent.each<Values>([
  { proxy: {} },
  { services: { replicas: {} } },
  { masterName: 'mymaster' },
  { failover: { downAfter: '5s' } },
  { sentinelConfig: { loglevel: 'verbose' } },
  { resources: { sentinel: { cpuRequest: '10m' } } },
  { passwordlessDiscovery: true },
  { metrics: { sentinel: true } },
  { metrics: { sentinelPort: 9500 } },
  { auth: { acl: { users: [{ name: 'finder', access: { discoveryOnly: {} } }] } } },
])('one server refuses %j, with the fix', async (given) => {
  const values = { members: 1, ...given };
  expect(synth(values).refusal).toContain('members: 3');
  expect((await template(values)).refusal).toContain('members: 3');
});

test.concurrent.each<Values>([
  {},
  { members: 1, metrics: { alerts: {} } },
  { failover: { downAfter: '4s' } },
  { failover: { timeout: '6s' } },
  { failover: { minReplicasMaxLag: '5s' } },
  { failover: { minReplicasMaxLag: '15s' } },
  { resources: { sentinel: { memoryRequest: '512Mi' } } },
])('the defaults with TLS: %j', async (values) => {
  expect(await expectSame({ tls: { fromSecret: 'redis-tls' }, ...values })).toBe('equal');
});

test.concurrent.each<Values>([
  { redisConfig: { 'tcp-keepalive': 0 } },
  { redisConfig: { 'tcp-keepalive': 2 } },
  { redisConfig: { 'TCP-Keepalive': '300' } },
  { redisConfig: { 'tcp-keepalive': 10_000_000 } },
  { proxy: { resources: { memoryLimit: '1024Gi' } } },
  { auth: { none: {} } },
])('a proxy with %j', async (values) => {
  expect(await expectSame({ proxy: {}, ...values })).toBe('equal');
});

describe.each(['sentinel', 'exporter'])('an ephemeral storage limit for %s', (container) => {
  const resources = { [container]: { ephemeralStorageLimit: '50Mi' } };
  const storage = { emptyDir: {} };

  test.concurrent.each<Values>([
    { resources },
    { resources, storage: { emptyDir: { medium: 'Memory', sizeLimit: '1Gi' } } },
    { resources: { [container]: { ephemeralStorageRequest: '50Mi' } }, storage },
    { resources: { ...resources, redis: { ephemeralStorageLimit: '4Gi' } }, storage },
  ])('is accepted with %j', async (values) => {
    expect(await expectSame(values)).toBe('equal');
  });

  test.concurrent.each<Values>([{}, { sizeLimit: '1500M' }])(
    'needs one for Redis with the emptyDir %j, and both suggest the same',
    async (emptyDir) => {
      const values = { resources, storage: { emptyDir } };
      const [fix] = /set \S+ to \w+/.exec(String(synth(values).refusal)) ?? ['a refusal by synth'];
      expect((await template(values)).refusal).toContain(fix);
    },
  );
});

test.concurrent.each(HELMS)('%s: no values', async (program) => {
  expect(await expectSame({}, { program })).toBe('equal');
});

test.each([
  { members: 3, failover: { minReplicasToWrite: 0, allowMinorityWrites: true } },
  { members: 5, failover: { minReplicasToWrite: 1, allowMinorityWrites: true } },
  { failover: { downAfter: '10s' } },
  { failover: { downAfter: '10s' }, tls: { fromSecret: 'certificate' } },
])('a release without the quick failover: %j', async (values) => {
  expect(JSON.stringify(synth(values).objects)).toContain('QUICK_FAILOVER=no');
  expect(await expectSame(values)).toBe('equal');
});

test.concurrent.each(importFixtures())('the import of $file', async ({ result }) => {
  await rendersImport(result);
});

test.concurrent.each<Values>([
  {},
  { maxmemory: '200Mi' },
  { maxmemory: '201Mi' },
  { maxmemory: '100Gi' },
  { members: 1 },
  { pod: { terminationGracePeriod: '90500ms' } },
])('the grace period on an emptyDir, with %j', async (values) => {
  expect(await expectSame({ storage: { emptyDir: {} }, ...values })).toBe('equal');
});
