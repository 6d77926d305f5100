import { imported, outcomes, synthesize } from '../../../support/import';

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
