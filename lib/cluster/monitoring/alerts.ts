// The alerts for a cluster's slots and shards.

import {
  type Alert,
  DOWN_ALERT,
  FAILOVER_SECONDS,
  FULL_SYNC_ALERT,
  NAMESPACE,
  RELEASE_NAME,
  REPLICAS,
  redisSeries,
  releaseValue,
} from '../../metrics';
import { SLOT_COUNT } from '../release';

const REPORTS_CLUSTER_DOWN = `${redisSeries('redis_cluster_state')} == 0`;
const KNOWS_OTHER_MEMBERS = `${redisSeries('redis_cluster_known_nodes')} > 1`;

/** Adds the label `shard`, taken from the pod's name: `redis-shard2-0` gives `2`. */
export function withShard(samples: string): string {
  return `label_replace(${samples}, "shard", "$1", "pod", ".*-shard([0-9]+)-[0-9]+")`;
}

/** Alerts for slots that clients cannot use. */
export const SLOT_ALERTS: Alert[] = [
  DOWN_ALERT,
  {
    name: 'RedisSlotsUnavailable',
    severity: 'critical',
    // Takes the maximum over all members, because a new or isolated member knows too few slots.
    expression: `${SLOT_COUNT} - max(${redisSeries('redis_cluster_slots_ok')}) > 0`,
    seconds: FAILOVER_SECONDS,
    summary: `{{ $value }} of ${SLOT_COUNT} slots have no working master`,
    description: 'Commands on their keys fail. Run status, which names the shard.',
  },
  {
    name: 'RedisClusterDown',
    severity: 'critical',
    // Ignores members that have not joined the cluster yet and so know only themselves. They report
    // the cluster as down too, but no client is sent to them.
    expression: `count(${REPORTS_CLUSTER_DOWN} and ${KNOWS_OTHER_MEMBERS})`,
    seconds: FAILOVER_SECONDS,
    summary: '{{ $value }} members reject commands with CLUSTERDOWN',
    description:
      'They cannot reach a majority of the masters, or a shard is down and ' +
      'requireFullCoverage is set.',
  },
];

const MASTERS = redisSeries('redis_instance_info', 'role="master"');
const USED_BYTES = redisSeries('redis_memory_used_bytes');
const MAX_BYTES = redisSeries('redis_memory_max_bytes');
/** The share of maxmemory that each master uses. */
const MEMORY_USAGE = `(${USED_BYTES} / ${MAX_BYTES} and on (pod) ${MASTERS})`;
/** 1 for each replica that could replace its master: it is connected and its priority is not 0. */
const ELECTABLE = [
  `${redisSeries('redis_master_link_up')} == 1`,
  `${redisSeries('redis_slave_priority')} > 0`,
].join(' and on (pod) ');
/** 1 for each electable replica and 0 for all other members, so that every shard has a sum. */
const ELECTABLE_PER_MEMBER = withShard(`(${ELECTABLE}) or 0 * ${redisSeries('up')}`);
/** A series from kube-state-metrics for each member pod, whose `node` label says where it runs. */
const PODS = `kube_pod_info{namespace="${NAMESPACE}",pod=~"${RELEASE_NAME}-shard.+"}`;
const MASTERS_PER_NODE = `count by (node) (max by (node, pod) (${PODS}) and on (pod) ${MASTERS})`;
const MANAGER_SELECTOR = `{namespace="${NAMESPACE}",deployment="${releaseValue('manager')}"}`;
const AVAILABLE_MANAGERS = `kube_deployment_status_replicas_available${MANAGER_SELECTOR}`;

/** Alerts for a cluster that serves all slots, but is unbalanced or short of redundancy. */
export const SHARD_ALERTS: Alert[] = [
  {
    name: 'RedisManagerNotReady',
    severity: 'warning',
    // The manager is also unready while it moves slots, and no metric shows whether a move is
    // stuck. So the alert waits longer than most moves take.
    expression: `max(${AVAILABLE_MANAGERS}) == 0`,
    seconds: 1800,
    summary: 'the shards have not reached their declared layout for 30 minutes',
    description: 'Run status, which shows whether slots are still moving or you need to act.',
  },
  {
    name: 'RedisShardsUneven',
    severity: 'warning',
    // A master that uses over half of its maxmemory, and over 1.5 times as much as the average one.
    // In PromQL, each `>` filters the samples to its left, so the two can be chained.
    expression: `max by (pod) (${MEMORY_USAGE}) > 0.5 > scalar(1.5 * avg(${MEMORY_USAGE}))`,
    seconds: 3600,
    summary:
      '{{ $labels.pod }} uses {{ $value | humanizePercentage }} of maxmemory, far more than ' +
      'the average master',
    description: 'It will be full first. Look for large keys, or a hash tag with many keys.',
  },
  {
    name: 'RedisShardReplicaMissing',
    when: ['replicas'],
    severity: 'warning',
    expression: `sum by (shard) (${ELECTABLE_PER_MEMBER}) < ${REPLICAS}`,
    seconds: 600,
    summary: `shard {{ $labels.shard }} has {{ $value }} of ${REPLICAS} electable replicas`,
    description: 'Without one, the shard has no failover. Run status to see why.',
  },
  FULL_SYNC_ALERT,
  {
    name: 'RedisMastersOnOneNode',
    when: ['replicas'],
    unless: ['development'],
    severity: 'warning',
    // A node that runs at least half of the masters. The cluster's size is its number of masters.
    expression: `${MASTERS_PER_NODE} >= scalar(max(${redisSeries('redis_cluster_size')}) > 0) / 2`,
    seconds: 1800,
    summary: 'the node {{ $labels.node }} runs {{ $value }} masters, which is at least half',
    description:
      'If it fails, the other masters are too few to elect replicas, and all shards stop.',
  },
];
