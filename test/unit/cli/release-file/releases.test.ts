import Ajv from 'ajv';
import { App } from 'cdk8s';
import { parse } from 'yaml';
import { readReleases, YamlFileError } from '../../../../cli/release-file';
import {
  AntiAffinity,
  Auth,
  Engine,
  Peer,
  type Redis,
  type RedisProps,
  RedisStorage,
} from '../../../../lib';
import schema from '../../../../release.schema.json';
import { render } from '../../../support';

const inSchema = new Ajv({ allowUnionTypes: true, keywords: ['errorMessage'] }).compile(schema);

/** The props of the one release of a file. */
const props = (text: string): RedisProps => readReleases(text, 'release.yaml')[0].props;

/** The lines of the error of a file. */
function problems(text: string): string[] {
  try {
    readReleases(text, 'release.yaml');
  } catch (error) {
    if (error instanceof YamlFileError) return error.message.split('\n');
    throw error;
  }
  throw new Error('nothing was refused');
}

test('each document is a release, with its namespace', () => {
  const releases = readReleases(
    'name: orders\nnamespace: shop\nmembers: 5\n---\n# with all defaults\nname: sessions\n---\n',
    'release.yaml',
  );
  expect(
    releases.map(({ namespace, props, redis }) => [
      namespace,
      props,
      redis.name,
      (redis as Redis).statefulSet.metadata.namespace,
    ]),
  ).toEqual([
    ['shop', { name: 'orders', members: 5 }, 'orders', 'shop'],
    [undefined, { name: 'sessions' }, 'sessions', undefined],
  ]);
});

test('two releases may have one name in two namespaces', () => {
  expect(readReleases('namespace: a\n---\nnamespace: b\n', 'release.yaml')).toHaveLength(2);
});

test('the releases of several files are in one app, which refuses a repeated name', () => {
  const app = new App();
  readReleases('name: orders', 'one.yaml', app);
  expect(() => readReleases('name: orders', 'other.yaml', app)).toThrow(
    /^other.yaml:1:1: name: there is another release orders in this namespace/,
  );
});

test.each<[string, RedisProps]>([
  [
    'storage: { persistentVolumeClaim: { size: 8Gi } }',
    { storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' }) },
  ],
  ['storage: { emptyDir: {} }', { storage: RedisStorage.emptyDir() }],
  ['storage: { emptyDir: }', { storage: RedisStorage.emptyDir() }],
  ["engine: { valkey: '9.1' }", { engine: Engine.valkey('9.1') }],
  [
    `engine: { redis: { version: '8.2.11', digest: 'sha256:${'0'.repeat(64)}' } }`,
    { engine: Engine.redis('8.2.11', `sha256:${'0'.repeat(64)}`) },
  ],
  ['auth: { none: {} }', { auth: Auth.none() }],
  ['auth: { fromSecret: shop }', { auth: Auth.fromSecret('shop') }],
  [
    'auth: { fromSecret: { key: password } }',
    { auth: Auth.fromSecret(undefined, { key: 'password' }) },
  ],
  [
    'networkPolicy: { allowFrom: [{ pods: { app: shop } }] }',
    { networkPolicy: { allowFrom: [Peer.pods({ app: 'shop' })] } },
  ],
  [
    'networkPolicy: { allowFrom: [{ pods: { labels: { app: shop } } }] }',
    { networkPolicy: { allowFrom: [Peer.pods({ app: 'shop' })] } },
  ],
  [
    'networkPolicy: { allowFrom: [{ pods: { labels: shop } }] }',
    { networkPolicy: { allowFrom: [Peer.pods({ labels: 'shop' })] } },
  ],
  [
    'networkPolicy: { allowFrom: [{ podsIn: shop }] }',
    { networkPolicy: { allowFrom: [Peer.podsIn('shop')] } },
  ],
  [
    'placement: { antiAffinity: PREFERRED }',
    { placement: { antiAffinity: AntiAffinity.PREFERRED } },
  ],
  [
    'redisConfig: { hz: 20, activerehashing: false, save: 900 1 }',
    { redisConfig: { hz: 20, activerehashing: false, save: '900 1' } },
  ],
])('%s', (text, expected) => {
  expect(props(text)).toEqual(expected);
  expect(inSchema(parse(text))).toBe(true);
});

test('structs of Kubernetes are written as in Kubernetes', () => {
  const container = render(
    props(`
pod:
  sidecars:
    - name: agent
      image: agent:1
      ports: [{ containerPort: 80, hostIP: 10.0.0.1 }]
      resources: { limits: { memory: 1Gi, cpu: 1 } }
      livenessProbe: { httpGet: { port: 8080 } }
`),
  ).container('agent');
  expect(container).toMatchObject({
    ports: [{ containerPort: 80, hostIP: '10.0.0.1' }],
    resources: { limits: { memory: '1Gi', cpu: 1 } },
    livenessProbe: { httpGet: { port: 8080 } },
  });
});

test('anchors, merges, Windows line ends and a byte order mark work', () => {
  const text =
    '\uFEFFresources:\r\n  redis: &one { memoryLimit: 2Gi }\r\n' +
    '  sentinel: { <<: *one, memoryLimit: 128Mi }\r\n';
  expect(props(text)).toEqual({
    resources: { redis: { memoryLimit: '2Gi' }, sentinel: { memoryLimit: '128Mi' } },
  });
});

test('fails with each wrong field, in every document, as TypeScript does', () => {
  expect(problems('members: "3"\nlabels:\n  team: 7\nmaxmemory: 512Mi\n---\nmembers: 2')).toEqual([
    'release.yaml:1:1: members: must be a number (got "3", allowed: a number); ' +
      'write a number, without quotes',
    "release.yaml:3:3: labels['team']: must be a string (got 7, allowed: a string); " +
      'write it in quotes',
    expect.stringMatching(/^release.yaml:6:1: members: losing one of two members /),
  ]);
});

describe.each<[string, string, RegExp]>([
  [
    'an instance as text',
    'storage: 8Gi',
    /:1:1: storage: .*; write it like { persistentVolumeClaim: { size: '8Gi' } }$/,
  ],
  [
    'a claim as text',
    'storage:\n  persistentVolumeClaim: 20Gi',
    /:2:3: storage.persistentVolumeClaim: must be an object .*; write it like { size: '8Gi' }$/,
  ],
  [
    'a misspelled factory',
    'storage: { emptydir: {} }',
    /:1:12: storage.emptydir: unknown field .*; write emptyDir$/,
  ],
  [
    'a misspelled parameter',
    'auth: { fromSecret: { secrt: shop } }',
    /:1:23: auth.fromSecret.secrt: unknown field .*; write secret$/,
  ],
  [
    'a value that a factory refuses',
    'storage:\n  emptyDir:\n    sizeLimit: big',
    /:3:5: storage.emptyDir.sizeLimit: not a valid size /,
  ],
  [
    'an element that a factory refuses',
    'networkPolicy:\n  allowFrom:\n    - pods: {}\n    - addresses: here',
    /:4:7: networkPolicy.allowFrom\[1\].addresses: /,
  ],
  [
    'a field of a user',
    'auth: { acl: { users: [{ name: a }, { name: b, keys: x }] } }',
    /:1:48: auth.acl.users\[1\].keys: must be a list/,
  ],
  [
    'a string that is not a member of the enum',
    'placement: { antiAffinity: soft }',
    /allowed: spread, required, preferred, none\); use one of these, or leave it out$/,
  ],
  ['a misspelled field', 'memers: 3', /:1:1: memers: unknown field .*; write members \(allowed: /],
  [
    'a field that a subclass might have',
    'team: shop',
    /:1:1: team: unknown field .*; correct the name, or leave the field out \(allowed: /,
  ],
  [
    'a wrong quantity',
    'pod: { sidecars: [{ name: a, resources: { limits: { memory: [1] } } }] }',
    /memory'\]: must be a string or a number /,
  ],
  ['an invalid namespace', 'namespace: My Shop', /:1:1: namespace: not a valid namespace name/],
  ['an empty name', "name: ''", /:1:1: name: not a valid DNS label/],
  ['a list', '- name: redis', /:1:1: the release: must be a map/],
  [
    'an object of Kubernetes',
    'apiVersion: v1\nkind: Secret',
    /:2:1: kind: a Kubernetes object, not a release/,
  ],
  [
    'a repeated name',
    'name: a\n---\n\nname: a',
    /:4:1: name: there is another release a in this namespace/,
  ],
  ['an empty file', '', /:1:1: the file has no release/],
  ['a file with comments only', '# name: redis\n', /:1:1: the file has no release/],
  [
    'a repeated key',
    'name: a\nmembers: 3\nname: b',
    /:3:1: the key name appears twice; keep one of them$/,
  ],
  ['a tab', 'metrics:\n\tenabled: false', /:2:1: Tabs are not allowed as indentation$/],
  ['a template as a value', 'name: {{ .Values.name }}', /:1:8: a release file has no templates: /],
  [
    'a template around lines',
    '{{- if .Values.redis }}\nname: redis\n{{- end }}',
    /:1:3: .*; a release file has no templates: /,
  ],
  ['an unknown tag', 'name: !vault redis', /:1:7: not valid YAML; quote a value /],
  ['an alias without an anchor', 'labels: *common', /:1:9: an alias without an anchor/],
  ['thousands of levels', '['.repeat(20_000), /:1:1: the YAML is nested too deeply$/],
  ['10 MB', `name: ${'x'.repeat(10_000_000)}`, /:1:1: .*limit of 1000000 characters/],
])('%s', (_, text, message) => {
  test('fails with the position and the fix', () => {
    expect(problems(text)).toEqual([expect.stringMatching(message)]);
  });
});

describe('kind', () => {
  const build = (text: string) => readReleases(text, 'release.yaml')[0].redis.constructor.name;

  test('chooses the construct', () => {
    expect(build('{}')).toBe('Redis');
    expect(build('kind: Redis')).toBe('Redis');
    expect(build('kind: RedisCluster')).toBe('RedisCluster');
  });

  test.each([
    [
      'kind: ValkeyCluster\nshards: 4',
      /^release.yaml:1:1: kind: .*allowed: Redis, RedisCluster.*$/,
    ],
    ['shards: 4', /:1:1: shards: .*add kind: RedisCluster/],
    [
      'kind: RedisCluster\nproxy: {}\nmembers: 3',
      /:2:1: proxy: .*cluster support.*\n.*:3:1: members: .*membersPerShard/,
    ],
    [
      'kind: RedisCluster\nmigration: { from: { server: { host: a } } }',
      /migration: .*backup and restore/,
    ],
    ['kind: RedisCluster\nshard: 4', /shard: unknown field.*write shards/],
    ['kind: RedisCluster\nengine: { redis: "8.2" }', /:2:11: engine.redis: .*use \{ redis:/],
    ['name: a\n---\nname: a\nkind: RedisCluster', /:3:1: name: there is another release/],
  ])('refuses %j with the alternative', (text, message) => {
    expect(() => build(text)).toThrow(message);
  });
});

test('a file without resources.redis is told which storage limit to set', () => {
  const text = `name: redis
storage: { emptyDir: {} }
resources: { exporter: { ephemeralStorageLimit: 50Mi } }`;
  expect(problems(text)).toEqual([
    expect.stringContaining('resources.redis.ephemeralStorageLimit'),
  ]);
});
