// Records an apply in the release's history, which `rollback` reads.

import { filterDeclared, hasReleaseLabel, lastApplied, objectTitle } from '../../kube';
import type { Changes } from '../diff';
import { type Desired, finishRevision, listRevisions, recordRevision } from '../history';
import type { Observation } from './observation';
import type { Context } from './task';

/**
 * Adds a change to the history. A release that was installed with kubectl has no history yet. Its
 * current state is then recorded first, so that this change can be rolled back too.
 */
export async function recordChange(
  { kubectl, release: { name } }: Context,
  { desired, before, changes }: Observation,
): Promise<void> {
  const appliedManifests = filterDeclared(before).filter(hasReleaseLabel).map(lastApplied);
  const isInstalled = changes.plans.length > 0;
  const areAllKnown = appliedManifests.every((json) => json !== undefined);
  if (isInstalled && areAllKnown && (await listRevisions(kubectl, name)).length === 0) {
    const currentState = { manifests: appliedManifests.map((json) => JSON.parse(json)) };
    await recordRevision(kubectl, name, currentState, 'found on the cluster');
    await finishRevision(kubectl, name, currentState);
  }
  await recordRevision(kubectl, name, desired, summarize(desired, changes));
}

/** One line for the history, such as `install` or `redis.image: redis:8.4 -> redis:8.6`. */
function summarize(
  { rollbackTo }: Desired,
  { plans, podEffects, objectEffects, added, leftBehind }: Changes,
): string {
  if (rollbackTo !== undefined) return `rollback to ${rollbackTo}`;
  if (plans.length === 0) return 'install';
  // If no member is replaced, a title such as "Add shards (3 -> 4)" says more than the fields do.
  const replacesMembers = podEffects.some(({ replacedMembers }) => replacedMembers !== undefined);
  const row = plans[0].rows.find(({ detail }) => detail !== undefined);
  if (row && !replacesMembers) return `${row.title} (${row.detail})`;
  const effects = [...podEffects, ...objectEffects];
  const lines = [
    ...effects.flatMap(({ summary, details }) => details ?? [summary]),
    ...added.map((object) => `new ${objectTitle(object)}`),
    ...leftBehind.map((object) => `no ${objectTitle(object)}`),
  ];
  if (lines.length === 0) return 'the same settings';
  return lines.length === 1 ? lines[0] : `${lines[0]}, and more`;
}
