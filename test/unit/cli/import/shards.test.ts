import { needsDecision } from '../../../../cli/import';
import { dangerousKeys, imported, synthesize } from '../../../support/import';

const from = (text: string, version = '11.4.1') =>
  imported(text, { chart: `bitnami/redis-cluster@${version}` });

test("the chart's defaults are three shards that behave as the chart's did", () => {
  const found = from('');
  expect(found.release).toMatchObject({
    kind: 'RedisCluster',
    requireFullCoverage: true,
  });
  expect(needsDecision(found)).toBe(false);
  const sets = synthesize(found).filter(({ kind }) => kind === 'StatefulSet');
  expect(sets.map(({ spec }) => spec.replicas)).toEqual([2, 2, 2]);
});

test.each([
  ['nodes: 12', 6, 2, []],
  ["nodes: '12', replicas: '2'", 4, 3, []],
  ['nodes: 7', 3, 2, ['cluster.nodes']],
])('cluster: { %s } is %i shards of %i members', (text, shards, membersPerShard, dangerous) => {
  const found = from(`cluster: { ${text} }`);
  expect(found.release).toMatchObject({ shards, membersPerShard });
  expect(dangerousKeys(found)).toEqual(dangerous);
});

test.each([
  ['7.4.1-debian-12-r0', /^8\.([4-9]|\d\d)/],
  ['8.2.1-debian-12-r0', /^8\.([4-9]|\d\d)/],
  ['8.10.1-debian-12-r0', /^8\.10\.1$/],
])('the engine for the image tag %s moves slots atomically, and reads its data', (tag, redis) => {
  const found = from(`image: { tag: ${tag} }`);
  expect(found.release.engine).toEqual({ redis: expect.stringMatching(redis) });
  expect(found.refusals).toEqual([]);
});

test.each([
  'cluster: { nodes: 3, replicas: 0 }',
  'cluster: { nodes: many }',
  'cluster: { externalAccess: { enabled: true } }',
  'service: { type: NodePort }',
  'persistence: { enabled: false }',
  "redis: { useAOFPersistence: 'no' }",
  'redis: { configmap: cluster-allow-reads-when-down yes }',
  'networkPolicy: { ingressNSMatchLabels: { team: shop } }',
  'auth: { enabled: false }',
])('a release cannot have %s, so the user must decide', (text) => {
  expect(needsDecision(from(text))).toBe(true);
});

test.each([
  ['9.3.1', false],
  ['9.4.0', undefined],
])('version %s decides whether there is a NetworkPolicy', (version, enabled) => {
  expect((from('', version).release.networkPolicy as { enabled?: boolean }).enabled).toBe(enabled);
});

test("the file's comments advise no setting that only a release without shards has", () => {
  const { file } = from('', '10.3.0');
  expect(file).toContain('membersPerShard: 2');
  expect(file).not.toMatch(/members: 3|proxy/);
});
