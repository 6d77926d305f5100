// `diff` compares manifests with an earlier file, or with the cluster. Besides the changes, it
// finds the risks that the table of changes does not cover, such as a release that a GitOps sync
// would delete.

import { guide } from '../../command';
import {
  filterKind,
  firstStatefulSets,
  ignoreFailure,
  isSameRelease,
  type Kubectl,
  type KubeObject,
  objectNames,
  pairObjects,
  releaseName,
  type StatefulSet,
} from '../../kube';
import {
  findRelease,
  findStatefulSets,
  findSyncUnit,
  type Problem,
  RenderedRelease,
  releaseSelector,
} from '../../release';
import { readStatus, replacesPods } from '../../topology';
import { dryRun, readInstalled } from './cluster';
import { type Changes, compare, type Plan, restartsAll } from './plan';
import { compareWithRunning, type Installed } from './running';
import { keptServiceFields } from './takeover';

export interface Comparison {
  readonly changes: Changes;
  /** One paragraph for each risk. */
  readonly risks: string[];
}

export function diffFiles(before: readonly KubeObject[], after: readonly KubeObject[]): Comparison {
  const changes = compare(before, after);
  return { changes, risks: [...removalRisks(changes), ...namespaceRisks(changes)] };
}

/** @param allowsNew whether the user has confirmed that a release that is not installed is new */
export async function diffCluster(
  kubectl: Kubectl,
  manifests: readonly KubeObject[],
  allowsNew: boolean,
): Promise<Comparison> {
  const before = await readInstalled(kubectl, manifests);
  const after = await dryRun(kubectl, before, manifests);
  const unsettled = await readUnsettledGroups(kubectl, before, after);
  const changes = await compareWithRunning(kubectl, unsettled, before, after);

  const isNewRelease = ({ release: { statefulSet } }: Installed) =>
    firstStatefulSets(after).includes(statefulSet) &&
    !changes.plans.some(({ change }) => change.after.statefulSet === statefulSet);
  const newReleases = unsettled.filter(isNewRelease);
  const pruning = await pruningRisks(kubectl, before, after);
  const lockouts = await Promise.all(changes.plans.map((plan) => lockoutRisks(kubectl, plan)));
  const renames = allowsNew ? [] : await renameRisks(kubectl, newReleases, after);
  const risks = [
    ...removalRisks(changes),
    ...pruning,
    ...keptServiceFields(before, manifests),
    ...newReleases.flatMap(reusedClaimRisks),
    ...lockouts.flat(),
    ...renames,
  ];
  return { changes, risks };
}

/** The groups whose StatefulSet does not show what is running: it is missing, or rolling out. */
async function readUnsettledGroups(
  kubectl: Kubectl,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<Installed[]> {
  const liveSets = filterKind(before, 'StatefulSet');
  const groups = filterKind(after, 'StatefulSet').map(async (manifest): Promise<Installed[]> => {
    const set = pairObjects(liveSets, [manifest]).at(0)?.before;
    if (set && isRolledOut(set)) return [];
    const release = new RenderedRelease(manifest, after);
    const objects = await kubectl
      .in(release.namespace)
      .list(['pods', 'persistentvolumeclaims'], releaseSelector(release.name));
    return [{ release, set, objects }];
  });
  return (await Promise.all(groups)).flat();
}

function isRolledOut({ status }: StatefulSet): boolean {
  const { currentRevision, updateRevision, replicas, updatedReplicas } = status ?? {};
  // After a rollback, both revisions are the old one while newer pods still run.
  return currentRevision === updateRevision && replicas === updatedReplicas;
}

/** The problems of a running release that would keep the first new pod from joining it. */
async function lockoutRisks(kubectl: Kubectl, plan: Plan): Promise<string[]> {
  const { before } = plan.change;
  const isOnCluster = before.statefulSet.status !== undefined;
  if (!replacesPods(plan.change) || !isOnCluster) return [];
  const installed = await findRelease(kubectl.in(before.namespace), before.name);
  const status = await readStatus(installed).catch(ignoreFailure('forbidden'));
  return (status?.problems ?? [])
    .filter((problem) => locksOutNewPods(problem, plan))
    .map(({ what, page }) => `The rollout would not finish, because ${what}. See ${guide(page)}.`);
}

function locksOutNewPods({ risk, subject }: Problem, plan: Plan): boolean {
  switch (risk) {
    case 'secret':
      return plan.change.after.secrets.some(({ secret }) => secret === subject);
    case 'password':
    case 'address':
      return !restartsAll(plan);
    default:
      return false;
  }
}

/** One StatefulSet for each release that only the first list has. */
function releasesOnlyIn(objects: readonly KubeObject[], known: readonly KubeObject[]) {
  const isKnown = (set: StatefulSet) =>
    firstStatefulSets(known).some((other) => isSameRelease(other, set));
  return firstStatefulSets(objects).filter((set) => !isKnown(set));
}

function removalRisks({ left, plans }: Changes): string[] {
  const planned = plans.map(({ change }) => change.before.statefulSet);
  return releasesOnlyIn(left, planned).map(
    (set) => `The release ${releaseName(set)} is removed. A sync with pruning deletes it.`,
  );
}

/** Manifests without a namespace may be installed in any, so the files can't rule out a move. */
function namespaceRisks({ plans }: Changes): string[] {
  return plans.flatMap(({ change: { before, after } }) => {
    const namespaces = [before.namespace, after.namespace].filter(Boolean);
    if (namespaces.length !== 1) return [];
    return (
      `Only one file sets the namespace of ${after.name} (${namespaces[0]}). In another ` +
      'namespace, the release would start empty, and a sync with pruning deletes the old one. ' +
      'Add --namespace with the namespace that the other file is applied to.'
    );
  });
}

/** The StatefulSets of all releases on the cluster. Undefined if the user may not list them. */
const findAllSets = (kubectl: Kubectl) =>
  findStatefulSets(kubectl.in(undefined), '--all-namespaces').catch(ignoreFailure('forbidden'));

/** The StatefulSets of all releases in the same namespaces as these. */
async function findNeighboringSets(kubectl: Kubectl, sets: readonly StatefulSet[]) {
  const namespaces = new Set(sets.map(({ metadata }) => metadata.namespace));
  const lists = [...namespaces].map((namespace) => findStatefulSets(kubectl.in(namespace)));
  return (await Promise.all(lists)).flat();
}

/** The releases that are not in the file, but that a tool syncs together with one that is. */
async function pruningRisks(
  kubectl: Kubectl,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<string[]> {
  const synced = filterKind(before, 'StatefulSet').filter(findSyncUnit);
  if (synced.length === 0) return [];
  const syncUnits = synced.map(findSyncUnit);
  const visible = (await findAllSets(kubectl)) ?? (await findNeighboringSets(kubectl, synced));
  return releasesOnlyIn(visible, after)
    .filter((set) => syncUnits.includes(findSyncUnit(set)))
    .map(
      (set) =>
        `The release ${releaseName(set)} in ${set.metadata.namespace} belongs to ` +
        `${findSyncUnit(set)}, but is not in this file. A sync with pruning deletes it. If it ` +
        'is in another file, compare all files at once: pipe them to `diff -`, separated by `---`.',
    );
}

function reusedClaimRisks({ release, objects }: Installed): string[] {
  const claims = release.filterAllClaims(objects);
  if (claims.length === 0) return [];
  return [
    `An earlier install of ${release.name} left ${objectNames(claims)}. With other settings than ` +
      `it had, their data can be lost: see ${guide('operate/uninstall')}.`,
  ];
}

/** Nothing links a renamed release to its old name, so any release outside the file may be it. */
async function renameRisks(
  kubectl: Kubectl,
  newReleases: readonly Installed[],
  after: readonly KubeObject[],
): Promise<string[]> {
  if (newReleases.length === 0) return [];
  const allSets = await findAllSets(kubectl);
  if (allSets === undefined) return newReleases.map(({ release }) => describeRename(release, ''));

  const candidates = releasesOnlyIn(allSets, after);
  if (candidates.length === 0) return [];
  const names = candidates.map((set) => `${set.metadata.namespace}/${releaseName(set)}`);
  const hint = ` (the cluster has ${names.join(', ')})`;
  return newReleases.map(({ release }) => describeRename(release, hint));
}

const describeRename = ({ name, namespace }: RenderedRelease, hint: string) =>
  `${name} is not installed in ${namespace}, and would start empty. If it is a renamed or moved ` +
  `release${hint}, a sync with pruning deletes the old one. If it is new, add --allow-new.`;
