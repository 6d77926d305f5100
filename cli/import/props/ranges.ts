// Charts accept numbers that a release refuses. Where there is one safe replacement, import makes
// it and tells the user. A malformed number is left for synth to refuse.

import { checkBusyThreshold, checkType, resolveFailover } from '../../../lib/internal';
import { catchRefusal } from '../../release-file';
import type { Conversion } from '../conversion';
import { type Tree, toTree } from '../tree';

interface Range {
  readonly section: string;
  readonly name: string;
  /** For a fixed range, the struct that declares it in a `@limit` tag. */
  readonly struct?: string;
  /** For any other range, the failover props that it depends on, besides the number of members. */
  readonly dependsOn?: readonly string[];
}

/**
 * The props that are reset to their default if they are out of range. Each one comes after the
 * props that its range depends on.
 */
const RANGES: readonly Range[] = [
  { section: 'pod', name: 'terminationGracePeriod', struct: 'RedisPodProps' },
  { section: 'failover', name: 'nodeTimeout', struct: 'ClusterFailoverProps' },
  { section: 'failover', name: 'downAfter', struct: 'FailoverProps' },
  { section: 'failover', name: 'quorum' },
  { section: 'failover', name: 'minReplicasMaxLag', dependsOn: ['downAfter'] },
  { section: 'failover', name: 'timeout', dependsOn: ['downAfter', 'minReplicasMaxLag'] },
];

/** `2`, `30s` or `1500ms`. */
const NUMBER_OR_DURATION = /^\d+(m?s)?$/;

export const DEFAULT_MEMBERS = 3;

/** Makes the number of members odd, and resets the props in `RANGES` that synth would refuse. */
export function adjustRanges(conversion: Conversion): void {
  const givenMembers = conversion.get('members') ?? DEFAULT_MEMBERS;
  if (typeof givenMembers !== 'number') return;
  const members = adjustMembers(conversion, givenMembers);
  if (members === 1) conversion.removeUnusedProp('failover', 'one server has no failover');
  for (const range of RANGES) {
    const { section, name } = range;
    const props = toTree(conversion.get(section));
    if (props[name] === undefined) continue;
    // Stop at a malformed value, because the remaining ranges may depend on it.
    if (!NUMBER_OR_DURATION.test(String(props[name]))) return;
    const refusal = catchRefusal(() => checkRange(range, props, members));
    // Reset the prop only if the refusal names it, and not one that it depends on: the check of
    // `timeout` also validates `downAfter`.
    if (refusal?.prop.endsWith(name))
      conversion.adjustProp(`${section}.${name}`, undefined, refusal.reason);
  }
}

/** Resets a threshold that Sentinel's `downAfter` does not allow. Call it after `adjustRanges`. */
export function adjustBusyThreshold(conversion: Conversion): void {
  const members = conversion.get('members') ?? DEFAULT_MEMBERS;
  if (conversion.mode.name === 'cluster' || typeof members !== 'number' || members === 1) return;
  const failover = toTree(conversion.get('failover'));
  const isWellFormed = (value: unknown) => NUMBER_OR_DURATION.test(String(value));
  if (!Object.values(failover).every(isWellFormed)) return;
  for (const name of ['busy-reply-threshold', 'lua-time-limit']) {
    const value = conversion.get(`redisConfig.${name}`);
    if (typeof value !== 'number') continue;
    const refusal = catchRefusal(() => {
      const { downAfterMilliseconds } = resolveFailover(members, failover, conversion.has('tls'));
      checkBusyThreshold({ [name]: value }, downAfterMilliseconds);
    });
    if (!refusal?.prop.includes(name)) continue;
    const reason = `${refusal.reason}. For longer scripts, raise failover.downAfter`;
    conversion.adjustProp(`redisConfig.${name}`, undefined, reason);
    conversion.removeIfEmpty('redisConfig');
  }
}

/** Makes the number of members odd, and returns it. Rounding up keeps all copies of the data. */
function adjustMembers(conversion: Conversion, members: number): number {
  // Any other number is either valid, or too far out of range to be rounded.
  const canRoundUp = [2, 4, 6, 8].includes(members);
  if (!canRoundUp) return members;
  const reason = `${members} tolerate no more failures than ${members - 1}`;
  conversion.adjustProp('members', members + 1, reason);
  return members + 1;
}

/**
 * Runs the library's validation on one prop and on those that it depends on.
 *
 * @throws if the library refuses one of them
 */
function checkRange({ name, struct, dependsOn = [] }: Range, section: Tree, members: number): void {
  const props = Object.fromEntries([...dependsOn, name].map((prop) => [prop, section[prop]]));
  if (struct === undefined) resolveFailover(members, props);
  else checkType(struct, '', props);
}
