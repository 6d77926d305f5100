// Resolves the `failover` prop. Every duration in this file is a number of milliseconds, unless its
// name says otherwise.

import { checkLimits, durationText, parseDuration, refuse } from '../core';
import type { FailoverProps } from './failover-props';

const DEFAULT_DOWN_AFTER = 4000;
/** A new master must shake hands with all clients, and Sentinel waits in the same queue. */
const DEFAULT_DOWN_AFTER_WITH_TLS = 10_000;
/** Whatever `downAfter` is: all that an isolated master accepts in this time is lost. */
const DEFAULT_MAX_LAG = 3000;

/** The resolved `failover` prop. */
export interface FailoverSettings {
  readonly quorum: number;
  readonly downAfterMilliseconds: number;
  readonly timeoutMilliseconds: number;
  readonly minReplicasToWrite: number;
  readonly minReplicasMaxLagSeconds: number;
  /** Whether a master whose node is silent is replaced before `downAfter`. */
  readonly isQuick: boolean;
}

/**
 * Resolves the `failover` prop.
 *
 * @throws if a number is out of range, or an isolated master could accept writes after a new master
 * is elected
 */
export function resolveFailover(
  members: number,
  props: FailoverProps = {},
  hasTls = false,
): FailoverSettings {
  const quorum = resolveQuorum(members, props);
  const downAfter = resolveDownAfter(props, hasTls);
  const timeout = resolveTimeout(downAfter, props);
  checkTimeoutNotTooLong(timeout, downAfter);
  const minReplicasToWrite = resolveMinReplicasToWrite(members, props);
  const maxLag = resolveMaxLag(props);
  if (minReplicasToWrite > 0) checkLagBelowDownAfter(maxLag, downAfter);
  else if (props.minReplicasMaxLag !== undefined) refuseUnusedMaxLag(maxLag);
  return {
    quorum,
    downAfterMilliseconds: downAfter,
    timeoutMilliseconds: timeout,
    minReplicasToWrite,
    minReplicasMaxLagSeconds: Math.floor(maxLag / 1000),
    isQuick: allowsQuickFailover(members, minReplicasToWrite, props),
  };
}

/**
 * A user who asks for more patience than the default without TLS may want to ride out longer
 * network outages. And a master that needs no majority would not stop its writes in time.
 */
function allowsQuickFailover(members: number, minReplicas: number, props: FailoverProps): boolean {
  const writesNeedMajority = minReplicas >= Math.floor(members / 2);
  return writesNeedMajority && resolveDownAfter(props, false) <= DEFAULT_DOWN_AFTER;
}

function resolveQuorum(members: number, props: FailoverProps): number {
  const majority = Math.floor(members / 2) + 1;
  const quorum = props.quorum ?? majority;
  checkLimits('number', 'failover.quorum', quorum, [
    {
      minimum: majority,
      reason:
        'a minority of Sentinels could declare the master down while the majority can still ' +
        'reach it',
    },
    {
      maximum: Math.max(1, members - 1),
      reason:
        "too few Sentinels would be left to fail over when the master's pod fails, and that pod " +
        'could return with older data and overwrite the replicas',
    },
  ]);
  return quorum;
}

/**
 * The default is 4 s, or a second more than the maximum lag if that is longer. TLS raises it to
 * 10 s, but not beyond the user's `timeout`, so the same timings are valid with and without TLS.
 */
function resolveDownAfter(props: FailoverProps, hasTls: boolean): number {
  const { downAfter, timeout } = props;
  if (downAfter !== undefined) return parseDuration(downAfter);
  const withoutTls = Math.max(DEFAULT_DOWN_AFTER, resolveMaxLag(props) + 1000);
  if (!hasTls) return withoutTls;
  const limit = timeout === undefined ? Infinity : parseDuration(timeout);
  const raised = Math.min(DEFAULT_DOWN_AFTER_WITH_TLS, limit);
  return Math.max(withoutTls, raised);
}

function resolveMaxLag({ minReplicasMaxLag }: FailoverProps): number {
  return minReplicasMaxLag === undefined ? DEFAULT_MAX_LAG : parseDuration(minReplicasMaxLag);
}

function resolveTimeout(downAfter: number, props: FailoverProps): number {
  if (props.timeout === undefined) return Math.max(5000, downAfter);
  const timeout = parseDuration(props.timeout);
  if (timeout < downAfter)
    refuse({
      prop: 'failover.timeout',
      reason: 'a failover would time out before the master counts as down',
      got: durationText(props.timeout),
      allowed: `at least ${durationText(downAfter)}`,
      fix: 'leave it out',
    });
  return timeout;
}

/**
 * After a failed failover, Sentinel waits twice the timeout before it tries again. A restarted
 * master waits only a limited time for a failover (PROMOTION_SECONDS in timing.sh), and then
 * becomes the master again. The retry must come before that.
 */
function checkTimeoutNotTooLong(timeout: number, downAfter: number): void {
  const maximum = Math.max(10_000, downAfter);
  if (timeout <= maximum) return;
  refuse({
    prop: 'failover.timeout',
    reason:
      'Sentinel would retry a failover so late that a crashed master could return first, and ' +
      'overwrite the replicas with older data',
    got: durationText(timeout),
    allowed: `at most ${durationText(maximum)}`,
    fix: 'leave it out',
  });
}

/**
 * By default, the master and its healthy replicas form a majority, so no other member can be
 * elected while the master accepts writes. With five members, the master needs two replicas, and
 * the other two members cannot outvote those three.
 */
function resolveMinReplicasToWrite(
  members: number,
  { minReplicasToWrite, allowMinorityWrites }: FailoverProps,
): number {
  const majorityWithoutMaster = Math.floor(members / 2);
  const replicas = minReplicasToWrite ?? majorityWithoutMaster;
  checkLimits('number', 'failover.minReplicasToWrite', replicas, [
    {
      minimum: allowMinorityWrites ? 0 : majorityWithoutMaster,
      reason:
        'a master on the minority side of a network partition would still accept writes, and all ' +
        'of them would be lost',
      fix: allowMinorityWrites
        ? undefined
        : 'leave it out to use the default, or set failover.allowMinorityWrites: true to accept ' +
          'the data loss',
    },
    {
      maximum: members - 1,
      reason: 'the master would never accept a write: it has at most members - 1 replicas',
    },
  ]);
  return replicas;
}

function refuseUnusedMaxLag(maxLag: number): never {
  return refuse({
    prop: 'failover.minReplicasMaxLag',
    reason: 'the master needs no replicas to accept writes, so their lag would have no effect',
    got: durationText(maxLag),
    allowed: 'minReplicasMaxLag with minReplicasToWrite of at least 1',
    fix: 'leave it out',
  });
}

/**
 * An isolated master must stop accepting writes before a new master is elected. It stops after the
 * maximum lag, and the election starts after `downAfter`, so the lag must be the shorter one.
 */
function checkLagBelowDownAfter(lag: number, downAfter: number): void {
  if (lag < downAfter) return;
  const lagText = durationText(lag);
  const downAfterText = durationText(downAfter);
  refuse({
    prop: 'failover.minReplicasMaxLag',
    reason:
      'an isolated master would still accept writes after a new master is elected, and those ' +
      'writes would be lost',
    got: lagText,
    allowed: `minReplicasMaxLag (${lagText}) below downAfter (${downAfterText})`,
    fix: `raise downAfter to ${durationText(lag + 1000)} or more, or lower minReplicasMaxLag`,
  });
}
