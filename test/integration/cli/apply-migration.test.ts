import '../../support/cli/apply'; // first, because it mocks modules of the command line
import {
  addForeign,
  apply,
  cluster,
  DOUBLED,
  install,
  installMigration,
  sabotage,
  succeed,
  verbs,
} from '../../support/cli/apply';
import { failed } from '../../support/cli/kubectl';

test("a migration leaves the chart's objects alone, and at its end removes its own", async () => {
  const kinds = ['NetworkPolicy', 'PodDisruptionBudget'] as const;
  for (const kind of [...kinds, 'Service' as const]) addForeign(kind, 'redis');
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
  await succeed({ migration: { from: { server: { host: 'redis-master' } } } });
  for (const kind of kinds) expect(cluster.find(kind, 'redis').spec).toEqual({});
  await succeed();
  // Only the client-side apply lets the next one remove fields.
  const applies = cluster.writes.filter((line) => /\bapply\b/.test(line));
  expect(applies.slice(-2).map((line) => line.includes('--server-side'))).toEqual([true, false]);
  const names = kinds.map((kind) => cluster.all(kind).map(({ metadata }) => metadata.name));
  expect(names).toEqual([['redis-source', 'redis'], ['redis']]);
});

test("the end of a migration keeps the chart's NetworkPolicy for the old pods only", async () => {
  const matchLabels = { 'app.kubernetes.io/instance': 'redis' };
  const ingress = [{ from: [{ podSelector: { matchLabels: { app: 'shop' } } }] }];
  addForeign('NetworkPolicy', 'redis', { podSelector: { matchLabels }, ingress });
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
  await install({ migration: { from: { server: { host: 'redis-master' } } } });
  // The copy must exist before the original is overwritten.
  sabotage.override = ({ line }) => /^apply --server-side/.test(line) && failed('killed');
  expect((await apply()).code).toBe(1);
  sabotage.override = undefined;
  const matchExpressions = [{ key: 'cdk8s-redis-ha/release', operator: 'DoesNotExist' }];
  const expected = { podSelector: { matchLabels, matchExpressions }, ingress };
  expect(cluster.find('NetworkPolicy', 'redis-source').spec).toEqual(expected);
  await succeed();
  await succeed(DOUBLED);
  expect(cluster.find('NetworkPolicy', 'redis-source').spec).toEqual(expected);
});

test.each<[object, string | undefined]>([
  [{ type: 'LoadBalancer' }, 'type: LoadBalancer'],
  [{ externalIPs: ['192.0.2.1'] }, 'externalIPs: 192.0.2.1'],
  [{ publishNotReadyAddresses: true }, 'publishNotReadyAddresses: true'],
  [{ ports: [{ port: 26379 }, { port: 9121 }] }, '(port: 9121/TCP)'],
  [{ ports: [{ port: 6379 }, { port: 26379 }] }, '(port: 6379/TCP)'],
  [{ type: 'ClusterIP', selector: { app: 'old' }, ports: [{ port: 26379 }] }, undefined],
])("the end of a migration asks before it keeps a Service's %j", async (spec, kept) => {
  addForeign('Service', 'redis', spec);
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
  await install({ migration: { from: { server: { host: 'redis-master' } } } });
  if (kept) {
    const { code, output, stderr } = await apply();
    expect(code).toBe(2);
    expect(cluster.writes).toEqual([]);
    expect(`${output}${stderr}`.replace(/\s+/g, ' ')).toContain(kept);
  }
  await succeed({}, kept ? ['--yes', '--checked'] : ['--yes']);
});

test('the end of a migration continues after an interruption between its two applies', async () => {
  addForeign('Service', 'redis');
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
  await install({ migration: { from: { server: { host: 'redis-master' } } } });
  sabotage.override = () => cluster.writes.join().includes('--server-side') && failed('killed');
  expect((await apply()).code).toBe(1);
  sabotage.override = undefined;
  for (let tick = 0; tick < 30; tick++) cluster.tick();
  cluster.writes.length = 0;
  await succeed();
  const applies = cluster.writes.filter((line) => /\bapply\b/.test(line));
  expect(applies.map((line) => line.includes('--server-side'))).toEqual([true, false]);
  expect((await succeed()).output).toContain('up to date');
});

test('a migration ends only after take-over.sh has succeeded, or if it has a master', async () => {
  await installMigration();
  Object.assign(cluster, {
    master: 'the source',
    first: { 'take-over.sh': failed('too far behind') },
  });
  expect((await apply()).stderr).toContain('too far behind');
  expect(verbs()).not.toContain('apply');
  cluster.master = 'redis-1';
  await succeed();
});

describe("a Service of the source that would select the release's pods", () => {
  const selector = { 'app.kubernetes.io/name': 'redis', 'app.kubernetes.io/instance': 'redis' };
  const ofHelm = { ...selector, 'app.kubernetes.io/managed-by': 'Helm' };
  const migration = { migration: { from: { server: { host: 'redis-master' } } } };
  const currentSelector = () => cluster.find('Service', 'redis-headless').spec.selector;

  function addSource(podLabels?: Record<string, string>): void {
    addForeign('Service', 'redis-headless', { selector });
    cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
    if (podLabels === undefined) return;
    // The simulated cluster can run only a release's pods, and never starts this image.
    const pod = { spec: { containers: [{ image: 'redis:7.99' }] }, status: {} };
    cluster.add('Pod', 'old-master', pod).metadata.labels = podLabels;
  }

  test('is limited to the old pods before the new ones exist', async () => {
    addSource(ofHelm);
    await succeed(migration);
    expect(currentSelector()).toEqual(ofHelm);
    expect(verbs().slice(0, 2)).toEqual(['patch', 'apply']);
  });

  test('stops the install if no known label tells the pods apart', async () => {
    addSource(selector);
    expect((await apply(migration)).code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });

  test('is left alone if it leads to no other pod', async () => {
    addSource();
    await succeed(migration);
    expect(currentSelector()).toEqual(selector);
  });
});
