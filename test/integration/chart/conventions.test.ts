import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App } from 'cdk8s';
import { parse } from 'yaml';
import { readReleases } from '../../../cli/release-file';
import { EnvStyle, type Redis } from '../../../lib';
import { templateOn } from '../../support/chart/api-server';
import {
  CHART,
  comparable,
  expectSame,
  HELMS,
  helm,
  synth,
  template,
  withChart,
} from '../../support/chart/helm';
import {
  find,
  type Manifest,
  mountedFiles,
  named,
  podSpec,
  type Values,
} from '../../support/manifests';
import { faults } from '../../support/schema';

// What Helm users expect of any chart.

const SUBCHART = '{ name: cdk8s-redis-ha, version: "*"';
const parent = withChart('charts/cdk8s-redis-ha', {
  'Chart.yaml': `{ apiVersion: v2, name: shop, version: 1.0.0, dependencies: [
    ${SUBCHART}, alias: cache, condition: cache.enabled }, ${SUBCHART}, alias: queue } ] }`,
  'values.yaml': 'cache: { auth: { acl: {} }, members: 5, redisConfig: { timeout: 9 } }',
  'templates/env.yaml': `{{- with .Values.connect }}
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ include "redisha.name" $.Subcharts.queue }}-client }
env: {{- include "redisha.env" (set . "chart" $.Subcharts.queue) | nindent 2 }}
{{- end }}`,
  'earlier.yaml': '{ auth: { acl: {} }, members: 5, proxy: {}, labels: { a: b, c: d } }',
});

describe.each(HELMS)('%s', (program) => {
  const inParent = (values: Values) => template(values, { chart: parent, program });

  test.each([
    { name: 'the chart', chart: CHART },
    { name: 'a parent chart', chart: parent },
  ])('lint --strict passes for $name', async ({ chart }) => {
    const { stdout, error } = await helm(['lint', '--strict', chart], '', program);
    expect(error ?? stdout).toMatch(/^(?!.*(WARNING|ERROR|Fail:)).* 0 chart\(s\) failed/s);
  });

  test('without a cluster, the output has no Secret and is the same each time', async () => {
    const words = ['template', 'redis', CHART, '--set=auth.acl.internalKey=own'];
    const [first, second] = await Promise.all([0, 1].map(() => helm(words, '', program)));
    expect(first).toEqual(second);
    expect(first.stdout).toMatch(/^(?!.*^kind: Secret$).*^kind: StatefulSet$/ms);
  });

  test('null in a later values file unsets a key', async () => {
    const later = {
      auth: { acl: null, none: {} },
      members: null,
      proxy: null,
      labels: { a: null },
    };
    const flags = ['--skip-tests', `--values=${join(parent, 'earlier.yaml')}`];
    const { objects } = await template(later, { flags, program });
    const expected = synth({ auth: { none: {} }, labels: { c: 'd' } }).objects;
    expect(comparable(objects)).toEqual(comparable(expected));
  });

  test('two subcharts are two releases, with the global settings', async () => {
    const { objects } = await inParent({
      global: { imageRegistry: 'example.com', imagePullSecrets: ['one', { name: 'two' }], x: 1 },
      cache: { auth: { acl: null, none: {} }, redisConfig: null },
      queue: { fullnameOverride: 'jobs' },
    });
    const shared = { imageRegistry: 'example.com', pod: { imagePullSecrets: ['one', 'two'] } };
    const expected = [
      { ...shared, name: 'redis-cache', auth: { none: {} }, members: 5 },
      { ...shared, name: 'jobs' },
    ].flatMap((values) => synth(values).objects ?? []);
    expect(comparable(objects)).toEqual(comparable(expected));
  });

  test('a disabled subchart renders nothing, with or without a condition', async () => {
    const off = { enabled: false };
    expect(await inParent({ cache: off, queue: off })).toEqual({ objects: [] });
  });
});

const USERS = { auth: { acl: { users: [{ name: 'shop' }, { name: 'report', secret: 'own' }] } } };
const TLS = { tls: { fromSecret: 'certificate' } };
const RELEASES: (Values & { auth?: Values })[] = [
  {},
  { proxy: {} },
  { auth: { none: {} }, ...TLS, proxy: {} },
  { passwordlessDiscovery: true, ...TLS, proxy: { tls: 'originate' } },
  { ...USERS, passwordlessDiscovery: true },
  { auth: { fromSecret: USERS.auth.acl }, passwordlessDiscovery: true },
  { auth: { fromSecret: USERS.auth.acl }, proxy: {} },
  { ...USERS, ...TLS, members: 1 },
];
const STYLES = [undefined, ...Object.values(EnvStyle)];

/** What `redisha.env` gives a parent chart; undefined if it refuses. */
async function readParentEnv(connect: Values, queue: Values): Promise<unknown> {
  const { objects } = await template({ connect, queue }, { chart: parent });
  const client: Values | undefined = objects?.find(
    ({ metadata }) => metadata.name === 'redis-queue-client',
  );
  return client?.env;
}

test.concurrent.each(
  RELEASES.flatMap((release) => STYLES.map((style) => [style, release] as const)),
)('a parent gets the variables that connect() gives: %s, %j', async (style, release) => {
  const user =
    release.auth?.acl || (release.auth?.fromSecret && release.proxy) ? 'report' : undefined;
  const connect = { style, prefix: 'MY_', user, database: release.tls ? 2 : undefined };
  const file = JSON.stringify({ ...release, name: 'redis-queue', namespace: 'shop' });
  const [{ redis }] = readReleases(file, 'values.yaml', new App());
  const readLibrary = () => (redis as Redis).connection.env(connect);
  const env = await readParentEnv(connect, release);
  if (env === undefined) expect(readLibrary).toThrow(/env\.style/);
  else expect(env).toEqual(readLibrary());
});

test("a parent's variables name a host, and stay the same when one server grows", async () => {
  const connect = { prefix: 'MY_', style: 'host' };
  const env = await readParentEnv(connect, { members: 1 });
  expect(env).toContainEqual({ name: 'MY_REDIS_HOST', value: 'redis-queue-master.shop.svc' });
  expect(await readParentEnv(connect, { members: 3, proxy: {} })).toEqual(env);
});

test.each([
  [{ user: 'shpo' }, /no such user/],
  [{ prefix: 'MY_' }, /several users/],
  [{ user: 'shop', database: 16 }, /no such database/],
])('a parent cannot connect with %j', async (connect, reason) => {
  const { refusal } = await template({ connect, queue: USERS }, { chart: parent });
  expect(refusal).toMatch(reason);
});

test('a parent gets no URL that its password would break', async () => {
  const queue = { members: 1, auth: { password: 'one/two' } };
  const { refusal } = await template(
    { connect: { style: 'host', url: true }, queue },
    { chart: parent },
  );
  expect(refusal).toMatch(/REDIS_URL/);
  expect(refusal).not.toContain('one/two');
  const env = await readParentEnv({ style: 'host' }, queue);
  expect(JSON.stringify(env)).toMatch(/^(?!.*REDIS_URL).*REDIS_PASSWORD/);
});

test.concurrent.each<[Values, boolean]>([
  [{ members: 1 }, true],
  [{ ...USERS, ...TLS, proxy: {} }, true],
  [{ members: 1, auth: { none: {} } }, false],
])('with %j, a parent that passes url %s gets what connect() gives', async (release, url) => {
  const user = 'tls' in release ? 'shop' : undefined;
  const connect = { style: EnvStyle.HOST, user, url };
  const file = JSON.stringify({ ...release, name: 'redis-queue', namespace: 'shop' });
  const [{ redis }] = readReleases(file, 'values.yaml', new App());
  expect(await readParentEnv(connect, release)).toEqual((redis as Redis).connection.env(connect));
});

describe.each(HELMS)('%s, an upgrade of a parent', (program) => {
  const values = (connect: Values, auth?: Values) => ({
    connect: { style: 'host', ...connect },
    cache: { enabled: false },
    queue: { members: 1, auth, confirmRevision: 1 },
  });
  const install = async (auth?: Values) =>
    find((await template(values({}, auth), { chart: parent })).objects ?? [], 'StatefulSet');
  const upgrade = async (installed: Manifest, connect: Values = {}) =>
    (await templateOn([installed], values(connect), { chart: parent, program })).refusal ?? '';

  test('asks before it takes away a URL that was there by default', async () => {
    const unrecorded = await install();
    unrecorded.metadata.annotations = {};
    for (const installed of [unrecorded, await install({ none: {} })]) {
      expect(await upgrade(installed)).toContain('[lost-url]');
      for (const url of [true, false]) expect(await upgrade(installed, { url })).toBe('');
    }
  });

  test('does not ask if there was none', async () => {
    expect(await upgrade(await install())).toBe('');
  });
});

test.each<Values>([
  { ...TLS, proxy: { tls: 'originate' }, placement: { priorityClassName: 'high' } },
  { ...TLS, members: 1 },
])(
  "the objects of `helm test` are valid, and run the library's verification: %j",
  async (values) => {
    const { objects = [] } = await template(values, { flags: [] });
    const hooks = objects.filter(({ metadata }) => metadata.annotations?.['helm.sh/hook']);
    const configMap = find(hooks, 'ConfigMap', 'redis-test');
    expect(faults(configMap)).toEqual([]);
    expect(faults(find(hooks, 'NetworkPolicy'))).toEqual([]);

    const library = synth({ ...values, verification: {} }).objects ?? [];
    const job = find(library, 'Job', 'redis-verification');
    expect(mountedFiles(hooks, find(hooks, 'Pod'))).toEqual(mountedFiles(library, job));
    // A hook has all of its files in one ConfigMap.
    named(podSpec(job).volumes, 'config').projected.sources.shift();
    const spec = JSON.stringify(podSpec(job));
    // The test must end before Helm's default timeout.
    expect(find(hooks, 'Pod').spec).toEqual(
      JSON.parse(spec.replace('redis-verification', 'redis-test').replace('"300"', '"240"')),
    );
  },
);

test("the notes say how to connect, and have the library's warnings", async () => {
  const values = {
    auth: { none: {} },
    engine: { redis: '7.0' },
    services: { client: { type: 'NodePort' } },
    redisConfig: { 'enable-debug-command': 'local' },
  };
  const words = ['install', 'cache', CHART, '-n', 'shop', '--dry-run=client', '-f-'];
  const { stdout, error } = await helm(words, JSON.stringify(values));
  const notes = error ?? stdout.slice(stdout.indexOf('\nNOTES:'));
  expect(notes).toContain('cache.shop.svc:26379');
  expect(notes.match(/^WARNING: .*/gm)).toEqual([
    expect.stringContaining('end of life'),
    expect.stringContaining('crash the server'),
    expect.stringContaining('no password'),
  ]);
});

const NAME_LABEL = 'kubernetes.io/metadata.name';
const allowing = (...allowFrom: object[]) => ({ networkPolicy: { allowFrom } });

test.each<[Values, RegExp]>([
  [{}, /proxy\.enabled.*kv:6379.*clientRedisPort.*namespace shop.*networkPolicy\.allowFrom/s],
  [{ proxy: {} }, /writes.*kv-master\.shop\.svc:6379/s],
  [{ services: { clientRedisPort: true } }, /kv:6379.*READONLY/s],
  [{ members: 1 }, /^(?!.*(Sentinel|READONLY)).*writes.*kv-master\.shop\.svc:6379/s],
  [
    allowing({ podsIn: 'billing' }, { addresses: '192.0.2.0/24' }),
    /All pods in the namespace billing\n.*192\.0\.2\.0/,
  ],
  [
    allowing({ of: { namespaceSelector: { matchLabels: { [NAME_LABEL]: 'a', team: 'b' } } } }),
    /All pods in namespaces with .*team/,
  ],
  [
    allowing({
      of: { namespaceSelector: { matchExpressions: [{ key: 'team', operator: 'Exists' }] } },
    }),
    /All pods in namespaces with .*team/,
  ],
  [allowing({ podsAnywhere: { app: 'till' } }), /till.*any namespace/],
  [allowing(), /No client/],
  [{ networkPolicy: { enabled: false } }, /Anyone/],
])('the notes say which Service takes writes, and who may connect: %j', async (values, facts) => {
  const words = ['install', 'kv', CHART, '-n', 'shop', '--dry-run=client', '-f-'];
  const { stdout, error } = await helm(words, JSON.stringify(values));
  expect(error ?? stdout.slice(stdout.indexOf('\nNOTES:'))).toMatch(facts);
});

const users = ['*:a', 'GET', 'gets', 'co*', 'shop:*', '*'].map((pattern, index) => ({
  name: `user${index}`,
  keys: [pattern],
}));

const tls = { fromSecret: 'redis-tls' };
const cpuLimits = (redis: string, sentinel: string) => ({
  redis: { cpuLimit: redis },
  sentinel: { cpuLimit: sentinel },
});

test.each<[string, Values]>([
  ['key patterns', { auth: { acl: { users } } }],
  ['a high maxmemory', { maxmemory: '150Mi', resources: { redis: { memoryLimit: '256Mi' } } }],
  ['CPU limits with TLS', { tls, resources: cpuLimits('999m', '0.5') }],
  ['nothing with a whole core', { tls, resources: cpuLimits('1', '1000m') }],
  ['nothing without TLS', { resources: cpuLimits('200m', '200m') }],
  ['nothing with one server', { members: 1, tls, resources: { redis: { cpuLimit: '200m' } } }],
])('the notes warn of %s as the library does', async (_, given) => {
  const values = JSON.stringify(given);
  const [{ redis }] = readReleases(values, 'values.yaml');
  const expected = redis.warnings.map((text) => `WARNING: ${text}`);
  const { stdout } = await helm(['install', 'redis', CHART, '--dry-run=client', '-f-'], values);
  expect(stdout.match(/^WARNING: .*/gm) ?? []).toEqual(expected);
});

describe('values.yaml', () => {
  const text = readFileSync(join(CHART, 'values.yaml'), 'utf8');

  test("has the library's defaults", () => {
    const { global: _, ...defaults } = parse(text);
    expect(synth(defaults)).toEqual(synth({}));
  });

  test.each(HELMS)('%s: its examples work together', async (program) => {
    const uncommented = text.replace(/(?<=^\w+:) \{\}$|(?<=^ +)# |^# (?= |\w+:$)/gm, '');
    const { global, ...examples } = parse(uncommented);
    expect(Object.keys(examples)).toContain('tls');
    // The example of `storage` overrides the global storage class.
    const release = { imageRegistry: global.imageRegistry, ...examples };
    expect(await expectSame(release, { program })).toBe('equal');

    const values = { global, cache: { enabled: false }, queue: { ...examples, name: 'redis' } };
    const { objects } = await template(values, { chart: parent, program });
    expect(comparable(objects)).toEqual(comparable(synth(release).objects));
  });

  test.each(HELMS)('%s: a copy of it works with --set', async (program) => {
    // Helm can't set anything below a key whose value is null.
    const flags = ['--skip-tests', '--set=proxy.enabled=true'];
    const { objects } = await template(parse(text), { flags, program });
    expect(comparable(objects)).toEqual(comparable(synth({ proxy: {} }).objects));
  });
});
