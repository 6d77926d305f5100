import { CHARTS, type Rule } from '../../../../cli/import/charts';
import { Conversion } from '../../../../cli/import/conversion';
import { convertProps } from '../../../../cli/import/props';
import { put } from '../../../../cli/import/tree';
import { imported, outcomes, synthesize } from './support';

const MODES = [
  {},
  { architecture: 'replication', 'replica.enabled': true },
  { architecture: 'replication', 'replica.enabled': true, 'sentinel.enabled': true },
];

/** These apply although their section is disabled, or the toggle selects another mode. */
const EXEMPT = /persistence\.(medium|sizeLimit)$|^(replica|sentinel|cluster)\.enabled /;

function sample(rule: Rule): unknown {
  if (rule === 'ingress') return [{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }];
  if (typeof rule === 'string') return /Namespaces|Pods|Env/.test(rule) ? { a: 'b' } : '7';
  if ('switches' in rule) return true;
  return 'type' in rule && rule.type === 'stringMap' ? { a: 'b' } : '7';
}

test.each(CHARTS)('no setting below a disabled section of $name has an effect @gate', (chart) => {
  const leaks = new Set<string>();
  for (const base of chart.ranges)
    for (const mode of MODES) {
      const translate = (settings: object) => {
        const values = {};
        for (const [key, value] of Object.entries({ ...mode, ...settings }))
          put(values, key.split('.'), value);
        const selected = chart.selectMode(base, values);
        const conversion = new Conversion(selected, values);
        convertProps(conversion, chart, { keepNames: true, adopt: false });
        return { keys: selected.keys, release: JSON.stringify(conversion.release) };
      };
      const { keys } = translate({});
      const toggles = Object.keys(keys).filter((key) => key.endsWith('.enabled'));
      for (const toggle of toggles) {
        const others = toggles.filter((key) => /^(haproxy|metrics|networkPolicy)\./.test(key));
        const off = { ...Object.fromEntries(others.map((key) => [key, true])), [toggle]: false };
        const { release } = translate(off);
        for (const [key, rule] of Object.entries(keys)) {
          if (key === toggle || !key.startsWith(toggle.replace(/enabled$/, ''))) continue;
          const isOmitted = typeof rule === 'object' && ('harmless' in rule || 'dangerous' in rule);
          if (isOmitted || EXEMPT.test(`${toggle} ${key}`)) continue;
          if (translate({ ...off, [key]: sample(rule) }).release !== release) leaks.add(key);
        }
      }
    }
  expect([...leaks]).toEqual([]);
});

test.each([
  ['enabled: false', 'enabled: true, ', false],
  ['enabled: true', '', false],
  ['enabled: true', 'enabled: true, ', true],
])('ingress rules of haproxy { %s, networkPolicy { %s} } apply: %s', (proxy, policy, applies) => {
  const rules = 'ingressRules: [{ selectors: [{ ipBlock: { cidr: 10.1.0.0/16 } }] }]';
  const text = `networkPolicy: { enabled: true }
haproxy: { ${proxy}, networkPolicy: { ${policy}${rules} } }`;
  const { release } = imported(text, { chart: 'redis-ha' });
  expect(JSON.stringify(release).includes('10.1.0.0/16')).toBe(applies);
});

test.each([
  ['enabled: false, ', 0],
  ['', 1],
])("Valkey's replica.service { %stype: LoadBalancer } makes %d load balancers", (toggle, count) => {
  const found = imported(`replica: { enabled: true, service: { ${toggle}type: LoadBalancer } }`, {
    chart: 'valkey-io/valkey',
  });
  expect(synthesize(found).filter(({ spec }) => spec?.type === 'LoadBalancer')).toHaveLength(count);
});

test.each([
  [false, undefined],
  [true, 'LoadBalancer'],
])("with Bitnami's createMaster, masterService.enabled: %s makes the type %s", (enabled, type) => {
  const masterService = { enabled, type: 'LoadBalancer' };
  const sentinel = { enabled: true, service: { createMaster: true }, masterService };
  const objects = synthesize(imported(JSON.stringify({ sentinel }), { chart: 'bitnami/redis' }));
  expect(objects.find(({ metadata }) => metadata.name === 'redis-master').spec.type).toBe(type);
});

test.each([
  ['persistence.enabled', 'persistence: { enabled: false }'],
  ['persistence.size', 'persistence: { size: 1Gi }'],
  ['persistence.storageClass', 'persistence: { storageClass: scratch }'],
  [
    'persistentVolumeClaimRetentionPolicy.whenDeleted',
    'persistentVolumeClaimRetentionPolicy: { enabled: true, whenDeleted: Delete }',
  ],
  ['configuration', 'configuration: appendonly no'],
  ['extraFlags', 'extraFlags: [--appendonly no]'],
])("without Sentinel, Bitnami's replica.%s does not weaken the master", (key, setting) => {
  const from = (text: string) =>
    imported(`architecture: replication\n${text}`, { chart: 'bitnami/redis' });
  const found = from(`replica: { ${setting} }`);
  expect(found.release).toEqual(from('').release);
  expect(outcomes(found, `replica.${key}`)).toEqual(['dangerous']);
  const both = from(`master: { ${setting} }\nreplica: { ${setting} }`);
  expect(both.release).not.toEqual(found.release);
  expect(outcomes(both, `replica.${key}`)).not.toContain('dangerous');
});
