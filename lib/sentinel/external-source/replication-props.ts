import type { ExternalRedis } from './source';

/**
 * A live migration from a running Redis or Valkey server. See docs/how-to/move-a-running-redis.md.
 */
export interface MigrationProps {
  /**
   * The server to replicate from.
   *
   * @constraint The source must allow replication, which managed services do not. Both sides must
   * use TLS, or neither. Do not set `username`.
   */
  readonly from: ExternalRedis;
}

/** A standby for disaster recovery. See docs/how-to/keep-a-standby.md. */
export interface StandbyProps {
  /**
   * The address of the primary release's `<name>-replicas` proxy Service.
   *
   * @constraint Use `ExternalRedis.server()`. Both sides must use TLS, or neither. Do not set
   * `username`.
   */
  readonly from: ExternalRedis;
}
