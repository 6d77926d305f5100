import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chart, Testing, YamlOutputType } from 'cdk8s';
import { stringify } from 'yaml';
import { run } from '../../../cli';
import { Session } from '../../../cli/session';
import { Terminal } from '../../../cli/terminal';
import { Redis } from '../../../lib';
import {
  advanceClock,
  apply,
  BASE,
  calls,
  clock,
  cluster,
  DOUBLED,
  file,
  folder,
  install,
  inventory,
  sabotage,
  secret,
  sized,
  sizes,
  succeed,
  USERS,
  verbs,
} from '../../support/cli/apply';
import { managed } from '../../support/cli/cluster';
import { failed, forbidden } from '../../support/cli/kubectl';
import type { Fixture, Kind } from '../../support/manifests';

const TUNED = { redisConfig: { hz: 20 } };
const SOURCE = { from: { server: { host: 'redis.example.org' } } };
const flat = (text = '') => text.replace(/\s+/g, ' ');

test('installs with a random password that is neither an argument nor printed', async () => {
  const { output, stderr } = await succeed();
  const password = atob(secret()['redis-password']);
  expect(password).toMatch(/^[0-9a-f]{48}$/);
  expect(JSON.stringify([output, stderr, calls.map(({ line }) => line)])).not.toMatch(
    new RegExp(`${password}|${btoa(password).slice(0, 40).replaceAll('+', '\\+')}`),
  );
  expect(stderr).toMatch(/Cluster: +prod\nNamespace: +shop/);
  expect(cluster.state.members.map(({ ready }) => ready)).toEqual([true, true, true]);
});

test.each([
  ['all pods run', undefined],
  ['a pod waits for it', 'redis-0'],
])('brings back a deleted ConfigMap while %s, and restarts nothing', async (_, haltedPod) => {
  await install();
  const [configMap] = cluster.all('ConfigMap');
  cluster.remove(configMap);
  cluster.haltedPod = haltedPod;
  cluster.tick();
  sabotage.override = () => {
    if (cluster.find('ConfigMap', configMap.metadata.name)) cluster.haltedPod = undefined;
    return false;
  };
  cluster.created.length = 0;
  await succeed();
  expect(cluster.all('ConfigMap')).toMatchObject([{ data: configMap.data }]);
  expect(cluster.created).toEqual([]);
});

describe('from Kubernetes 1.37 on, a rollout deletes all pods that are only just ready', () => {
  const countAvailable = () => cluster.all('Pod').filter(cluster.isAvailable).length;

  test.each([
    ['an install', async () => {}],
    ['an update', () => succeed(TUNED)],
    ['a password rotation', () => run(['rotate-password', '--yes'])],
  ])('so %s ends when they are available', async (_, command) => {
    await install();
    await command();
    expect(countAvailable()).toBe(3);
  });

  test.each([[['--yes']], [['--yes', '--force']]])('so apply %j waits first', async (flags) => {
    await install();
    cluster.remove(...cluster.all('Pod'));
    while (cluster.state.unhealthy) cluster.tick();
    expect(countAvailable()).toBe(0);
    let availableAtFirstWrite = 0;
    sabotage.override = () => {
      if (cluster.writes.length === 0) availableAtFirstWrite = countAvailable();
      return false;
    };
    await succeed(TUNED, flags);
    expect(availableAtFirstWrite).toBe(3);
  });
});

test('adds keys to a Secret, and keeps those that it has', async () => {
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old'), other: btoa('x') } });
  await succeed(USERS);
  expect(secret()).toMatchObject({ 'redis-password': btoa('old'), other: btoa('x') });
  expect(secret()['internal-password']).not.toBe(secret()['exporter-password']);
});

test('copies a password that moves to another Secret', async () => {
  await install();
  await succeed({ auth: { fromSecret: { secret: 'moved' } } });
  expect(cluster.find('Secret', 'moved').data).toEqual(secret());
});

const BACKUPS = { backup: { schedule: '0 2 * * *', to: { volume: 'backups' } } };

test('creates a missing backup PVC once, without the label of the release', async () => {
  await install(BACKUPS);
  const created = calls.filter(
    ({ line, input }) => /^create/.test(line) && /"kind":"PersistentVolumeClaim/.test(input),
  );
  expect(created.map(({ input }) => JSON.parse(input).metadata)).toEqual([{ name: 'backups' }]);
  expect(cluster.find('PersistentVolumeClaim', 'backups').spec.resources.requests.storage).toBe(
    '1Gi',
  );
  expect((await succeed(BACKUPS)).output).toContain('up to date');
});

test('warns of downtime, and ends with what clients need after it', async () => {
  const installed = await succeed();
  expect(installed.output).toMatch(/redis\.shop\.svc:26379\n.*redis\n.*key redis-password\n$/);
  expect((await succeed(DOUBLED, ['--dry-run'])).output).toMatch(/^Downtime: writes pause/);
  const { output } = await succeed(USERS);
  expect(output).toMatch(/^Downtime: up to about 20 s.*Still to do:\n- Roll out .*\n$/s);
  expect(output?.match(/User: .*/g)).toEqual([expect.stringMatching(/app, .* redis-password$/)]);
});

test('names the PVCs that removed members leave behind', async () => {
  await install({ members: 5 });
  expect((await succeed()).output).toMatch(/delete pvc data-redis-3 data-redis-4`\n$/);
});

test('with several releases, a failure says which of them have changed', async () => {
  await install();
  const others = [{ name: 'cart' }, { name: 'queue' }];
  const documents = [{ ...BASE, ...USERS }, ...others].map((each) => stringify(each));
  writeFileSync(file, documents.join('---\n'));
  sabotage.override = ({ line }) => /release=cart/.test(line) && forbidden('get', 'statefulsets');
  const { stderr, code } = await run(['apply', file, '--yes']);
  expect(stderr).toMatch(/redis in shop changed, cart in shop failed, queue in shop skipped\.\n$/);
  expect(code).toBe(1);
});

test('--yes does not vouch for a step that is up to the user', async () => {
  await install();
  const cache = { redisConfig: { appendonly: 'no' } };
  expect(await apply(cache)).toMatchObject({ code: 2 });
  expect(cluster.writes).toEqual([]);
  await succeed(cache, ['--yes', '--checked']);
});

/** Adds an object of a Helm chart. */
function addForeign(kind: Kind, name: string, spec = {}) {
  cluster.add(kind, name, { spec }).metadata.labels = {};
}

test.each([
  ['Service', 'redis'],
  ['NetworkPolicy', 'redis'],
  ['PersistentVolumeClaim', 'data-redis-1'],
] as const)("--yes does not take over a chart's %s", async (kind, name) => {
  addForeign(kind, name, { resources: { requests: { storage: '1Gi' } } });
  expect(await apply()).toMatchObject({ code: 2 });
  expect(cluster.writes).toEqual([]);
  await succeed({}, ['--yes', '--checked']);
});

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

test('--dry-run, and a missing --yes, change nothing', async () => {
  await install();
  const { output = '' } = await succeed(DOUBLED, ['--dry-run', '-o', 'json']);
  expect(JSON.parse(output)).toMatchObject([{ name: 'redis', result: 'dry run' }]);
  expect((await apply(DOUBLED, [])).stderr).toContain('add --yes');
  expect(cluster.writes).toEqual([]);
});

test("keeps its NetworkPolicy until the file's own replacement exists", async () => {
  await install();
  await succeed({ networkPolicy: { enabled: false } }, ['--dry-run']);
  const { output } = await run(['synth', file]);
  const own = { apiVersion: 'v1', kind: 'NetworkPolicy', metadata: { name: 'own' } };
  writeFileSync(file, `${output}---\n${stringify(own)}`);
  cluster.denied = /create networkpolicy/;
  expect((await run(['apply', file, '--yes'])).code).toBe(2);
  expect(cluster.writes).toEqual([]);
  addForeign('NetworkPolicy', 'own');
  const result = await run(['apply', file, '--yes']);
  expect(result).not.toHaveProperty('code');
  expect(result.output).toMatch(
    /Apply NetworkPolicy own in shop, .*kubectl -n shop apply -l .*\n$/,
  );
  // The dry run of an object that is up to date returns the live object.
  const live = JSON.stringify(cluster.find('NetworkPolicy', 'own'));
  sabotage.override = ({ line, input }) => /dry-run/.test(line) && /"own"/.test(input) && live;
  expect((await run(['apply', file, '--yes'])).output).not.toContain('Still to do');
});

/** Applies settings, and is killed after the first write that matches. */
async function interrupt(settings: object, last: RegExp) {
  sabotage.override = () => cluster.writes.some((each) => last.test(each)) && failed('killed');
  expect((await apply(settings, ['--yes', '--checked'])).code).toBe(1);
  sabotage.override = undefined;
  cluster.writes.length = 0;
}

const SNAPSHOTS = { redisConfig: { appendonly: 'no', save: '300 1' } };
const CACHE = { redisConfig: { appendonly: 'no' } };

test.each<[object, object]>([
  [{}, { redisConfig: { databases: 4 } }],
  [{}, { redisConfig: { 'rename-command FLUSHALL': '' } }],
  [{ members: 1 }, { members: 1, ...SNAPSHOTS }],
  [{ members: 1, ...CACHE }, { members: 1 }],
])('a rare change from %j to %j waits for the user, and then only applies', async (from, to) => {
  await install(from);
  const { code, output } = await apply(to);
  expect(code).toBe(2);
  expect(cluster.writes).toEqual([]);
  expect(output).toMatch(/Up to you: .* docs operate\//s);
  await succeed(to, ['--yes', '--checked']);
  expect(verbs()).toEqual(['apply', 'delete']);
});

describe('an interruption, and then another file:', () => {
  test.each<[RegExp, object]>([
    [/add --checked/, { ...DOUBLED, redisConfig: { databases: 4 } }],
    [/is not possible/, { ...DOUBLED, members: 1 }],
    [/is not possible/, { storage: { emptyDir: {} } }],
  ])('pods without their StatefulSet get every verdict: %s', async (message, settings) => {
    cluster.canExpand = true;
    await install();
    await interrupt(DOUBLED, /--cascade=orphan/);
    expect(await apply(settings)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(message),
    });
    expect(cluster.writes).toEqual([]);
  });

  test('pods without their StatefulSet cannot be removed', async () => {
    await install({ members: 5 });
    cluster.remove(...cluster.all('StatefulSet'));
    expect((await apply()).stderr).toContain('previous number of members');
    expect(cluster.writes).toEqual([]);
  });

  test('pods without their StatefulSet do not go on without their master', async () => {
    await install({ members: 5 });
    cluster.master = 'redis-4';
    cluster.remove(...cluster.all('StatefulSet'), ...cluster.all('Pod').slice(3));
    expect((await apply()).code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });

  test('pods without their StatefulSet get the manual steps, also from diff', async () => {
    await install();
    await interrupt(DOUBLED, /--cascade=orphan/);
    await succeed({ redisConfig: { databases: 4 } }, ['--dry-run']);
    expect((await run(['diff', file])).output).toContain('/rewrite-the-data-files');
  });

  test('the steps of every running revision count', async () => {
    const older = { engine: { redis: '8.0.6' } };
    await install({ redisConfig: { hz: 20 } });
    await interrupt({ ...older, redisConfig: { databases: 32 } }, /^apply/);
    for (let tick = 0; tick < 4; tick++) cluster.tick();
    const { output } = await succeed(older, ['--dry-run']);
    expect(output).toMatch(/Stop using the databases.*Stop using the commands/s);
  });

  test('unavailable members speak against another update, but not against a rollback', async () => {
    await install();
    const previous = join(folder, 'previous.k8s.yaml');
    await run(['synth', file, '--output', previous]);
    await interrupt({ redisConfig: { hz: 20 } }, /^apply/);
    cluster.tick();
    const frozen = jest.spyOn(cluster, 'tick').mockImplementation();
    Object.assign(cluster.find('StatefulSet', 'redis').status, { availableReplicas: 1 });
    expect((await run(['diff', file])).code).toBe(2);
    expect((await run(['diff', previous])).code).toBe(0);
    frozen.mockRestore();
    await succeed();
  });

  test('an abandoned scale-down gets its min-replicas-to-write back', async () => {
    await install({ members: 5 });
    await interrupt({}, /redis-2 .*min-replicas-to-write/);
    expect([...cluster.settings.values()]).toEqual(['1', '1', '1']);
    await succeed({ members: 5 });
    expect([...cluster.settings.values()]).toEqual(['2', '2', '2']);
  });

  test('after rollout undo, a new member that became the master is not just removed', async () => {
    await install({ members: 1 });
    const { template } = cluster.find('StatefulSet', 'redis').spec;
    const manifests = join(folder, 'single.k8s.yaml');
    await run(['synth', file, '--output', manifests]);
    await interrupt({}, /^apply/);
    while (cluster.master === 'redis-0') cluster.tick();
    const { spec, status } = cluster.find('StatefulSet', 'redis');
    spec.template = template; // the number of replicas stays
    Object.assign(status, { updateRevision: status.currentRevision, replicas: 3 });
    expect((await run(['diff', manifests])).code).toBe(2);
    expect((await apply({ members: 1 })).stderr).toContain('is not possible');
  });

  test.each([{}, CACHE])(
    'a rollback is not applied if the rollout went on during the question: %j',
    async (settings) => {
      await install({ ...settings, members: 1 });
      await interrupt(settings, /^apply/);
      cluster.tick();
      const confirm = jest.spyOn(Session.prototype, 'confirm').mockImplementation(async () => {
        while (cluster.master === 'redis-0') cluster.tick();
        return true;
      });
      const { code } = await apply({ ...settings, members: 1 }, []);
      expect(confirm).toHaveBeenCalled();
      confirm.mockRestore();
      expect(code).toBe(2);
      expect(cluster.writes).toEqual([]);
      expect(cluster.violations).toEqual([]);
    },
  );

  test('a confirmed change is applied if its steps are still the same', async () => {
    await install();
    const confirm = jest.spyOn(Session.prototype, 'confirm').mockResolvedValue(true);
    await succeed({ ...USERS, ...DOUBLED }, []).finally(() => confirm.mockRestore());
    expect(sizes()).toEqual(['2Gi', '2Gi', '2Gi']);
  });

  test('a PVC that is being deleted does not become the only copy', async () => {
    await install();
    await interrupt(DOUBLED, /delete persistentvolumeclaim/);
    expect((await apply(USERS)).stderr).toContain('data-redis-2 is being deleted');
    expect(cluster.writes).toEqual([]);
  });

  test('pods that still have no password are not exposed', async () => {
    await install({ auth: { none: {} } });
    await interrupt({}, /^apply/);
    const { stderr } = await apply({ services: { client: { type: 'NodePort' } } });
    expect(stderr).toContain('is not possible');
    expect(cluster.writes).toEqual([]);
  });
});

test('deletes the snapshots of a release that becomes a cache, even in a second run', async () => {
  await install(SNAPSHOTS);
  await interrupt(CACHE, /^apply/);
  for (let tick = 0; tick < 30; tick++) cluster.tick();
  await succeed(CACHE);
  expect(cluster.writes.filter((line) => line.endsWith('rm -f /data/dump.rdb'))).toHaveLength(3);
  expect((await succeed(CACHE)).output).toContain('up to date');
});

test.each<[string | undefined, RegExp]>([
  ['terraform', /^apply --server-side --force-conflicts --field-manager=terraform /],
  [undefined, /^replace /],
])('removes fields the way that their manager, %s, would', async (manager, command) => {
  await install();
  const service = cluster.find('Service', 'redis');
  service.metadata.annotations = {};
  if (manager) Object.assign(service, managed(service, manager));
  calls.length = 0;
  await succeed();
  const sent = calls.filter(({ line }) => command.test(line));
  expect(sent.map(({ line }) => line.includes('--dry-run'))).toEqual([true, false]);
  expect((await succeed()).output).toContain('up to date');
});

describe('larger volumes after kubectl rollout restart', () => {
  const LARGER = sized('256Mi', '2Gi');
  const pods = () => cluster.all('Pod').map(({ metadata }) => metadata.uid);
  beforeEach(() => {
    cluster.canExpand = true;
  });

  test('say that the only pod of a cache starts empty', async () => {
    const settings = { members: 1, ...CACHE };
    await install(settings);
    expect((await succeed({ ...settings, ...sized('256Mi', '1536Mi') })).output).not.toMatch(
      /empty/,
    );
    cluster.restart();
    const restarted = pods();
    expect((await succeed({ ...settings, ...LARGER })).output).toMatch(/^Data: .*starts empty/m);
    expect(pods()).not.toEqual(restarted);
  });

  test('do not replace the only pod of a member that cannot save', async () => {
    const settings = { members: 1, ...SNAPSHOTS };
    await install(settings);
    cluster.fullPod = 'redis-0';
    const first = pods();
    await apply({ ...settings, ...sized('256Mi', '1536Mi') });
    expect(sizes()).toEqual(['1536Mi']);
    expect(pods()).toEqual(first);

    cluster.restart();
    const restarted = pods();
    const { code } = await apply({ ...settings, ...LARGER });
    expect(code).toBe(2);
    expect(pods()).toEqual(restarted);
  });

  test('are announced as a restart, by apply and by diff', async () => {
    await install({ members: 1 });
    cluster.restart();
    expect((await succeed({ members: 1 })).output).toContain('up to date');
    const { output } = await succeed({ members: 1, ...LARGER }, ['--dry-run']);
    expect(output).toContain('Downtime: up to about');
    expect((await run(['diff', file])).output).toContain('Restarts: 1 member');
  });
});

test('does not choose between the namespaces of the file and of the command', async () => {
  const { code } = await apply({ namespace: 'shop' }, ['--yes', '--namespace=staging']);
  expect(code).toBe(1);
  expect(cluster.writes).toEqual([]);
});

test("prunes nothing that is in use, has an owner, holds data or is another release's", async () => {
  await install();
  const labels = { 'cdk8s-redis-ha/release': 'other' };
  const volumes = [{ configMap: { name: 'redis-backup-0123abcd' } }];
  const kept = [
    cluster.add('Job', 'redis-copy', { spec: { template: { spec: { containers: [], volumes } } } }),
    cluster.add('ConfigMap', 'redis-backup-0123abcd', { data: {} }),
    cluster.add('Service', 'mirror', { metadata: { ownerReferences: [{}] }, spec: {} }),
    cluster.add('Service', 'other', { metadata: { labels }, spec: {} }),
    cluster.add('PersistentVolumeClaim', 'backups', { spec: {} }),
  ];
  const unused = cluster.add('Service', 'unused', { spec: {} });
  await succeed();
  expect([...kept, unused].filter((each) => cluster.objects.includes(each))).toEqual(kept);
});

test('removes no member if the master could not hand over', async () => {
  await install({ members: 5 });
  Object.assign(cluster, { master: 'redis-4', switchoverError: 'no election' });
  expect((await apply()).stderr).toContain('no election');
  expect(cluster.all('Pod')).toHaveLength(5);
});

test('does not evict an old pod that is unready, but has its data', async () => {
  await install();
  await interrupt(TUNED, /^apply/);
  cluster.haltedPod = 'redis-1';
  const pod = cluster.find('Pod', 'redis-1');
  sabotage.override = () => {
    Object.assign(pod.status, { containerStatuses: [{ name: 'redis', started: true }] });
    return false;
  };
  expect((await apply(TUNED)).stderr).toContain('stuck at redis-1');
  expect(cluster.objects).toContain(pod);
});

test.each([SNAPSHOTS, { members: 5 }])('replaces no volume until no pod has %j', async (from) => {
  await install(from);
  cluster.created.length = 0;
  await interrupt(DOUBLED, /delete persistentvolumeclaim/);
  expect(cluster.created).toHaveLength(3);
});

test.each([
  ['first', {}, ['0', '1', '2']],
  ['only once', SNAPSHOTS, ['0', '2']], // the rollout does it
])('a PVC that is already being deleted is replaced %s', async (_, from, expected) => {
  await install(from);
  cluster.find('PersistentVolumeClaim', 'data-redis-1').metadata.deletionTimestamp = 'now';
  await succeed(DOUBLED);
  const deleted = cluster.writes.join().match(/(?<=persistentvolumeclaim\/data-redis-)\d/g);
  expect(deleted?.sort()).toEqual(expected);
  expect(cluster.violations).toEqual([]);
});

async function installMigration(settings = {}): Promise<void> {
  cluster.add('Secret', 'redis', { data: { 'redis-password': btoa('old') } });
  await install({ migration: SOURCE, ...settings });
}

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

test('deletes no further PVC once another member is down', async () => {
  await install();
  sabotage.override = () => {
    if (sizes().includes('2Gi')) cluster.lostPod = 'redis-1';
    return false;
  };
  expect(await apply(DOUBLED)).toMatchObject({ code: 1, stderr: expect.stringMatching(/redis-1/) });
  expect(sizes().sort()).toEqual(['1Gi', '1Gi', '2Gi']);
});

test.each([
  [{ members: 3 }, DOUBLED],
  [{ members: 1 }, {}],
])('a stuck upgrade of %j names its cause, and the previous file heals it', async (from, to) => {
  await install(from);
  // A volume that was replaced together with the first pod stays larger.
  const read = () => inventory().filter((each) => !each.includes('data-redis-2'));
  const before = read();
  const { stderr, code } = await apply({ ...from, ...to, engine: { redis: '8.6.99' } });
  expect(stderr).toMatch(
    /stuck at redis-\d: no such image\n.*\n.* apply PREVIOUS_FILE -n shop`\n$/,
  );
  expect(code).toBe(1);
  const { output } = await succeed(from);
  expect(flat(output)).toMatch(/repaired: redis-\d.*redis:8.6.99 -> \S*redis:8.2.11.* is ready/);
  expect(read()).toEqual(before);
});

test('the last file that worked heals two stuck upgrades in a row', async () => {
  await install();
  const before = inventory();
  for (const redis of ['8.2.99', '8.6.99'])
    expect((await apply({ engine: { redis } })).code).toBe(1);
  await succeed();
  expect(inventory()).toEqual(before);
});

test('the previous file is refused once its engine cannot read the data', async () => {
  await install();
  await install({ engine: { redis: '8.6.2' } });
  expect(await apply()).toMatchObject({
    code: 2,
    output: expect.stringContaining('cannot read the data'),
  });
  expect(cluster.writes).toEqual([]);
});

test('a stuck install without lasting data is told how uninstall accepts it', async () => {
  const { stderr } = await apply({
    engine: { redis: '8.6.99' },
    storage: { persistentVolumeClaim: { size: '1Gi', retentionWhenDeleted: 'Delete' } },
  });
  expect(stderr).toContain('uninstall redis --delete-data -n shop');
});

test('installs from a directory with a file for each object', async () => {
  const app = Testing.app({ yamlOutputType: YamlOutputType.FILE_PER_RESOURCE });
  new Redis(new Chart(app, 'data'), 'redis');
  app.synth();
  expect((await run(['apply', app.outdir, '--yes'])).output).toContain('redis in shop is ready');
  expect((await run(['apply', app.outdir, '--yes'])).output).toContain('is up to date');
});

test('a server that never starts ends the wait long before the timeout', async () => {
  await install();
  cluster.haltedPod = 'redis-2';
  const begin = clock;
  expect((await apply({ redisConfig: { hz: 20 } })).stderr).toContain('stuck at redis-2');
  expect(clock - begin).toBeLessThan(180_000);
});

describe('stops with its reason, before it changes anything:', () => {
  const without = (kind: Kind, kept = 0) => cluster.remove(...cluster.all(kind).slice(kept));
  const mark = (metadata: Fixture['metadata']) => async () => {
    await install();
    const set = cluster.find('StatefulSet', 'redis');
    Object.assign(set.metadata, metadata);
  };
  const spoiled = (spoil: () => unknown) => async () => {
    await install();
    spoil();
    cluster.tick();
  };
  const uninstalled = spoiled(() => (['StatefulSet', 'Pod'] as const).map((kind) => without(kind)));
  const migration = { migration: SOURCE };
  const tracked = { annotations: { 'argocd.argoproj.io/tracking-id': 'shop' } };
  const S3 = { s3: { bucket: 'backups', region: 'eu-west-1', secret: 's3' } };
  const moved = { auth: { fromSecret: { secret: 'moved' } } };

  test.each<[RegExp, () => unknown, object]>([
    [/prod has no namespace shop/, () => without('Namespace'), {}],
    [
      /needs 3 nodes, and the cluster has 2/,
      () => without('Node', 2),
      { placement: { antiAffinity: 'REQUIRED' } },
    ],
    [/no node that can run/, () => {}, { placement: { nodeSelector: { pool: 'typo' } } }],
    [/no default StorageClass/, () => without('StorageClass'), {}],
    [/no CRD for Certificate/, () => {}, { tls: { certManager: { issuerRef: { name: 'ca' } } } }],
    [/Secret certs does not exist/, () => {}, { tls: { fromSecret: { secret: 'certs' } } }],
    [
      /PersistentVolumeClaim backups does not exist/,
      () => {},
      { ...BACKUPS, storage: { emptyDir: {} } },
    ],
    [/Secret s3 does not exist/, () => {}, { backup: { ...BACKUPS.backup, to: S3 } }],
    ...['redis-password', 'exporter-password-other'].map((key): [RegExp, () => unknown, object] => [
      new RegExp(`key ${key} .* same password as the key internal-password `),
      () => {
        const data = { 'internal-password': btoa('same\n'), [key]: btoa('same') };
        cluster.add('Secret', 'redis', { data });
      },
      { auth: { acl: {} } },
    ]),
    [/Argo CD manages redis/, mark(tracked), DOUBLED],
    [/Flux manages redis/, mark({ managedFields: [{ manager: 'kustomize-controller' }] }), DOUBLED],
    [/another tool created/, mark({ labels: {} }), {}],
    [/Service redis-1 belongs to the release redis,/, install, { name: 'redis-1' }],
    [
      /key redis-password of the Secret redis is gone, and the running pods still use/,
      () => install().then(() => without('Secret')),
      {},
    ],
    [
      /password in the Secret was replaced/,
      () => install().then(() => Object.assign(secret(), { 'redis-password': btoa('new') })),
      { redisConfig: { hz: 20 } },
    ],
    [/add --checked/, uninstalled, {}],
    [/does not use all of them/, uninstalled, { members: 1 }],
    [/migration would overwrite/, uninstalled, migration],
    [/is not possible/, () => installMigration({ members: 5 }), migration],
    [/is not possible/, install, { engine: { valkey: '9.1' } }],
    [/no default StorageClass;/, spoiled(() => without('StorageClass')), DOUBLED],
    [/Secret redis does not exist/, () => {}, migration],
    [/Secret redis does not exist/, () => install().then(() => without('Secret')), moved],
    [/no quorum/, spoiled(() => Object.assign(cluster, { obstacle: 'no quorum' })), TUNED],
    [/redis-1 /, spoiled(() => Object.assign(cluster, { haltedPod: 'redis-1' })), TUNED],
    [/no master to copy from/, installMigration, { ...migration, ...DOUBLED }],
    [
      /no provisioner/,
      spoiled(() =>
        Object.assign(cluster.all('StorageClass')[0], {
          provisioner: 'kubernetes.io/no-provisioner',
        }),
      ),
      DOUBLED,
    ],
    [
      /exceeded quota/, // which a new PVC would exceed too
      spoiled(() => Object.assign(cluster, { first: { '^patch pvc': failed('exceeded quota') } })),
      DOUBLED,
    ],
    [/only copy/, () => install({ members: 1 }), { members: 1, ...DOUBLED }],
    [
      /differs/,
      spoiled(() => cluster.add('Secret', 'moved', { data: { 'redis-password': 'eA==' } })),
      moved,
    ],
    [
      /redis-1 is not running: its node/,
      spoiled(() => Object.assign(cluster, { lostPod: 'redis-1' })),
      USERS,
    ],
    [
      /redis-2 is not running: its node/, // although its pod is still ready
      () => install().then(() => Object.assign(cluster, { lostPod: 'redis-2' })),
      USERS,
    ],
    [
      /because redis-1 is not responding/,
      spoiled(() => Object.assign(cluster, { silentPod: 'redis-1' })),
      USERS,
    ],
    [
      /only redis-2 is up/,
      async () => {
        await install(CACHE);
        cluster.remove(...cluster.all('Pod').slice(0, 2));
      },
      { redisConfig: { ...CACHE.redisConfig, hz: 20 } },
    ],
    [
      /no member is ready/,
      async () => {
        await install(CACHE);
        const containerStatuses = [{ name: 'redis', started: true }];
        for (const pod of cluster.all('Pod'))
          Object.assign(pod.status, { conditions: [], containerStatuses });
      },
      { redisConfig: { ...CACHE.redisConfig, hz: 20 } },
    ],
    [
      /redis-1 cannot save/,
      () => install(SNAPSHOTS).then(() => Object.assign(cluster, { fullPod: 'redis-1' })),
      { ...SNAPSHOTS, ...USERS },
    ],
    [
      /redis-2 cannot save/,
      async () => {
        await install(SNAPSHOTS);
        cluster.remove(...cluster.all('Pod').slice(0, 2));
        Object.assign(cluster, { master: 'redis-2', fullPod: 'redis-2' });
      },
      { redisConfig: { ...SNAPSHOTS.redisConfig, hz: 20 } },
    ],
    [
      /lack.*: delete pods$/,
      spoiled(() => Object.assign(cluster, { denied: /delete pods/ })),
      DOUBLED,
    ],
    [
      /jo is not allowed to get statefulsets/,
      () => {
        sabotage.override = ({ line }) =>
          line.includes('statefulset') && forbidden('get', 'statefulsets');
      },
      {},
    ],
  ])('%s', async (message, prepare, settings) => {
    await prepare();
    const { stderr = '', code } = await apply(settings);
    const [, reason, ...advice] = stderr.trimEnd().split('\n');
    expect(reason).toMatch(message);
    expect(advice.length).toBeLessThanOrEqual(2);
    expect(code).toBeGreaterThan(0);
    expect(cluster.writes).toEqual([]);
  });
});

test('more memory and larger volumes restart each pod once', async () => {
  await install();
  cluster.created.length = 0;
  const { output } = await succeed(DOUBLED);
  expect(cluster.created).toEqual(['redis-2', 'redis-1', 'redis-0']);
  expect(output).toContain('writes pause once');
  expect(cluster.find('StatefulSet', 'redis').spec.updateStrategy.type).toBe('RollingUpdate');
});

test('a problem at the end is exit code 2, even if nothing has changed', async () => {
  await install();
  secret()['redis-password'] = btoa('new');
  expect(await apply()).toMatchObject({
    code: 2,
    output: expect.stringContaining('exec redis-0 -c redis -- cat /run/redis/passwords/default'),
  });
});

test('a command to copy stays on one line in a narrow terminal', async () => {
  await install();
  secret()['redis-password'] = btoa('new');
  jest.spyOn(Terminal.prototype, 'columns', 'get').mockReturnValue(40);
  expect((await apply()).output).toMatch(/Next: kubectl .* cat \S+\n/);
});

test('diff does not approve a rollout after the password was replaced', async () => {
  await install();
  writeFileSync(file, stringify({ ...BASE, redisConfig: { hz: 20 } }));
  expect((await run(['diff', '-f', file])).code).toBe(0);
  secret()['redis-password'] = btoa('new');
  expect((await run(['diff', '-f', file])).code).toBe(2);
});

test('a preview names a new user and its keys, but no ACL rules', async () => {
  const users = (...list: object[]) => ({ auth: { acl: { users: list } } });
  const shop = { name: 'shop', keys: ['*'] };
  await install(users(shop));
  const { output } = await succeed(users(shop, { name: 'orders', keys: ['w:*'] }), ['--dry-run']);
  expect(flat(output)).toMatch(/up to 3 times.*new user orders, with the keys w:\*/);
  expect(output).not.toMatch(/[+-]@|\+ping/);
});

describe('backups', () => {
  const jobs = () => cluster.all('Job').map(({ metadata }) => metadata.name);

  test('are tried when they are turned on, until one has worked', async () => {
    await install();
    cluster.backupError = 'no such bucket';
    expect(await apply(BACKUPS)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('no such bucket'),
    });
    cluster.backupError = undefined;
    advanceClock(1000);
    await succeed(BACKUPS);
    await succeed({ ...BACKUPS, redisConfig: { hz: 20 } });
    expect(jobs()).toHaveLength(2);
    await succeed({ backup: { ...BACKUPS.backup, to: { volume: 'other' } } });
    expect(jobs()).toHaveLength(3);
  });

  test.each([[['apply', file]], [['backup', 'create']]])(
    'are not blocked by a Job that cannot start: %j',
    async (words) => {
      await install(BACKUPS);
      const [{ metadata, spec }] = cluster.all('Job');
      const containers = [{ name: 'upload', image: 'redis:8.2.111' }];
      const template = { spec: { ...spec.template.spec, containers } };
      cluster.add('Job', 'redis-backup-1', {
        metadata: { labels: metadata.labels },
        spec: { template },
      });
      advanceClock(1000);
      expect((await run([...words, '--yes'])).code).toBeUndefined();
      expect(jobs()).toEqual([metadata.name, expect.not.stringMatching(/-1$/)]);
    },
  );
});

async function uninstall() {
  sabotage.override = () => {
    if (!cluster.find('StatefulSet', 'redis')) cluster.remove(...cluster.all('Pod'));
    return false;
  };
  expect((await run(['uninstall', '--yes'])).code).toBeUndefined();
  sabotage.override = undefined;
}

test('an uninstall during an update does not vouch for the settings of the data', async () => {
  await install();
  await interrupt(SNAPSHOTS, /^apply/);
  cluster.tick();
  await uninstall();
  expect((await apply(SNAPSHOTS)).stderr).toContain('add --checked');
});

test.each<[object, RegExp | undefined]>([
  [{}, undefined],
  [{ engine: { redis: '8.6.2' }, ...sized('320Mi', '1Gi') }, undefined],
  [{ engine: { redis: '8.0.6' } }, /redis 8.2.11/],
  [{ engine: { valkey: '9.1.5' } }, /redis 8.2.11/],
  [sized('192Mi', '1Gi'), /maxmemory/],
  [SNAPSHOTS, /persistence: aof/],
  [{ redisConfig: { databases: 4 } }, /databases: 16/],
  [{ redisConfig: { 'rename-command FLUSHALL': '' } }, /disabled commands/],
  [{ modules: ['JSON'] }, /modules/],
  [{ pod: { securityContext: { runAsUser: 1001 } } }, /user ID/],
])('a reinstall with %j is compared with the kept data', async (settings, refusal) => {
  await install();
  await uninstall();
  const { code, stderr } = await apply(settings);
  expect(code).toEqual(refusal && 2);
  expect(stderr).toEqual(expect.stringMatching(refusal ?? /Install redis/));
});

describe.each([
  ['default', {}, 'redis-password'],
  ['app', USERS, 'redis-password'],
  ['default', USERS, 'internal-password'],
])('rotate-password %s with %j', (user, settings, key) => {
  const rotate = (...flags: string[]) => run(['rotate-password', user, '--yes', ...flags]);
  const accepted = () =>
    cluster.all('Pod').map((pod) => cluster.passwordsOf(pod)[user].filter(Boolean));

  test('locks nobody out, even if it is interrupted at any write', async () => {
    await install(settings);
    const [installed, old] = [JSON.stringify(cluster.objects), secret()[key]];
    const lockouts: string[] = [];
    let isRevoking = false;
    sabotage.override = ({ line }) => {
      const members = user === 'default' ? accepted().map(([first]) => first) : [];
      const inUse = [secret()[key], ...members, ...(isRevoking ? [] : [old])];
      if (accepted().some((own) => inUse.some((each) => !own.includes(each)))) lockouts.push(line);
      if (cluster.state.members.filter(({ ready }) => !ready).length > 1) lockouts.push(line);
      return false;
    };
    for (let count = 1; count <= 9; count++) {
      cluster.objects = JSON.parse(installed);
      for (const flags of [[], ['--finish']]) {
        isRevoking = flags.length > 0;
        [cluster.writes.length, sabotage.lastWrite] = [0, count];
        const { code } = await rotate(...flags);
        sabotage.lastWrite = Number.POSITIVE_INFINITY;
        if (code) expect(await rotate(...flags)).toMatchObject({ code: 0 });
      }
      expect(secret()[key]).not.toBe(old);
      expect(accepted()).toEqual(Array(3).fill([secret()[key]]));
      expect(JSON.stringify(calls.map(({ line }) => line))).not.toContain(atob(secret()[key]));
    }
    expect(lockouts).toEqual([]);
  });

  test('does not revoke a password that a pod still uses', async () => {
    await install(settings);
    await rotate();
    Object.assign(cluster.find('Secret', 'redis').metadata, {
      managedFields: [{ time: '2026-12-24T02:00:00Z' }],
    });
    const env = [{ valueFrom: { secretKeyRef: { name: 'redis', key } } }];
    const containerStatuses = [{ state: { running: { startedAt: '2026-12-24T01:00:00Z' } } }];
    const pod = {
      metadata: { name: 'orders' },
      spec: { containers: [{ env }] },
      status: { containerStatuses },
    };
    cluster.first = { '^get pods --output': [pod] };
    cluster.writes.length = 0;
    expect(await rotate('--finish')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('orders'),
    });
    expect(cluster.writes).toEqual([]);
  });
});

test.each([
  ['generates', { 'helm.sh/hook': 'pre-install,pre-upgrade' }, 0],
  ['has inherited', {}, 2],
])('under Flux, rotate-password tells a Secret that the chart %s', async (_, annotations, code) => {
  await install();
  Object.assign(cluster.find('Secret', 'redis').metadata, {
    annotations,
    labels: { 'cdk8s-redis-ha/release': 'redis', 'helm.toolkit.fluxcd.io/name': 'redis' },
    managedFields: [{ manager: 'helm-controller' }],
  });
  expect(await run(['rotate-password', '--yes'])).toMatchObject({ code });
});

test.each<[RegExp, object, () => unknown]>([
  [/has no password/, { auth: { none: {} } }, () => {}],
  [/specify one of the users default, exporter, app/, USERS, () => {}],
  [/has no key/, {}, () => delete secret()['redis-password']],
  [
    /an update/,
    {},
    () => {
      const state = { ...cluster.state, update: {} };
      jest.spyOn(cluster, 'state', 'get').mockReturnValue(state);
    },
  ],
  [
    /Argo CD writes the Secret/,
    {},
    () =>
      Object.assign(cluster.find('Secret', 'redis').metadata, {
        managedFields: [{ manager: 'argocd-controller' }],
      }),
  ],
  [/would lose its data/, { members: 1, ...CACHE }, () => {}],
  [/its node b is not responding/, {}, () => Object.assign(cluster, { lostPod: 'redis-1' })],
  [
    /ExternalSecret writes the Secret/,
    {},
    () =>
      Object.assign(cluster.find('Secret', 'redis').metadata, {
        ownerReferences: [{ kind: 'ExternalSecret' }],
      }),
  ],
])('rotate-password refuses: %s', async (message, settings, prepare) => {
  await install(settings);
  prepare();
  expect((await run(['rotate-password', '--yes'])).stderr).toMatch(message);
  expect(cluster.writes).toEqual([]);
});

test('rotate-password refuses a migration', async () => {
  await installMigration();
  expect((await run(['rotate-password', '--yes'])).stderr).toMatch(/passwords of its source/);
  expect(cluster.writes).toEqual([]);
});

test('an install with a proxy prints both ways to connect', async () => {
  const { output } = await succeed({ proxy: {} });
  expect(output).toMatch(/Host: +redis-master\.shop\.svc:6379\n +Sentinel:/);
});

describe('one server', () => {
  const grown = { members: 3, proxy: {} };

  test('is installed with its host, and without a word about Sentinel', async () => {
    const { output } = await succeed({ members: 1 });
    expect(output).toMatch(/Host: +redis-master\.shop\.svc:6379\n +Password:/);
    expect(output).not.toMatch(/sentinel/i);
  });

  test('grows in one rollout, which cannot be rolled back', async () => {
    await install({ members: 1 });
    cluster.created.length = 0;
    expect((await apply(grown)).code).toBe(2); // clients may still use port 6379 of <name>
    expect((await succeed(grown, ['--yes', '--checked'])).output).toContain('writes stop once');
    expect(cluster.created).toEqual(['redis-1', 'redis-2', 'redis-0']);

    cluster.writes.length = 0;
    const { code, output } = await apply({ members: 1 });
    expect(flat(output)).toMatch(/not possible.*restore it into a new release/);
    expect(code).toBe(2);
    expect(cluster.writes).toEqual([]);
  });

  test('restarts once for a new password, and once to revoke the old one', async () => {
    await install({ members: 1 });
    cluster.created.length = 0;
    expect((await run(['rotate-password', '--yes'])).code).toBe(0);
    expect(cluster.created).toEqual(['redis-0']);
    expect((await run(['rotate-password', '--yes', '--finish'])).code).toBe(0);
    expect(cluster.created).toEqual(['redis-0', 'redis-0']);
  });
});

describe('rotate-password', () => {
  const rotate = (...flags: string[]) => run(['rotate-password', '--yes', ...flags]);
  beforeEach(() => install());

  test('changes nothing in a dry run', async () => {
    expect((await rotate('--dry-run')).code).toBeUndefined();
    expect(cluster.writes).toEqual([]);
  });

  test('stops once the release is unhealthy, and then revokes nothing', async () => {
    sabotage.override = () => {
      if (verbs().includes('delete')) {
        cluster.obstacle = 'no quorum';
        advanceClock(3_600_000);
      }
      return false;
    };
    expect((await rotate()).code).toBe(2);
    expect(verbs()).toEqual(['replace', 'delete']);
    sabotage.override = cluster.obstacle = undefined;
    expect((await rotate('--finish')).code).toBe(1);
    expect(verbs()).toEqual(['replace', 'delete']);
  });

  test('does not switch to a password that the new pods do not get', async () => {
    const old = secret()['redis-password'];
    cluster.first = { sha256sum: 'outdated' };
    expect((await rotate()).code).toBe(2);
    expect(secret()['redis-password']).toEqual(old);
  });

  test('revokes nothing until its own proxies have restarted', async () => {
    await rotate();
    Object.assign(cluster.find('Secret', 'redis').metadata, {
      managedFields: [{ time: '2026-12-24T02:00:00Z' }],
    });
    const pod = {
      ...cluster.find('Pod', 'redis-0'),
      metadata: { ownerReferences: [{ kind: 'ReplicaSet' }] },
      status: {
        containerStatuses: [{ state: { running: { startedAt: '2026-12-24T01:00:00Z' } } }],
      },
    };
    cluster.first = {
      '^get deployments': [{ kind: 'Deployment', metadata: { name: 'redis-proxy' } }, pod],
      '^rollout restart': '',
      '^rollout status': failed('stuck'),
    };
    expect((await rotate('--finish')).stderr).toContain('stuck');
    expect(secret()).toHaveProperty('redis-password-other');
  });

  test("lets the API server refuse to overwrite another's change, as apply does", async () => {
    const { metadata } = cluster.find('Secret', 'redis');
    metadata.resourceVersion = '7';
    sabotage.override = ({ line, input }) =>
      /^replace/.test(line) && input.includes('"resourceVersion":"7"') && failed('Conflict');
    expect((await rotate()).code).toBe(1);
    expect((await apply(USERS)).code).toBe(1);
    expect(verbs()).toEqual([]);
  });
});
