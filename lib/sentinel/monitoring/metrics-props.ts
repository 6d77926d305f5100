import type { CommonMetricsProps } from '../../metrics';

/**
 * Prometheus metrics, from a Redis exporter and an optional Sentinel exporter in every pod. With
 * authentication, the `redis_config_...` metrics are omitted because the configuration contains a
 * password. `redis_memory_max_bytes` and `redis_max_clients` are always available.
 */
export interface MetricsProps extends CommonMetricsProps {
  /**
   * Whether to run a Sentinel exporter in every pod. Its metrics show which master each Sentinel
   * reports and whether a failover is possible.
   *
   * @default - true with `alerts` or `dashboard`, which require it; otherwise, or with one member,
   * false
   * @constraint only with 3 or more members
   */
  readonly sentinel?: boolean;

  /**
   * The Sentinel exporter's port.
   *
   * @default 9122
   * @limit unprivilegedPort
   * @constraint only with the Sentinel exporter; not 6379, 26379 or `port`
   */
  readonly sentinelPort?: number;
}
