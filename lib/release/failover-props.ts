import type { Duration } from 'cdk8s';

/** When the sentinels replace the master, and when the master stops taking writes. */
export interface FailoverProps {
  /**
   * The number of sentinels that must find the master unreachable before they start a failover.
   *
   * @default - a majority of the members: floor(members / 2) + 1
   * @constraint at least a majority, at most `members`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly quorum?: number;

  /**
   * Sentinel's `down-after-milliseconds`: the time without an answer after which a sentinel considers the master down.
   * Each member waits 200 ms longer than the previous one, so that two sentinels do not start an election at the same
   * time.
   *
   * @default - 4s, or a second more than `minReplicasMaxLag`
   * @constraint at least 4s, above `minReplicasMaxLag`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly downAfter?: Duration | string;

  /**
   * Sentinel's `failover-timeout`. The sentinels repeat an election without a winner after twice this time.
   *
   * @default - 5s, or `downAfter` if it is longer
   * @constraint at least `downAfter`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
   */
  readonly timeout?: Duration | string;

  /**
   * The directive `min-replicas-to-write`: the number of recent replicas without which the master rejects writes. With
   * the default, the master and these replicas are a majority, so an isolated master stops accepting writes before the
   * other members elect its successor. A write is safe once `WAIT` with the same number confirms it.
   *
   * @default - floor(members / 2): 1 with three members, 2 with five, 0 with one
   * @constraint from floor(members / 2), or from 0 with `allowMinorityWrites`, to `members` - 1
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
   */
  readonly minReplicasToWrite?: number;

  /**
   * The directive `min-replicas-max-lag`: the age of a replica's last acknowledgement up to which the replica counts as
   * recent. Replicas acknowledge once a second, so with `1s` the master sometimes rejects writes without a reason.
   *
   * @default - a second less than `downAfter`: 3s
   * @constraint whole seconds, at least 1s, below `downAfter`
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
   */
  readonly minReplicasMaxLag?: Duration | string;

  /**
   * Whether `minReplicasToWrite` may be less than floor(members / 2). A master that is isolated with so few replicas
   * then accepts writes for as long as the network is partitioned, and loses all of them afterwards, including those
   * that `WAIT` confirmed.
   *
   * @default false
   */
  readonly allowMinorityWrites?: boolean;
}
