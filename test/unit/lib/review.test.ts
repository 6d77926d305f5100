import { App, Chart, JsonPatch } from 'cdk8s';
import { ConfigMap, Deployment } from 'cdk8s-plus-34';
import {
  AlertFormat,
  Auth,
  BackupStore,
  type ConnectProps,
  Engine,
  EnvStyle,
  Redis,
  RedisCluster,
  type RedisProps,
  Review,
} from '../../../lib';
import { FILES } from '../../../tables/files';
import { refusal } from '../../support';
import { findCode } from '../../support/markdown';

function createShop(props: RedisProps = {}, connect?: ConnectProps) {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const redis = new Redis(chart, 'redis', props);
  const web = new Deployment(chart, 'web', { containers: [{ image: 'web:1' }] });
  if (connect) redis.connect(web, connect);
  return { chart, redis };
}

const review = (...shop: Parameters<typeof createShop>) => Review.yaml(createShop(...shop).chart);

/** The lines that only one of two texts has, as in a diff, but without indentation or order. */
function listChangedLines(before: string, after: string): string[] {
  const added = after.split('\n');
  const removed: string[] = [];
  for (const line of before.split('\n')) {
    const index = added.indexOf(line);
    if (index < 0) removed.push(`- ${line.trim()}`);
    else added.splice(index, 1);
  }
  return [...removed, ...added.map((line) => `+ ${line.trim()}`)];
}

test('the default release has at most 755 lines', () => {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  new Redis(chart, 'redis');
  expect(Review.yaml(chart).split('\n').length).toBeLessThanOrEqual(755);
});

test('has every configuration file, and none of our scripts', () => {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  const { chart, redis } = createShop(
    { proxy: {}, backup },
    { style: EnvStyle.HOST, waitForMaster: true },
  );
  new RedisCluster(chart, 'cache', { backup });
  const yaml = Review.yaml(chart);
  const files = { ...redis.configMap.toJson().data, ...redis.proxy?.configMap.toJson().data };
  for (const name of ['redis.conf', 'sentinel.conf', 'users.acl', 'haproxy.cfg'])
    for (const line of files[name].split('\n')) expect(yaml).toContain(line);
  expect(yaml).not.toMatch(/^ *(# Changes:|\w+\(\) \{)/m);
});

test("keeps the user's own scripts and README", () => {
  const { chart } = createShop();
  new ConfigMap(chart, 'own', { data: { 'init.sh': 'echo mine', README: 'read mine' } });
  expect(Review.yaml(chart)).toMatch(/README: read mine\n +init.sh: echo mine/);
});

test('has a line for each of our alerts, and a patched expression in full', () => {
  const { chart, redis } = createShop({ metrics: { alerts: {} } });
  expect(Review.yaml(chart)).toMatch(/RedisBackupFails, warning/);
  expect(Review.yaml(chart)).not.toContain('expr:');
  redis.alerts?.addJsonPatch(JsonPatch.replace('/spec/groups/0/rules/0/expr', 'up == 7'));
  expect(Review.yaml(chart)).toContain('expr: up == 7');
  const ruleFile = review({ metrics: { alerts: { format: AlertFormat.CONFIG_MAP } } });
  expect(ruleFile).not.toContain('expr:');
});

test('shows that one of our scripts has changed', () => {
  const before = review();
  const path = 'server/scripts/cli.sh';
  const edit = jest.replaceProperty(FILES, path, `${FILES[path]}# .\n`);
  const changed = listChangedLines(before, review());
  edit.restore();
  expect(changed).toContainEqual(expect.stringMatching(/^\+ \(scripts\): /));
});

test('shortens our dashboards, unless a panel was patched', () => {
  const metrics = { dashboard: {} };
  const { chart, redis } = createShop({ metrics });
  new Redis(chart, 'one', { members: 1, metrics });
  new RedisCluster(chart, 'cache', { metrics });
  expect(Review.yaml(chart).match(/dashboard omitted, hash \w+/g)).toHaveLength(3);
  const patched = redis.dashboard
    ?.toJson()
    .data['shop-redis.json'].replace(/"panels":.*?"expr":"/, '$&patched_');
  redis.dashboard?.addJsonPatch(JsonPatch.replace('/data/shop-redis.json', patched));
  expect(Review.yaml(chart)).toContain('patched_');
});

test('needs only the chart to recognize a dashboard', () => {
  const chart = new Chart(new App(), 'chart');
  new Redis(chart, 'redis', { metrics: { dashboard: {} } });
  jest.isolateModules(() => {
    const fresh: typeof Review = require('../../../lib/review').Review;
    expect(fresh.yaml(chart)).toContain('dashboard omitted');
  });
});

test('shows a user who gets all keys', () => {
  const withKeys = (keys: string[]) => review({ auth: Auth.acl({ users: [{ name: 'a', keys }] }) });
  const changed = listChangedLines(withKeys(['order:*']), withKeys(['*']));
  expect(changed).toContainEqual(expect.stringMatching(/^\+ redis +a ~\* /));
});

test('a patch version changes at most 10 lines, none in the proxy or the application', () => {
  const [before, after] = ['8.2.11', '8.2.12'].map((version) =>
    review({ engine: Engine.redis(version), proxy: {} }, { style: EnvStyle.HOST }),
  );
  expect(listChangedLines(before, after).length).toBeLessThanOrEqual(10);
  const deployments = (yaml: string) => yaml.match(/^kind: Deployment$.*?(^---$|$(?!.))/gms);
  expect(deployments(before)).toHaveLength(2);
  expect(deployments(after)).toEqual(deployments(before));
});

test('connect() changes at most 45 lines', () => {
  expect(listChangedLines(review(), review({}, {})).length).toBeLessThanOrEqual(45);
});

test("the README's diff is real", () => {
  const shown = findCode('README.md', 'diff', 'timeout').trim().split('\n');
  const changed = listChangedLines(review(), review({ redisConfig: { timeout: 900 } }));
  const maskHash = (line: string) => line.replace(/ +/, ' ').replace(/[0-9a-f]{8}$/, '');
  const maskPlaceholder = (line: string) => line.replace(/ +/, ' ').replace(/<\w+ hash>$/, '');
  expect(changed.map(maskHash)).toEqual(expect.arrayContaining(shown.map(maskPlaceholder)));
});

test('a patched script with CRLF is refused', () => {
  const { chart, redis } = createShop();
  redis.configMap.addJsonPatch(JsonPatch.replace('/data/init.sh', 'true\r\n'));
  expect(refusal(() => Review.yaml(chart))).toMatch(/init.sh.*Windows line endings/);
});
