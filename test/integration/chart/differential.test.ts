import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import type { ImportedRelease } from '../../../cli/import';
import { expectSame, HELMS, synth, template } from '../../support/chart/helm';
import { sampleValues } from '../../support/chart/values';
import type { Values } from '../../support/manifests';
import { notRun } from '../../support/not-run';
import { imported, importFixtures } from '../../unit/cli/import/support';

// `helm template` and `synth` render the same objects, or both refuse.

const sample = sampleValues(120);

const cases = sample.map((values, index) => ({
  index,
  keys: Object.keys(values).join(', ') || 'no keys',
  values,
  program: HELMS[index % HELMS.length],
}));

test.concurrent.each(cases)('generated values $index, with $keys', async ({ values, program }) => {
  // With these flags, Helm always checks the schema itself.
  await expectSame(values, { program, flags: ['--skip-tests'] });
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

test.concurrent.each(HELMS)('%s: no values', async (program) => {
  expect(await expectSame({}, { program })).toBe('equal');
});

test.each([
  { members: 3, minReplicasToWrite: 0 },
  { members: 5, minReplicasToWrite: 1 },
])(
  'a release without the shortcut for a planned stop: %j',
  async ({ members, minReplicasToWrite }) => {
    const values = { members, failover: { minReplicasToWrite, allowMinorityWrites: true } };
    expect(JSON.stringify(synth(values).objects)).toContain('SHORTCUT=no');
    expect(await expectSame(values)).toBe('equal');
  },
);

/** Whether the chart renders an import unedited. `import` must have said so. */
async function renders({ file, refusals, notInChart }: ImportedRelease): Promise<boolean> {
  const values: Values = { name: 'redis', ...parse(file) };
  if (notInChart.length > 0)
    expect((await template(values)).refusal).toMatch(/the chart (does not|has only)/);
  else expect(await expectSame(values)).toBe(refusals.length > 0 ? 'refused' : 'equal');
  return refusals.length + notInChart.length === 0;
}

test.concurrent.each(importFixtures())('the import of $file', async ({ result }) => {
  await renders(result);
});

// Values files from public repositories, which this one can't include. Their names tell the chart.
const folder = process.env.TEST_VALUES;
const CHARTS = {
  'redis-ha': /redis-ha/,
  'cloudpirates/valkey': /cp-valkey/,
  'cloudpirates/redis': /-cp-/,
  'bitnami/valkey': /valkey/,
  'bitnami/redis': /./,
};

function importRealFile(path: string): ImportedRelease {
  const text = readFileSync(path, 'utf8');
  const [chart] = Object.entries(CHARTS).find(([, pattern]) => pattern.test(basename(path))) ?? [];
  const [, at] = /^(redis|valkey|redis-ha):$/m.exec(text) ?? [];
  const isOwnKey = chart === 'redis-ha' && at === 'redis';
  return imported(text, { chart, at: isOwnKey ? undefined : at, namespace: 'shop' });
}

if (folder === undefined) notRun('real values files: set TEST_VALUES to their folder');
else
  test('three of four real values files render unedited', async () => {
    const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'));
    const rendered: string[] = [];
    for (const name of names)
      if (await renders(importRealFile(join(folder, name)))) rendered.push(name);
    expect(rendered.length / names.length).toBeGreaterThanOrEqual(3 / 4);
  }, 600_000);
