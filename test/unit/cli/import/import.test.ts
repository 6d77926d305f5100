import { releaseFile, reportOf } from '../../../../cli/import';
import { readReleases } from '../../../../cli/release/file';
import { bitnami, imported, outcomesOf } from './support';

describe('what the values leave to the chart stays as the chart does', () => {
  test('bitnami/redis: the group, the time to a failover, the memory of the preset, an append-only file', () => {
    const { release } = imported('sentinel: { enabled: true }\nreplica: { replicaCount: 3 }', {
      chart: 'bitnami/redis',
    });
    expect(release).toMatchObject({
      masterName: 'mymaster',
      failover: { downAfter: '60s' },
      resources: { redis: { memoryLimit: '192Mi' } },
      redisConfig: { 'rename-command FLUSHALL': '""' },
      metrics: { enabled: false },
    });
    expect(release.redisConfig).not.toHaveProperty('appendonly');
  });

  test('redis-ha: no password, snapshots', () => {
    const { release } = imported('persistentVolume: { size: 20Gi }\nhardAntiAffinity: true');
    expect(release).toMatchObject({
      auth: { none: {} },
      redisConfig: { appendonly: false, save: '900 1' },
      masterName: 'mymaster',
    });
  });

  test('a redis.conf of the user replaces that of the chart, and with it the append-only file', () => {
    const { release } = imported(`${bitnami}commonConfiguration: maxclients 20000`);
    expect(release.redisConfig).toMatchObject({
      maxclients: 20000,
      appendonly: false,
      save: '3600 1 300 100 60 10000',
    });
  });

  test('a preset counts only without resources', () => {
    const own = imported(
      `${bitnami}replica: { resourcesPreset: small, resources: { requests: { cpu: 1 } } }`,
    );
    expect(own.release.resources).toEqual({ redis: { cpuRequest: '1' } });
    expect(outcomesOf(own, 'replica.resourcesPreset')).toEqual(['without effect']);
  });
});

test.each<[string, string, string, string, string]>([
  [
    'a source of data that is off',
    'redis-ha',
    'restore: { timeout: 600, s3: { source: false } }',
    'restore.s3.source',
    'default',
  ],
  [
    'a label of an exporter that is off',
    'bitnami/redis',
    'metrics: { podLabels: { a: b } }',
    'metrics.podLabels.a',
    'without effect',
  ],
  ['a port of TLS that is off', 'cloudpirates/redis', 'tls: { port: 6380 }', 'tls.port', 'default'],
  [
    'a mode that is a text',
    'cloudpirates/redis',
    'persistence: { accessMode: ReadWriteOnce }',
    'persistence.accessMode',
    'default',
  ],
  [
    'the policy that a Service has anyway',
    'bitnami/redis',
    'sentinel: { service: { externalTrafficPolicy: Cluster } }',
    'sentinel.service.externalTrafficPolicy',
    'default',
  ],
])(
  'defaults that a user copied from the chart change nothing: %s',
  (_, chart, text, key, outcome) => {
    const on = chart === 'redis-ha' ? 'replicas: 3' : 'sentinel: { enabled: true }';
    const found = imported([text, on], { chart });
    expect(outcomesOf(found, key)).toEqual([outcome]);
    expect(found.release).toEqual(imported(on, { chart }).release);
  },
);

describe('a value that the release refuses becomes the nearest that works', () => {
  test.each<[string, string, object]>([
    ['two pods', 'replica: { replicaCount: 2 }', { name: 'redis' }],
    ['six pods', 'replica: { replicaCount: 6 }', { members: 5 }],
    ['a number in quotes', 'replica: { replicaCount: "5" }', { members: 5 }],
    ['a long failover timeout', 'sentinel: { failoverTimeout: 900000 }', { name: 'redis' }],
    ['a quorum of one', 'sentinel: { quorum: 1 }', { name: 'redis' }],
    [
      'a failover after 1.5 s',
      'sentinel: { downAfterMilliseconds: 1500 }',
      { failover: { downAfter: '4s' } },
    ],
    [
      'maxmemory without room for copies',
      'commonConfiguration: maxmemory 400mb\nreplica: { resources: { limits: { memory: 512Mi } } }',
      { maxmemory: '400Mi', resources: { redis: { memoryLimit: '782Mi' } } },
    ],
    [
      'a small volume',
      'replica: { persistence: { size: 1Gi }, resources: { limits: { memory: 1Gi } } }',
      { storage: { persistentVolumeClaim: { size: '4Gi' } } },
    ],
    [
      'a request above the limit',
      'replica: { resources: { requests: { memory: 2Gi }, limits: { memory: 1Gi } } }',
      { resources: { redis: { memoryLimit: '2Gi' } } },
    ],
    [
      'a tag of a foreign image',
      'image: { tag: 7.2.16-debian-12-r9 }',
      { engine: { redis: '7.2.16' } },
    ],
    [
      'a server that is too old',
      'image: { tag: 6.2.7-debian-11-r11 }',
      { engine: { redis: '7.2' } },
    ],
    [
      'a maxmemory in quotes',
      'commonConfiguration: maxmemory "400mb"\nreplica: { resources: { limits: { memory: 1Gi } } }',
      { maxmemory: '400Mi', resources: { redis: { memoryLimit: '1Gi' } } },
    ],
    [
      'a policy in quotes',
      'commonConfiguration: maxmemory-policy "allkeys-lru"',
      { maxmemoryPolicy: 'allkeys-lru' },
    ],
    [
      'a comment after a directive',
      'commonConfiguration: "hz 15  # fast"',
      { redisConfig: { hz: 15 } },
    ],
    [
      'save three times',
      'commonConfiguration: "appendonly no\\nsave 900 1\\nsave 300 10\\nsave 60 10000"',
      { redisConfig: { save: '900 1 300 10 60 10000' } },
    ],
    [
      'flags in all forms',
      'replica: { extraFlags: [--maxmemory-policy allkeys-lru, --hz, "20"] }',
      { maxmemoryPolicy: 'allkeys-lru', redisConfig: { hz: 20 } },
    ],
    ['a name that no Service can have', 'fullnameOverride: Shop_Cache', { name: 'shop-cache' }],
    [
      'the empty storage class',
      'replica: { persistence: { storageClass: "-" } }',
      { storage: { persistentVolumeClaim: { storageClassName: '' } } },
    ],
  ])('%s', (_, text, expected) => {
    const found = imported(
      `sentinel: { enabled: true }\n${text}`.replace(
        /enabled: true }\nsentinel: {/,
        'enabled: true,',
      ),
      {
        chart: 'bitnami/redis',
      },
    );
    expect(found.release).toMatchObject(expected);
    expect(() => readReleases(releaseFile(found), 'release.yaml')).not.toThrow();
  });

  test('a label of the release itself goes, and the others stay', () => {
    const found = imported(
      `${bitnami}commonLabels: { app.kubernetes.io/instance: shop, team: shop }`,
    );
    expect(found.release.labels).toEqual({ team: 'shop' });
    expect(outcomesOf(found, 'commonLabels.app.kubernetes.io/instance')).toEqual(['not possible']);
    expect(outcomesOf(found, 'commonLabels.team')).toEqual(['taken over']);
  });

  test('shell in flags is reported, not written', () => {
    const found = imported(
      `${bitnami}replica: { extraFlags: ["--maxmemory $((MEMORY * 3 / 4))"] }`,
    );
    expect(found.release).not.toHaveProperty('maxmemory');
    expect(outcomesOf(found, 'replica.extraFlags')).toEqual(['dangerous']);
  });

  test('the rule against pods of the chart becomes the rule of the release', () => {
    const term =
      '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: other } } }';
    const affinity = `{ nodeAffinity: { a: 1 }, podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } }`;
    expect(imported(`${bitnami}replica: { affinity: ${affinity} }`).release).not.toHaveProperty(
      'placement.affinity.podAntiAffinity',
    );
  });
});

test.each<[string, string, object | undefined, string]>([
  [
    'a Secret of the user',
    '{ enabled: true, autoGenerated: false, existingSecret: shop-tls }',
    { secret: 'shop-tls' },
    'default',
  ],
  [
    'the certificate of the chart',
    '{ enabled: true, autoGenerated: true }',
    { secret: 'redis-crt' },
    'changed',
  ],
  [
    'no certificate',
    '{ enabled: false, autoGenerated: true, existingSecret: shop-tls }',
    undefined,
    'without effect',
  ],
])('TLS has %s', (_, tls, secret, outcome) => {
  const found = imported(`${bitnami}tls: ${tls}`);
  expect(found.release.tls).toEqual(
    secret && { fromSecret: { ...secret, clientAuthentication: 'REQUIRED' } },
  );
  expect(outcomesOf(found, 'tls.autoGenerated')).toEqual([outcome]);
});

describe('metrics', () => {
  const metrics = (text: string, options = {}) =>
    imported(`${bitnami}metrics:\n  enabled: true\n  ${text}`, { namespace: 'shop', ...options });

  test('the ServiceMonitor and the alerts are where they were, with their labels', () => {
    const found =
      metrics(`serviceMonitor: { enabled: true, namespace: monitoring, honorLabels: true, relabelings: [{ targetLabel: a }] }
  prometheusRule: { enabled: true, additionalLabels: { release: prometheus }, rules: [{ alert: Down }] }`);
    expect(found.release.metrics).toEqual({
      serviceMonitor: {
        namespace: 'monitoring',
        honorLabels: true,
        relabelings: [{ targetLabel: 'a' }],
      },
      alerts: { labels: { release: 'prometheus' } },
    });
    expect(outcomesOf(found, 'metrics.prometheusRule.rules')).toEqual(['not possible']);
  });

  test('an invalid namespace is refused', () => {
    expect(() => metrics('', { namespace: 'My Shop' })).toThrow(/^namespace: .*My Shop/);
  });

  test('without a namespace there are no alerts, and the report says how to get them', () => {
    const found = metrics('prometheusRule: { enabled: true }', { namespace: undefined });
    expect(found.release.metrics).toBeUndefined();
    expect(reportOf(found)).toContain('import again with --namespace');
  });

  test('the options of the exporter are taken over, but for those of the release and passwords', () => {
    const found = metrics(
      'extraArgs: { redis.addr: shop, include-system-metrics: true, basic-auth-password: correct-horse }',
    );
    expect(found.release.metrics).toEqual({ args: ['--include-system-metrics=true'] });
    expect(outcomesOf(found, 'metrics.extraArgs.redis.addr')).toEqual(['not needed']);
    expect(outcomesOf(found, 'metrics.extraArgs.basic-auth-password')).toEqual(['dangerous']);
    expect(metrics('extraArgs: [--check-keys, "db0=a"]').release.metrics).toEqual({
      args: ['--check-keys=db0=a'],
    });
  });

  test('volumes of all containers are those of the pod', () => {
    const volume = (name: string) => `[{ name: ${name}, emptyDir: {} }]`;
    const found = metrics(
      `extraVolumes: ${volume('script')}\nreplica: { extraVolumes: ${volume('other')} }`,
    );
    expect((found.release.pod as { volumes: unknown }).volumes).toEqual([
      { name: 'other', emptyDir: {} },
      { name: 'script', emptyDir: {} },
    ]);
  });
});

describe('passwords', () => {
  const secrets = ['correct-horse', 'battery-staple', 'tr0ub4dor'];
  const text = `${bitnami}global: { redis: { password: correct-horse } }
auth: { password: battery-staple }
commonConfiguration: |
  appendonly yes
  requirepass tr0ub4dor
  masterauth tr0ub4dor
replica:
  extraFlags: [--requirepass tr0ub4dor]
  extraEnvVars: [{ name: BACKUP_PASSWORD, value: correct-horse }]
sentinel_password: battery-staple
`;

  test('do not leave the file, and the report has the command that makes the Secret', () => {
    const found = imported(text);
    const texts = releaseFile(found) + reportOf(found) + JSON.stringify(found);
    for (const secret of secrets) expect(texts).not.toContain(secret);
    expect(reportOf(found)).toMatch(
      /"\$password" \| kubectl create secret generic redis --from-file=redis-password=/,
    );
  });

  test('of users with rights have a key each', () => {
    const users =
      '[{ username: shop, password: correct-horse, commands: +@read, keys: "~order:*", channels: "&*" }]';
    const found = imported(`${bitnami}auth: { acl: { enabled: true, users: ${users} } }`);
    expect(found.release.auth).toEqual({
      acl: {
        users: [
          { name: 'shop', access: { commands: ['+@read'] }, keys: ['order:*'], channels: ['*'] },
        ],
      },
    });
    expect(reportOf(found)).toContain('add shop-password\n');
    expect(reportOf(found)).not.toContain('correct-horse');
  });

  test('an existing Secret keeps its name and its key', () => {
    const { release, steps } = imported(
      `${bitnami}auth: { existingSecret: shop-redis, existingSecretPasswordKey: password }`,
    );
    expect(release.auth).toEqual({ fromSecret: { secret: 'shop-redis', key: 'password' } });
    expect(steps.join()).not.toContain('kubectl create secret');
  });
});

describe('names', () => {
  const text =
    'kind: HelmRelease\nmetadata: { name: shop }\nspec: { values: { sentinel: { masterSet: group } } }';

  test('keep: those of the chart', () => {
    const found = imported(text);
    expect(found.release).toMatchObject({ name: 'shop-redis', masterName: 'group' });
    expect(reportOf(found)).toContain('shop-redis-node-N -> shop-redis-N');
  });

  test('new: those of the library, beside the chart in one namespace', () => {
    const found = imported(text, { keepNames: false });
    expect(found.release.name).toBe('shop-redis-ha');
    expect(found.release).not.toHaveProperty('masterName');
    expect(reportOf(found)).toMatch(
      /kubectl get secret shop-redis .*create secret generic shop-redis-ha /,
    );
  });

  test('the Services for clients without Sentinel are those of the proxy', () => {
    expect(
      imported(
        `${bitnami}sentinel: { masterSet: shop, masterService: { enabled: true } }`.replace(
          bitnami,
          '',
        ),
      ).release.proxy,
    ).toEqual({});
    const haproxy = imported(
      'haproxy: { enabled: true, readOnly: { enabled: true } }\nhardAntiAffinity: true',
    );
    expect(haproxy.release.proxy).toEqual({});
    expect(reportOf(haproxy)).toContain('redis-ha-haproxy -> redis-ha-master');
  });
});

test('the modules of the official image are taken over, and others are dangerous', () => {
  const load = (...files: string[]) =>
    `${bitnami}commonConfiguration: "${files.map((file) => `loadmodule /modules/${file}.so`).join('\\n')}"`;
  const official = imported(load('rejson', 'redisearch'));
  expect(official.release.modules).toEqual(['JSON', 'SEARCH']);
  expect(readReleases(releaseFile(official), 'release.yaml')).toHaveLength(1);
  expect(outcomesOf(imported(load('graph')), 'commonConfiguration')).toContain('dangerous');
});

test('a dangerous key is accepted by its name', () => {
  const text = `${bitnami}replica: { persistence: { existingClaim: shop } }`;
  const key = 'replica.persistence.existingClaim';
  expect(outcomesOf(imported(text), key)).toEqual(['dangerous']);
  expect(outcomesOf(imported(text, { accepted: [key] }), key)).toEqual(['accepted']);
  expect(reportOf(imported(text))).toContain('--accept KEY');
});

test.each([true, false])('keepNames %s decides about the warning of shared names', (keepNames) => {
  const { steps } = imported(bitnami, { keepNames });
  expect(steps.some((step) => step.includes("the chart's Services"))).toBe(keepNames);
});

test.each([
  'replica: { persistence: { enabled: false } }',
  'master: { persistence: { existingClaim: shop } }',
])('assuming Sentinel is dangerous with %s', (text) => {
  const outcomes = (sentinel: string) =>
    outcomesOf(imported(sentinel + text, { chart: 'bitnami/redis' }), 'sentinel.enabled');
  expect(outcomes('sentinel: { quorum: 2 }\n')).toEqual(['dangerous']);
  expect(outcomes(bitnami)).toEqual(['default']);
  expect(outcomes('')).toEqual([]);
});

test("redis-ha's customConfig replaces config, and with it the eviction policy", () => {
  const text = 'redis: { customConfig: maxmemory 100mb, config: { hz: 20 } }';
  const found = imported(text, { chart: 'redis-ha' });
  expect(found.release).toHaveProperty('maxmemory', '100Mi');
  expect(found.release).not.toHaveProperty('maxmemoryPolicy');
  expect(outcomesOf(found, 'redis.config.hz')).toEqual(['without effect']);
});
