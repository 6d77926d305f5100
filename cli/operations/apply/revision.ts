import { declared, isOfRelease, type KubeObject, lastApplied, objectTitle } from '../../kube';
import type { Changes } from '../diff';
import { type Desired, finishRevision, listRevisions, recordRevision } from '../history';
import type { Context } from './task';

/**
 * Adds a change to the history. What kubectl has installed becomes the first revision, so that
 * even the first apply can be rolled back.
 *
 * @param before the objects on the cluster
 */
export async function recordChange(
  { kubectl, release: { name } }: Context,
  desired: Desired,
  before: readonly KubeObject[],
  changes: Changes,
): Promise<void> {
  const records = declared(before).filter(isOfRelease).map(lastApplied);
  const isKnown = changes.plans.length > 0 && records.every((each) => each !== undefined);
  if (isKnown && (await listRevisions(kubectl, name)).length === 0) {
    const found = { manifests: records.map((each) => JSON.parse(each)) };
    await recordRevision(kubectl, name, found, 'found on the cluster');
    await finishRevision(kubectl, name, found);
  }
  await recordRevision(kubectl, name, desired, summarize(desired, changes));
}

function summarize(
  { rollbackTo }: Desired,
  { plans, pods, objects, added, left }: Changes,
): string {
  if (rollbackTo !== undefined) return `rollback to ${rollbackTo}`;
  if (plans.length === 0) return 'install';
  // If no member changes, the objects say less than the table does.
  const row = plans[0].rows.find(({ detail }) => detail);
  if (row && !pods.some(({ replaces }) => replaces)) return `${row.title} (${row.detail})`;
  const [first, ...others] = [
    ...[...pods, ...objects].flatMap(({ what, details = [what] }) => details),
    ...added.map((each) => `new ${objectTitle(each)}`),
    ...left.map((each) => `no ${objectTitle(each)}`),
  ];
  return others.length > 0 ? `${first}, and more` : (first ?? 'the same settings');
}
