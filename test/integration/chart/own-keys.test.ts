import { templateOn } from '../../support/chart/api-server';
import { comparable, HELMS, helm, synth, template, withChart } from '../../support/chart/helm';
import { object } from '../../support/chart/old-charts';
import type { Manifest, Values } from '../../support/manifests';

// The keys that only the chart has, for parent charts and for values that were written for others.

const parent = withChart('charts/cdk8s-redis-ha', {
  'Chart.yaml': JSON.stringify({
    apiVersion: 'v2',
    name: 'shop',
    version: '1.0.0',
    dependencies: [{ name: 'cdk8s-redis-ha', alias: 'kv', version: '*' }],
  }),
});

const withSecrets = (prefix: string) => ({
  auth: { acl: { secret: `${prefix}-a`, users: [{ name: 'shop', secret: `${prefix}-b` }] } },
  tls: { fromSecret: `${prefix}-c` },
  pod: { imagePullSecrets: [`${prefix}-d`] },
  backup: { schedule: '@daily', to: { s3: { bucket: 'backups', secret: `${prefix}-e` } } },
});
const inClass = (storageClassName: string) => ({
  storage: { persistentVolumeClaim: { size: '8Gi', storageClassName } },
});

/** The values of a parent chart in the Helm release `redis`, and the release file that they mean. */
const MEANINGS: [Values, Values][] = [
  [{ kv: { nameOverride: 'app-redis', proxy: {} } }, { name: 'redis-app-redis', proxy: {} }],
  [{ kv: { nameOverride: 'redis' } }, { name: 'redis' }],
  [{ kv: { nameOverride: 'app', fullnameOverride: 'cache' } }, { name: 'cache' }],
  [{ kv: { nameOverride: '', auth: { password: '' } }, global: { redis: { password: '' } } }, {}],
  [{ kv: withSecrets('{{ .Release.Name }}') }, withSecrets('redis')],
  [
    { kv: { auth: { fromSecret: '{{ .Values.global.login }}' } }, global: { login: 'login' } },
    { auth: { fromSecret: 'login' } },
  ],
  [
    { global: { imagePullSecrets: ['{{ .Release.Name }}'] } },
    { pod: { imagePullSecrets: ['redis'] } },
  ],
  [{ global: { storageClass: 'fast', defaultStorageClass: 'slow' } }, inClass('fast')],
  [{ global: { storageClass: '', defaultStorageClass: 'slow' } }, inClass('slow')],
  [{ global: { storageClass: '-' } }, inClass('')],
  [{ global: { storageClass: 'fast' }, kv: inClass('') }, inClass('')],
];

const [CHOSEN, OTHER] = ['chosen: "{{ by }}" me', 'stored-earlier'];
const GIVEN = { auth: { password: CHOSEN } };
const GLOBAL = { global: { redis: { password: CHOSEN } } };
const NAMED = { auth: { fromSecret: 'redis' } };

const store = (password: string, second?: string) => [
  object('Secret', 'redis', {
    data: { 'redis-password': btoa(password), 'redis-password-other': second && btoa(second) },
  }),
];
const isSecret = ({ kind }: Values) => kind === 'Secret';

describe.each(HELMS)('%s', (program) => {
  const render = (objects: Manifest[], values: Values) => templateOn(objects, values, { program });

  test.each(MEANINGS)('%j means %j', async (values, release) => {
    const { objects, refusal } = await template(values, { chart: parent, program });
    expect(refusal).toBeUndefined();
    expect(comparable(objects)).toEqual(
      comparable(synth({ name: 'redis-kv', ...release }).objects),
    );
  });

  test.each(['{{ .Values.missing }}', '{{ "Not a name" }}'])('%s names no Secret', async (name) => {
    const { refusal } = await template({ auth: { fromSecret: name } }, { program });
    expect(refusal).toContain('auth.fromSecret.secret');
  });

  test.each(['redis-password', 'own'])('a password changes nothing but the key %s', async (key) => {
    const auth = { fromSecret: { key } };
    const { objects: generated = [] } = await render([], { auth });
    const { objects } = await render([], { auth: { ...auth, password: CHOSEN } });
    const data = { [key]: btoa(CHOSEN) };
    expect(objects).toEqual(generated.map((each) => (isSecret(each) ? { ...each, data } : each)));
  });

  test('without a cluster to ask, the API server is left to refuse a changed password', async () => {
    const flags = ['--api-versions=apps/v1/StatefulSet']; // as in Argo CD
    const { objects = [] } = await template(GIVEN, { program, flags });
    const secret = objects.find(isSecret);
    expect(secret).toMatchObject({ immutable: true, data: { 'redis-password': btoa(CHOSEN) } });
    // A hook would be deleted and created again.
    expect(secret?.metadata.annotations).not.toHaveProperty(['helm.sh/hook']);
  });

  test.each<[string, Manifest[], Values]>([
    ['the stored password', store(CHOSEN), GIVEN],
    ['the second password of a rotation', store(OTHER, CHOSEN), GIVEN],
    ['a password instead of a choice', [], { auth: { acl: null, password: CHOSEN } }],
    ['a global password that is the given one', [], { ...GLOBAL, ...GIVEN }],
    ['a global password that is the stored one', store(`${CHOSEN}\n`), GLOBAL],
    ['a global password for a Secret that is yet to come', [], { ...GLOBAL, ...NAMED }],
  ])('accepts %s', async (_, objects, values) => {
    expect((await render(objects, values)).refusal).toBeUndefined();
  });

  test.each<{ name: string; path: string; values: Values; objects: Manifest[] }>([
    {
      name: 'that differs from the stored one',
      path: 'auth.password',
      values: { ...GIVEN, confirmRevision: 1 },
      objects: store(OTHER),
    },
    {
      name: 'that ends with a newline',
      path: 'auth.password',
      values: { auth: { password: `${CHOSEN}\n` } },
      objects: [],
    },
    {
      name: 'together with a named Secret',
      path: 'auth.password',
      values: { auth: { ...GIVEN.auth, ...NAMED.auth } },
      objects: [],
    },
    {
      name: 'together with ACL users',
      path: 'auth.password',
      values: { auth: { ...GIVEN.auth, acl: {} } },
      objects: [],
    },
    {
      name: 'together with auth.none',
      path: 'auth.password',
      values: { auth: { ...GIVEN.auth, none: {} } },
      objects: [],
    },
    {
      name: 'without a stored password',
      path: 'global.redis.password',
      values: GLOBAL,
      objects: [],
    },
    {
      name: 'that differs from the stored one',
      path: 'global.redis.password',
      values: GLOBAL,
      objects: store(OTHER),
    },
    {
      name: 'that differs from the one in a named Secret',
      path: 'global.redis.password',
      values: { ...GLOBAL, ...NAMED },
      objects: store(OTHER),
    },
    {
      name: 'that differs from auth.password',
      path: 'global.redis.password',
      values: { ...GLOBAL, auth: { password: OTHER } },
      objects: [],
    },
    {
      name: 'together with auth.none',
      path: 'global.redis.password',
      values: { ...GLOBAL, auth: { none: {} } },
      objects: [],
    },
    {
      name: 'without a stored password',
      path: 'global.valkey.password',
      values: { global: { valkey: GLOBAL.global.redis } },
      objects: [],
    },
  ])('refuses $path $name, and shows no password', async ({ path, values, objects }) => {
    const { refusal } = await render(objects, values);
    expect(refusal).toContain(`\n${path}: `);
    for (const shown of ['chosen', OTHER, btoa(CHOSEN), btoa(OTHER)])
      expect(refusal).not.toContain(shown);
  });
});

test.each([
  ['auth.password', GIVEN],
  ['global.redis.password', { ...GLOBAL, ...NAMED }],
])('the notes warn of %s, and do not show it', async (path, values) => {
  const words = ['install', 'redis', `${parent}/charts/cdk8s-redis-ha`, '--dry-run=client', '-f-'];
  const { stdout } = await helm(words, JSON.stringify(values));
  expect(stdout).toContain(`WARNING: ${path}`);
  expect(stdout).not.toContain(CHOSEN);
});
