import {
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

/** Whether a pod uses the password's key, and has a container that started before its change. */
function hasOldPassword(pod: Pod, { location: { secret, key }, changedAt }: Password): boolean {
  return (
    !pod.metadata.deletionTimestamp &&
    secretUses(pod.spec).some(
      ({ name, keys }) => name === secret && (keys.length === 0 || keys.includes(key)),
    ) &&
    containerStatuses(pod).some(({ state }) => (state?.running?.startedAt ?? changedAt) < changedAt)
  );
}

/** The applications' pods that may still log in with the old password. Copies of it do not show. */
export async function findOldClients({ kubectl, name }: InstalledRelease, password: Password) {
  return (await kubectl.list('pods'))
    .filter((pod) => releaseName(pod) !== name && hasOldPassword(pod, password))
    .map(({ metadata }) => metadata.name);
}

/** Restarts the release's Deployments, if they log in with the password. */
export async function restartOwnClients(
  { kubectl, selector }: InstalledRelease,
  password: Password,
  progress: Progress,
): Promise<void> {
  const objects = await kubectl.list(['deployments.apps', 'pods'], selector);
  const isOutdated = filterKind(objects, 'Pod').some(
    (pod) =>
      pod.metadata.ownerReferences?.[0]?.kind === 'ReplicaSet' && hasOldPassword(pod, password),
  );
  for (const deployment of isOutdated ? filterKind(objects, 'Deployment') : []) {
    progress(`restarting ${deployment.metadata.name}`);
    await kubectl.run(['rollout', 'restart', objectReference(deployment)]);
    await kubectl.run(['rollout', 'status', objectReference(deployment)], { seconds: 900 });
  }
}
