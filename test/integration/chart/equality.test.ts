// Each rule that compares two props, where they are equal and one step beyond. The library and the
// chart must both draw the line there.

import { synth, template } from '../../support/chart/helm';
import type { Values } from '../../support/manifests';

const redis = (resources: Values) => ({ resources: { redis: resources } });
const backup = (props: Values) => ({
  backup: { schedule: '@daily', to: { volume: 'b' }, ...props },
});
const claim = (size: unknown) => ({ storage: { persistentVolumeClaim: { size } } });

type Rule = [
  title: string,
  accepted: unknown,
  refused: unknown,
  toValues: (value: unknown) => Values,
];

const RULES: Rule[] = [
  [
    'cpuRequest <= cpuLimit',
    '1000m',
    '1001m',
    (cpuRequest) => redis({ cpuRequest, cpuLimit: '1' }),
  ],
  [
    'memoryRequest <= memoryLimit',
    '1024Mi',
    '1025Mi',
    (memoryRequest) => redis({ memoryRequest, memoryLimit: '1Gi' }),
  ],
  [
    'ephemeralStorageRequest <= its limit',
    '1024Mi',
    '1025Mi',
    (ephemeralStorageRequest) => redis({ ephemeralStorageRequest, ephemeralStorageLimit: '1Gi' }),
  ],
  [
    'maxmemory fits the limit',
    '716Mi',
    '717Mi',
    (maxmemory) => ({ maxmemory, ...redis({ memoryLimit: '1Gi' }) }),
  ],
  [
    'maxmemory has room beside the backlog',
    '76Mi',
    '75Mi',
    (maxmemory) => ({ maxmemory, redisConfig: { 'repl-backlog-size': '64mb' } }),
  ],
  [
    'the PVC holds 6 x maxmemory',
    '1200Mi',
    '1199Mi',
    (size) => ({ maxmemory: '200Mi', ...claim(size) }),
  ],
  [
    'so does an emptyDir',
    '1200Mi',
    '1199Mi',
    (sizeLimit) => ({ maxmemory: '200Mi', storage: { emptyDir: { sizeLimit } } }),
  ],
  [
    'and its ephemeralStorageLimit',
    '1200Mi',
    '1199Mi',
    (ephemeralStorageLimit) => ({
      maxmemory: '200Mi',
      storage: { emptyDir: {} },
      ...redis({ ephemeralStorageLimit }),
    }),
  ],
  [
    'the limit holds a volume in memory',
    '576Mi',
    '575Mi',
    (memoryLimit) => ({
      storage: { emptyDir: { medium: 'Memory', sizeLimit: '512Mi' } },
      ...redis({ memoryLimit }),
    }),
  ],
  ['quorum < members', 4, 5, (quorum) => ({ members: 5, failover: { quorum } })],
  ['quorum > members / 2', 3, 2, (quorum) => ({ members: 5, failover: { quorum } })],
  [
    'minReplicasToWrite < members',
    4,
    5,
    (minReplicasToWrite) => ({ members: 5, failover: { minReplicasToWrite } }),
  ],
  [
    'minReplicasToWrite makes a majority',
    2,
    1,
    (minReplicasToWrite) => ({ members: 5, failover: { minReplicasToWrite } }),
  ],
  [
    'minReplicasMaxLag < downAfter',
    '5s',
    '6s',
    (minReplicasMaxLag) => ({ failover: { downAfter: '6s', minReplicasMaxLag } }),
  ],
  [
    'busy-reply-threshold <= downAfter',
    '6000',
    '6001',
    (limit) => ({ failover: { downAfter: '6s' }, redisConfig: { 'busy-reply-threshold': limit } }),
  ],
  [
    'busy-reply-threshold is free for one server',
    1,
    3,
    (members) => ({ members, redisConfig: { 'lua-time-limit': 0 } }),
  ],
  [
    'timeout >= downAfter',
    '6s',
    '5999ms',
    (timeout) => ({ failover: { downAfter: '6s', timeout } }),
  ],
  [
    'timeout <= a long downAfter',
    '20s',
    '20001ms',
    (timeout) => ({ failover: { downAfter: '20s', timeout } }),
  ],
  [
    'scrapeTimeout <= interval',
    '20s',
    '21s',
    (scrapeTimeout) => ({ metrics: { serviceMonitor: { interval: '20s', scrapeTimeout } } }),
  ],
  [
    'sentinelPort is not port',
    9201,
    9200,
    (sentinelPort) => ({ metrics: { sentinel: true, port: 9200, sentinelPort } }),
  ],
  [
    'renewBefore < duration',
    '47h',
    '48h',
    (renewBefore) => ({
      tls: { certManager: { issuerRef: { name: 'ca' }, duration: '48h', renewBefore } },
    }),
  ],
  [
    'the name fits a backup',
    45,
    46,
    (length) => ({ name: 'a'.repeat(Number(length)), ...backup({}) }),
  ],
  ['the name fits a proxy', 49, 50, (length) => ({ name: 'a'.repeat(Number(length)), proxy: {} })],
];

/** The chart does not have these settings. */
const LIBRARY_RULES: Rule[] = [
  [
    "a backup's memory >= a member's",
    '1024Mi',
    '1023Mi',
    (memoryLimit) => backup({ resources: { memoryLimit } }),
  ],
  [
    "its scratch volume >= a member's memory",
    '1024Mi',
    '1023Mi',
    (size) => backup({ scratchVolume: { size } }),
  ],
  [
    'shards + drainingShards <= 32',
    29,
    30,
    (drainingShards) => ({ kind: 'RedisCluster', drainingShards }),
  ],
  [
    'the scratch volume holds all shards',
    '3072Mi',
    '3071Mi',
    (size) => ({ kind: 'RedisCluster', ...backup({ scratchVolume: { size } }) }),
  ],
  [
    "a restore's memory >= a member's",
    '1024Mi',
    '1023Mi',
    (memoryLimit) => ({ restore: { from: { volume: 'b' }, resources: { memoryLimit } } }),
  ],
];

test.each([...RULES, ...LIBRARY_RULES])(
  'synth: %s at %s, but not at %s',
  (_, accepted, refused, toValues) => {
    expect(synth(toValues(accepted)).refusal).toBeUndefined();
    expect(synth(toValues(refused)).refusal).toBeDefined();
  },
);

test.concurrent.each(RULES)(
  'the chart: %s at %s, but not at %s',
  async (_, accepted, refused, toValues) => {
    expect((await template(toValues(accepted))).refusal).toBeUndefined();
    expect((await template(toValues(refused))).refusal).toBeDefined();
  },
);
