// Finds the clients that started before a password changed, and so may still use the old one.

import {
  belongsToDeployment,
  containerStatuses,
  filterKind,
  objectReference,
  type Pod,
  releaseName,
  secretUses,
} from '../../kube';
import type { InstalledRelease } from '../../release';
import type { Progress } from '../../terminal';
import type { Password } from './password';

/** Whether a pod reads the password from the Secret, and started before the Secret changed. */
function hasOldPassword(pod: Pod, { location: { secret, key }, changedAt }: Password): boolean {
  if (pod.metadata.deletionTimestamp) return false;
  // An empty list of keys means that the pod uses the whole Secret.
  const usesKey = secretUses(pod.spec).some(
    ({ name, keys }) => name === secret && (keys.length === 0 || keys.includes(key)),
  );
  const startedBeforeChange = containerStatuses(pod).some(({ state }) => {
    const startedAt = state?.running?.startedAt;
    return startedAt !== undefined && startedAt < changedAt;
  });
  return usesKey && startedBeforeChange;
}

/**
 * The names of the applications' pods that may still log in with the old password. It cannot find
 * those that read a copy of the password from another Secret.
 */
export async function findOldClients({ kubectl, name }: InstalledRelease, password: Password) {
  return (await kubectl.list('pods'))
    .filter((pod) => releaseName(pod) !== name && hasOldPassword(pod, password))
    .map(({ metadata }) => metadata.name);
}

/** Restarts the release's Deployments, such as its proxy, if they still use the old password. */
export async function restartDeployments(
  { kubectl, selector }: InstalledRelease,
  password: Password,
  progress: Progress,
): Promise<void> {
  const objects = await kubectl.list(['deployments.apps', 'pods'], selector);
  const isOutdated = filterKind(objects, 'Pod')
    .filter(belongsToDeployment)
    .some((pod) => hasOldPassword(pod, password));
  if (!isOutdated) return;
  for (const deployment of filterKind(objects, 'Deployment')) {
    progress(`restarting ${deployment.metadata.name}`);
    await kubectl.run(['rollout', 'restart', objectReference(deployment)]);
    await kubectl.run(['rollout', 'status', objectReference(deployment)], { seconds: 900 });
  }
}
