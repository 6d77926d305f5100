// Tells whether the commands `history` and `rollback` would work, so that messages suggest them
// only then. Only `apply` records revisions, so a release that was installed with kubectl has none.

import { ignoreFailure, type Kubectl } from '../kube';

/** The label of a revision's ConfigMap. Its value is the name of the release. */
export const HISTORY_LABEL = 'cdk8s-redis-ha/history';

/** Whether the release has a revision for `history` to show. */
export async function hasHistory(kubectl: Kubectl, release: string): Promise<boolean> {
  return (await readRevisions(kubectl, release)).length > 0;
}

/** Whether the history has a revision that worked, and that differs from the newest one. */
export async function canRollBack(kubectl: Kubectl, release: string): Promise<boolean> {
  const [newest, ...earlier] = await readRevisions(kubectl, release);
  const successful = earlier.filter(({ finished }) => finished === 'true');
  return successful.some((revision) => revision['manifests.json'] !== newest['manifests.json']);
}

/** The data of each revision's ConfigMap, newest first. Empty if they cannot be read. */
async function readRevisions(kubectl: Kubectl, release: string) {
  const selector = `--selector=${HISTORY_LABEL}=${release}`;
  const configMaps = (await kubectl.list('configmaps', selector).catch(ignoreFailure())) ?? [];
  return configMaps
    .map(({ data }) => data ?? {})
    .sort((left, right) => Number(right.number) - Number(left.number));
}
