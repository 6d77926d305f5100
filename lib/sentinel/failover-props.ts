import type { Duration } from 'cdk8s';

/** Failover timing, and the conditions under which the master stops accepting writes. */
export interface FailoverProps {
  /**
   * The number of Sentinels that must agree that the master is down before a failover starts.
   *
   * @default - a majority of the members: floor(members / 2) + 1
   * @limit { minimum: 1, allowed: at least a majority of the members,
   *   reason: a minority of Sentinels could declare the master down }
   * @constraint less than `members`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly quorum?: number;

  /**
   * How long the master may be unresponsive before a Sentinel considers it down. Sets
   * `down-after-milliseconds` and `busy-reply-threshold`. It must cover your slowest script, and
   * with TLS the handshakes of all clients with a new master.
   *
   * A master whose pod accepts no connections, as on a dead node, is replaced after about two
   * seconds. **More than 4s turns this quick failover off:** a dead node then stops writes for the
   * whole `downAfter`, or for 16s longer soon after another such failover. The default with TLS
   * keeps it on.
   *
   * @default - 4s. With TLS, 10s, or your `timeout` if that is shorter. Always at least 1s more
   * than `minReplicasMaxLag`.
   * @limit { minimum: 4s,
   *   reason: a second failover could start while the one requested by a stopping master is still
   *     running }
   * @constraint above `minReplicasMaxLag`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly downAfter?: Duration | string;

  /**
   * Sentinel's `failover-timeout`. An election without a winner is repeated at once, up to three
   * times, and then after twice this time.
   *
   * @default - 5s, or `downAfter` if it is longer
   * @constraint from `downAfter` to 10s; equal to `downAfter` if that is above 10s
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly timeout?: Duration | string;

  /**
   * The number of healthy replicas that the master needs to accept writes. Sets
   * `min-replicas-to-write`. By default, the master and these replicas form a majority, so an
   * isolated master stops accepting writes before a new master is elected.
   *
   * Below the default, a master whose node is silent is replaced only after `downAfter`.
   *
   * @default - half of the members, rounded down: 1 with three members, and 2 with five
   * @limit { minimum: 0, allowed: a whole number below the number of members },
   * { maximum: 8, reason: 'the master would never accept a write: it has fewer replicas' }
   * @constraint a value below the default requires `allowMinorityWrites`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
   */
  readonly minReplicasToWrite?: number;

  /**
   * The maximum time since a replica's last acknowledgment for it to count as healthy. Sets
   * `min-replicas-max-lag`. Replicas acknowledge once per second, so `1s` causes occasional
   * spurious write errors. More than 3s raises `downAfter`, also for a master on a dead node.
   *
   * @default - 3s
   * @limit { minimum: 1s, reason: the duration is too short }
   * @constraint whole seconds, below `downAfter`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
   */
  readonly minReplicasMaxLag?: Duration | string;

  /**
   * Whether `minReplicasToWrite` may be less than its default. This risks data loss: a master on
   * the minority side of a network partition keeps accepting writes and loses all of them when the
   * partition heals, including those that `WAIT` confirmed.
   *
   * @default false
   */
  readonly allowMinorityWrites?: boolean;
}
