import type { ExternalRedis } from './source';

/**
 * A live migration from a running Redis or Valkey server. See docs/how-to/move-a-running-redis.md.
 */
export interface MigrationProps {
  /**
   * The server to replicate from.
   *
   * @constraint must accept replicas (managed services do not); must use TLS if and only if the
   * release does; no `username`
   */
  readonly from: ExternalRedis;
}

/** A standby for disaster recovery. See docs/how-to/keep-a-standby.md. */
export interface StandbyProps {
  /**
   * The address of the primary release's `<name>-replicas` proxy Service.
   *
   * @constraint `ExternalRedis.server()` only; must use TLS if and only if the release does; no
   * `username`
   */
  readonly from: ExternalRedis;
}
