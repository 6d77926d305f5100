// Warns of the objects that the new pods would lack. Another tool may be about to create them, so
// the change is not refused.

import {
  type Changes,
  type Finding,
  listChangedWorkloads,
  listGeneratedKeys,
  type Plan,
  toFindings,
} from '../../changes';
import { guide } from '../../command-lines';
import type { Kubectl, KubeObject } from '../../kube';
import {
  describeMissingObject,
  findMissingForChange,
  type RenderedRelease,
  type SecretKey,
} from '../../release';

/** @param others the user's objects in the same input */
export async function findMissingObjectRisks(
  kubectl: Kubectl,
  release: RenderedRelease,
  changes: Changes,
  others: readonly KubeObject[],
): Promise<Finding[]> {
  const plan = changes.plans.find(({ change }) => release.owns(change.after.statefulSet));
  if (plan?.verdict === 'impossible') return [];
  // Only an install may count on generated passwords. In a running release, a new password in place
  // of a deleted one would lock out the next pod, so only the keys that the steps create count.
  const isInstall = plan === undefined;
  const newKeys = isInstall ? listGeneratedKeys(release) : listKeysInSteps(plan);
  const missing = await findMissingForChange(
    kubectl.in(release.namespace),
    listChangedWorkloads(changes, release),
    { objects: [...release.objects, ...others], secretKeys: newKeys },
  );
  const texts = missing.map(
    (object) =>
      `For ${release.title}, ${describeMissingObject(object)}. Correct the name, or create it ` +
      `first: see ${guide('troubleshooting/an-object-is-missing')}.`,
  );
  return toFindings('warning', texts, plan);
}

/** The Secret keys that a plan's own steps create. */
function listKeysInSteps({ steps }: Plan): SecretKey[] {
  const actions = steps.flatMap((step) => step.actions);
  return actions.filter((action) => action.kind === 'password').map(({ key }) => key);
}
