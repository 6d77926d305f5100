import { formatReport, needsDecision } from '../../../../cli/import';
import { bitnami, dangerousKeys, imported, outcomes } from '../../../support/import';

describe('the defaults that clients and data depend on stay', () => {
  test('bitnami/redis: master name, disabled commands, append-only file', () => {
    const { release } = imported('sentinel: { enabled: true }\nreplica: { replicaCount: 3 }', {
      chart: 'bitnami/redis',
    });
    expect(release).toMatchObject({
      masterName: 'mymaster',
      redisConfig: { 'rename-command FLUSHALL': '""' },
      metrics: { enabled: false },
    });
    expect(release.redisConfig).not.toHaveProperty('appendonly');
  });

  test('redis-ha: no password, snapshots', () => {
    const { release } = imported('persistentVolume: { size: 20Gi }\nhardAntiAffinity: true', {
      chart: 'redis-ha',
    });
    expect(release).toMatchObject({
      auth: { none: {} },
      redisConfig: { appendonly: false, save: '900 1' },
      masterName: 'mymaster',
    });
  });

  test("the user's redis.conf replaces the chart's, with its append-only file", () => {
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
    expect(outcomes(own, 'replica.resourcesPreset')).toEqual(['harmless']);
  });
});

test.each<[string, string, string, string, string]>([
  [
    'a source of data that is off',
    'redis-ha',
    'restore: { timeout: 600, s3: { source: false } }',
    'restore.s3.source',
    'harmless',
  ],
  [
    'a label of an exporter that is off',
    'bitnami/redis',
    'metrics: { podLabels: { a: b } }',
    'metrics.podLabels',
    'harmless',
  ],
  [
    'a port of TLS that is off',
    'cloudpirates/redis',
    'tls: { port: 6380 }',
    'tls.port',
    'harmless',
  ],
  [
    'the policy that a Service has anyway',
    'bitnami/redis',
    'sentinel: { service: { externalTrafficPolicy: Cluster } }',
    'sentinel.service.externalTrafficPolicy',
    'harmless',
  ],
])(
  'defaults that a user copied from the chart change nothing: %s',
  (_, chart, text, key, outcome) => {
    const on = chart === 'redis-ha' ? 'replicas: 3' : 'sentinel: { enabled: true }';
    const found = imported([text, on], { chart });
    expect(outcomes(found, key)).toEqual([outcome]);
    expect(found.release).toEqual(imported(on, { chart }).release);
  },
);

describe('a value is written as given', () => {
  test.each<[string, object, RegExp]>([
    ['replica: { replicaCount: 11 }', { members: 11 }, /members: /],
    ['image: { tag: 6.2.7-debian-11-r11 }', { engine: { redis: '6.2.7' } }, /too old/],
    ['fullnameOverride: Shop_Cache', { name: 'Shop_Cache' }, /name: /],
  ])("the report has synth's refusal of %s, with its fix", (text, expected, refused) => {
    const found = imported([bitnami, text]);
    expect(found.release).toMatchObject(expected);
    expect(needsDecision(found)).toBe(true);
    expect(formatReport(found).replaceAll(/\s+/g, ' ')).toMatch(refused);
  });

  test.each<[string, string, object]>([
    ['a number in quotes', 'replica: { replicaCount: "5" }', { members: 5 }],
    [
      'a tag of a foreign image',
      'image: { tag: 7.2.16-debian-12-r9 }',
      { engine: { redis: '7.2.16' } },
    ],
    [
      'a maxmemory in quotes',
      'commonConfiguration: maxmemory "400mb"\nreplica: { resources: { limits: { memory: 1Gi } } }',
      { maxmemory: '425Mi', resources: { redis: { memoryLimit: '1Gi' } } },
    ],
    [
      'a policy in quotes',
      'commonConfiguration: maxmemory-policy "allkeys-lru"',
      { maxmemoryPolicy: 'allkeys-lru' },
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
    [
      'the empty storage class',
      'replica: { persistence: { storageClass: "-" } }',
      { storage: { persistentVolumeClaim: { storageClassName: '' } } },
    ],
  ])('%s', (_, text, expected) => {
    const found = imported([bitnami, text]);
    expect(found.release).toMatchObject(expected);
    expect(found.refusals).toEqual([]);
  });

  test('shell in flags is refused or dangerous', () => {
    const flags = (flag: string) => imported(`${bitnami}replica: { extraFlags: ["${flag}"] }`);
    expect(flags('--maxmemory $((MEMORY * 3 / 4))').refusals.join()).toContain('maxmemory');
    expect(outcomes(flags('--appendfsync $FSYNC'), 'replica.extraFlags')).toEqual(['dangerous']);
  });

  const withEvents = (flags: string) =>
    imported(`valkeyConfig: notify-keyspace-events ${flags}`, { chart: 'valkey-io/valkey@0.11.0' });

  test.each(['K$x', '"Eg$x"', "'$KE'", 'KE$'])(
    'the keyspace flags %s are not left out with "write it without variables"',
    (flags) => {
      const found = withEvents(flags);
      expect(found.release).toMatchObject({ redisConfig: { 'notify-keyspace-events': flags } });
      expect(outcomes(found, 'valkeyConfig')).toEqual(['converted']);
      expect(found.refusals).toEqual([]);
    },
  );

  test.each(['$EVENTS', 'K$flags', `\${KEA}`, '$(KEA)', '`cat`'])(
    'the variable %s is not taken for keyspace flags',
    (variable) => {
      const found = withEvents(variable);
      expect(found.file).not.toContain('notify-keyspace-events');
      expect(outcomes(found, 'valkeyConfig')).toEqual(['dangerous']);
    },
  );

  test("a chart's own spread over the nodes replaces that of the release", () => {
    const spread = {
      maxSkew: 2,
      topologyKey: 'kubernetes.io/hostname',
      whenUnsatisfiable: 'DoNotSchedule',
    };
    const values = { sentinel: { enabled: true }, topologySpreadConstraints: [spread] };
    const found = imported(JSON.stringify(values), { chart: 'cloudpirates/redis' });
    expect(found.release.placement).toEqual({
      antiAffinity: 'NONE',
      topologySpreadConstraints: [spread],
    });
  });

  test('the rule against pods of the chart becomes the rule of the release', () => {
    const term =
      '{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: other } } }';
    const affinity = `{ nodeAffinity: { a: 1 },
      podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [${term}] } }`;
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
    'harmless',
  ],
  [
    'the certificate of the chart',
    '{ enabled: true, autoGenerated: true }',
    { secret: 'redis-crt' },
    'dangerous',
  ],
  [
    'no certificate',
    '{ enabled: false, autoGenerated: true, existingSecret: shop-tls }',
    undefined,
    'harmless',
  ],
])('TLS has %s', (_, tls, secret, outcome) => {
  const found = imported(`${bitnami}tls: ${tls}`);
  expect(found.release.tls).toEqual(
    secret && { fromSecret: { ...secret, clientAuthentication: 'REQUIRED' } },
  );
  expect(outcomes(found, 'tls.autoGenerated')).toEqual([outcome]);
});

describe('metrics', () => {
  const metrics = (text: string, options = {}) =>
    imported(`${bitnami}metrics:\n  enabled: true\n  ${text}`, { namespace: 'shop', ...options });

  test('the ServiceMonitor and the alerts are where they were, with their labels', () => {
    const found = metrics(`serviceMonitor: { enabled: true, namespace: monitoring,
    honorLabels: true, relabelings: [{ targetLabel: a }] }
  prometheusRule: { enabled: true, additionalLabels: { release: prometheus },
    rules: [{ alert: Down }] }`);
    expect(found.release.metrics).toEqual({
      serviceMonitor: {
        namespace: 'monitoring',
        honorLabels: true,
        relabelings: [{ targetLabel: 'a' }],
      },
      alerts: { labels: { release: 'prometheus' } },
    });
    expect(outcomes(found, 'metrics.prometheusRule.rules')).toEqual(['dangerous']);
  });

  test('synth refuses an invalid namespace, and alerts without one', () => {
    expect(metrics('', { namespace: 'My Shop' }).refusals.join()).toMatch(/namespace: .*My Shop/);
    const found = metrics('prometheusRule: { enabled: true }', { namespace: undefined });
    expect(found.refusals.join()).toContain('namespace');
  });

  test('the options of the exporter are converted, from a map or a list', () => {
    expect(metrics('extraArgs: { include-system-metrics: true }').release.metrics).toEqual({
      env: [{ name: 'REDIS_EXPORTER_INCL_SYSTEM_METRICS', value: 'true' }],
    });
    expect(metrics('extraArgs: [--check-keys, "db0=a"]').release.metrics).toEqual({
      env: [{ name: 'REDIS_EXPORTER_CHECK_KEYS', value: 'db0=a' }],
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
    const texts = formatReport(found, { isVerbose: true }) + JSON.stringify(found);
    for (const secret of secrets) expect(texts).not.toContain(secret);
    expect(formatReport(found)).toMatch(
      /secret=\$\(kubectl get secret redis -o json\)\n.*"\$secret" \| kubectl create -f -/,
    );
  });

  test('of users with rights have a key each', () => {
    const users =
      '[{ username: shop, password: correct-horse, commands: +@read, ' +
      'keys: "~order:*", channels: "&*" }]';
    const found = imported(`${bitnami}auth: { acl: { enabled: true, users: ${users} } }`);
    expect(found.release.auth).toEqual({
      acl: {
        users: [
          { name: 'shop', access: { commands: ['+@read'] }, keys: ['order:*'], channels: ['*'] },
        ],
      },
    });
    expect(formatReport(found)).toContain('shop-password');
    expect(formatReport(found)).not.toContain('correct-horse');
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
    'kind: HelmRelease\nmetadata: { name: shop }\n' +
    'spec: { values: { sentinel: { enabled: true, masterSet: group } } }';

  test('keep: those of the chart', () => {
    const found = imported(text);
    expect(found.release).toMatchObject({ name: 'shop-redis', masterName: 'group' });
    expect(formatReport(found)).toContain('shop-redis-node-N -> shop-redis-N');
  });

  test('new: those of the library, beside the chart in one namespace', () => {
    const found = imported(text, { keepNames: false });
    expect(found.release.name).toBe('shop-redis-ha');
    expect(found.release).not.toHaveProperty('masterName');
    expect(found.steps.join()).toContain('master name group -> shop-redis-ha');
    expect(formatReport(found)).toMatch(
      /kubectl get secret shop-redis .*create secret generic shop-redis-ha /s,
    );
  });

  test('the Services for clients without Sentinel are those of the proxy', () => {
    const values = 'sentinel: { enabled: true, masterService: { enabled: true } }';
    expect(imported(values).release.proxy).toEqual({});
    const haproxy = imported(
      'haproxy: { enabled: true, readOnly: { enabled: true } }\nhardAntiAffinity: true',
      { chart: 'redis-ha' },
    );
    expect(haproxy.release.proxy).toEqual({});
    expect(haproxy.steps.join()).toContain('redis-ha-haproxy -> redis-ha-master');
  });
});

test('the modules of the official image are taken over, and others are dangerous', () => {
  const load = (...files: string[]) =>
    `${bitnami}commonConfiguration: "${files.map((file) => `loadmodule ${file}.so\\n`).join('')}"`;
  const official = imported(load('rejson', 'redisearch'));
  expect(official.release.modules).toEqual(['JSON', 'SEARCH']);
  expect(official.refusals).toEqual([]);
  expect(outcomes(imported(load('graph')), 'commonConfiguration')).toContain('dangerous');
});

test('a dangerous key is accepted by its name', () => {
  const text = `${bitnami}replica: { persistence: { existingClaim: shop } }`;
  const key = 'replica.persistence.existingClaim';
  expect(outcomes(imported(text), key)).toEqual(['dangerous']);
  expect(outcomes(imported(text, { accepted: [key] }), key)).toEqual(['accepted']);
  expect(formatReport(imported(text))).toContain('--accept KEY');
});

test.each([true, false])('keepNames %s decides about the warning of shared names', (keepNames) => {
  const { steps } = imported(bitnami, { keepNames });
  expect(steps.some((step) => step.includes("the chart's Services"))).toBe(keepNames);
});

test.each([
  ['tolerations', 'tolerations: [a]'],
  ['replica.persistance', 'replica: { persistance: { size: 8Gi, enabled: true } }'],
  ['auth', 'auth: none'],
  ['networkPolicy.allowOthers', 'networkPolicy: { allowOthers: false }'],
  ['configmap', 'configmap: maxmemory 300000000'],
  ['replica.persistence.selector', 'replica: { persistence: { selector: { disk: ssd } } }'],
  ['replica.topologySpreadConstraints', 'replica: { topologySpreadConstraints: "- maxSkew: 1" }'],
  ['networkPolicy.extraIngress', 'networkPolicy: { extraIngress: [{ ports: [{ port: 80 }] }] }'],
])('%s is dangerous, because no table says that it is harmless', (key, text) => {
  expect(dangerousKeys(imported(bitnami + text))).toEqual([key]);
});

test('the report lists harmless and converted keys only if it is verbose', () => {
  const found = imported(`${bitnami}rbac: { create: true }`);
  expect(needsDecision(found)).toBe(false);
  expect(formatReport(found)).not.toMatch(/rbac|masterSet/);
  expect(formatReport(found, { isVerbose: true })).toMatch(
    /sentinel\.masterSet -> masterName.*rbac: /s,
  );
});

test('without Sentinel, the chart has a master with keys and a Service of its own', () => {
  const found = imported(
    'master: { persistence: { size: 20Gi } }\n' +
      'replica: { replicaCount: 4, persistence: { size: 10Gi } }',
  );
  expect(found.release).toMatchObject({
    members: 5,
    proxy: {},
    storage: { persistentVolumeClaim: { size: '20Gi' } },
  });
  expect(found.release).not.toHaveProperty('failover');
  expect(dangerousKeys(found)).toEqual(['replica.persistence.size']);
});

test('a placeholder does not turn persistence off', () => {
  const { release } = imported('persistentVolume: { enabled: $PERSIST }', { chart: 'redis-ha' });
  expect(release).toHaveProperty('storage.persistentVolumeClaim');
});

test("redis-ha's customConfig replaces config, and with it the eviction policy", () => {
  const text = 'redis: { customConfig: maxmemory 100mb, config: { hz: 20 } }';
  const found = imported(text, { chart: 'redis-ha' });
  expect(found.release).toHaveProperty('maxmemory', '106Mi');
  expect(found.release).not.toHaveProperty('maxmemoryPolicy');
  expect(outcomes(found, 'redis.config')).toEqual(['harmless']);
});
