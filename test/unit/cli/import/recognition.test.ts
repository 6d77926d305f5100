import { reportOf } from '../../../../cli/import';
import { refusal } from '../../../support';
import { bitnami, imported, outcomesOf } from './support';

describe('the values of a chart are found', () => {
  const values = 'replica: { replicaCount: 5 }\nsentinel: { enabled: true, masterSet: shop }';
  const inside = (indent: number) => values.replaceAll(/^/gm, ' '.repeat(indent));

  test.each<[string, string, string | undefined, string | undefined]>([
    ['in a file of their own', values, 'redis', undefined],
    [
      'in an umbrella chart, also by an alias',
      `cache:\n${inside(2)}\nweb: { replicas: 2 }`,
      'cache',
      undefined,
    ],
    ['two levels deep', `platform:\n  cache:\n${inside(4)}`, 'cache', undefined],
    [
      'in a HelmRelease of Flux',
      `kind: HelmRelease\nmetadata: { name: redis-shop, namespace: shop }\nspec:\n  values:\n${inside(4)}`,
      'redis-shop',
      'shop',
    ],
    [
      'in a text of an Application of Argo CD',
      `kind: Application\nmetadata: { name: cache }\nspec:\n  destination: { namespace: shop }\n  source:\n    helm:\n      values: |\n${inside(8)}`,
      'cache-redis',
      'shop',
    ],
    [
      'in an object of an ApplicationSet',
      `kind: ApplicationSet\nspec:\n  template:\n    spec:\n      sources:\n        - helm:\n            releaseName: redis\n            valuesObject:\n${inside(14)}`,
      'redis',
      undefined,
    ],
    [
      'in a HelmChart of k3s',
      `kind: HelmChart\nmetadata: { name: redis }\nspec:\n  valuesContent: |\n${inside(4)}`,
      'redis',
      undefined,
    ],
    [
      'in helmCharts of kustomize',
      `helmCharts:\n  - name: redis\n    releaseName: redis\n    valuesInline:\n${inside(6)}`,
      'redis',
      undefined,
    ],
    [
      'in releases of helmfile, beside others',
      `releases:\n  - name: web\n    chart: shop/web\n    values: [{ replicas: 2 }]\n  - name: cache\n    chart: bitnami/redis\n    values:\n      -\n${inside(8)}`,
      'cache-redis',
      undefined,
    ],
  ])('%s', (_, text, name, namespace) => {
    expect(imported(text).release).toMatchObject({
      name,
      members: 5,
      masterName: 'shop',
      ...(namespace ? { namespace } : {}),
    });
  });

  test('in parameters of Argo CD, which come after the values', () => {
    const parameters =
      '[{ name: replica.replicaCount, value: "5" }, { name: replica.podAnnotations.a\\.b/c, value: d }]';
    const text = `kind: Application\nspec:\n  source:\n    helm:\n      parameters: ${parameters}\n      values: |\n${inside(8).replace('5', '3')}`;
    expect(imported(text).release).toMatchObject({
      members: 5,
      pod: { annotations: { 'a.b/c': 'd' } },
    });
  });

  test('in several files, of which a later one counts, and null brings the default of the chart back', () => {
    const { release } = imported([
      `${bitnami}replica: { replicaCount: 5, persistence: { size: 20Gi } }`,
      'replica: { replicaCount: 7 }',
    ]);
    expect(release).toMatchObject({
      members: 7,
      storage: { persistentVolumeClaim: { size: '20Gi' } },
    });
    expect(
      imported([`${bitnami}auth: { enabled: false }`, 'auth: { enabled: null }']).release.auth,
    ).toBeUndefined();
  });

  test('in the section that is called like the chart, beside those of other charts', () => {
    const text = `global: { redis: { password: { enabled: true } } }
redis: { install: true, master: { persistence: { size: 20Gi } } }
postgresql: { auth: { existingSecret: a }, primary: { persistence: { size: 9Gi } } }`;
    expect(imported(text).release.storage).toEqual({ persistentVolumeClaim: { size: '20Gi' } });
  });

  test('with the global values of an umbrella chart, which are for all charts in it', () => {
    const found = imported(
      `global: { storageClass: fast, domain: example.com }\nredis:\n  ${bitnami}`,
    );
    expect(found.release).toMatchObject({
      storage: { persistentVolumeClaim: { storageClassName: 'fast' } },
    });
    expect([outcomesOf(found, 'global.storageClass'), outcomesOf(found, 'global.domain')]).toEqual([
      ['taken over'],
      ['not a value'],
    ]);
  });

  test('beside others that the import does not see, which the report says', () => {
    const found = imported(
      `kind: HelmRelease\nspec: { valuesFrom: [{ kind: ConfigMap, name: shop }], values: { ${bitnami.trim()} } }`,
    );
    expect([outcomesOf(found, 'spec.valuesFrom'), outcomesOf(found, 'kind')]).toEqual([
      ['dangerous'],
      ['not a value'],
    ]);
  });

  test('with anchors, merged keys, line ends of Windows and a byte order mark', () => {
    const text = `\ufeff${bitnami}master: &role { persistence: { size: 20Gi } }\nreplica: { <<: *role, replicaCount: 5 }\n`;
    const { release } = imported(text.replaceAll('\n', '\r\n'));
    expect(release).toMatchObject({
      members: 5,
      storage: { persistentVolumeClaim: { size: '20Gi' } },
    });
  });
});

test.each<[string, string | readonly string[], RegExp]>([
  [
    'keys that fit several charts',
    'valkey: { persistence: { enabled: true, size: 8Gi } }',
    /^chart: these values match several charts .*--chart /,
  ],
  [
    'values of another chart',
    'ingress: { hostname: shop.example.com }\nposts: 3',
    /^chart: no key in these values belongs to a supported chart/,
  ],
  [
    'values of PostgreSQL',
    'architecture: replication\nauth: { existingSecret: a }\nprimary: { persistence: { size: 8Gi } }\nmetrics: { enabled: true }',
    /^chart: no key in these values belongs to a supported chart/,
  ],
  [
    'values of Redis Cluster',
    'cluster: { nodes: 6, replicas: 1 }\nredis: { useAOFPersistence: "yes" }\npersistence: { size: 8Gi }',
    /^chart: no key in these values belongs to a supported chart/,
  ],
  [
    'a HelmRelease of another chart',
    'kind: HelmRelease\nspec: { chart: { spec: { chart: redis-cluster } }, values: { sentinel: { enabled: true }, replica: { a: 1 } } }',
    /^chart: the values are for another chart \(got "redis-cluster"/,
  ],
  [
    'a HelmRelease whose values are elsewhere',
    'kind: HelmRelease\nspec: { chart: { spec: { chart: redis } }, valuesFrom: [{ kind: ConfigMap, name: a }] }',
    /^values: the file has no chart values .*; pass the file that you give to helm --values$/,
  ],
  ['no YAML', 'a: b: c', /^0.yaml:1:\d+: /],
  ['tabs', 'replica:\n\treplicaCount: 3', /^0.yaml:2:1: Tabs are not allowed/],
  [
    'a template',
    'replicas: {{ .Values.replicas }}',
    /^0.yaml:1:\d+: .*a values file has no templates/,
  ],
  ['an empty file', '# nothing\n', /^0.yaml:1:1: the file has no values$/],
  ['a list', '- redis', /^0.yaml:1:1: values must be a map/],
  ['a key that occurs twice', 'replica: {}\nreplica: {}', /^0.yaml:2:1: /],
  ['10 MB', `a: ${'b'.repeat(10_000_000)}`, /^0.yaml:1:1: a values file is limited to/],
  [
    'two releases in a file',
    'releases: [{ name: one, chart: bitnami/redis, values: [{ a: 1 }] }, { name: other, chart: bitnami/redis, values: [{ a: 1 }] }]',
    /^values: the file has several releases \(got \["one", "other"\]/,
  ],
  [
    'two releases in an umbrella chart',
    `cache:\n  ${bitnami}queue:\n  ${bitnami}`,
    /^values: the file has the values of several releases \(got \["cache", "queue"\]/,
  ],
  [
    'a file without values',
    'apiVersion: v1\nkind: ConfigMap',
    /^values: the file has no chart values/,
  ],
])('fails for %s', (_, text, message) => {
  expect(refusal(() => imported(text))).toMatch(message);
});

test("values that fit several charts are taken for Bitnami's, and the report says so", () => {
  const { chart, steps } = imported('architecture: replication\nsentinel: { enabled: true }');
  expect(chart.name).toBe('bitnami/redis');
  expect(steps[0]).toMatch(/cloudpirates\/redis.*--chart/);
});

test('fails for a chart that the import does not know', () => {
  expect(refusal(() => imported(bitnami, { chart: 'bitnami/mysql' }))).toMatch(
    /^chart: this chart is not supported \(got "bitnami\/mysql", /,
  );
});

describe('the chart and its version range', () => {
  test.each<[string, string, string]>([
    ['image: { tag: 7.0.9-debian-11-r1 }', 'bitnami/redis', '14 to 18'],
    ['global: { security: { allowInsecureImages: true } }', 'bitnami/redis', '19 or newer'],
    [
      'slave: { persistence: { size: 20Gi } }\ncluster: { slaveCount: 3 }',
      'bitnami/redis',
      'older than 14',
    ],
  ])('%s', (text, chart, range) => {
    const found = imported(bitnami + text);
    expect([found.chart.name, found.range.name]).toEqual([chart, range]);
  });

  test('the version of the chart tells the version range before the keys do, but not that of an umbrella chart', () => {
    const release = (chart: string, values: string) =>
      imported(
        `kind: HelmRelease\nspec:\n  chart: { spec: { chart: ${chart}, version: 18.4.0 } }\n  values: ${values}`,
      ).range.name;
    expect(release('redis', '{ sentinel: { masterSet: shop } }')).toBe('14 to 18');
    expect(release('shop', '{ redis: { sentinel: { masterSet: shop } } }')).toBe('19 or newer');
  });

  test('without Sentinel, the chart has a master with keys and a Service of its own', () => {
    const found = imported(
      'master: { persistence: { size: 20Gi } }\nreplica: { replicaCount: 4, persistence: { size: 10Gi } }',
      {
        chart: 'bitnami/redis',
      },
    );
    expect(found.range.name).toBe('19 or newer, without Sentinel');
    expect(found.release).toMatchObject({
      members: 5,
      proxy: {},
      storage: { persistentVolumeClaim: { size: '20Gi' } },
    });
    expect(found.release).not.toHaveProperty('failover');
    expect(outcomesOf(found, 'replica.persistence.size')).toEqual(['not possible']);
    expect(reportOf(found)).toContain('redis-replicas-N -> redis-N');
  });

  test.each([
    'configuration: "appendonly no\\nmaxmemory-policy allkeys-lru"',
    'extraFlags: [--appendonly no, --maxmemory-policy allkeys-lru]',
  ])("without Sentinel, the replicas' %s does not decide what the master keeps", (setting) => {
    const found = imported(
      `master: { configuration: maxmemory-policy volatile-ttl }\nreplica: { ${setting} }`,
      { chart: 'bitnami/redis' },
    );
    expect(found.release.maxmemoryPolicy).toBe('volatile-ttl');
    expect(found.release).not.toHaveProperty('redisConfig.appendonly');
    expect(outcomesOf(found, `replica.${setting.split(':')[0]}`)).toContain('not possible');
  });

  test('a placeholder does not turn persistence off', () => {
    const { release } = imported('persistentVolume: { enabled: $PERSIST }', { chart: 'redis-ha' });
    expect(release).toHaveProperty('storage.persistentVolumeClaim');
  });

  test.each<[string, string]>([
    ['tolerations: [a]', 'it reads tolerations under replica'],
    [
      'redis: { replica: { replicaCount: 3 } }',
      'it reads replica at the top level, not under redis',
    ],
    ['replica: { persistance: { size: 8Gi } }', 'the closest key is replica.persistence'],
    ['auth: none', 'it expects a section here, not a value'],
  ])('a key that the chart does not have leads to the one that was meant: %s', (text, hint) => {
    expect(reportOf(imported(bitnami + text))).toContain(`the chart has no such key; ${hint}`);
  });

  test('--chart decides where the keys do not', () => {
    const text = 'sentinel: { enabled: true }\nreplica: { replicaCount: 3 }';
    expect(imported(text, { chart: 'bitnami/valkey' }).release).toMatchObject({
      engine: { valkey: expect.any(String) },
      masterName: 'myprimary',
    });
    expect(imported(text, { chart: 'bitnami/redis' }).release).toMatchObject({
      masterName: 'mymaster',
    });
  });

  test('keys of another version range have no effect, and the report says so', () => {
    const found = imported(
      `${bitnami}configmap: maxmemory 300000000\nauth: { enabled: true }\nreplica: { replicaCount: 3 }`,
    );
    expect(outcomesOf(found, 'configmap')).toEqual(['without effect']);
    expect(reportOf(found)).toContain('only chart versions older than 14 read this key');
  });
});
