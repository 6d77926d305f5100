import { templateOn } from '../../support/chart/api-server';
import { HELMS, type Outcome, synth, withChart } from '../../support/chart/helm';
import {
  bitnami,
  cloudPirates,
  installed,
  object,
  officialValkey,
  PASSWORD,
  postgresql,
  redisHa,
  secret,
} from '../../support/chart/old-charts';
import { find, type Manifest, type Values } from '../../support/manifests';

// An upgrade from another chart is refused for exactly the harm that it would do.

const parentWith = (alias: string) =>
  withChart('charts/cdk8s-redis-ha', {
    // These values are valid, and Helm is slow to compile the schema.
    'charts/cdk8s-redis-ha/values.schema.json': '{}',
    'Chart.yaml': JSON.stringify({
      apiVersion: 'v2',
      name: 'shop',
      version: '1.0.0',
      dependencies: [{ name: 'cdk8s-redis-ha', version: '*', alias }],
    }),
  });

const name = 'old';
const SAME = { name, proxy: {} };
const ONE = { name, members: 1 };
const CONFIRMED = { confirmRevision: 1 };
const STANDALONE = bitnami(name);
const SENTINEL = bitnami(name, { sets: ['node'] });
const VALKEY = bitnami(name, { engine: 'valkey', sets: ['primary'] });
const OWN_SECRET = [...bitnami(name, { existingSecret: 'own' }), secret('own', 'password')];
const CLAIM = object('PersistentVolumeClaim', 'data-old-1');

const ours = (name: string) => installed(synth({ name, proxy: {} }).objects ?? []);
const kept = (objects: Manifest[]) => installed(objects, {}, { 'helm.sh/resource-policy': 'keep' });
const terminating = (each: Manifest) => ({
  ...each,
  metadata: { ...each.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' },
});
const reading = (secret?: string, key?: string) => ({
  ...SAME,
  auth: { fromSecret: { secret, key } },
});
const writingTo = (name: string) => ({ services: { master: { name } } });

type Case = [title: string, objects: Manifest[], values: Values, objections: string];

const TOP_LEVEL: Case[] = [
  ['Bitnami, with the same names', STANDALONE, SAME, 'empty'],
  ['Bitnami, with other names', STANDALONE, { proxy: {} }, 'service password empty'],
  ['Bitnami, without a proxy', STANDALONE, { name }, 'service empty'],
  ['Bitnami, as one member', STANDALONE, ONE, 'empty'],
  ['Sentinel, as one member', SENTINEL, ONE, 'port sentinel empty'],
  ['Bitnami, confirmed', STANDALONE, CONFIRMED, ''],
  ['Bitnami, confirmed for another revision', STANDALONE, { ...SAME, confirmRevision: 7 }, 'empty'],
  ['Bitnami with replicas', bitnami(name, { sets: ['master', 'replicas'] }), SAME, 'empty'],
  ['Bitnami on another port', bitnami(name, { port: 7000 }), SAME, 'port empty'],
  ['Sentinel, with another master name', SENTINEL, { name }, 'master-name empty'],
  ['Sentinel, with its master name', SENTINEL, { name, masterName: 'mymaster' }, 'empty'],
  [
    'Sentinel, without its Redis port',
    SENTINEL,
    { name, masterName: 'mymaster', services: { clientRedisPort: false } },
    'port empty',
  ],
  ['a password that is removed', STANDALONE, { ...SAME, auth: { none: {} } }, 'password empty'],
  ['a password that needs a user', STANDALONE, { ...SAME, auth: { acl: {} } }, 'password empty'],
  ['a password that is added', bitnami(name, { auth: false }), SAME, 'password empty'],
  ['no password', bitnami(name, { auth: false }), { ...SAME, auth: { none: {} } }, 'empty'],
  ["the user's Secret, forgotten", OWN_SECRET, SAME, 'password empty'],
  ["the user's Secret, named", OWN_SECRET, reading('own', 'password'), 'empty'],
  ['the password in the values', OWN_SECRET, { ...SAME, auth: { password: PASSWORD } }, 'empty'],
  ['a copy of the password', [...STANDALONE, secret('a', 'b')], reading('a', 'b'), 'empty'],
  ['another password', [...STANDALONE, secret('a', 'b', 'c')], reading('a', 'b'), 'password empty'],
  ['a Secret that Helm would delete', STANDALONE, reading(name), 'secret empty'],
  ['a Secret that Helm keeps', kept(STANDALONE), reading(name), 'empty'],
  ['a second attempt', [...STANDALONE, CLAIM], SAME, 'stale-volumes'],
  ['a failed rollback', [...STANDALONE, ...ours(name), CLAIM], SAME, 'stale-volumes'],
  ['bitnami/valkey', VALKEY, SAME, 'service password empty'],
  [
    'bitnami/valkey, with its Service and key',
    VALKEY,
    { ...reading(undefined, 'valkey-password'), ...writingTo('old-primary') },
    'empty',
  ],
  [
    'CloudPirates, with its Service for writes',
    kept(cloudPirates(name)),
    { ...reading(name), name: 'kv', ...writingTo(name) },
    'empty',
  ],
  [
    'CloudPirates with Sentinel',
    cloudPirates(name, { hasSentinel: true }),
    { proxy: {}, ...writingTo(name) },
    'port master-name password empty',
  ],
  ['CloudPirates, even if confirmed', cloudPirates(name), { name, ...CONFIRMED }, 'name-taken'],
  ['redis-ha', redisHa(name), SAME, 'service master-name password empty'],
  ['official Valkey', officialValkey(name), SAME, 'port password empty'],
  [
    'official Valkey, with the Redis port',
    officialValkey(name),
    { ...SAME, services: { clientRedisPort: true } },
    'read-only password empty',
  ],
  [
    'official Valkey, as one member with its password',
    kept(officialValkey(name)),
    { ...reading('old-auth', 'default-password'), members: 1, proxy: null },
    'empty',
  ],
  ['an ordinary upgrade', [...ours(name), CLAIM], SAME, ''],
  ['a reinstall on kept PVCs', [CLAIM, secret(name, 'redis-password')], SAME, ''],
  ['servers that an earlier swap kept', [...kept(bitnami('a')), ...ours(name)], SAME, ''],
  ['another release', installed(STANDALONE, {}, { 'meta.helm.sh/release-name': 'a' }), {}, ''],
  ['servers that are being deleted', STANDALONE.map(terminating), {}, ''],
  ['no Redis', postgresql('db'), {}, ''],
];

const SAME_ALIAS: Case[] = [
  ['Bitnami', [...STANDALONE, ...postgresql('db'), ...officialValkey('a')], SAME, 'empty'],
  ['CloudPirates', cloudPirates(name), { name }, 'name-taken'],
  ['CloudPirates, with other names', cloudPirates(name), {}, 'service password empty'],
  ["a parent's other StatefulSet", postgresql('redis-postgresql'), {}, ''],
  ['a subchart whose alias begins alike', redisHa(name), {}, ''],
  [
    "an upgrade beside another subchart's subchart",
    [...installed(bitnami('a'), { 'app.kubernetes.io/name': 'a' }), ...ours(name)],
    SAME,
    '',
  ],
];

const OTHER_ALIAS: Case[] = [
  ['beside a subchart that stays', STANDALONE, {}, ''],
  ['an upgrade beside it', [...bitnami('a'), ...ours(name), CLAIM], SAME, ''],
  ['with the names of the old subchart', SENTINEL, SAME, 'master-name empty'],
];

describe.each<[string, string | undefined, Case[]]>([
  ['as a release', undefined, TOP_LEVEL],
  ['under the same alias', 'redis', SAME_ALIAS],
  ['under another alias', 'kv', OTHER_ALIAS],
])('%s', (_, alias, cases) => {
  const chart = alias && parentWith(alias);

  describe.each(HELMS)('%s', (program) => {
    test.each(cases)('%s', async (_, objects, values, objections) => {
      const all = alias ? { [alias]: values } : values;
      const { refusal = '' } = await templateOn(objects, all, { program, chart });
      expect(refusal.match(/(?<=\[)[a-z-]+(?=\])/g)?.join(' ') ?? refusal).toBe(objections);
    });
  });
});

describe.each(HELMS)('%s', (program) => {
  test.each([
    ['Bitnami', STANDALONE],
    ['CloudPirates', cloudPirates(name)],
  ])('%s: a refusal suggests the old name if and only if it can be taken', async (_, objects) => {
    const { refusal = '' } = await templateOn(objects, { proxy: {} }, { program });
    const withOldName = await templateOn(objects, { ...SAME, ...CONFIRMED }, { program });
    expect(refusal).toContain('[service]');
    expect(refusal.includes(`name: ${name} `)).toBe(withOldName.refusal === undefined);
  });

  test.each([
    ['Bitnami with replicas', bitnami(name, { sets: ['master', 'replicas'] })],
    ['Bitnami with Sentinel', SENTINEL],
    ['redis-ha', redisHa(name)],
    ['CloudPirates', cloudPirates(name)],
  ])('%s: the advice for one member names nothing that it refuses', async (_, objects) => {
    const { refusal } = await templateOn(objects, ONE, { program });
    expect(refusal).toMatch(/\[[a-z-]+\]/);
    expect(refusal).not.toMatch(/masterName|proxy:|to 26379/);
  });

  test.each([
    ['its own Secret', STANDALONE, 'old-master'],
    ["the user's Secret", OWN_SECRET, 'old-master'],
    ['bitnami/valkey', VALKEY, 'old-primary'],
  ])('Bitnami, %s: the advice on the password earns no second refusal', async (_, objects, to) => {
    const values = { proxy: {}, ...writingTo(to) };
    const first = await templateOn(objects, values, { program });
    const auth = JSON.parse(/\[password\].* auth: (\{.*\})/.exec(first.refusal ?? '')?.[1] ?? '');
    const { refusal } = await templateOn(objects, { ...values, name, auth }, { program });
    expect(refusal?.match(/\[[a-z-]+\]/g)).toEqual(['[empty]']);
  });
});

describe.each(HELMS)('port 6379 of the Service <name>, with %s,', (program) => {
  const values = { name, masterName: 'mymaster' };
  const render = (objects: Manifest[], more: Values = {}) =>
    templateOn(objects, { ...values, ...more }, { program });
  const listPorts = ({ objects = [] }: Outcome) =>
    find(objects, 'Service', name).spec.ports.map(({ port }) => port);

  test('stays where the old chart had it, until the values close it', async () => {
    const swap = await render(SENTINEL, CONFIRMED);
    expect(listPorts(swap)).toEqual([6379, 26379]);
    const swapped = installed(swap.objects ?? []);
    expect(listPorts(await render(swapped))).toEqual([6379, 26379]);

    const closed = { services: { clientRedisPort: false } };
    expect((await render(swapped, closed)).refusal).toContain('[client-redis-port]');
    expect(listPorts(await render(swapped, { ...closed, ...CONFIRMED }))).toEqual([26379]);
  });

  test('is not added where the old chart had none', async () => {
    expect(listPorts(await render(STANDALONE, CONFIRMED))).toEqual([26379]);
  });

  test('is not taken from an installed release without a confirmation', async () => {
    const open = { services: { clientRedisPort: true } };
    const running = installed(synth({ ...values, ...open }).objects ?? []);
    expect((await render(running)).refusal).toContain('[client-redis-port]');
    expect(listPorts(await render(running, open))).toEqual([6379, 26379]);
  });
});
