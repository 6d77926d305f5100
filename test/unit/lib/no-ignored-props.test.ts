import { CLASSES, ENUMS, STRUCTS } from '../../../data/props';
import * as library from '../../../lib';
import { findRefusal } from '../../../lib/core/refusal';
import { createChart, type Json } from '../../support';

// No setting is ignored: in each of several very different releases, two values of a prop give two
// different outputs, or one of them is refused. The props come from the generated table of types.
// A factory call is written as data here: { 'Auth.acl': { props: { ... } } }.

const digest = (digit: string) => `sha256:${digit.repeat(64)}`;
const images = ['a', 'b'].map((name) => `example.com/${name}@${digest('1')}`);
const urls = ['https://a.example.com', 'https://b.example.com'];
const each = (make: (name: string) => unknown) => ['aaa', 'bbb'].map(make);
const exporters = each((name) => `example.com/${name}:v1.86.0`);
const numbers = (...values: number[]) => values.map((value) => [value]);

/** Two valid values, by `Struct.field`, by the name of a field, or by type. */
const SAMPLES: Record<string, unknown[]> = {
  string: ['aaa', 'bbb'],
  Secret: ['aaa', 'bbb'],
  Claim: ['aaa', 'bbb'],
  'string{}': each((name) => ({ key: name })),
  boolean: [true, false],
  number: [2001, 2002],
  Size: ['20Gi', '30Gi'],
  Duration: ['61s', '62s'],
  Cpu: ['1', '2'],
  Cron: ['0 1 * * *', '0 2 * * *'],
  EnvVar: each((name) => ({ name })),
  Container: each((name) => ({ name, image: 'agent:1' })),
  Volume: each((name) => ({ name, emptyDir: {} })),
  VolumeMount: each((name) => ({ name: 'data', mountPath: `/${name}` })),
  Toleration: each((key) => ({ key, operator: 'Exists' })),
  NetworkPolicyPeer: each((app) => ({ podSelector: { matchLabels: { app } } })),
  TopologySpreadConstraint: each((topologyKey) => ({
    topologyKey,
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
  })),
  Affinity: each((topologyKey) => ({
    podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey }] },
  })),
  members: [3, 5],
  shards: [4, 5],
  drainingShards: [1, 2],
  membersPerShard: [2, 3],
  nodeTimeout: ['5s', '6s'],
  masterName: ['mymaster', 'other'],
  'ProxyProps.replicas': [2, 3],
  quorum: [3, 4],
  minReplicasToWrite: [1, 2],
  downAfter: ['4s', '5s'],
  'FailoverProps.timeout': ['6s', '7s'],
  minReplicasMaxLag: ['4s', '5s'],
  scrapeTimeout: ['4s', '5s'],
  duration: ['3000h', '4000h'],
  renewBefore: ['30h', '40h'],
  maxmemory: ['30Mi', '40Mi'],
  memoryLimit: ['1100Mi', '1200Mi'],
  memoryRequest: ['20Mi', '30Mi'],
  redisConfig: [{ hz: 11 }, { hz: 12 }],
  sentinelConfig: [{ loglevel: 'verbose' }, { loglevel: 'debug' }],
  'Engine.redis.version': ['8.4.9', '8.6.9'],
  'Engine.valkey.version': ['9.0.9', '9.1.1'],
  'EngineProps.version': ['8.4.9', '8.4.10'],
  digest: [digest('1'), digest('2')],
  image: images,
  'MetricsProps.image': exporters,
  'CommonMetricsProps.image': exporters,
  imageRegistry: ['a.example.com', 'b.example.com'],
  endpoint: urls,
  pushgateway: urls,
  runbooks: urls,
  roleArn: each((name) => `arn:aws:iam::111122223333:role/${name}`),
  cidr: ['10.0.0.0/8', '192.0.2.0/24'],
  loadBalancerSourceRanges: [['10.0.0.0/8'], ['192.0.2.0/24']],
  ipAddresses: [['10.0.0.1'], ['10.0.0.2']],
  rules: [['+get'], ['+set']],
  ports: numbers(80, 443),
  'IssuerReference.kind': ['Issuer', 'ClusterIssuer'],
  action: ['keep', 'drop'],
};

const store = { 'BackupStore.s3': { props: { bucket: 'backups' } } };
const from = { 'ExternalRedis.server': { props: { host: 'old' } } };
const balanced = { type: 'LoadBalancer' };
const RELEASES: Record<string, Json> = {
  default: {},
  smallest: {
    members: 1,
    auth: { 'Auth.none': {} },
    storage: { 'RedisStorage.emptyDir': {} },
    metrics: { enabled: false },
    networkPolicy: { enabled: false },
  },
  largest: {
    members: 5,
    auth: { 'Auth.acl': {} },
    tls: { 'Tls.fromSecret': { secret: 'tls' } },
    failover: { allowMinorityWrites: true },
    pod: { serviceAccountName: 'redis' },
    proxy: {},
    metrics: { serviceMonitor: {}, alerts: {} },
    services: { client: balanced, master: balanced, replicas: balanced },
    copy: { from: { 'ExternalRedis.server': { props: { host: 'old', tls: true } } } },
    backup: { schedule: '@daily', to: store },
  },
  migrating: { masterName: 'mymaster', migration: { from } },
};

const CLUSTERS: Record<string, Json> = {
  smallest: { development: true, membersPerShard: 1, auth: { 'Auth.none': {} } },
  largest: {
    engine: { 'Engine.redis': { version: '8.8.3' } },
    auth: RELEASES.largest.auth,
    tls: RELEASES.largest.tls,
    pod: RELEASES.largest.pod,
    metrics: RELEASES.largest.metrics,
  },
};

/** Props that only lift a refusal. */
const CONSENTS = /\.(allowMinorityWrites|acceptRemoteCodeExecution)$/;

/** Props that their type shares with others, and that are refused in every release. */
const REFUSED = /^(standby.from.sentinel|(migration|standby).*username$|services.client.nodePort)/;

interface Leaf {
  readonly path: string;
  /** The value of its type with each sample at this leaf, and with all required fields. */
  readonly values: Json[];
}

function leaves(written: string, owner: string, field: string): Leaf[] {
  const type = written.replace('!', '');
  const samples = SAMPLES[`${owner}.${field}`] ?? SAMPLES[field] ?? SAMPLES[type];
  if (samples) return [{ path: '', values: samples }];
  if (ENUMS[type]) return [{ path: '', values: Object.values(ENUMS[type]) }];
  if (type.endsWith('[]'))
    return leaves(type.slice(0, -2), '', '').map((leaf) => wrapped(leaf, '', (value) => [value]));
  if (STRUCTS[type]) return fieldLeaves(type, STRUCTS[type]);
  if (!CLASSES[type]) throw new Error(`add two values of ${owner}.${field} to SAMPLES`);
  return Object.entries(CLASSES[type]).flatMap(([factory, parameters]) =>
    fieldLeaves(`${type}.${factory}`, parameters).map((leaf) =>
      wrapped(leaf, `.${factory}`, (value) => ({ [`${type}.${factory}`]: value })),
    ),
  );
}

const REQUIRED = Symbol('only if the release has no value');

function fieldLeaves(owner: string, fields: Record<string, string>): Leaf[] {
  const all = Object.entries(fields).map(([name, type]) => ({
    name,
    type,
    found: leaves(type, owner, name),
  }));
  const required = Object.fromEntries(
    all
      .filter(({ type }) => type.endsWith('!'))
      .map(({ name, found }) => [name, found[0].values[0]]),
  );
  return all.flatMap(({ name, found }) =>
    found.map((leaf) =>
      wrapped(leaf, `.${name}`, (value) => ({ [REQUIRED]: required, [name]: value })),
    ),
  );
}

function wrapped({ path, values }: Leaf, step: string, wrap: (value: Json) => Json): Leaf {
  return { path: `${step}${path}`, values: values.map(wrap) };
}

const isMap = (value: Json) => value?.constructor === Object;
const findFactory = (value: Json) => Object.keys(value).find((key) => /^[A-Z]\w+\.\w+$/.test(key));

function merged(base: Json, added: Json): Json {
  if (Array.isArray(added)) return added.map((element) => merged(undefined, element));
  if (!isMap(added)) return added;
  const kept = isMap(base) && findFactory(base) === findFactory(added) ? base : {};
  const result = { ...(added[REQUIRED] && merged({}, added[REQUIRED])), ...kept };
  for (const key of Object.keys(added)) result[key] = merged(kept[key], added[key]);
  return result;
}

function made(value: Json): Json {
  if (Array.isArray(value)) return value.map(made);
  if (!isMap(value)) return value;
  const call = findFactory(value);
  if (call === undefined)
    return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, made(field)]));
  const [type, factory] = call.split('.');
  const parameters = Object.keys(CLASSES[type][factory]).map((name) => made(value[call][name]));
  return (library as Json)[type][factory](...parameters);
}

const CONSTRUCTS = [
  { construct: 'Redis', releases: RELEASES, refused: REFUSED },
  { construct: 'RedisCluster', releases: CLUSTERS, refused: /^storage.emptyDir/ },
] as const;

describe.each(CONSTRUCTS)('$construct', ({ construct, releases, refused }) => {
  /** A release's output; undefined if it is refused, which must leave its chart empty. */
  function output(props: Json) {
    const chart = createChart('shop');
    let warnings: string[];
    try {
      warnings = new (library as Json)[construct](chart, 'redis', made(props)).warnings;
    } catch (error) {
      if (findRefusal(error) === undefined) throw error;
      expect(chart.node.children).toEqual([]);
      return undefined;
    }
    // What the objects were given: rendering thousands of releases would take twice as long.
    const objects = chart.node.findAll().map((child: Json) => child.props);
    return {
      manifests: JSON.stringify([
        objects,
        objects.map((object) => object?.spec?.ingress?.produce()),
      ]),
      warnings,
    };
  }

  test('undefined is the default of every prop', () => {
    const nothing = Object.keys(STRUCTS[`${construct}Props`]).map((prop) => [prop, undefined]);
    expect(output(Object.fromEntries(nothing))).toEqual(output({}));
  });

  test.each(Object.keys(releases))('the %s release is valid', (name) => {
    expect(output(releases[name])).toBeDefined();
  });

  const cases = leaves(`${construct}Props`, '', '').map(({ path, values }) => ({
    path: path.slice(1),
    values,
  }));

  test.each(cases)('$path changes the output or is refused @gate', ({ path, values }) => {
    const verdicts = Object.entries(releases).map(([name, release]) => {
      const outputs = values.flatMap((value) => output(merged(release, value)) ?? []);
      const isDeferred = outputs
        .flatMap(({ warnings }) => warnings)
        .some((text) => text.includes('omitted until'));
      const isIgnored =
        new Set(outputs.map(({ manifests }) => manifests)).size < outputs.length &&
        !isDeferred &&
        !CONSENTS.test(path);
      return { name, isIgnored, isAccepted: outputs.length > 0 && !isDeferred };
    });
    expect({
      ignoredIn: verdicts.filter(({ isIgnored }) => isIgnored).map(({ name }) => name),
      // A sample that is refused everywhere would prove nothing.
      isAccepted: verdicts.some(({ isAccepted }) => isAccepted),
    }).toEqual({ ignoredIn: [], isAccepted: !refused.test(path) });
  });
});
