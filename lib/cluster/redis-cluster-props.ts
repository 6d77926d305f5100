import type { Duration } from 'cdk8s';
import type { BackupProps } from '../backup';
import type { CommonMetricsProps } from '../metrics';
import type { RedisNetworkPolicyProps } from '../network';
import type {
  CommonRedisProps,
  PlacementProps,
  RedisContainerResources,
  RedisModule,
  RedisStorage,
  ResourcesProps,
} from '../server';
import type { REPLICAS_HINT } from './refusals';

/** Failover timing of a `RedisCluster`. */
export interface ClusterFailoverProps {
  /**
   * How long a master may be silent before a replica replaces it: `cluster-node-timeout`. Raise it
   * if commands or scripts can block a server for seconds.
   *
   * @default '4s'
   * @limit { minimum: 2s, reason: a fork or a slow disk would cause a failover },
   * { maximum: 30s,
   *   reason: the liveness probe would restart a hung master before a replica replaces it,
   *   fix: use 30s }
   * @see https://valkey.io/topics/cluster-spec/#failure-detection
   */
  readonly nodeTimeout?: Duration | string;
}

/** Resource requests and limits for each container of a `RedisCluster`. */
export interface ClusterResourcesProps extends ResourcesProps {
  /**
   * Resources for the manager, which joins members and moves slots. No data passes through it.
   *
   * @default - a CPU request of 50m, a memory request of 16Mi, and a memory limit of 64Mi
   */
  readonly manager?: RedisContainerResources;
}

/** The settings of a sharded release. All are optional, and all sizes are for each member. */
export interface RedisClusterProps extends CommonRedisProps {
  /**
   * The number of shards, which share the 16,384 slots evenly. Raising it restarts no member. To
   * lower it, use the CLI's `apply`, or set `drainingShards` first. On three nodes or zones, avoid
   * four shards: one would have half of the masters, and its failure would stop all shards.
   *
   * @default 3
   * @limit { minimum: 3, reason: an election needs a majority of the masters,
   *   fix: 'choose a number in this range, and adjust the memory of each member' },
   * { maximum: 32, reason: larger clusters are not tested }
   * @constraint the maximum includes `drainingShards`
   */
  readonly shards?: number;

  /**
   * The number of further shards that keep running while their slots move to the others. To go from
   * 5 shards to 4, apply `shards: 4, drainingShards: 1`. Once the manager is ready, remove this
   * prop.
   *
   * @default 0
   * @limit { minimum: 0, fix: set it to the number by which you lower shards }, { maximum: 29 }
   */
  readonly drainingShards?: number;

  /**
   * The number of members in each shard: one master and its replicas.
   *
   * @default 2
   * @limit { minimum: 1, reason: a shard needs a replica to fail over,
   *   allowed: '2 or 3, or 1 with development: true' },
   * { maximum: 3, reason: 'further replicas add load to their master, and little safety' }
   */
  readonly membersPerShard?: number;

  /**
   * Failover timing.
   *
   * @default - failover starts after 4 seconds without a response
   */
  readonly failover?: ClusterFailoverProps;

  /**
   * Whether all shards reject commands while one is down: `cluster-require-full-coverage`.
   *
   * @default false
   */
  readonly requireFullCoverage?: boolean;

  /**
   * Each member's data volume.
   *
   * @default - an 8Gi PVC, or a larger one if `maxmemory` requires it
   * @constraint a PVC
   */
  readonly storage?: RedisStorage;

  /**
   * Resource requests and limits for the containers.
   *
   * @default - 1Gi of memory for each member
   */
  readonly resources?: ClusterResourcesProps;

  /**
   * Additional or overriding directives for redis.conf, as for `Redis`.
   *
   * @default - none
   * @constraint not `cluster-*`, and not `appendonly no`
   */
  readonly redisConfig?: { [directive: string]: string | number | boolean };

  /**
   * The modules to load from the official Redis image.
   *
   * @default - none
   * @constraint only with Redis; not RedisModule.SEARCH or RedisModule.TIME_SERIES
   */
  readonly modules?: RedisModule[];

  /**
   * Scheduling settings. Anti-affinity and spread constraints apply within each shard. The manager
   * takes the node selector, node affinity, tolerations and priority class.
   *
   * @default - the members of a shard spread over the nodes, and over the zones where possible
   */
  readonly placement?: PlacementProps;

  /**
   * Prometheus exporters, ServiceMonitor, alerts and Grafana dashboard.
   *
   * @default - an exporter in every member pod, on port 9121
   */
  readonly metrics?: CommonMetricsProps;

  /**
   * The traffic allowed to and from the members. The policy opens the cluster bus only to members.
   *
   * @default - see docs/how-to/restrict-the-network.md
   */
  readonly networkPolicy?: RedisNetworkPolicyProps;

  /**
   * Scheduled backups, run by the `<name>-backup` CronJob. A backup is one tar archive, with a
   * test-restored RDB file for each shard and a list of their slots. The shards are copied one
   * after another, so the files are not from one moment. A backup fails while slots move.
   *
   * @default - no backups
   */
  readonly backup?: BackupProps;

  /**
   * @deprecated Not a prop: the type says what to write instead.
   * @jsii ignore
   */
  readonly replicas?: typeof REPLICAS_HINT;
}
