import '../../support/cli/apply'; // first, because it mocks modules of the command line
import { writeFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { run } from '../../../cli';
import { Terminal } from '../../../cli/terminal';
import {
  addForeign,
  apply,
  BASE,
  CACHE,
  calls,
  cluster,
  DOUBLED,
  file,
  flat,
  install,
  interrupt,
  SNAPSHOTS,
  sabotage,
  secret,
  succeed,
  TUNED,
  USERS,
  verbs,
} from '../../support/cli/apply';
import { managed } from '../../support/cli/cluster';
import { forbidden } from '../../support/cli/kubectl';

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

test('warns of downtime, and ends with what clients need after it', async () => {
  const installed = await succeed();
  expect(installed.output).toMatch(/redis\.shop\.svc:26379\n.*redis\n.*key redis-password\n$/);
  expect((await succeed(DOUBLED, ['--dry-run'])).output).toMatch(/^Downtime: writes pause/);
  const { output } = await succeed(USERS);
  expect(output).toMatch(/^Downtime: up to about 20 s.*Still to do:\n- Roll out .*\n$/s);
  expect(output?.match(/User: .*/g)).toEqual([expect.stringMatching(/app, .* redis-password$/)]);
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
