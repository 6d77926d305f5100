import { durationText, parseDuration, refuse, wholeNumber } from '../core';
import type { FailoverProps } from './failover-props';

/** The resolved `failover` prop. */
export interface FailoverSettings {
  readonly quorum: number;
  readonly downAfterMilliseconds: number;
  readonly timeoutMilliseconds: number;
  readonly minReplicasToWrite: number;
  readonly minReplicasMaxLagSeconds: number;
}

/**
 * Resolves the `failover` prop.
 *
 * @throws if a number is out of range, or an isolated master could accept writes after a new master
 * is elected
 */
export function resolveFailover(members: number, props: FailoverProps = {}): FailoverSettings {
  const majority = Math.floor(members / 2) + 1;
  const quorum = wholeNumber('failover.quorum', props.quorum ?? majority, {
    minimum: majority,
    maximum: Math.max(1, members - 1),
    below:
      'a minority of Sentinels could declare the master down while the majority can still reach it',
    above:
      "too few Sentinels would be left to fail over when the master's pod fails, and that pod " +
      'could return with older data and overwrite the replicas',
  });
  const downAfterMilliseconds = parseDuration(props.downAfter ?? defaultDownAfter(props));
  const timeoutMilliseconds = parseDuration(
    props.timeout ?? durationText(Math.max(5000, downAfterMilliseconds)),
  );
  if (timeoutMilliseconds < downAfterMilliseconds)
    refuse({
      prop: 'failover.timeout',
      reason: 'a failover would time out before the master counts as down',
      got: durationText(props.timeout ?? timeoutMilliseconds),
      allowed: `at least ${durationText(downAfterMilliseconds)}`,
      fix: 'leave it out',
    });
  if (members > 1) checkTimeout(timeoutMilliseconds, downAfterMilliseconds);
  const minReplicasToWrite = checkReplicasToWrite(members, props);
  const lag = parseDuration(props.minReplicasMaxLag ?? defaultLag(downAfterMilliseconds));
  if (minReplicasToWrite > 0) checkLag(lag, downAfterMilliseconds, props);
  else if (props.minReplicasMaxLag !== undefined)
    refuse({
      prop: 'failover.minReplicasMaxLag',
      reason: 'the master needs no replicas to accept writes, so their lag would have no effect',
      got: durationText(lag),
      allowed: 'minReplicasMaxLag with minReplicasToWrite of at least 1',
      fix: 'leave it out',
    });
  return {
    quorum,
    downAfterMilliseconds,
    timeoutMilliseconds,
    minReplicasToWrite,
    minReplicasMaxLagSeconds: Math.floor(lag / 1000),
  };
}

// After a failed attempt, as when the pods start at different times, Sentinel tries no failover for
// twice the timeout. A restarted master waits only PROMOTION_SECONDS (timing.sh) for one.
function checkTimeout(timeout: number, downAfter: number): void {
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

function defaultDownAfter({ minReplicasMaxLag }: FailoverProps): string {
  if (minReplicasMaxLag === undefined) return '4s';
  const lag = parseDuration(minReplicasMaxLag);
  return durationText(Math.max(4000, lag + 1000));
}

const defaultLag = (downAfter: number) => `${Math.max(2, Math.floor(downAfter / 1000) - 1)}s`;

/**
 * By default, the master and its healthy replicas form a majority, so no other member can be
 * elected while the master accepts writes.
 */
function checkReplicasToWrite(
  members: number,
  { minReplicasToWrite, allowMinorityWrites }: FailoverProps,
): number {
  const majorityWithoutMaster = Math.floor(members / 2);
  return wholeNumber('failover.minReplicasToWrite', minReplicasToWrite ?? majorityWithoutMaster, {
    minimum: allowMinorityWrites ? 0 : majorityWithoutMaster,
    maximum: members - 1,
    below:
      'a master on the minority side of a network partition would still accept writes, and all ' +
      'of them would be lost',
    above: 'the master would never accept a write: it has at most members - 1 replicas',
    fix: allowMinorityWrites
      ? undefined
      : 'leave it out to use the default, or set failover.allowMinorityWrites: true to accept ' +
        'the data loss',
  });
}

// An isolated master must stop accepting writes before its successor starts. Tests found no overlap
// when the lag is below down-after.
function checkLag(lag: number, downAfter: number, props: FailoverProps): void {
  if (lag < downAfter) return;
  const minimum = durationText(lag + 1000);
  refuse({
    prop:
      props.minReplicasMaxLag === undefined ? 'failover.downAfter' : 'failover.minReplicasMaxLag',
    reason:
      'an isolated master would still accept writes after a new master is elected, and those ' +
      'writes would be lost',
    got: durationText(props.minReplicasMaxLag === undefined ? downAfter : lag),
    allowed:
      `minReplicasMaxLag (${durationText(lag)}) below ` + `downAfter (${durationText(downAfter)})`,
    fix: `raise downAfter to ${minimum} or more, or lower minReplicasMaxLag`,
  });
}
