import { range } from 'es-toolkit/math';
import * as fc from 'fast-check';

// Values with every setting of the chart. Some combinations are invalid, on purpose.

const one = (...choices: unknown[]) =>
  fc.oneof(...choices.map((each) => (each instanceof fc.Arbitrary ? each : fc.constant(each))));

type Fields = { readonly [key: string]: unknown };

const record = (required: Fields, optional: Fields = {}) => {
  const fields = Object.entries({ ...required, ...optional });
  const model = Object.fromEntries(fields.map(([key, each]) => [key, one(each)]));
  const present = fc.subarray(Object.keys(optional));
  return fc
    .tuple(fc.record(model), present)
    .map(([all, keys]) =>
      Object.fromEntries(
        Object.entries(all).filter(([key]) => key in required || keys.includes(key)),
      ),
    );
};
const some = (optional: Fields) => record({}, optional);
const size = (min: number, max: number, unit = 'Mi') =>
  fc.noBias(fc.integer({ min, max })).map((number) => `${number}${unit}`);

const resources = (low: number, high: number) =>
  some({
    cpuRequest: one('20m', '0.02'),
    cpuLimit: one('30m', '2'),
    ephemeralStorageRequest: '50Mi',
    ephemeralStorageLimit: one('2Gi', '40Gi'),
    memoryRequest: size(low / 2, low),
    memoryLimit: one(size(low, high), size(low * 2, high, 'M')),
  });

const placement = (...antiAffinities: string[]) =>
  some({
    antiAffinity: one(...antiAffinities),
    zoneSpread: one('required', 'PREFERRED', 'none'),
    nodeSelector: { disk: 'ssd', dedicated: 'true' },
    tolerations: [{ key: 'db', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 3e6 }],
    priorityClassName: 'high',
    topologySpreadConstraints: [
      { maxSkew: 2, topologyKey: 'rack', whenUnsatisfiable: 'DoNotSchedule' },
    ],
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: 'db', operator: 'Exists' }] }],
        },
      },
    },
  });

const peers = fc.array(
  one(
    record({ pods: one({}, { app: 'shop' }, { labels: { app: 'shop' } }) }),
    record({ podsIn: one('shop', { namespace: 'shop', labels: { app: 'web' } }) }),
    record({ podsAnywhere: one({}, { role: 'client' }) }),
    record({
      podsInNamespaces: record({ namespaceLabels: { team: 'a' } }, { labels: { app: 'web' } }),
    }),
    record({ addresses: one('192.0.2.0/24', { cidr: '0.0.0.0/0' }) }),
    { of: { namespaceSelector: { matchLabels: { team: 'a' } } } },
    { of: { podSelector: { matchExpressions: [{ key: 'a', operator: 'In', values: ['b'] }] } } },
  ),
  { maxLength: 3 },
);

const service = one(
  some({
    type: one('NodePort', 'ClusterIP'),
    labels: { tier: 'edge' },
    annotations: { owner: 'net' },
  }),
  record(
    { type: 'LOAD_BALANCER' },
    {
      loadBalancerClass: 'internal',
      loadBalancerSourceRanges: ['10.0.0.0/8'],
      externalTrafficPolicy: 'LOCAL',
    },
  ),
);

const named = { name: 'writes', type: 'NodePort', nodePort: 30379 };

const user = (name: string) => {
  const login = { secret: `${name}-login`, passwordKey: `${name}-key` };
  return one(
    record({ name, access: one({ unrestricted: {} }, { discoveryOnly: {} }) }, login),
    record({ name, keys: ['*'] }, { channels: ['*'] }),
    record(
      { name },
      {
        keys: [`${name}:*`, 'jobs:(a)'],
        readableKeys: ['shared:*'],
        channels: ['events:*'],
        access: one({ readOnly: {} }, { readWrite: {} }),
      },
    ),
  );
};

const clients = {
  clientAuthentication: one('REQUIRED', 'optional', 'NONE'),
  acceptRemoteCodeExecution: true,
};
const monitored = {
  enabled: true,
  labels: { release: 'prometheus' },
  namespace: one('shop', 'monitoring'),
};

/** Only those of Docker Hub are pulled from a mirror. */
const image = (tag: string) =>
  one(
    ...['', 'team/', 'docker.io/', 'quay.io/team/', 'localhost/', 'host:5000/'].map(
      (prefix) => `${prefix}own:${tag}`,
    ),
  );
const env = [
  { name: 'FROM_SECRET', valueFrom: { secretKeyRef: { name: 'more', key: 'on' } } },
  { name: 'TEXT', value: '{{ .x }}: <two>\nlines\n' },
];
const volumeMounts = [{ name: 'data', mountPath: '/database', readOnly: false }];
const relabelings = one(
  [],
  [{ sourceLabels: ['pod'], action: 'HASH_MOD', modulus: 2e6, targetLabel: 'n' }],
);

const SETTINGS = {
  name: one('cache', 'shop-sessions', 'r2', 'on'),
  members: one(1, 3, 3, 3, 5, 7, 9),
  development: fc.boolean(),
  masterName: one('mymaster', 'a.b_c', '007'),
  imageRegistry: 'registry.example.com/mirror',
  engine: one(
    record({
      fromImage: record({ image: image('1'), family: one('redis', 'VALKEY'), version: '8.0' }),
    }),
    record({ redis: one('7.0.15', '7.2.16', '7.4', '8.4.6', '8.10.2-alpine', '9.0') }),
    record({
      valkey: one('7.2.14', '8.1', '9.0.5', {
        version: '9.1.5',
        digest: `sha256:${'0'.repeat(64)}`,
      }),
    }),
  ),
  labels: some({ team: 'shop', 'example.com/cost': '1000000', empty: '' }),
  annotations: some({ owner: 'a <b> & "c"', note: 'two\nlines\n', braces: '{{ .x }}' }),
  maxmemoryPolicy: one('allkeys-lru', 'VOLATILE_TTL', 'noeviction'),
  failover: one(
    record({ downAfter: one('5s', '4500ms', '45s', '20m') }),
    record({ minReplicasMaxLag: one('2s', '10500ms') }),
    record({ timeout: one('4s', '7s') }),
    { downAfter: '6s', timeout: '9s', minReplicasMaxLag: '5s' },
    { minReplicasToWrite: 0, allowMinorityWrites: true },
    record({ quorum: one(2, 3), minReplicasToWrite: 2 }),
  ),
  storage: one(
    record({
      persistentVolumeClaim: record(
        { size: one('2500M', '50Gi', '0.5Ti') },
        {
          storageClassName: one('fast', ''),
          accessModes: one(['READ_WRITE_ONCE_POD'], ['ReadWriteMany']),
          retentionWhenScaled: 'DELETE',
          retentionWhenDeleted: 'Delete',
        },
      ),
    }),
    record({
      emptyDir: one(
        {},
        { sizeLimit: '30Gi', medium: 'DISK' },
        { sizeLimit: '900Mi', medium: 'Memory' },
      ),
    }),
  ),
  resources: some({
    redis: resources(400, 6000),
    sentinel: resources(100, 600),
    exporter: resources(32, 200),
  }),
  redisConfig: some({
    appendonly: one('no', false, 'yes'),
    save: one('', '900 1 300 10'),
    appendfsync: one('always', 'no'),
    'rename-command FLUSHALL': '',
    'repl-backlog-size': one('8mb', '20m', 10_000_000),
    'client-output-buffer-limit replica': '64mb 32mb 60',
    'client-output-buffer-limit': 'pubsub 32mb 8mb 60',
    'auto-aof-rewrite-percentage': one(100, 33),
    'auto-aof-rewrite-min-size': '1gb',
    'slave-lazy-flush': false,
    'slowlog-log-slower-than': one(2_000_000, -1),
    'proc-title-template': '"{title} {port}"',
    timeout: 0,
    'notify-keyspace-events': one('Ex', ''),
  }),
  sentinelConfig: some({ loglevel: 'verbose', maxclients: 500, 'sentinel parallel-syncs': 2 }),
  auth: one(
    { none: {} },
    record({ fromSecret: one('login', {}, { secret: 'login', key: 'pw' }) }),
    record({
      acl: some({
        secret: 'users',
        internalKey: 'own',
        users: fc.tuple(user('shop'), user('report')),
      }),
    }),
  ),
  tls: one(
    { none: {} },
    { fromSecret: 'certificate' },
    { fromSecret: { secret: 'certificate', ca: { fromConfigMap: 'trust' } } },
    {
      certManager: {
        issuerRef: { name: 'ca' },
        ca: { fromSecret: { secret: 'ca', key: 'a.pem' } },
      },
    },
    record({
      fromSecret: record(
        { secret: 'certificate' },
        { ...clients, caKey: 'root.pem', certificateKey: 'cert.pem', privateKeyKey: 'key.pem' },
      ),
    }),
    record({
      certManager: record(
        { issuerRef: record({ name: 'ca' }, { kind: 'ClusterIssuer', group: 'example.com' }) },
        {
          ...clients,
          duration: '720h',
          renewBefore: '90m',
          clusterDomain: 'east.local',
          dnsNames: ['*.example.com', 'localhost'],
          ipAddresses: ['192.0.2.7'],
        },
      ),
    }),
  ),
  placement: placement('spread', 'required', 'PREFERRED', 'none'),
  pod: some({
    labels: { team: 'pods', mesh: 'off' },
    annotations: { owner: 'pods' },
    imagePullPolicy: one('Always', 'IF_NOT_PRESENT'),
    env,
    volumes: [{ name: 'more', configMap: { name: 'more', defaultMode: 288 } }],
    volumeMounts,
    imagePullSecrets: ['pull'],
    serviceAccountName: 'redis',
    terminationGracePeriod: one('2m', '90500ms'),
    securityContext: one(
      { runAsUser: 1_000_650_000 },
      { runAsUser: 1001, runAsGroup: 2000 },
      { assignedByPlatform: true },
    ),
  }),
  metrics: one(
    { enabled: false },
    { sentinel: true, sentinelPort: 9501, tls: false },
    ...Array(3).fill(
      some({
        port: 9500,
        image: image('v1.90.0'),
        env,
        volumeMounts,
        serviceMonitor: some({
          ...monitored,
          interval: one('5s', '1m'),
          scrapeTimeout: one('3s', '5s', '40s'),
          honorLabels: fc.boolean(),
          relabelings,
          metricRelabelings: relabelings,
        }),
        alerts: some({
          ...monitored,
          alertLabels: { team: 'shop', note: 'a{{b' },
          scrapeInterval: '1500ms',
          runbooks: "https://example.com/it's/{{{alert}",
        }),
        dashboard: some({ ...monitored, folder: 'Data' }),
      }),
    ),
  ),
  networkPolicy: one({ enabled: false }, some({ allowFrom: peers, allowMetricsFrom: peers })),
  services: record({ client: service }),
  backup: record(
    {
      schedule: one('0 2 * * *', '@daily', '*/15 1-3,7 * jan MON-FRI'),
      to: one(
        record({ volume: one('backups', { claim: 'backups' }) }),
        record({
          s3: record(
            { bucket: 'backups', secret: 's3' },
            { prefix: 'a/b', region: 'eu-west-1', endpoint: 'https://s3.example.com' },
          ),
        }),
        record({
          s3: record(
            {
              bucket: 'backups',
              secret: 's3',
              endpoint: one('https://s3.example.com', 'https://storage.googleapis.com'),
            },
            { provider: 'Ceph', forceVirtualHostedStyle: one(true, false) },
          ),
        }),
      ),
    },
    { retention: 3, rcloneImage: image('1.75') },
  ),
};

const proxy = some({
  enabled: true,
  image: image('3.2'),
  replicas: one(1, 4),
  resources: resources(100, 900),
  placement: placement('spread', 'preferred', 'none'),
});

/** Settings that need each other, or that few others go with. */
const EXTRAS = one(
  {},
  { passwordlessDiscovery: true },
  record({ maxmemory: one(size(20, 250), '100M') }),
  record({ proxy }, { passwordlessDiscovery: true }),
  record({ proxy, services: some({ master: one(service, named), replicas: service }) }),
  record({
    proxy: { tls: 'originate' },
    tls: record({ fromSecret: record({ secret: 'tls' }, clients) }),
  }),
  record(
    { engine: { redis: '8.4' }, modules: one(['SEARCH', 'JSON'], ['redisearch']) },
    { redisConfig: some({ 'search-timeout': 100, loadmodule: '/opt/own.so an-argument' }) },
  ),
  {
    pod: { serviceAccountName: 'backup' },
    backup: { schedule: '@daily', to: { s3: { bucket: 'backups' } } },
  },
);

const { masterName, failover, sentinelConfig, ...SETTINGS_WITHOUT_SENTINEL } = SETTINGS;

/** One member, which refuses most values of the other kind because they configure Sentinel. */
const SINGLE_SERVER = record(
  { members: 1 },
  {
    ...SETTINGS_WITHOUT_SENTINEL,
    members: 1,
    maxmemory: one(size(20, 250), '100M'),
    resources: some({ redis: one(resources(64, 400), resources(400, 6000)) }),
    services: some({
      client: one(service, { type: 'NodePort', nodePort: 30380 }),
      master: one(service, named),
    }),
  },
);

/** The numbers of the runs: this many, or as many as `CHART_RUNS` says. */
export const listRuns = (count: number): number[] => range(Number(process.env.CHART_RUNS ?? count));

/** `TEST_SEED` changes the sample. */
export function sampleValues(numRuns: number): Promise<Fields[]> {
  const mixed = fc.tuple(some(SETTINGS), EXTRAS).map((parts) => Object.assign({}, ...parts));
  const values = fc.oneof({ arbitrary: mixed, weight: 3 }, { arbitrary: SINGLE_SERVER, weight: 1 });
  return fc.sample(fc.noBias(values), { numRuns });
}
