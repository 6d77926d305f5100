// Valid values of the props, for the generated tests that each prop has an effect.

import { meetsLimit, UNITS } from '../../lib/core/checks/limits';
import { resolveLimits } from '../../lib/core/checks/resolve-limits';
import { CLASSES, ENUMS, elementType, LIMITS, STRUCTS, type Type } from '../../tables/props';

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
  HostAlias: each((name) => ({ ip: '192.0.2.7', hostnames: [name] })),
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
  podSelector: each((app) => ({ matchLabels: { app } })),
  namespaceSelector: each((team) => ({ matchLabels: { team } })),
  members: [3, 5],
  masterName: ['mymaster', 'other'],
  quorum: [3, 4],
  'FailoverProps.timeout': ['6s', '7s'],
  'AlertsProps.overrides': [
    { RedisDown: { severity: 'page', duration: '1500ms', labels: { team: '{{a}}' } } },
    { RedisDown: { enabled: false } },
  ],
  failureThreshold: [5, 6],
  scrapeTimeout: ['4s', '5s'],
  duration: ['3000h', '4000h'],
  maxmemory: ['30Mi', '40Mi'],
  memoryLimit: ['1100Mi', '1200Mi'],
  memoryRequest: ['20Mi', '30Mi'],
  redisConfig: [{ hz: 11 }, { hz: 12 }],
  sentinelConfig: [{ loglevel: 'verbose' }, { loglevel: 'debug' }],
  'Engine.redis.version': ['8.4.9', '8.6.9'],
  'Engine.valkey.version': ['9.0.9', '9.1.1'],
  version: ['8.4.9', '8.4.10'],
  digest: [digest('1'), digest('2')],
  image: images,
  rcloneImage: images,
  'MetricsProps.image': exporters,
  'CommonMetricsProps.image': exporters,
  imageRegistry: ['a.example.com', 'b.example.com'],
  endpoint: urls,
  provider: ['Ceph', 'Minio'],
  pushgateway: urls,
  runbooks: urls,
  roleArn: each((name) => `arn:aws:iam::111122223333:role/${name}`),
  cidr: ['10.0.0.0/8', '192.0.2.0/24'],
  loadBalancerSourceRanges: [['10.0.0.0/8'], ['192.0.2.0/24']],
  podNetwork: [['10.244.0.0/16', 'fd00:0:0:100::/56', 'fd00::1:0/112'], []],
  ipAddresses: [['10.0.0.1'], ['10.0.0.2']],
  rules: [['+get'], ['+set']],
  ports: numbers(80, 443),
  'IssuerReference.kind': ['Issuer', 'ClusterIssuer'],
  action: ['keep', 'drop'],
};

/** The values at some distances from a bound, in its unit. */
export const listAround = (bound: number | string, steps: number[]) =>
  steps.map((step) =>
    typeof bound === 'number'
      ? bound + step
      : bound.replace(/\d+/, (digits) => `${Number(digits) + step}`),
  );

/** Two values within a field's declared range, if its type has an order. */
function pickInRange(owner: string, field: string, type: string, preferred: unknown[] = []) {
  if (type !== 'number' && !(type in UNITS)) return undefined;
  const [choice, factory] = owner.split('.');
  const struct = CLASSES[choice]?.[factory]?.props?.name;
  const declared = LIMITS[`${owner}.${field}`] ?? LIMITS[`${struct}.${field}`];
  // The bounds of the type itself, such as one byte, make no useful samples.
  const limits = resolveLimits('', declared).all;
  const candidates = new Set([
    ...preferred,
    ...limits.flatMap(({ minimum }) =>
      minimum === undefined ? [] : listAround(minimum, [1, 2, 0]),
    ),
    ...SAMPLES[type],
    ...limits.flatMap(({ maximum }) => (maximum === undefined ? [] : listAround(maximum, [0, -1]))),
  ]);
  return [...candidates]
    .filter((value) => limits.every((limit) => meetsLimit(limit, UNITS[type], value)))
    .slice(0, 2);
}

/** Different valid values of a field; undefined if they must be made from its own fields. */
export function findSamples(owner: string, field: string, type: Type): unknown[] | undefined {
  const named = SAMPLES[`${owner}.${field}`] ?? SAMPLES[field];
  if (type.collection === 'map') return named ?? each((name) => ({ key: name }));
  if (type.collection === 'list')
    return named ?? findSamples('', '', elementType(type))?.map((value) => [value]);
  const { name } = type;
  const samples = pickInRange(owner, field, name, named) ?? named ?? SAMPLES[name];
  if (samples) return samples;
  if (name in ENUMS) return Object.values(ENUMS[name]);
  if (name in STRUCTS || name in CLASSES) return undefined;
  throw new Error(`add two values of the type ${name} to test/support/samples.ts`);
}
