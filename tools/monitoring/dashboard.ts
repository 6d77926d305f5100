// Generates the Grafana dashboards with grafana-foundation-sdk, whose types check every field name.

import * as common from '@grafana/grafana-foundation-sdk/common';
import * as dashboard from '@grafana/grafana-foundation-sdk/dashboard';
import * as prometheus from '@grafana/grafana-foundation-sdk/prometheus';
import * as stat from '@grafana/grafana-foundation-sdk/stat';
import * as statetimeline from '@grafana/grafana-foundation-sdk/statetimeline';
import * as timeseries from '@grafana/grafana-foundation-sdk/timeseries';
import { withShard } from '../../lib/cluster/monitoring/alerts';
import { REDIS_ENDPOINT } from '../../lib/metrics';
import { SENTINEL_ENDPOINT } from '../../lib/sentinel/monitoring/metrics';

// biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of Grafana
const SOURCE = { type: 'prometheus', uid: '${datasource}' };
const labelMatchers = (job: string, endpoint: string) =>
  `namespace="$namespace",job="\${release}-${job}",endpoint="${endpoint}"`;
const REDIS = labelMatchers('metrics', REDIS_ENDPOINT);
const SENTINEL = labelMatchers('metrics', SENTINEL_ENDPOINT);
const PROXY = labelMatchers('proxy-metrics', REDIS_ENDPOINT);

const SHARD = `${REDIS},pod=~"\${release}-shard\${shard}-[0-9]+"`;

const rate = (metric: string, members = REDIS) => `rate(${metric}{${members}}[$__rate_interval])`;
const HITS = `sum(${rate('redis_keyspace_hits_total')})`;
const RED = '#c4162a';
const GREEN = '#37872d';
const BLUE = '#3274d9';

const query = (expression: string, legend = '') =>
  new prometheus.DataqueryBuilder().expr(expression).legendFormat(legend).datasource(SOURCE);

/** A panel with lines over time. */
function linePanel(
  title: string,
  description: string,
  unit: string,
  queries: [expression: string, legend: string][],
) {
  const panel = new timeseries.PanelBuilder()
    .title(title)
    .description(description)
    .datasource(SOURCE)
    .unit(unit)
    .min(0)
    .height(8)
    .span(8)
    .lineWidth(1)
    .fillOpacity(10);
  for (const [expression, legend] of queries) panel.withTarget(query(expression, legend));
  return panel;
}

/** A panel with stepped lines, for whole numbers. */
const stepPanel = (...parameters: Parameters<typeof linePanel>) =>
  linePanel(...parameters)
    .lineInterpolation(common.LineInterpolation.StepAfter)
    .decimals(0);

/** One number, with the colors of its ranges. */
function statPanel(
  title: string,
  description: string,
  expression: string,
  thresholds: dashboard.Threshold[],
) {
  return new stat.PanelBuilder()
    .title(title)
    .description(description)
    .datasource(SOURCE)
    .height(4)
    .span(4)
    .colorMode(common.BigValueColorMode.Background)
    .graphMode(common.BigValueGraphMode.None)
    .reduceOptions(new common.ReduceDataOptionsBuilder().calcs(['lastNotNull']))
    .thresholds(
      new dashboard.ThresholdsConfigBuilder()
        .mode(dashboard.ThresholdsMode.Absolute)
        .steps(thresholds),
    )
    .withTarget(query(expression).instant());
}

const GREEN_AT_ONE = [
  { value: null, color: RED },
  { value: 1, color: GREEN },
  { value: 2, color: RED },
];
const GREEN_AT_ZERO = [
  { value: null, color: GREEN },
  { value: 1, color: RED },
];
const NEUTRAL = [{ value: null, color: BLUE }];

/**
 * The role of each member over time: 2 for a master, 1 for a replica, 0 if it does not answer.
 *
 * @param members their label matchers
 */
function roles(members: string) {
  const expression = [
    `2 * max by (pod) (redis_instance_info{${members},role="master"})`,
    `max by (pod) (redis_instance_info{${members},role="slave"})`,
    `0 * max by (pod) (redis_up{${members}})`,
  ].join(' or ');
  return new statetimeline.PanelBuilder()
    .title('Member roles')
    .description(
      'The role of each member. A switchover or a failover moves the master to another row.',
    )
    .datasource(SOURCE)
    .height(6)
    .span(24)
    .mappings([
      {
        type: dashboard.MappingType.ValueToText,
        options: {
          0: { text: 'not responding', color: RED, index: 0 },
          1: { text: 'replica', color: BLUE, index: 1 },
          2: { text: 'master', color: GREEN, index: 2 },
        },
      },
    ])
    .withTarget(query(expression, '{{pod}}'));
}

/**
 * A dashboard without panels.
 *
 * @param metric one that this kind of release has, to list those releases
 */
function emptyDashboard(description: string, tag: string, metric: string) {
  return new dashboard.DashboardBuilder('Redis')
    .description(description)
    .tags(['redis', 'valkey', tag])
    .timezone('browser')
    .refresh('30s')
    .time({ from: 'now-1h', to: 'now' })
    .tooltip(dashboard.DashboardCursorSync.Crosshair)
    .readonly()
    .withVariable(
      new dashboard.DatasourceVariableBuilder('datasource').label('Prometheus').type('prometheus'),
    )
    .withVariable(
      new dashboard.QueryVariableBuilder('namespace')
        .label('Namespace')
        .datasource(SOURCE)
        .query(`label_values(${metric}, namespace)`)
        .refresh(dashboard.VariableRefresh.OnTimeRangeChanged),
    )
    .withVariable(
      new dashboard.QueryVariableBuilder('release')
        .label('Release')
        .datasource(SOURCE)
        .query(`label_values(${metric}{namespace="$namespace"}, job)`)
        .regex('/(.*)-metrics/')
        .refresh(dashboard.VariableRefresh.OnTimeRangeChanged),
    );
}

const membersUp = () =>
  statPanel(
    'Members up',
    'The number of Redis servers that respond.',
    `count(redis_up{${REDIS}} == 1) or vector(0)`,
    NEUTRAL,
  );

const timeBehind = (members: string) =>
  linePanel('Time behind', "Time since each replica's last acknowledgement.", 's', [
    [`max by (slave_ip) (redis_connected_slave_lag_seconds{${members}})`, '{{slave_ip}}'],
  ]);

const commands = (members: string) =>
  linePanel('Commands', 'Commands from clients, replicas and the release itself.', 'ops', [
    [`sum by (pod) (${rate('redis_commands_processed_total', members)})`, '{{pod}}'],
  ]);

const timePerCommand = (members: string) =>
  linePanel('Time per command', 'Mean server time per command, excluding the network.', 's', [
    [
      `sum by (pod) (${rate('redis_commands_duration_seconds_total', members)})` +
        ` / sum by (pod) (${rate('redis_commands_total', members)})`,
      '{{pod}}',
    ],
  ]);

const clients = (members: string) =>
  linePanel('Clients', 'Client connections.', 'none', [
    [`max by (pod) (redis_connected_clients{${members}})`, '{{pod}}'],
  ]);

const memory = (members: string) =>
  linePanel('Memory', 'The memory that counts against maxmemory, and maxmemory.', 'bytes', [
    [`max by (pod) (redis_memory_used_bytes{${members}})`, '{{pod}}'],
    [`max(redis_memory_max_bytes{${members}})`, 'maxmemory'],
  ]);

const hits = () =>
  linePanel('Hits', 'The share of reads that found a key.', 'percentunit', [
    [`${HITS} / (${HITS} + sum(${rate('redis_keyspace_misses_total')}) > 0)`, 'hits'],
  ]);

const refusedCommands = () =>
  linePanel(
    'Refused commands',
    'Error replies to clients. NOREPLICAS, MISCONF and OOM: the master rejects writes.',
    'ops',
    [[`sum by (err) (${rate('redis_errors_total')})`, '{{err}}']],
  );

const withLoadRow = (board: dashboard.DashboardBuilder) =>
  board
    .withRow(new dashboard.RowBuilder('Load'))
    .withPanel(commands(REDIS))
    .withPanel(timePerCommand(REDIS))
    .withPanel(clients(REDIS))
    .withPanel(memory(REDIS))
    .withPanel(
      linePanel(
        'Evicted and expired keys',
        'Evicted: the memory was full. Expired: their TTL ran out.',
        'ops',
        [
          [`sum(${rate('redis_evicted_keys_total')})`, 'evicted'],
          [`sum(${rate('redis_expired_keys_total')})`, 'expired'],
        ],
      ),
    )
    .withPanel(hits());

const render = (board: dashboard.DashboardBuilder) =>
  `${JSON.stringify(board.build(), undefined, 1)}\n`;

export function renderSingleServerDashboard() {
  const description = 'A cdk8s-redis-ha release with one server: its health and its load.';
  const board = emptyDashboard(description, 'standalone', 'redis_up')
    .withRow(new dashboard.RowBuilder('Can clients write?'))
    .withPanel(
      stepPanel('Server up', 'One while the server responds.', 'none', [
        [`max(redis_up{${REDIS}}) or vector(0)`, 'up'],
      ]).span(12),
    )
    .withPanel(refusedCommands().span(12));
  return render(withLoadRow(board));
}

export function renderSentinelDashboard() {
  const description =
    'A cdk8s-redis-ha release: the current master, client impact and replication lag.';
  const board = emptyDashboard(description, 'sentinel', 'redis_sentinel_masters')
    .annotation(
      new dashboard.AnnotationQueryBuilder()
        .name('Switchover or failover')
        .datasource(SOURCE)
        .enable(true)
        .iconColor(RED)
        .expr(`changes(max(redis_sentinel_master_config_epoch{${SENTINEL}})[1m:15s]) > 0`),
    )
    .withRow(new dashboard.RowBuilder('Can clients write?'))
    .withPanel(
      statPanel(
        'Masters',
        'There should be exactly one.',
        `count(redis_instance_info{${REDIS},role="master"}) or vector(0)`,
        GREEN_AT_ONE,
      ),
    )
    .withPanel(
      statPanel(
        'In-sync replicas',
        'Replicas that acknowledged within four seconds. With too few of them, the master ' +
          'rejects writes.',
        `count(redis_connected_slave_lag_seconds{${REDIS},slave_state="online"} <= 4) or vector(0)`,
        [
          { value: null, color: RED },
          { value: 1, color: GREEN },
        ],
      ),
    )
    .withPanel(
      statPanel(
        'Masters reported by Sentinels',
        'More than one: some clients are sent to a member that rejects writes.',
        `count(count by (master_address) (redis_sentinel_master_status{${SENTINEL}})) or vector(0)`,
        GREEN_AT_ONE,
      ),
    )
    .withPanel(
      statPanel(
        'Sentinels without a majority',
        'If no Sentinel can reach a majority, there is no failover.',
        `count(redis_sentinel_master_ckquorum_status{${SENTINEL}} == 0) or vector(0)`,
        GREEN_AT_ZERO,
      ),
    )
    .withPanel(
      statPanel(
        'Master changes in a day',
        'Switchovers count too: a rolling update causes one or two.',
        `changes(max(redis_sentinel_master_config_epoch{${SENTINEL}})[1d:1m])`,
        NEUTRAL,
      ),
    )
    .withPanel(membersUp())
    .withPanel(roles(REDIS))
    .withPanel(
      linePanel(
        'Writes',
        "The master's replication stream, which is continuous while clients write. A gap means " +
          'that all writes stalled.',
        'Bps',
        [[`max(${rate('redis_master_repl_offset')})`, 'written']],
      ).span(12),
    )
    .withPanel(refusedCommands().span(12))
    .withRow(new dashboard.RowBuilder('Failover'))
    .withPanel(
      stepPanel(
        'Failovers',
        'Switchovers and failovers in the last five minutes, as each Sentinel saw them.',
        'none',
        [
          [
            `max by (pod) (changes(redis_sentinel_master_config_epoch{${SENTINEL}}[5m]))`,
            '{{pod}}',
          ],
        ],
      ),
    )
    .withPanel(
      stepPanel(
        'Sentinel agreement',
        'How many Sentinels report each address as master. All should agree.',
        'none',
        [
          [
            `count by (master_address) (redis_sentinel_master_status{${SENTINEL}})`,
            '{{master_address}}',
          ],
        ],
      ),
    )
    .withPanel(
      stepPanel(
        'Sentinels and replicas',
        'How many are reachable from the Sentinel with the worst view.',
        'none',
        [
          [`min(redis_sentinel_master_ok_sentinels{${SENTINEL}})`, 'sentinels'],
          [`min(redis_sentinel_master_ok_slaves{${SENTINEL}})`, 'replicas'],
        ],
      ),
    )
    .withRow(new dashboard.RowBuilder('Replication'))
    .withPanel(timeBehind(REDIS))
    .withPanel(
      linePanel(
        'Data behind',
        'Data that the master has written and a replica has not yet received.',
        'bytes',
        [
          [
            `scalar(max(redis_master_repl_offset{${REDIS}})) - ` +
              `max by (slave_ip) (redis_connected_slave_offset_bytes{${REDIS}})`,
            '{{slave_ip}}',
          ],
        ],
      ),
    )
    .withPanel(
      linePanel(
        'Full syncs',
        'Replicas that could not resume with a partial sync. Repeated full syncs indicate a loop.',
        'none',
        [[`sum(increase(redis_replica_resyncs_full{${REDIS}}[$__rate_interval]))`, 'copies']],
      ),
    );
  withLoadRow(board)
    .withRow(new dashboard.RowBuilder('Proxy, if the release has one'))
    .withPanel(
      stepPanel(
        'Writable members',
        'As each proxy sees it: one, or none without a master.',
        'none',
        [[`max by (pod) (haproxy_backend_active_servers{${PROXY},proxy="master"})`, '{{pod}}']],
      ),
    )
    .withPanel(
      linePanel('Sessions', 'Client connections, by port.', 'none', [
        [
          `sum by (proxy) (haproxy_frontend_current_sessions{${PROXY},` +
            'proxy=~"master|replicas|sentinel"})',
          '{{proxy}}',
        ],
      ]),
    );
  return render(board);
}

/** Grafana repeats the last row for each shard, so the JSON is the same for any number of them. */
export function renderClusterDashboard() {
  const description = 'A sharded cdk8s-redis-ha release: its slots, and a row for each shard.';
  const masters = `redis_instance_info{${REDIS},role="master"}`;
  const ofMasters = (samples: string) =>
    `sum by (shard) (${withShard(`${samples} and on (pod) ${masters}`)})`;
  const board = emptyDashboard(description, 'cluster', 'redis_cluster_state')
    .withVariable(
      new dashboard.QueryVariableBuilder('shard')
        .label('Shard')
        .datasource(SOURCE)
        .query(`label_values(redis_up{${REDIS}}, pod)`)
        .regex('/-shard([0-9]+)-[0-9]+$/')
        .sort(dashboard.VariableSort.NumericalAsc)
        .multi(true)
        .includeAll(true)
        .current({ text: 'All', value: '$__all' })
        .refresh(dashboard.VariableRefresh.OnTimeRangeChanged),
    )
    .withRow(new dashboard.RowBuilder('Can clients write?'))
    .withPanel(
      statPanel(
        'Unavailable slots',
        'Slots without a working master. Commands on their keys fail.',
        `16384 - (max(redis_cluster_slots_ok{${REDIS}}) or vector(0))`,
        GREEN_AT_ZERO,
      ).span(6),
    )
    .withPanel(
      statPanel(
        'Shards with slots',
        'A new shard counts from its first slot, and a draining shard until its last.',
        `max(redis_cluster_size{${REDIS}})`,
        NEUTRAL,
      ).span(6),
    )
    .withPanel(
      statPanel(
        'Replicas held back',
        'They cannot be elected, because they are starting or their shard is receiving slots.',
        `count(redis_slave_priority{${REDIS}} == 0) or vector(0)`,
        NEUTRAL,
      ).span(6),
    )
    .withPanel(membersUp().span(6))
    .withPanel(
      linePanel('Keys', 'The keys of each shard. Keys move with their slots.', 'short', [
        [ofMasters(`redis_db_keys{${REDIS}}`), 'shard {{shard}}'],
      ]),
    )
    .withPanel(
      refusedCommands().description(
        'Error replies to clients. MOVED is a redirect, which is normal after a failover and ' +
          'while slots move. CROSSSLOT: a command has keys in several slots.',
      ),
    )
    .withPanel(hits())
    .withRow(new dashboard.RowBuilder('Shard $shard').repeat('shard'))
    .withPanel(roles(SHARD).height(8).span(8))
    .withPanel(commands(SHARD))
    .withPanel(memory(SHARD))
    .withPanel(timeBehind(SHARD))
    .withPanel(timePerCommand(SHARD))
    .withPanel(clients(SHARD));
  return render(board);
}
