import type { ExternalRedis } from '../external-redis';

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
