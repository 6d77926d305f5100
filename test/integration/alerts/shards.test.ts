import { Testing } from 'cdk8s';
import { AlertFormat, MaxmemoryPolicy, RedisCluster, type RedisClusterProps } from '../../../lib';
import dashboard from '../../../lib/cluster/monitoring/dashboard.json';
import { createChart } from '../../support';
import {
  formatLabels,
  KUBE_STATE_METRICS,
  type Samples,
  type Stretch,
  toSeries,
} from '../../support/alerts/model';
import { expectAlerts, expectValues } from '../../support/alerts/promtool';

// The alerts and the dashboard of three shards. The series are as redis_exporter 1.86 reports them
// for Valkey 9.1 and Redis 8.6. alerts.test.ts covers the alerts that every release has.

const SCRAPE_SECONDS = 30;
const MINUTE = 60 / SCRAPE_SECONDS;

function renderRules(props: RedisClusterProps = {}): string {
  const chart = createChart('shop');
  new RedisCluster(chart, 'cache', {
    ...props,
    metrics: { alerts: { format: AlertFormat.CONFIG_MAP } },
  });
  const { data } = Testing.synth(chart).find(({ metadata }) => metadata.name === 'cache-alerts');
  return data['shop-cache.rules.yaml'];
}

const rules = renderRules();

/** What differs from a healthy member. */
interface Member {
  readonly isGone?: boolean;
  readonly node?: string;
  readonly role?: 'master' | 'slave';
  /** Values by metric, without the prefix `redis_`. */
  readonly differ?: Samples;
}

/** Members by `SHARD-ORDINAL`. `all` applies to each, and a further key adds a member. */
interface State {
  readonly members?: Readonly<Record<string, Member>>;
  readonly all?: Samples;
  readonly isManagerReady?: boolean;
}

function scrape({ members = {}, all, isManagerReady = true }: State, number: number): Samples {
  const manager = { ...KUBE_STATE_METRICS, namespace: 'shop', deployment: 'cache-manager' };
  const samples: Samples = {
    [`kube_deployment_status_replicas_available{${formatLabels(manager)}}`]: isManagerReady ? 1 : 0,
  };
  for (const id of new Set(['0-0', '0-1', '1-0', '1-1', '2-0', '2-1', ...Object.keys(members)]))
    Object.assign(samples, scrapeMember(id, members[id] ?? {}, all, number));
  return samples;
}

function scrapeMember(id: string, member: Member, all: State['all'], number: number): Samples {
  const [shard, ordinal] = id.split('-').map(Number);
  const { isGone, differ, ...given } = member;
  const { node = `n${(shard + ordinal) % 3}`, role = ordinal === 0 ? 'master' : 'slave' } = given;
  if (isGone) return {};
  const pod = `namespace="shop",pod="cache-shard${id}"`;
  const target = `${pod},job="cache-metrics",endpoint="http-metrics"`;
  const values: Samples = {
    up: 1,
    instance_info: 1,
    cluster_state: 1,
    cluster_known_nodes: 6,
    cluster_size: 3,
    cluster_slots_ok: 16384,
    memory_used_bytes: 2e8,
    memory_max_bytes: 5e8,
    db_keys: 1000,
    evicted_keys_total: 0,
    replica_resyncs_full: 0,
    ...(role === 'slave' && { master_link_up: 1, slave_priority: 100 }),
    ...all,
    ...differ,
  };
  const labels: Record<string, string> = {
    instance_info: `,role="${role}"`,
    master_link_up: `,master_host="10.0.0.${shard}"`,
    db_keys: ',db="db0"',
  };
  const samples: Samples = {};
  const info = { ...KUBE_STATE_METRICS, namespace: 'shop', pod: `cache-shard${id}`, node };
  samples[`kube_pod_info{${formatLabels(info)}}`] = 1;
  samples[`up{${target}}`] = 1;
  for (const [metric, value] of Object.entries(values.up ? values : { up: 0 }))
    samples[`redis_${metric}{${target}${labels[metric] ?? ''}}`] = /_total|resyncs/.test(metric)
      ? value * number
      : value;
  return samples;
}

const expectFiring = (alerts: string[], stretches: Stretch<State>[], of = rules) =>
  expectAlerts(of, SCRAPE_SECONDS, toSeries([[5 * MINUTE, {}], ...stretches], scrape), alerts);

const gone: Member = { isGone: true };
const heldBack: Member = { differ: { slave_priority: 0 } };
const fresh: Member = {
  role: 'master',
  differ: { cluster_state: 0, cluster_known_nodes: 1, cluster_size: 0, cluster_slots_ok: 0 },
};
const crowded: State = { members: { '1-0': { node: 'n0' } } };

test.each<[string, Stretch<State>[]]>([
  ['two hours in which all is well', [[120 * MINUTE, {}]]],
  [
    'the failure of a master, whose pod returns after five minutes',
    [
      [1, { members: { '0-0': gone }, all: { cluster_slots_ok: 10923 }, isManagerReady: false }],
      [5 * MINUTE, { members: { '0-0': gone, '0-1': { role: 'master' } }, isManagerReady: false }],
      [60 * MINUTE, {}],
    ],
  ],
  [
    'a scale-out of 25 minutes',
    [
      [5 * MINUTE, { members: { '3-0': fresh, '3-1': fresh }, isManagerReady: false }],
      ...[1, 2, 3, 4].flatMap((): Stretch<State>[] => [
        [4 * MINUTE, { members: { '3-0': {}, '3-1': heldBack }, isManagerReady: false }],
        [1 * MINUTE, { members: { '3-0': {}, '3-1': {} }, isManagerReady: false }],
      ]),
    ],
  ],
  ['shards that are evenly full', [[70 * MINUTE, { all: { memory_used_bytes: 4e8 } }]]],
  [
    'shards that are uneven, but nearly empty',
    [
      [
        70 * MINUTE,
        {
          all: { memory_used_bytes: 1e6 },
          members: { '1-0': { differ: { memory_used_bytes: 1e8 } } },
        },
      ],
    ],
  ],
])('nothing fires in %s', (_, stretches) => expectFiring([], stretches));

test.each<[alerts: string[], what: string, state: State]>([
  [
    ['RedisSlotsUnavailable'],
    'a shard is gone',
    { members: { '2-0': gone, '2-1': gone }, all: { cluster_slots_ok: 10922 } },
  ],
  [
    ['RedisClusterDown'],
    'a master is cut off from the others',
    { members: { '0-0': { differ: { cluster_state: 0, cluster_slots_ok: 5461 } } } },
  ],
  [['RedisDown', 'RedisShardReplicaMissing'], 'no server answers', { all: { up: 0 } }],
  [['RedisShardReplicaMissing'], 'a replica is gone', { members: { '1-1': gone } }],
  [['RedisShardReplicaMissing'], 'a replica stays held back', { members: { '1-1': heldBack } }],
  [
    ['RedisShardReplicaMissing'],
    'a replica does not reach its master',
    { members: { '1-1': { differ: { master_link_up: 0 } } } },
  ],
  [['RedisManagerNotReady'], 'the manager does not finish', { isManagerReady: false }],
  [['RedisMastersOnOneNode'], 'two of three masters share a node', crowded],
  [
    ['RedisMastersOnOneNode'],
    'two of four masters share a node',
    { members: { '3-0': {}, '3-1': {} }, all: { cluster_size: 4 } },
  ],
  [
    ['RedisShardsUneven'],
    'one shard has twice the data of the others',
    { members: { '1-0': { differ: { memory_used_bytes: 4.4e8 } } } },
  ],
  [
    ['RedisFullSyncLoop'],
    'a replica copies its master again and again',
    { members: { '1-0': { differ: { replica_resyncs_full: 1 } } } },
  ],
])('%j: %s', (alerts, _, state) => expectFiring(alerts, [[70 * MINUTE, state]]));

test('in development, the masters may share a node', () => {
  expectFiring([], [[70 * MINUTE, crowded]], renderRules({ development: true }));
});

test.each([
  [[], 3],
  [['RedisEvictsKeys'], 9],
])('%j: each shard of a cache with 1,000 keys evicts %i in each scrape', (alerts, evicted) => {
  const evicting = { differ: { evicted_keys_total: evicted } };
  const state = { members: { '0-0': evicting, '1-0': evicting, '2-0': evicting } };
  const cache = renderRules({ maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU });
  expectAlerts(cache, SCRAPE_SECONDS, toSeries([[90 * MINUTE, state]], scrape), alerts);
});

test("the dashboard has each shard's keys, and only its own members in its row", () => {
  const query = (title: string) =>
    `${dashboard.panels.find((panel) => panel.title === title)?.targets?.[0].expr}`.replaceAll(
      /\$\{?(namespace|release|shard)\}?/g,
      (_, name: 'shard') => ({ namespace: 'shop', release: 'cache', shard: '1' })[name],
    );
  const members = { '1-1': heldBack, '10-0': { differ: { db_keys: 7 } } };
  expectValues(toSeries([[1, { members }]], scrape), {
    [query('Unavailable slots')]: { '{}': 0 },
    [query('Replicas held back')]: { '{}': 1 },
    [query('Keys')]: {
      '{shard="0"}': 1000,
      '{shard="1"}': 1000,
      '{shard="2"}': 1000,
      '{shard="10"}': 7,
    },
    [query('Member roles')]: { '{pod="cache-shard1-0"}': 2, '{pod="cache-shard1-1"}': 1 },
  });
});
