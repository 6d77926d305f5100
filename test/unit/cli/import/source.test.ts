import { formatReport, needsDecision } from '../../../../cli/import';
import type { Tree } from '../../../../cli/import/tree';
import { refusal } from '../../../support';
import { bitnami, dangerousKeys, imported, importFiles, outcomes } from '../../../support/import';

const values = { replica: { replicaCount: 5 }, sentinel: { enabled: true, masterSet: 'shop' } };

const flux = (spec: Tree = {}, chart: Tree = {}) =>
  JSON.stringify({
    kind: 'HelmRelease',
    metadata: { name: 'cache', namespace: 'shop' },
    spec: {
      chart: {
        spec: { chart: 'redis', version: '18.4.0', sourceRef: { name: 'bitnami' }, ...chart },
      },
      ...spec,
    },
  });

const argo = (helm: Tree = {}, source: Tree = {}) =>
  JSON.stringify({
    kind: 'Application',
    metadata: { name: 'cache' },
    spec: {
      destination: { namespace: 'shop' },
      source: {
        repoURL: 'registry-1.docker.io/bitnamicharts',
        chart: 'redis',
        targetRevision: '18.4.0',
        helm,
        ...source,
      },
    },
  });

describe('a resource states its chart, names and values', () => {
  test.each([
    ['Flux', flux({ values })],
    ['Argo CD with an object', argo({ valuesObject: values })],
    ['Argo CD with a text', argo({ values: JSON.stringify(values) })],
  ])('%s', (_, text) => {
    expect(importFiles(text)).toMatchObject({
      origin: 'bitnami/redis 18.4.0 (Sentinel)',
      release: { name: 'cache-redis', namespace: 'shop', members: 5, masterName: 'shop' },
    });
  });

  test('Flux prefixes the release name with the target namespace', () => {
    expect(importFiles(flux({ targetNamespace: 'blog' })).release.name).toBe('blog-cache-redis');
  });

  test("Argo CD's parameters come after its values, and its object replaces its text", () => {
    const parameters = [
      { name: 'replica.replicaCount', value: '7' },
      { name: 'replica.podAnnotations.a\\.b/c', value: 'd' },
    ];
    const text = argo({ values: 'auth: { enabled: false }', valuesObject: values, parameters });
    const { release } = importFiles(text);
    expect(release).toMatchObject({ members: 7, pod: { memberAnnotations: { 'a.b/c': 'd' } } });
    expect(release).not.toHaveProperty('auth.none');
  });

  test('a values file may follow a resource', () => {
    expect(importFiles([flux({ values }), 'replica: { replicaCount: 7 }'])).toMatchObject({
      release: { name: 'cache-redis', members: 7 },
    });
  });

  const policy = JSON.stringify({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' });
  const forced = { name: 'auth.enabled', value: 'false', forceString: true };
  test.each([
    ['spec.valuesFrom', flux({ valuesFrom: [{ kind: 'ConfigMap' }] })],
    ['spec.postRenderers', flux({ postRenderers: [{ kustomize: {} }] })],
    ['spec.chart.spec.valuesFiles', flux({}, { valuesFiles: ['a.yaml'] })],
    ['NetworkPolicy', `${flux()}\n---\n${policy}`],
    ['helm.valueFiles', argo({ valueFiles: ['a.yaml'] })],
    ['helm.parameters', argo({ parameters: [{ name: 'tls.a[0]', value: 'a' }] })],
    ['plugin', argo({}, { plugin: { name: 'vault' } })],
    ['auth.enabled', argo({ parameters: [forced] })],
    ['redis', flux({ values: { redis: values } })],
  ])('%s is dangerous', (key, text) => {
    expect(dangerousKeys(importFiles(text))).toContain(key);
  });
});

describe('the chart', () => {
  test.each([
    ['bitnami/redis@20.1.0', 'bitnami/redis 20.1.0'],
    ['redis-20.1.0', 'bitnami/redis 20.1.0'],
    ['cloudpirates/redis-0.20.0', 'cloudpirates/redis 0.20.0'],
    ['redis-ha-4.27.6', 'redis-ha 4.27.6'],
    ['valkey-io/valkey@1.0.0-rc.1', 'valkey-io/valkey 1.0.0'],
  ])('--chart %s is %s', (chart, origin) => {
    expect(importFiles('{}', { chart }).origin).toContain(origin);
  });

  test.each([
    [undefined, /the values do not say their chart .*add --chart NAME@VERSION/],
    ['bitnami/mysql@9.0.0', /not a supported chart/],
    ['bitnami/redis', /version .* is missing or incomplete/],
    ['bitnami/redis@17.x', /version .* is missing or incomplete/],
    ['redis-0.20.0', /several charts .*bitnami\/redis@0.20.0, cloudpirates\/redis@0.20.0/],
    ['valkey-1.0.0', /several charts .*bitnami\/valkey@1.0.0, valkey-io\/valkey@1.0.0, cloud/],
  ])('--chart %s is refused', (chart, message) => {
    expect(refusal(() => importFiles(bitnami, { chart }))).toMatch(message);
  });

  test('a repository tells charts of one name apart, and --chart completes a resource', () => {
    const source = { repoURL: 'registry-1.docker.io/cloudpirates', targetRevision: '0.20.0' };
    expect(importFiles(argo({}, source)).origin).toContain('cloudpirates/redis');
    const mirrored = argo({}, { ...source, repoURL: 'charts.example.com' });
    expect(refusal(() => importFiles(mirrored))).toContain('several charts');
    expect(importFiles(mirrored, { chart: 'cloudpirates/redis' }).origin).toContain('0.20.0');
    expect(refusal(() => importFiles(flux({}, { version: '^18.4.0' })))).toContain('incomplete');
  });

  test.each<[string, string?]>([
    ['image: { repository: bitnami/redis-cluster }'],
    ['cluster: { nodes: 6, replicas: 1 }', 'bitnami/redis@12.0.0'],
    ['architecture: cluster', 'cloudpirates/redis@0.20.0'],
    [flux({}, { chart: 'valkey-cluster' })],
  ])('sharding is refused for other charts: %s %s', (text, chart = undefined) => {
    expect(refusal(() => importFiles(text, { chart }))).toContain('are for Redis Cluster');
  });
});

test.each(['null', '{}', '', '# none\n', 'USER-SUPPLIED VALUES:\n', flux(), argo()])(
  "no values mean the chart's defaults: %j",
  (text) => {
    const found = importFiles(text, { chart: 'bitnami/redis@18.4.0' });
    expect(found.release).toMatchObject({ proxy: {}, networkPolicy: { enabled: false } });
    expect(needsDecision(found)).toBe(false);
  },
);

describe('a subchart', () => {
  const umbrella = `global: { storageClass: fast, redis: { host: a, sentinel: { enabled: true } } }
web: { replicas: 2 }
redis:
  ${bitnami}`;

  test('needs --at', () => {
    expect(refusal(() => imported(umbrella))).toContain('add --at redis');
    const resource = flux({ values: { redis: values } }, { chart: 'shop' });
    expect(refusal(() => imported(resource))).toContain('add --at redis');
    expect(refusal(() => imported(umbrella, { at: 'cache' }))).toContain('no such section');
  });

  test('gets the global values and new names, and the report has no key of the parent', () => {
    const found = imported(umbrella, { at: 'redis' });
    expect(found.release).toMatchObject({
      name: 'redis-ha',
      storage: { persistentVolumeClaim: { storageClassName: 'fast' } },
    });
    expect(outcomes(found, 'global')).toEqual(['harmless']);
    expect(needsDecision(found)).toBe(false);
    expect(formatReport(found, { isVerbose: true })).not.toMatch(
      /web|helm uninstall|enabled is false/,
    );
    expect(found.steps.join()).toMatch(/parent chart's own values.*Do not uninstall the parent/);
  });

  test('may be nested under an alias, and is mentioned if it is disabled', () => {
    const options = { at: 'platform.cache', keepNames: true };
    const found = imported('platform: { cache: { enabled: false } }', options);
    expect(found.release.name).toBe('cache');
    expect(formatReport(found)).toContain('platform.cache.enabled is false');
  });

  test("does not get the umbrella chart's version", () => {
    const text = flux({ values: { redis: values } }, { chart: 'shop' });
    expect(refusal(() => importFiles(text, { at: 'redis', chart: 'bitnami/redis' }))).toContain(
      'incomplete',
    );
  });
});

test('a later file overrides an earlier one, and null turns a feature off, as in Helm', () => {
  const { release } = imported([
    `${bitnami}auth: { enabled: true }\nreplica: { replicaCount: 5, persistence: { size: 20Gi } }`,
    'auth: { enabled: null }\nreplica: { replicaCount: 7 }',
  ]);
  expect(release).toMatchObject({
    members: 7,
    storage: { persistentVolumeClaim: { size: '20Gi' } },
  });
  expect(release.auth).toEqual({ none: {} });
});

test('values may have anchors, merged keys, Windows line ends and a byte order mark', () => {
  const text = `\ufeff${bitnami}master: &role { replicaCount: 5 }\nreplica: { <<: *role }\n`;
  expect(imported(text.replaceAll('\n', '\r\n')).release.members).toBe(5);
});

const UNREADABLE = /^values: the file has 0 Helm releases .*; use --helm RELEASE/;
test.each<[string, string, RegExp]>([
  ['no YAML', 'a: b: c', /^0.yaml:1:\d+: /],
  ['a template', 'replicas: {{ .Values.replicas }}', /^0.yaml:1:\d+: .*has no templates/],
  ['a list', '- redis', /^0.yaml:1:1: values must be a map/],
  ['a key that occurs twice', 'replica: {}\nreplica: {}', /^0.yaml:2:1: /],
  ['10 MB', `a: ${'b'.repeat(10_000_000)}`, /^0.yaml:1:1: .*limit of 1000000 characters/],
  ['broken values in a text', argo({ values: 'auth: a: b' }), /^helm.values:1:/],
  ['two releases', `${flux()}\n---\n${argo()}`, /^values: the file has 2 Helm releases/],
  ['a helmfile', 'releases: [{ chart: bitnami/redis }]', UNREADABLE],
  ['a kustomization', 'helmCharts: [{ name: redis }]', UNREADABLE],
  ['a HelmChart of k3s', 'kind: HelmChart\nspec: { chart: redis }', UNREADABLE],
  ["an operator's resource", 'apiVersion: example.com/v1\nkind: RedisFailover', UNREADABLE],
])('fails for %s', (_, text, message) => {
  expect(refusal(() => imported(text))).toMatch(message);
});
