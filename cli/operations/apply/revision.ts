import { filterDeclared, hasReleaseLabel, lastApplied, objectTitle } from '../../kube';
import type { Changes } from '../diff';
import { type Desired, finishRevision, listRevisions, recordRevision } from '../history';
import type { Observation } from './observation';
import type { Context } from './task';

/**
 * Adds a change to the history. What kubectl has installed becomes the first revision, so that
 * even the first apply can be rolled back.
 */
export async function recordChange(
  { kubectl, release: { name } }: Context,
  { desired, before, changes }: Observation,
): Promise<void> {
  const records = filterDeclared(before).filter(hasReleaseLabel).map(lastApplied);
  const isInstalled = changes.plans.length > 0;
  const hasAllRecords = records.every((record) => record !== undefined);
  if (isInstalled && hasAllRecords && (await listRevisions(kubectl, name)).length === 0) {
    const found = { manifests: records.map((record) => JSON.parse(record)) };
    await recordRevision(kubectl, name, found, 'found on the cluster');
    await finishRevision(kubectl, name, found);
  }
  await recordRevision(kubectl, name, desired, summarize(desired, changes));
}

/** One line for the history. */
function summarize(
  { rollbackTo }: Desired,
  { plans, pods, objects, added, left }: Changes,
): string {
  if (rollbackTo !== undefined) return `rollback to ${rollbackTo}`;
  if (plans.length === 0) return 'install';
  // If no member is replaced, a row of the table of changes says more than the changed fields do.
  const replacesMembers = pods.some(({ replaces }) => replaces);
  const row = plans[0].rows.find(({ detail }) => detail);
  if (row && !replacesMembers) return `${row.title} (${row.detail})`;
  const lines = [
    ...[...pods, ...objects].flatMap(({ what, details }) => details ?? [what]),
    ...added.map((object) => `new ${objectTitle(object)}`),
    ...left.map((object) => `no ${objectTitle(object)}`),
  ];
  if (lines.length === 0) return 'the same settings';
  return lines.length === 1 ? lines[0] : `${lines[0]}, and more`;
}
