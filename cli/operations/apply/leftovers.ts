// The objects that a release no longer has, which `kubectl apply` would leave behind.

import { isActive } from '../../kube';
import { releaseSelector } from '../../release';
import type { Context } from './context';

/** A running backup may still need an old ConfigMap, which is then left for the next apply. */
export async function deleteUnlessInUse(
  { kubectl, release }: Context,
  configMaps: readonly string[],
): Promise<void> {
  const podsAndJobs = await kubectl.list(['pods', 'jobs.batch'], releaseSelector(release.name));
  const active = podsAndJobs.filter(isActive);
  // Searching the JSON finds every kind of reference to a ConfigMap.
  const activeSpecs = JSON.stringify(active.map(({ spec }) => spec));
  const unused = configMaps.filter((name) => !activeSpecs.includes(`"${name}"`));
  await kubectl.delete(unused.map((name) => `configmap/${name}`));
}
