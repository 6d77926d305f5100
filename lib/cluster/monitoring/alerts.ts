import {
  type Alert,
  DOWN_ALERT,
  FAILOVER_SECONDS,
  FULL_SYNC_ALERT,
  redisSeries as redis,
} from '../../metrics';

const SLOTS = 16384;

/** Adds the label `shard`, from the pod's name. */
export function withShard(samples: string): string {
  return `label_replace(${samples}, "shard", "$1", "pod", ".*-shard([0-9]+)-[0-9]+")`;
}

/** Alerts for slots that clients cannot use. */
export const SLOT_ALERTS: Alert[] = [
  DOWN_ALERT,
  {
    name: 'RedisSlotsUnavailable',
    severity: 'critical',
    // The best view, because a member that is new or cut off knows too few slots.
    expression: `${SLOTS} - max(${redis('redis_cluster_slots_ok')}) > 0`,
    seconds: FAILOVER_SECONDS,
    summary: `{{ $value }} of ${SLOTS} slots have no working master`,
    description: 'Commands on their keys fail. Run status, which names the shard.',
  },
  {
    name: 'RedisClusterDown',
    severity: 'critical',
    // A member that has not joined yet reports the same state, but no client is sent to it.
    expression:
      `count(${redis('redis_cluster_state')} == 0 and ` +
      `${redis('redis_cluster_known_nodes')} > 1)`,
    seconds: FAILOVER_SECONDS,
    summary: '{{ $value }} members reject commands with CLUSTERDOWN',
    description:
      'They cannot reach a majority of the masters, or a shard is down and ' +
      'requireFullCoverage is set.',
  },
];

const MASTERS = redis('redis_instance_info', 'role="master"');
const FILL =
  `(${redis('redis_memory_used_bytes')} / ${redis('redis_memory_max_bytes')} ` +
  `and on (pod) ${MASTERS})`;
const ELECTABLE =
  `${redis('redis_master_link_up')} == 1 and on (pod) ` + `${redis('redis_slave_priority')} > 0`;
// `0 * up` covers a shard without any replica.
const ELECTABLE_PER_MEMBER = withShard(`(${ELECTABLE}) or 0 * ${redis('up')}`);
const PODS = 'kube_pod_info{namespace="{{namespace}}",pod=~"{{name}}-shard.+"}';
const MASTERS_PER_NODE = `count by (node) (max by (node, pod) (${PODS}) and on (pod) ${MASTERS})`;

/** Alerts for a layout that works, but tolerates less than it should. */
export const SHARD_ALERTS: Alert[] = [
  {
    name: 'RedisManagerNotReady',
    severity: 'warning',
    // No metric tells a move that fails from one that works, so this waits out most scalings.
    expression:
      'max(kube_deployment_status_replicas_available' +
      '{namespace="{{namespace}}",deployment="{{manager}}"}) == 0',
    seconds: 1800,
    summary: 'the shards have not reached their declared layout for 30 minutes',
    description: 'Run status, which shows whether slots are still moving or you need to act.',
  },
  {
    name: 'RedisShardsUneven',
    severity: 'warning',
    expression: `max by (pod) (${FILL}) > 0.5 > scalar(1.5 * avg(${FILL}))`,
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
    expression: `sum by (shard) (${ELECTABLE_PER_MEMBER}) < {{replicas}}`,
    seconds: 600,
    summary: 'shard {{ $labels.shard }} has {{ $value }} of {{replicas}} electable replicas',
    description: 'Without one, the shard has no failover. Run status to see why.',
  },
  FULL_SYNC_ALERT,
  {
    name: 'RedisMastersOnOneNode',
    when: ['replicas'],
    unless: ['development'],
    severity: 'warning',
    expression: `${MASTERS_PER_NODE} >= scalar(max(${redis('redis_cluster_size')}) > 0) / 2`,
    seconds: 1800,
    summary: 'the node {{ $labels.node }} runs {{ $value }} masters, which is at least half',
    description:
      'If it fails, the other masters are too few to elect replicas, and all shards stop.',
  },
];
