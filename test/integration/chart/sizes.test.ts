// Kubernetes' limits on the size of objects, in synth and in the chart.

import { App } from 'cdk8s';
import { readReleases } from '../../../cli/release-file';
import { synth, template } from '../../support/chart/helm';
import type { Values } from '../../support/manifests';

const text = (kilobytes: number) => 'x'.repeat(kilobytes * 1000);
const users = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ name: `u${index}`, keys: [`u${index}:*`] }));
const labels = (count: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`l${index}`, 'x'.repeat(63)]));

test.each<[string, Values]>([
  [
    'a directive',
    { redisConfig: { 'syslog-ident': text(990) }, auth: { acl: { users: users(100) } } },
  ],
  ['users', { auth: { acl: { users: users(1800) } } }],
])('both refuse a ConfigMap that is too large for %s, and name it', async (_, values) => {
  for (const { refusal } of [synth(values), await template(values)]) {
    expect(refusal).toMatch(/the ConfigMap redis-config.*at most \d+ bytes/);
    expect(refusal?.length).toBeLessThan(1000);
  }
});

test.each<[string, Values]>([
  ['annotations of the ConfigMap redis-config', { annotations: { a: text(263) } }],
  [
    'annotations of the StatefulSet redis',
    { annotations: { a: text(120) }, pod: { annotations: { b: text(150) } } },
  ],
  [
    'annotations of the StatefulSet redis',
    { storage: { persistentVolumeClaim: { size: '8Gi', annotations: { a: text(263) } } } },
  ],
  ['annotations of the Service redis', { services: { client: { annotations: { a: text(263) } } } }],
  ['manifest of the StatefulSet redis', { labels: labels(12_000) }],
])('synth refuses the %s in a release file', (part, values) => {
  expect(synth(values).refusal).toContain(
    `values.yaml:1:1: the release: Kubernetes would refuse the ${part}`,
  );
});

test.each([
  ['redisConfig', { redisConfig: { 'syslog-ident': text(900) } }],
  ['auth', { auth: { acl: { users: users(460) } }, annotations: { a: text(20) } }],
  ['annotations', { annotations: { a: text(250) } }],
])('both accept much in %s, and synth names --server-side', async (_, values) => {
  expect((await template(values)).refusal).toBeUndefined();
  const [{ warnings }] = readReleases(JSON.stringify(values), 'release.yaml', new App());
  expect(warnings).toEqual([expect.stringMatching(/the ConfigMap redis-config.*--server-side/)]);
});
