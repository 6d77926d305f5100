import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, Chart, JsonPatch } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-34';
import * as fc from 'fast-check';
import { parseAllDocuments, stringify } from 'yaml';
import { run } from '../../../cli';
import { readReleases } from '../../../cli/release-file';
import {
  Auth,
  BackupStore,
  Engine,
  EnvStyle,
  MaxmemoryPolicy,
  Redis,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../lib';
import { PACKAGE } from '../../../tables/files';
import { failed, fakeKubectl, forbidden } from '../../support/cli/kubectl';
import { type Fixture, find, type Manifest, ofKind } from '../../support/manifests';

const folder = mkdtempSync(join(tmpdir(), 'diff-'));

/** The manifests of a release file. */
function manifests(name: string, release: string): string {
  const [file, output] = [join(folder, `${name}.yaml`), join(folder, `${name}.k8s.yaml`)];
  writeFileSync(file, release);
  const app = new App();
  readReleases(release, file, app);
  writeFileSync(output, app.synthYaml());
  return output;
}

let files = 0;

/** Compares the manifests of two release files. */
async function diff(before: string, after: string) {
  const [old, next] = [before, after].map((text) =>
    manifests(`${files++}`, `namespace: shop\n${text}`),
  );
  const { output = '', code } = await run(['diff', old, next]);
  return { output: output.replaceAll(next, 'new.yaml'), code };
}

function written(text: string): string {
  const file = join(folder, `${files++}.yaml`);
  writeFileSync(file, text);
  return file;
}

const readObjects = (file: string): Manifest[] =>
  parseAllDocuments(readFileSync(file, 'utf8')).map((document) => document.toJS());

const isSet = ({ kind }: Manifest) => kind === 'StatefulSet';
const plain = manifests('plain', 'namespace: shop');

describe('one server that keeps nothing on disk', () => {
  const server = (policy: string, memoryLimit: string) =>
    stringify({
      members: 1,
      storage: { emptyDir: {} },
      redisConfig: { appendonly: 'no' },
      maxmemoryPolicy: policy,
      resources: { redis: { memoryLimit } },
    });

  test.each([
    ['allkeys-lru', '256Mi', 0],
    ['allkeys-lru', '64Mi', 2], // the largest value shrinks
    ['noeviction', '256Mi', 2],
  ])('starts empty, with %s and %s', async (policy, memoryLimit, expected) => {
    const { output, code } = await diff(server(policy, '128Mi'), server(policy, memoryLimit));
    expect(output).toMatch(/^Data: .*starts empty/m);
    expect(output).not.toMatch(/not possible|PVC|used_memory/);
    expect(code).toBe(expected);
  });
});

test('takes release files, and shows how kubectl gets their manifests', async () => {
  const [old, next] = ['members: 5', 'members: 3'].map(written);
  expect(await run(['diff', old, next])).toEqual({
    output: expect.stringContaining(`synth ${next} | kubectl apply -f -`),
    code: 2,
  });
});

test('shows the directives that change, and ends with 0 if the change rolls', async () => {
  expect(
    await diff('redisConfig: { hz: 20, timeout: 5 }', 'redisConfig: { hz: 30, loglevel: warning }'),
  ).toEqual({
    output: `For redis in shop, kubectl apply or a GitOps sync is enough.
Downtime: writes pause up to 3 times, for about a second
Restarts: 3 members, in a rolling update
Data:     no risk
Clients:  no connected workload was found

StatefulSet redis:
  - redis.conf: hz 20 -> 30
  - redis.conf: - timeout 5
  - redis.conf: + loglevel warning

Scripts: all are those of cdk8s-redis-ha ${PACKAGE.version}, unedited.

Unless Argo CD, Flux or Helm manages the release, you can also run:
  npx cdk8s-redis-ha apply new.yaml -n shop
`,
    code: 0,
  });
});

test('compares the values that take effect, if a file has a directive twice', async () => {
  const { output } = await diff('', "redisConfig: { tcp-keepalive: 30, save: '300 1' }");
  expect(output.match(/redis\.conf: .*(keepalive|save).*/g)?.sort()).toEqual([
    'redis.conf: save "" -> 300 1',
    'redis.conf: tcp-keepalive 60 -> 30',
  ]);
  expect((await diff('', 'redisConfig: { tcp-keepalive: 60 }')).output).not.toContain('keepalive');
});

test.each(['', 'imageRegistry: mirror.example.com\n'])(
  "a release's name says nothing about its engine (%j)",
  async (registry) => {
    const release = (engine: string) => `name: valkey-server\n${registry}engine: { ${engine} }`;
    const { output, code } = await diff(release("redis: '8.2.11'"), release("valkey: '9.1.5'"));
    expect(output).toContain('is not possible');
    expect(output.replace(/\s+/g, ' ')).toContain('(redis 8.2.11 -> valkey 9.1.5)');
    expect(output).not.toContain('descriptor');
    expect(code).toBe(2);
  },
);

test.each([
  ['{"version":2', '{"version":3', /descriptor of version 3, .*upgrade cdk8s-redis-ha\n$/],
  ['"topology":"sentinel"', '"topology":"ring"', /the topology ring, .*upgrade cdk8s-redis-ha\n$/],
])('says so if a descriptor is too new: %s', async (known, newer, message) => {
  const file = written(readFileSync(plain, 'utf8').replace(known, newer));
  for (const files of [
    [plain, file],
    [file, file],
  ])
    expect(await run(['diff', ...files])).toEqual({
      stderr: expect.stringMatching(message),
      code: 1,
    });
});

test('a new descriptor alone still replaces the pods', async () => {
  const file = written(readFileSync(plain, 'utf8').replace('{"version":', '{"more":1,"version":'));
  expect((await run(['diff', plain, file])).output).toContain('Restarts: 3 members');
});

test('a namespace that only one file sets may move the release', async () => {
  const files = [manifests('anywhere', 'members: 3'), plain];
  const exitCode = async (...words: string[]) => (await run(['diff', ...words])).code;
  expect(await exitCode(...files)).toBe(2);
  expect(await exitCode(files[1], files[0])).toBe(2);
  expect(await exitCode(...files, '--namespace', 'other')).toBe(1);
  expect(await exitCode(...files, '--namespace', 'shop')).toBe(0);
  expect(await exitCode(files[0], files[0])).toBe(0);
});

test('a first password ends with 2, and with the commands in their order', async () => {
  const { output, code } = await diff('auth: { none: {} }', '');
  expect(output.match(/(?<=^ {7})\S.*/gm)).toEqual([
    expect.stringContaining('add_password redis redis redis-password'),
    'kubectl -n shop apply -f new.yaml',
    expect.stringMatching(/^kubectl -n shop delete pods --selector=.*=database,.*release=redis/),
    expect.stringContaining('rollout status'),
    expect.stringContaining('wait pod redis-0 redis-1 redis-2'),
    expect.stringContaining('delete configmap'),
  ]);
  expect(code).toBe(2);
});

test('an impossible change ends with 2, and with no command', async () => {
  const { output, code } = await diff('proxy: {}', 'members: 1');
  expect(output).toContain('For redis in shop, this change is not possible.');
  expect(output).not.toContain('kubectl');
  expect(code).toBe(2);
});

test('two files cannot tell whether the data fits into less memory', async () => {
  const { output, code } = await diff('maxmemory: 200Mi', 'maxmemory: 100Mi');
  expect(output).toContain('redis.conf: maxmemory 200mb -> 100mb');
  expect(output).toContain('data of unknown size');
  expect(code).toBe(2);
});

test('lists what an apply leaves behind', async () => {
  expect((await diff('proxy: {}', '')).output).toMatch(
    /kubectl -n shop delete .*deployment\/redis-proxy /,
  );
});

test('a change that takes something from clients ends with 2', async () => {
  expect(await diff('proxy: {}', '')).toEqual({
    output: expect.stringMatching(/^May remove: +the Service redis-master/m),
    code: 2,
  });
});

test('a release that leaves the file ends with 2', async () => {
  expect(await diff('---\nname: cache', '')).toEqual({
    output: expect.stringContaining('The release cache is removed.'),
    code: 2,
  });
});

test('compares the data of a ConfigMap that no pod mounts', async () => {
  const alerts = (team: string) =>
    `metrics: { alerts: { format: ConfigMap, alertLabels: { team: ${team} } } }`;
  expect((await diff(alerts('shop'), alerts('platform'))).output).toMatch(
    /^Restarts: none.*^ConfigMap /ms,
  );
});

/** The manifests after `envsubst`, in a pipeline that has none of the scripts' variables. */
const substitute = (file: string) => written(readFileSync(file, 'utf8').replaceAll(/\$\w+/g, ''));

const REFUSES_EDITED_FILES = {
  stderr: expect.stringMatching(/redis-config-\w{8}.*envsubst.*docs troubleshooting\//s),
  code: 2,
};

describe('a ConfigMap that keeps its hashed name', () => {
  test.each(['members: 1', 'members: 3', 'kind: RedisCluster'])(
    'is refused if it has other files, and so is the way back (%s)',
    async (settings) => {
      const original = manifests(`${files++}`, settings);
      expect(await run(['diff', original, substitute(original)])).toEqual(REFUSES_EDITED_FILES);
      expect(await run(['diff', substitute(original), original])).toEqual(REFUSES_EDITED_FILES);
    },
  );

  function withConfigMap(edit: (configMap: Manifest<'ConfigMap'>) => object): string {
    const items = readObjects(plain).map((each) => (each.kind === 'ConfigMap' ? edit(each) : each));
    return written(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  }

  test('is refused if it is edited, although the old file does not have its name', async () => {
    const next = substitute(manifests(`${files++}`, 'namespace: shop\nredisConfig: { hz: 20 }'));
    expect(await run(['diff', plain, next])).toEqual(REFUSES_EDITED_FILES);
  });

  test('may be sorted by a tool after a JSON patch has added a file', async () => {
    const app = new App();
    const { configMap } = new Redis(new Chart(app, 'app', { namespace: 'shop' }), 'redis');
    configMap.addJsonPatch(JsonPatch.add('/data/extra.sh', 'true\n'));
    const items = app.charts[0].toJson();
    const sorted = stringify({ apiVersion: 'v1', kind: 'List', items }, { sortMapEntries: true });
    expect(await run(['diff', plain, written(sorted)])).toMatchObject({ code: 0 });
  });

  test('is no change if a tool only reorders its files, or changes the line endings', async () => {
    const reordered = withConfigMap(({ data, ...configMap }) => ({
      ...configMap,
      data: Object.fromEntries(Object.entries(data).reverse()),
    }));
    const fromWindows = written(readFileSync(plain, 'utf8').replaceAll('\n', '\r\n'));
    for (const file of [reordered, fromWindows])
      expect(await run(['diff', plain, file])).toMatchObject({ code: 0 });
  });

  test('does not come from a JSON patch, which rolls', async () => {
    const app = new App();
    const { configMap } = new Redis(new Chart(app, 'app', { namespace: 'shop' }), 'redis');
    configMap.addJsonPatch(JsonPatch.add('/data/extra.sh', 'true\n'));
    expect(await run(['diff', plain, written(app.synthYaml())])).toEqual({
      output: expect.stringContaining('files.extra.sh: changed'),
      code: 0,
    });
  });
});

describe('the output of kubectl get', () => {
  const RECORD = 'kubectl.kubernetes.io/last-applied-configuration';
  const NO_CHANGE = { output: expect.stringMatching(/^No change/), code: 0 };

  /** The objects of `plain` as a cluster has them, and a pod that their StatefulSet has made. */
  function live(isRecorded: boolean, omittedKind?: string): string {
    const objects = readObjects(plain).filter(({ kind }) => kind !== omittedKind);
    const items = objects.map((object) => {
      const metadata = { ...object.metadata, annotations: object.metadata.annotations ?? {} };
      const record = isRecorded ? { [RECORD]: JSON.stringify({ ...object, metadata }) } : {};
      const stored = JSON.parse(JSON.stringify(object));
      if (stored.kind === 'Service') stored.spec.clusterIP ??= '10.96.0.9';
      if (stored.kind === 'StatefulSet') stored.spec.template.spec.dnsPolicy = 'ClusterFirst';
      const annotations = { ...metadata.annotations, ...record };
      return { ...stored, metadata: { ...metadata, annotations, uid: 'a' } };
    });
    const { labels } = items[0].metadata;
    const metadata = { name: 'redis-0', labels, uid: 'b', ownerReferences: [{ name: 'redis' }] };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata };
    return written(stringify({ apiVersion: 'v1', items: [...items, pod], kind: 'List' }));
  }

  test('is the manifests that were applied', async () => {
    expect(await run(['diff', live(true), plain])).toEqual(NO_CHANGE);
  });

  test('is refused without the ConfigMap, which `kubectl get all` leaves out', async () => {
    const { stderr } = await run(['diff', live(true, 'ConfigMap'), plain]);
    expect(stderr).toMatch(/redis-(config|scripts)-/);
  });

  test('is refused if kubectl has recorded no manifests, and as the new file', async () => {
    const refused = { stderr: expect.stringContaining('from a cluster'), code: 1 };
    expect(await run(['diff', live(false), plain])).toEqual(refused);
    expect(await run(['diff', plain, live(true)])).toEqual(refused);
  });
});

test('the order of the keys in a map is no change', async () => {
  const reverse = (_: string, value: unknown) =>
    value?.constructor === Object ? Object.fromEntries(Object.entries(value).reverse()) : value;
  const items = readObjects(plain);
  const reversed = JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, reverse);
  expect((await run(['diff', plain, written(reversed)])).output).toMatch(/^No change/);
});

test.each(['members: 1', 'proxy: {}', 'kind: RedisCluster'])(
  'refuses a new file that lacks any one ConfigMap: %s',
  async (release) => {
    const whole = manifests('whole', `namespace: shop\n${release}`);
    const objects = readObjects(whole);
    for (const dropped of objects.filter(({ kind }) => kind === 'ConfigMap')) {
      const items = objects.filter((object) => object !== dropped);
      const partial = written(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
      expect(await run(['diff', whole, partial])).toEqual({
        stderr: expect.stringContaining(dropped.metadata.name),
        code: 2,
      });
    }
  },
);

test.each([
  ['@daily', 14, '@hourly', 14, 2],
  ['@daily', 14, '@hourly', 336, 0],
  ['@hourly', 14, '@daily', 14, 0],
  ['0 2 * * *', 14, '30 23 ? * *', 14, 0],
  ['0 2 * * Mon-Fri', 14, '0 2 * * *', 14, 2],
  ['@every 1h30m', 14, '5/15 * * * *', 14, 2],
  ['0 */48 * * *', 14, '*/90 * * * *', 14, 2],
  ['@weekly', 4, '0 0 * JAN-dec sun', 4, 0],
])('backups from %s × %d to %s × %d end with %d', async (from, kept, to, retention, code) => {
  const backups = (schedule: string, retention: number) =>
    stringify({ backup: { schedule, retention, to: { volume: 'backups' } } });
  expect((await diff(backups(from, kept), backups(to, retention))).code).toBe(code);
});

test.each(['PrometheusRule', 'ConfigMap'])(
  'names the alerts that change in a %s',
  async (format) => {
    const alerts = (overrides: object) => stringify({ metrics: { alerts: { format, overrides } } });
    const changed = { RedisDown: { enabled: false }, RedisMemoryNearLimit: { threshold: 70 } };
    const { output } = await diff(alerts({}), alerts(changed));
    expect(output.match(/Redis[A-Z]\w+/g)?.sort()).toEqual(Object.keys(changed));
  },
);

test('warns once of an engine upgrade without rollback, also with a verification Job', async () => {
  const { output } = await diff('verification: {}', "verification: {}\nengine: { redis: '8.12' }");
  expect(output.match(/newer data format/g)).toHaveLength(1);
});

/** The output without the shell functions at its end. */
const withoutFunctions = (output: string) => output.replace(/^.*\nfail\(\) \{$[\s\S]*/m, '');

test('only commands are wider than 80 columns', async () => {
  const backup = (to: string) => `backup: { schedule: '0 2 * * *', to: ${to} }\n`;
  const { output } = await diff(
    `${backup('{ volume: backups }')}members: 5`,
    backup('{ s3: { bucket: backups, secret: store } }'),
  );
  expect(
    withoutFunctions(output)
      .split('\n')
      .filter((line) => line.length > 80 && !/kubectl|npx/.test(line)),
  ).toEqual([]);
});

/** The manifests of a release, and of an application that connects to it unless told otherwise. */
function withApplication({ connects = true, ...props }: RedisProps & { connects?: boolean }) {
  const app = new App();
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const redis = new Redis(chart, 'redis', props);
  const web = new Deployment(chart, 'web', { containers: [{ image: 'web' }] });
  if (connects)
    redis.connect(web, { user: props.auth && 'a', style: props.proxy && EnvStyle.HOST });
  return written(app.synthYaml());
}

const ROLLS = 'pause.*3 members.*no risk.*none';
const EVICTS_ANY = { maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU };
const EVICTS_VOLATILE = { maxmemoryPolicy: MaxmemoryPolicy.VOLATILE_LRU };
const BACKUP = { schedule: '@daily', to: BackupStore.volume('backups') };
const CACHE = { members: 1, storage: RedisStorage.emptyDir() };

const users = (...names: string[]) => ({
  auth: Auth.acl({ users: names.map((name) => ({ name, keys: [name] })) }),
});

test.each<[string, object, object?]>([
  [ROLLS, { resources: { redis: { memoryLimit: '2Gi' } } }],
  [ROLLS, { redisConfig: { timeout: 900 } }],
  [
    'pause.*3 members.*no risk',
    { engine: Engine.redis('8.2.11') },
    { engine: Engine.redis('8.2.12') },
  ],
  [ROLLS, { labels: { team: 'shop' } }],
  [ROLLS, { metrics: { enabled: false } }],
  ['pause.*3 members.*no risk.*web', { members: 5 }],
  ['none.*none.*no risk.*web', {}, { connects: false }],
  [
    'not enough.*none, if.*none.*expand',
    { storage: RedisStorage.persistentVolumeClaim({ size: '16Gi' }) },
  ],
  ['not enough.*pause.*3 members', users('a', 'b'), users('a')],
  ['not enough.*20 s.*at once.*new connection.*web', { tls: Tls.fromSecret('tls') }],
  ['not enough.*stop once.*1 member.*no risk.*none', { proxy: {} }, { members: 1 }],
  ['not enough.*stop once.*new connection.*web', {}, { members: 1 }],
  ['not enough.*pause.*cannot read', {}, { engine: Engine.redis('7.2') }],
  ['Data: .*delete older', { backup: { ...BACKUP, retention: 2 } }, { backup: BACKUP }],
  ['Data: +no longer backed up', {}, { backup: BACKUP }],
  ['pause.*evicted', EVICTS_ANY],
  ['pause.*evicted', EVICTS_VOLATILE],
  ['pause.*evicted', EVICTS_ANY, EVICTS_VOLATILE],
  [ROLLS, EVICTS_VOLATILE, EVICTS_ANY],
  ['20 s.*1 member.*Data: .*empty', { ...CACHE, redisConfig: { hz: 20 } }, CACHE],
])(
  'five lines give the verdict (%s), and a page each change once',
  async (verdict, to, from = {}) => {
    const { output = '' } = await run(['diff', withApplication(from), withApplication(to)]);
    const lines = withoutFunctions(output).trimEnd().split('\n');
    expect(lines.slice(0, 5).join()).toMatch(new RegExp(verdict));
    expect(lines.length).toBeLessThanOrEqual(verdict.includes('stop once') ? 60 : 45);
    const changes = lines.filter((line) => line.startsWith('  - '));
    expect(changes).toEqual([...new Set(changes)]);
    expect(output).not.toContain('ingress: changed');
    // `apply` updates only the application's connection, so it is offered only for steps.
    expect(output.includes('ha apply')).toBe(verdict.startsWith('not enough'));
    if (output.includes('ha apply'))
      expect(/ha apply.*Deployment shop-web/s.test(output)).toBe(
        !verdict.includes('new connection'),
      );
    expect(/1\. Up to you: .*Secret tls/s.test(output)).toBe('tls' in to);
  },
);

test('a value in the manifests cannot control the terminal', async () => {
  const objects = readObjects(plain);
  ofKind(objects, 'Service')[0].metadata.annotations = { note: '\u001b[2Jgone' };
  const edited = written(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
  const { output } = await run(['diff', plain, edited]);
  expect(output).toContain('gone');
  expect(output).not.toContain('\u001b');
});

describe('with the cluster', () => {
  /** Stands in for kubectl on a cluster with these objects. An error is a kubectl that fails. */
  function cluster(items: Fixture[], answers: { readonly [words: string]: string | Error } = {}) {
    const withDefaults = (json: string) =>
      json.replaceAll('"enableServiceLinks"', '"dnsPolicy":"ClusterFirst","enableServiceLinks"');
    fakeKubectl(({ line, input }) => {
      const all = {
        ...answers,
        '^api-resources': 'statefulsets.apps\n',
        '^get statefulsets': withDefaults(JSON.stringify({ items })),
        '^get --ignore-not-found': '',
        '^get (pods|persistentvolumeclaims --output)': '',
        '^(apply|replace) --dry-run=server': withDefaults(input),
      };
      const [, answer] = Object.entries(all).find(([each]) => line.match(each)) ?? [];
      return answer ?? forbidden('get', 'anything else');
    });
  }

  test('the defaults of the API server are no change', async () => {
    cluster(readObjects(plain));
    expect(await run(['diff', plain])).toEqual({
      output: 'No change for any release in the input.\n',
      code: 0,
    });
  });

  test('the label of an ApplySet is no change', async () => {
    const withLabel = (object: Manifest) => {
      const labels = { ...object.metadata.labels, 'applyset.kubernetes.io/part-of': 'applyset-1' };
      return { ...object, metadata: { ...object.metadata, labels } };
    };
    cluster(readObjects(plain).map(withLabel));
    expect((await run(['diff', plain])).output).toMatch(/^No change/);
  });

  test('refuses a ConfigMap that is there with other files, even if no pod uses it', async () => {
    const edited = readObjects(substitute(plain));
    const leftover = ofKind(edited, 'ConfigMap')[0];
    const previous = readObjects(manifests('hz', 'namespace: shop\nredisConfig: { hz: 20 }'));
    for (const installed of [edited, [...previous, leftover], [leftover]]) {
      cluster(installed);
      expect(await run(['diff', plain])).toEqual(REFUSES_EDITED_FILES);
    }
    cluster(readObjects(plain));
    expect(await run(['diff', substitute(plain)])).toEqual(REFUSES_EDITED_FILES);
  });

  test('names a connected application that restarts, unless it cannot be read', async () => {
    const objects = readObjects(withApplication({}));
    const words = ['diff', withApplication({ members: 5 })];
    cluster(objects.slice(0, -1), {
      '^get --show-managed-fields --ig': JSON.stringify(objects.at(-1)),
    });
    expect((await run(words)).output).toMatch(/Clients: +Deployment shop-web/);
    cluster(objects.slice(0, -1), { '^get --show-managed-fields --ig': failed('Forbidden') });
    expect((await run(words)).output).toMatch(/Clients: +no connected workload/);
  });

  test('does not advise apply for a release that another tool manages', async () => {
    const managedFields = [{ manager: 'argocd-controller' }];
    cluster(
      readObjects(plain).map((item) => ({
        ...item,
        metadata: { ...item.metadata, managedFields },
      })),
    );
    const { output } = await run(['diff', manifests('tuned', 'namespace: shop\nlabels: { a: b }')]);
    expect(output).toContain('a GitOps sync is enough');
    expect(output).not.toContain('cdk8s-redis-ha apply');
  });

  const info = (mebibytes: number, loading = 0) =>
    `loading:${loading}\r\nrole:master\r\n` +
    `used_memory:${mebibytes * 2 ** 20}\r\nmem_not_counted_for_evict:0\r\n`;

  test.each([
    { name: 'the data fits', answer: info(50), verdict: 'sync is enough', code: 0 },
    {
      name: 'the data leaves too little room',
      answer: info(95),
      verdict: 'is not possible',
      code: 2,
    },
    { name: 'the member is loading', answer: info(50, 1), verdict: 'is not enough', code: 2 },
    {
      name: 'the member cannot be asked',
      answer: failed('Forbidden'),
      verdict: 'is not enough',
      code: 2,
    },
  ])(
    'a lower maxmemory is compared with the memory in use: $name',
    async ({ answer, verdict, code }) => {
      const smaller = manifests('smaller', 'namespace: shop\nmaxmemory: 100Mi');
      cluster(readObjects(plain), { '^exec redis-1 ': answer });
      expect(await run(['diff', smaller])).toEqual({
        output: expect.stringContaining(verdict),
        code,
      });
    },
  );

  test.each([
    ['keys: redis-password internal-password exporter-password proxy-password', 0],
    ['keys: redis-password internal-password exporter-password', 2],
  ])('a new Secret key is looked up (%s)', async (keys, code) => {
    const [before, after] = ['', 'proxy: {}'].map((text, index) =>
      manifests(`acl-${index}`, `auth: { acl: {} }\n${text}`),
    );
    cluster(readObjects(before), { '^get secret redis ': keys });
    expect((await run(['diff', after])).code).toBe(code);
  });

  test.each([
    ['name: cache\nnamespace: shop', 'cache is not installed in shop'],
    ['namespace: other', 'redis is not installed in other'],
  ])('a release that is not installed may be a renamed one: %j', async (text, message) => {
    const renamed = manifests('renamed', text);
    cluster([], { 'all-namespaces': JSON.stringify({ items: readObjects(plain).filter(isSet) }) });
    expect(await run(['diff', renamed])).toEqual({
      output: expect.stringContaining(message),
      code: 2,
    });
    expect((await run(['diff', renamed, '--allow-new'])).code).toBe(0);
  });

  test.each([
    [
      'argocd.argoproj.io/tracking-id',
      'a:apps/StatefulSet:shop/redis',
      'a:apps/StatefulSet:x/y',
      2,
    ],
    [
      'argocd.argoproj.io/tracking-id',
      'a:apps/StatefulSet:shop/redis',
      'b:apps/StatefulSet:x/y',
      0,
    ],
    ['kustomize.toolkit.fluxcd.io/name', 'a', 'a', 2],
    ['meta.helm.sh/release-name', 'a', 'a', 2],
    ['meta.helm.sh/release-name', 'a', 'b', 0],
    ['team', 'a', 'a', 0],
  ])('finds a release that the file has dropped (%s: %s, %s)', async (key, own, other, code) => {
    const marked = (file: string, value: string) =>
      readObjects(file).map((each) => ({
        ...each,
        metadata: { ...each.metadata, annotations: { ...each.metadata.annotations, [key]: value } },
      }));
    const kept = marked(plain, own);
    const second = marked(manifests('second', 'name: cache\nnamespace: shop'), other);
    const sets = JSON.stringify({ items: [...kept, ...second].filter(isSet) });
    for (const everywhere of [sets, forbidden('list', 'statefulsets')]) {
      cluster(kept, { 'all-namespaces': everywhere, '^get statefulsets(?!.*--selector)': sets });
      const result = await run(['diff', plain]);
      expect(result.code).toEqual(code);
      expect(result.output?.includes('release cache')).toEqual(code === 2);
    }
  });

  test("a chart's StatefulSet can't be taken over", async () => {
    cluster([{ kind: 'StatefulSet', metadata: { name: 'redis', namespace: 'shop' } }]);
    expect(await run(['diff', plain])).toEqual({
      stderr: expect.stringContaining('--names new'),
      code: 2,
    });
  });

  test("names what a chart's Service would keep", async () => {
    const metadata = { name: 'redis', namespace: 'shop' };
    cluster([{ kind: 'Service', metadata, spec: { type: 'NodePort' } }]);
    expect((await run(['diff', plain])).output).toMatch(/type:\s+NodePort/);
  });

  test("a cluster's first release is new, unless it finds PVCs", async () => {
    cluster([]);
    expect((await run(['diff', plain])).code).toBe(0);
    const [claim] = find(readObjects(plain), 'StatefulSet').spec.volumeClaimTemplates;
    const items = [
      {
        ...claim,
        metadata: { name: 'data-redis-0', labels: { 'cdk8s-redis-ha/release': 'redis' } },
      },
    ];
    cluster([], { '^get pods,': JSON.stringify({ items }) });
    expect((await run(['diff', plain])).code).toBe(2);
  });

  test('an unfinished rollout is named', async () => {
    const status = { currentRevision: 'a', updateRevision: 'b' };
    cluster(readObjects(plain).map((each) => ({ ...each, status }) as Fixture));
    expect((await run(['diff', plain])).output).toMatch(
      /^An update of redis in shop has not finished/m,
    );
  });

  test('an unfinished rollback is named, although both revisions are the same again', async () => {
    const status = { currentRevision: 'a', updateRevision: 'a', replicas: 3, updatedReplicas: 2 };
    const pod = (revision: string, ordinal: number) => ({
      kind: 'Pod',
      metadata: {
        name: `redis-${ordinal}`,
        labels: { 'cdk8s-redis-ha/release': 'redis', 'controller-revision-hash': revision },
      },
      spec: {},
      status: { phase: 'Pending' },
    });
    cluster(
      readObjects(plain).map((each) => ({ ...each, status }) as Fixture),
      {
        '^get pods,': JSON.stringify({ items: ['a', 'a', 'b'].map(pod) }),
        '^get controllerrevisions': '',
      },
    );
    expect((await run(['diff', plain])).output).toMatch(
      /^An update of redis in shop has not finished/m,
    );
  });

  describe('with unavailable members', () => {
    const RESTART = 'redisConfig: { hz: 20 }';
    const EMPTY_DIR = 'storage: { emptyDir: {} }';
    const render = (text: string) => manifests(`${files++}`, `namespace: shop\n${text}`);

    /** All members are ready, but only `available[n]` of StatefulSet n for long enough. */
    function diffWith(available: number[], edit: string, base = '', installed = base) {
      const objects = readObjects(render(installed));
      for (const [index, set] of objects.filter(isSet).entries())
        Object.assign(set, { status: { readyReplicas: 3, availableReplicas: available[index] } });
      cluster(objects, {
        '^get statefulsets(?!.*--selector)': JSON.stringify({ items: objects.filter(isSet) }),
        '^get (?!statefulsets|--ignore)': forbidden('list', 'pods'),
      });
      return run(['diff', render(`${base}\n${edit}`)]);
    }

    test.each([
      { available: [0], edit: RESTART, code: 2 },
      { available: [1], edit: RESTART, code: 2 },
      { available: [2], edit: RESTART, code: 0 },
      { available: [0], edit: 'verification: {}', code: 0 },
      { available: [1, 1, 1], edit: RESTART, base: 'kind: RedisCluster', code: 0 },
      { available: [2, 2, 0], edit: RESTART, base: 'kind: RedisCluster', code: 2 },
    ])(
      '$available available and $edit exit with $code',
      async ({ available, edit, base, code }) => {
        const result = await diffWith(available, edit, base);
        expect(result).toEqual({ code, output: expect.any(String) });
        expect(/^.* is enough/.test(result.output ?? '')).toBe(code === 0);
      },
    );

    test.each([
      { available: 0, edit: 'proxy: {}', warns: true },
      { available: 1, edit: 'proxy: {}', warns: false },
      { available: 0, edit: `members: 1\n${RESTART}`, warns: false },
    ])('one server must be available to grow: %j', async ({ available, edit, warns }) => {
      const { output } = await diffWith([available], edit, '', 'members: 1');
      expect(output?.includes('1.37')).toBe(warns);
    });

    test.each(['', EMPTY_DIR])('only data that is not durable is at risk (%j)', async (base) => {
      const { output } = await diffWith([0], RESTART, base);
      expect(output?.includes('emptyDir')).toBe(base === EMPTY_DIR);
      expect(output?.includes('no risk')).toBe(base !== EMPTY_DIR);
    });
  });

  test('the steps install a second release, also over the Service of a chart', async () => {
    const both = manifests('both', 'namespace: shop\n---\nname: cache\nnamespace: shop');
    const listApplies = async (...foreign: Fixture[]) => {
      cluster([...readObjects(plain), ...foreign], { '^get statefulsets.*=cache': '' });
      const { output = '' } = await run(['diff', both, '--allow-new']);
      expect(output).toContain('Secret cache');
      return output.match(/kubectl -n shop apply .*/g);
    };
    expect(await listApplies()).toEqual([`kubectl -n shop apply -f ${both}`]);
    expect(
      await listApplies({ kind: 'Service', metadata: { name: 'cache', namespace: 'shop' } }),
    ).toEqual([
      expect.stringMatching(/--server-side .*release=cache/),
      expect.stringMatching(/apply -l \S+release=cache/),
    ]);
  });

  test.each([true, false])('names a skipped object unless it is applied (%s)', async (exists) => {
    const metadata = { name: 'own', namespace: 'web' };
    const own = JSON.stringify({ apiVersion: 'v1', kind: 'ServiceAccount', metadata });
    const file = written(`${readFileSync(plain, 'utf8')}\n---\n${own}`);
    const installed = readObjects(manifests('five', 'namespace: shop\nmembers: 5'));
    cluster(installed, { '^get --show-managed-fields --ig': exists ? own : '' });
    expect((await run(['diff', file])).output?.includes('ServiceAccount own')).toBe(!exists);
  });

  test("a chart's object with the same name needs a server-side apply", async () => {
    cluster([{ kind: 'Service', metadata: { name: 'redis', namespace: 'shop' } }]);
    expect(await run(['diff', plain])).toMatchObject({
      output: expect.stringMatching(/Service redis in shop from another owner.*--server-side/s),
      code: 2,
    });
  });

  test('fails with 2 and the reasons of the API server', async () => {
    const reason = 'Service "redis" is invalid: spec.clusterIPs[0]: wrong';
    cluster([], { '^apply': failed(`for: "STDIN": error when patching "STDIN": ${reason}`) });
    expect(await run(['diff', plain])).toEqual({
      stderr: `cdk8s-redis-ha: Kubernetes refuses:\n  ${reason}\n`,
      code: 2,
    });
  });

  test("prints all of the API server's reasons for one object", async () => {
    const reasons = '* spec.a: Not found: "one"\n* spec.b: Not found: "two"';
    cluster([], { '^apply': failed(`The StatefulSet "redis" is invalid: \n${reasons}\n`) });
    expect((await run(['diff', plain])).stderr).toMatch(/"one".*"two"/s);
  });

  test('gives its own advice before a refusal of the API server', async () => {
    const recorded = readObjects(plain).map((object) => {
      const record = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(object) };
      return { ...object, metadata: { ...object.metadata, annotations: record } };
    });
    cluster(recorded, { '^apply': failed('Service "redis" is invalid: spec.ipFamilies[0]') });
    const next = manifests('ipv6', 'namespace: shop\nservices: { ipFamilies: [IPv6] }');
    expect((await run(['diff', next])).stderr).toMatch(/primary IP family.*spec.ipFamilies/s);
  });

  test("prints every webhook's whole reason, and not the patch before it", async () => {
    const reasons = [
      'admission webhook "a.example.com" denied the request: no\n\nneeds 500m\nuser: ann',
      'admission webhook "b.example.com" denied the request: Pod "b" is invalid: no\n\u001b[2J',
    ];
    const patch = 'error when applying patch:\n{"data":"hunter2"}\nto:\nfor: "STDIN"';
    const errors = reasons.map((reason) => `Error from server: ${patch}: ${reason}\n`);
    cluster([], { '^apply': failed(errors.join('')) });
    const { stderr, code } = await run(['diff', plain]);
    for (const line of reasons.join('\n').split('\n').slice(0, -1)) expect(stderr).toContain(line);
    expect(stderr).not.toContain('hunter2');
    expect(stderr).not.toContain('\u001b');
    expect(code).toBe(1);
  });

  test('names the operator of a missing CRD', async () => {
    cluster([], { '^get --show-managed-fields --ig': failed('no matches for kind "Certificate"') });
    const file = manifests('tls', 'tls: { certManager: { issuerRef: { name: ca } } }');
    expect(await run(['diff', file])).toEqual({
      stderr: expect.stringContaining('install cert-manager'),
      code: 1,
    });
  });

  test('fails with what kubectl says', async () => {
    cluster([], { '^api': failed('error: no context\n') });
    expect(await run(['diff', plain])).toEqual({
      stderr: 'cdk8s-redis-ha: kubectl: no context\n',
      code: 1,
    });
  });
});

test.each<[string, () => string[], RegExp]>([
  ['no file', () => [], /diff needs one or two files/],
  ['source code', () => ['main.ts'], /cdk8s synth/],
  ['an empty file', () => [written(''), plain], /is empty/],
  ['three files', () => [plain, plain, plain], /diff needs one or two files/],
  ['a file that is not YAML', () => [plain, written('kind: [Service')], /\d\.yaml:\d+:\d+: .*\n$/],
])('fails in one line with %s', async (_, files, message) => {
  expect(await run(['diff', ...files()])).toEqual({
    stderr: expect.stringMatching(message),
    code: 1,
  });
});

test('no value in any field gives a stack trace', async () => {
  const objects = readObjects(plain).map((object) => ({ ...object, data: undefined }));
  const items = JSON.stringify({ kind: 'List', items: objects });
  const before = written(items);
  const values = fc.constantFrom<unknown>(null, 1e12, 'constructor', [null], {}, { toString: 1 });
  await fc.assert(
    fc.property(fc.nat(items.split('":').length), values, async (position, value) => {
      let field = 0;
      const after = JSON.parse(items, (_, each) => (field++ === position ? value : each));
      await run(['diff', before, written(JSON.stringify(after))]);
    }),
    { numRuns: 40 },
  );
});
