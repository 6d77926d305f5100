import type { ExternalRedis } from './source';

/** A live migration from a running Redis or Valkey. See docs/how-to/move-a-running-redis.md. */
export interface MigrationProps {
  /**
   * The server to replicate from.
   *
   * @constraint it accepts replicas, which managed services do not; it uses TLS if and only if the
   * release does; no `username`
   */
  readonly from: ExternalRedis;
}

/** A standby for disaster recovery. See docs/how-to/keep-a-standby.md. */
export interface StandbyProps {
  /**
   * The replicas of the primary release: the address of its proxy Service `<name>-replicas`.
   *
   * @constraint `ExternalRedis.server()`; it uses TLS if and only if the release does; no `username`
   */
  readonly from: ExternalRedis;
}
