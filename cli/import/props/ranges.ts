import { checkType, findRefusal, type Refusal, resolveFailover } from '../../../lib/internal';
import type { Conversion } from '../conversion';
import { merge, type Tree } from '../tree';

/** Throws the library's refusal, if there is one, for one prop of a section. */
type Check = (prop: Tree, section: Tree, members: number) => void;

const checkLimits =
  (struct: string): Check =>
  (prop) =>
    checkType(struct, '', prop);

const checkFailoverWith =
  (...others: string[]): Check =>
  (prop, section, members) =>
    resolveFailover(members, merge(...others.map((name) => ({ [name]: section[name] })), prop));

/**
 * The props whose default is the one safe answer to a number that is out of range. A row's range
 * depends only on the rows above it.
 */
const RANGES: readonly [section: string, name: string, check: Check][] = [
  ['pod', 'terminationGracePeriod', checkLimits('RedisPodProps')],
  ['failover', 'nodeTimeout', checkLimits('ClusterFailoverProps')],
  ['failover', 'downAfter', checkLimits('FailoverProps')],
  ['failover', 'quorum', checkFailoverWith()],
  ['failover', 'minReplicasMaxLag', checkFailoverWith('downAfter')],
  ['failover', 'timeout', checkFailoverWith('downAfter', 'minReplicasMaxLag')],
];

/** Replaces the numbers that a release cannot have. Malformed ones are left for synth to refuse. */
export function adjustRanges(conversion: Conversion): void {
  const given = conversion.get('members') ?? 3;
  if (typeof given !== 'number') return;
  // Up, so that the data has no fewer copies.
  const members = [2, 4, 6, 8].includes(given) ? given + 1 : given;
  if (members !== given)
    conversion.adjust('members', members, `${given} tolerate no more failures than ${given - 1}`);

  for (const [section, name, check] of RANGES) {
    const props = merge(conversion.get(section));
    if (props[name] === undefined) continue;
    if (!/^\d+(m?s)?$/.test(String(props[name]))) return;
    const refusal = catchRefusal(() => check({ [name]: props[name] }, props, members));
    if (refusal?.prop.endsWith(name))
      conversion.adjust(`${section}.${name}`, undefined, refusal.reason);
  }
}

function catchRefusal(check: () => void): Refusal | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    if (findRefusal(error) === undefined) throw error;
    return findRefusal(error);
  }
}
