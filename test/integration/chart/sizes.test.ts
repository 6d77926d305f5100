// Kubernetes' limits on the size of objects, in synth and in the chart.

import { App } from 'cdk8s';
import { readReleases } from '../../../cli/release-file';
import { synth, template } from '../../support/chart/helm';
import type { Values } from '../../support/manifests';

const text = (kilobytes: number) => 'x'.repeat(kilobytes * 1000);
const users = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ name: `u${index}`, keys: [`u${index}:*`] }));

const TOO_LARGE: [setting: string, values: Values][] = [
  ['redisConfig', { redisConfig: { 'syslog-ident': text(990) } }],
  ['auth.acl.users', { auth: { acl: { users: users(1800) } }, annotations: { a: text(100) } }],
  ['annotations', { annotations: { a: text(263) }, redisConfig: { 'syslog-ident': text(400) } }],
  ['pod.annotations', { annotations: { a: text(120) }, pod: { annotations: { b: text(150) } } }],
  [
    'storage.persistentVolumeClaim.annotations',
    { storage: { persistentVolumeClaim: { size: '8Gi', annotations: { a: text(263) } } } },
  ],
  ['services.client.annotations', { services: { client: { annotations: { a: text(263) } } } }],
];

test.each(TOO_LARGE)('both refuse too much in %s, and name it', async (setting, values) => {
  for (const { refusal } of [synth(values), await template(values)]) {
    expect(refusal).toMatch(new RegExp(`\\s${setting}\\S*: `));
    expect(refusal).toMatch(/at most \d+ bytes/);
    expect(refusal?.length).toBeLessThan(1000);
  }
});

test('both refuse a StatefulSet that etcd would not store', async () => {
  const names = Array.from({ length: 12_000 }, (_, index) => `l${index}`);
  const values = { labels: Object.fromEntries(names.map((name) => [name, 'x'.repeat(63)])) };
  for (const { refusal } of [synth(values), await template(values)])
    expect(refusal).toMatch(/labels: .*StatefulSet/);
});

test.each([
  ['redisConfig', { redisConfig: { 'syslog-ident': text(900) } }],
  ['auth', { auth: { acl: { users: users(320) } }, annotations: { a: text(20) } }],
  ['annotations', { annotations: { a: text(250) } }],
])('both accept much in %s, and synth names --server-side', async (setting, values) => {
  expect((await template(values)).refusal).toBeUndefined();
  const [{ warnings }] = readReleases(JSON.stringify(values), 'release.yaml', new App());
  expect(warnings).toEqual([expect.stringMatching(`${setting}.*--server-side`)]);
});
