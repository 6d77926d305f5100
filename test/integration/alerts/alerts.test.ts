import { MaxmemoryPolicy, type RedisProps, Tls } from '../../../lib';
import { render } from '../../support';
import { type Named, type State, type Stretch, timeline } from '../../support/alerts/model';
import { expectAlerts, expectLabels, promtool } from '../../support/alerts/promtool';

// The alerts of a release as it is written, evaluated by promtool over series that a release makes.

const SCRAPE_SECONDS = 30;
const MINUTE = 60 / SCRAPE_SECONDS;
const redis: Named = { name: 'redis', namespace: 'shop', members: 3 };

const props = {
  resources: { redis: { memoryLimit: '1Gi' } }, // which the series of model.ts assume
  proxy: {},
  tls: Tls.certManager({ issuerRef: { name: 'ca' } }),
  metrics: { alerts: { format: 'ConfigMap' as never } },
};

function renderRules(more: RedisProps = {}): string {
  const rendered = render({ ...props, ...more }, 'redis', 'shop');
  return rendered.object('ConfigMap', 'redis-alerts').data['shop-redis.rules.yaml'];
}

const rules = renderRules();
const cache = renderRules({ maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU });

const well: State = {};
const NOT_RENEWED = { certmanager_certificate_renewal_timestamp_seconds: -1e5 };
const of = (endpoint: string) =>
  `{namespace="shop",job="redis-metrics",endpoint="http-${endpoint}"`;
const always = (state: State): Stretch[] => [
  [5 * MINUTE, well],
  [30 * MINUTE, state],
];

test('promtool accepts the rules', () => {
  expect(promtool({ 'rules.yaml': rules }, 'check', 'rules', 'rules.yaml')).toMatch(
    /SUCCESS: \d+ rules found/,
  );
});

describe('nothing fires in', () => {
  const without = (gone: number, master: number, epoch: number): State => ({
    gone: [gone],
    masters: [master],
    epoch,
  });

  test.each<[string, Stretch[]]>([
    ['an hour in which all is well', [[60 * MINUTE, well]]],
    [
      'a planned hand-over',
      [
        [10 * MINUTE, well],
        [1, without(0, 1, 2)],
        [50 * MINUTE, { masters: [1], epoch: 2 }],
      ],
    ],
    [
      'a rolling update, which takes two hand-overs, and another one',
      [0, 2].flatMap((epoch): Stretch[] => [
        [5 * MINUTE, { epoch: epoch + 1 }],
        [2, without(2, 0, epoch + 1)],
        [1, { epoch: epoch + 1 }],
        [2, without(1, 0, epoch + 1)],
        [1, { epoch: epoch + 1 }],
        [2, without(0, 1, epoch + 2)],
        [10 * MINUTE, { masters: [1], epoch: epoch + 2 }],
        [2, without(1, 0, epoch + 3)],
      ]),
    ],
    [
      'a crash of the master, whose exporter still says that it is master until the next scrape',
      [
        [10 * MINUTE, well],
        [1, { masters: [0, 1], epoch: 2 }],
        [1, { masters: [1], silent: [0], epoch: 2 }],
        [50 * MINUTE, { masters: [1], epoch: 2 }],
      ],
    ],
    [
      'a cold start, which takes a minute',
      [
        [10 * MINUTE, well],
        [1 * MINUTE, { masters: [], silent: [0, 1, 2] }],
        [50 * MINUTE, well],
      ],
    ],
  ])('%s', (_, stretches) => {
    expectAlerts(rules, SCRAPE_SECONDS, timeline(redis, ...stretches), []);
    expectAlerts(cache, SCRAPE_SECONDS, timeline(redis, ...stretches), []);
  });

  test('a release whose neighbors, in the same namespace or of the same name, are down', () => {
    const down: Stretch[] = always({ masters: [], gone: [0, 1, 2], differ: NOT_RENEWED });
    const series = [
      ...timeline(redis, [70 * MINUTE, well]),
      ...timeline({ ...redis, name: 'other' }, ...down),
      ...timeline({ ...redis, namespace: 'blog' }, ...down),
    ];
    expectAlerts(rules, SCRAPE_SECONDS, series, []);
  });
});

// Each alert by a state that lasts; other alerts have the same cause.
const causes: [alerts: string[], what: string, state: State, rules?: string][] = [
  [
    ['RedisDown', 'RedisProxyWithoutMaster', 'RedisReplicaDown'],
    'no Redis server is responding',
    { masters: [], silent: [0, 1, 2] },
  ],
  [['RedisNoMaster', 'RedisProxyWithoutMaster'], 'no member is master', { masters: [] }],
  [
    ['RedisSeveralMasters'],
    'two members are master',
    { masters: [0, 1], differ: { redis_connected_slave_lag_seconds: 0 } },
  ],
  [
    ['RedisQuorumUnreachable'],
    'no Sentinel can reach a majority',
    { differ: { redis_sentinel_master_ckquorum_status: 0 } },
  ],
  [['RedisMajorityOnOneNode'], 'two of three members share a node', { nodes: ['a', 'b', 'a'] }],
  [['RedisReplicaDown', 'RedisSentinelMissing'], 'a pod is gone', { gone: [2] }],
  [
    ['RedisQuorumUnreachable', 'RedisReplicaDown', 'RedisSentinelMissing', 'RedisWritesBlocked'],
    'two pods are gone, and the master is alone',
    { gone: [1, 2] },
  ],
  [
    ['RedisGhostSentinel'],
    'a sentinel too many is known',
    { differ: { redis_sentinel_master_sentinels: 4 } },
  ],
  [
    ['RedisGhostReplica'],
    'a replica too many is known',
    { differ: { redis_sentinel_master_slaves: 3 } },
  ],
  [
    ['RedisSentinelTilt'],
    'a sentinel stays in tilt',
    { differ: { [`redis_sentinel_tilt${of('sentinel')},pod="redis-1"`]: 1 } },
  ],
  [
    ['RedisReplicaDisconnected'],
    'a replica does not reach the master',
    { differ: { redis_master_link_up: 0 } },
  ],
  [
    ['RedisReplicaLags'],
    'one replica is behind',
    {
      differ: {
        [`redis_connected_slave_lag_seconds${of('metrics')},pod="redis-0",` +
          'instance="10.1.0.0:9121",service="redis-metrics",slave_ip="10.0.0.1"']: 9,
      },
    },
  ],
  [
    ['RedisReplicaLags', 'RedisWritesBlocked'],
    'all replicas are behind',
    { differ: { redis_connected_slave_lag_seconds: 9 } },
  ],
  [
    ['RedisBackupFails'],
    'the newest backup has failed',
    { differ: { kube_job_status_start_time: 4 } },
  ],
  [['RedisBackupSuspect'], 'a backup has far fewer keys', { differ: { redis_backup_suspect: 1 } }],
  [
    ['RedisFullSyncLoop'],
    'a replica copies all data again and again',
    { differ: { redis_replica_resyncs_full: 1 } },
  ],
  [
    ['RedisPersistenceFails'],
    'the append-only file cannot be written',
    { differ: { redis_aof_last_write_status: 0 } },
  ],
  [
    ['RedisPersistenceFails'],
    'a rewrite fails',
    { differ: { redis_aof_last_bgrewrite_status: 0 } },
  ],
  [['RedisPersistenceFails'], 'a snapshot fails', { differ: { redis_rdb_last_bgsave_status: 0 } }],
  [
    ['RedisMemoryNearLimit'],
    'the memory is nearly full',
    { differ: { redis_memory_used_bytes: 4.6e8 } },
  ],
  [
    ['RedisResidentMemoryHigh'],
    'a cache is fragmented',
    { differ: { redis_memory_used_rss_bytes: 8.5e8 } },
    cache,
  ],
  [
    ['RedisEvictsKeys'],
    'a cache evicts all that it has within an hour',
    { differ: { redis_evicted_keys_total: 50 } },
    cache,
  ],
  [
    ['RedisConnectionsRejected'],
    'there are too many clients',
    { differ: { redis_rejected_connections_total: 3 } },
  ],
  [
    ['RedisConnectionsRejected'],
    'there is hardly room for another client',
    { differ: { redis_connected_clients: 9100 } },
  ],
  [
    ['RedisClientsDisconnected'],
    'Redis evicts clients',
    { differ: { [`redis_evicted_clients_total${of('metrics')}`]: 1 } },
  ],
  [
    ['RedisClientsDisconnected'],
    'Sentinel evicts clients',
    { differ: { [`redis_evicted_clients_total${of('sentinel')}`]: 1 } },
  ],
  [
    ['RedisClientsDisconnected'],
    'a reply is too large',
    { differ: { redis_client_output_buffer_limit_disconnections_total: 1 } },
  ],
  [['RedisProxyFull'], 'a proxy is full', { differ: { haproxy_frontend_current_sessions: 1024 } }],
  [
    ['RedisVolumeNearFull'],
    'a volume is nearly full',
    { differ: { kubelet_volume_stats_available_bytes: 5e8 } },
  ],
  [
    ['RedisPasswordsRefused'],
    'a client has a wrong password',
    { differ: { redis_acl_access_denied_auth_total: 3 } },
  ],
  [['RedisExporterDown'], 'an exporter does not answer', { unseen: [1] }],
  [['RedisCertificateExpires'], 'a certificate is not renewed', { differ: NOT_RENEWED }],
  [
    ['RedisCertificateExpires'],
    'the same with honorLabels',
    { differ: NOT_RENEWED, honorsLabels: true },
  ],
  [
    ['RedisCertificateExpires'],
    "the user's own certificate expires within two weeks",
    { differ: { x509_cert_not_after: 1e6 } },
    renderRules({ tls: Tls.fromSecret('redis-tls') }),
  ],
  [
    ['RedisProxyWithoutMaster'],
    'the proxies lead to no master',
    { differ: { haproxy_backend_active_servers: 0 } },
  ],
  [
    ['RedisWritesRefused'],
    'writes fail because the memory is full',
    {
      differ: {
        [`redis_errors_total${of('metrics')},pod="redis-0",` +
          'instance="10.1.0.0:9121",service="redis-metrics",err="OOM"']: 2,
      },
    },
  ],
];

test.each<[string, State['differ']]>([
  ['has not succeeded', { kube_cronjob_status_last_successful_time: 1 }],
  ['has not started', { kube_cronjob_next_schedule_time: 4 }],
  ['is suspended', { kube_cronjob_spec_suspend: 1 }],
])('RedisBackupTooOld: after two hours, a backup %s', (_, differ) => {
  expectAlerts(rules, SCRAPE_SECONDS, timeline(redis, [130 * MINUTE, { differ }]), [
    'RedisBackupTooOld',
  ]);
});

test('a backup that has never succeeded fails, and is overdue', () => {
  const series = timeline(redis, [130 * MINUTE, { hasNoBackup: true }]);
  expectAlerts(rules, SCRAPE_SECONDS, series, ['RedisBackupFails', 'RedisBackupTooOld']);
});

test.each(['a{{b', '{{ $value }}', '{{{}}}', '{{ "{{" }}'])('the label %s stays text', (team) => {
  const alerts = { ...props.metrics.alerts, alertLabels: { team }, runbooks: `https://a/${team}` };
  const series = timeline(redis, [MINUTE, { differ: { redis_backup_suspect: 1 } }]);
  expectLabels(renderRules({ metrics: { alerts } }), series, 'RedisBackupSuspect', { team });
});

test.each(causes)('%j: %s', (alerts, _, state, of = rules) => {
  expectAlerts(of, SCRAPE_SECONDS, timeline(redis, ...always(state)), alerts);
});

test('["RedisSentinelsDisagree"]: the sentinels name two masters', () => {
  const one = timeline(redis, [30 * MINUTE, well]);
  const other = timeline(redis, [30 * MINUTE, { masters: [1] }]).filter(({ series }) =>
    /^redis_sentinel_master_status.*redis-2/.test(series),
  );
  expectAlerts(rules, SCRAPE_SECONDS, [...one, ...other], ['RedisSentinelsDisagree']);
});

test('["RedisFailoversFlap"]: the master changes every five minutes', () => {
  const changes = Array.from(
    { length: 10 },
    (_, epoch): Stretch => [5 * MINUTE, { masters: [epoch % 2], epoch }],
  );
  expectAlerts(rules, SCRAPE_SECONDS, timeline(redis, ...changes), ['RedisFailoversFlap']);
});

test.each<[string, object, string[]]>([
  ['five members are on three nodes', { members: 5 }, ['a', 'b', 'c', 'a', 'b']],
  ['two members have no node', {}, ['a', '', '']],
  ['a release for development is on one node', { development: true }, ['a', 'a', 'a']],
])('RedisMajorityOnOneNode does not fire if %s', (_, settings, nodes) => {
  const { data } = render({ ...props, ...settings }, 'redis', 'shop').object(
    'ConfigMap',
    'redis-alerts',
  );
  const series = timeline({ ...redis, members: nodes.length }, ...always({ nodes }));
  expectAlerts(data['shop-redis.rules.yaml'], SCRAPE_SECONDS, series, []);
});

test('every alert is fired by a test', () => {
  const all = [...`${rules}${cache}`.matchAll(/alert: (\w+)/g)].map(([, name]) => name);
  const fired = [
    ...causes.flatMap(([alerts]) => alerts),
    'RedisBackupTooOld',
    'RedisSentinelsDisagree',
    'RedisFailoversFlap',
  ];
  expect([...new Set(all)].filter((name) => !fired.includes(name))).toEqual([]);
});

describe('with one server', () => {
  const rendered = render({ members: 1, metrics: props.metrics }, 'redis', 'shop');
  const single = rendered.object('ConfigMap', 'redis-alerts').data['shop-redis.rules.yaml'];

  test.each<[string, State, string[]]>([
    ['nothing fires while it is well', well, []],
    ['RedisDown fires when it does not answer', { masters: [], silent: [0] }, ['RedisDown']],
    ['RedisDown fires when its pod is gone', { masters: [], gone: [0] }, ['RedisDown']],
  ])('%s', (_, state, alerts) => {
    const series = timeline({ ...redis, members: 1 }, ...always(state));
    expectAlerts(single, SCRAPE_SECONDS, series, alerts);
  });
});
