// The two comparisons of `diff`, with the risks that no verdict covers.

import { guide } from '../../command';
import {
  filterKind,
  firstSets,
  isSameRelease,
  type Kubectl,
  type KubeObject,
  objectNames,
  pairObjects,
  releaseName,
  unless,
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

export function diffFiles(old: readonly KubeObject[], next: readonly KubeObject[]) {
  const changes = compare(old, next);
  return { changes, risks: [...removedReleases(changes), ...possibleMoves(changes)] };
}

/** @param allowsNew whether the user has confirmed that a release that is not installed is new */
export async function diffCluster(
  kubectl: Kubectl,
  manifests: readonly KubeObject[],
  allowsNew: boolean,
) {
  const before = await readInstalled(kubectl, manifests);
  const after = await dryRun(kubectl, before, manifests);
  const installed = await readUnsettled(kubectl, before, after);
  const changes = await compareWithRunning(kubectl, installed, before, after);
  const fresh = installed.filter(
    ({ release: { statefulSet } }) =>
      firstSets(after).includes(statefulSet) &&
      !changes.plans.some(({ change }) => change.after.statefulSet === statefulSet),
  );
  const risks = [
    ...removedReleases(changes),
    ...(await droppedReleases(kubectl, before, after)),
    ...keptServiceFields(before, manifests),
    ...fresh.flatMap(reusedClaims),
    ...(await Promise.all(changes.plans.map((plan) => findLockouts(kubectl, plan)))).flat(),
    ...(allowsNew ? [] : await possibleRenames(kubectl, fresh, after)),
  ];
  return { changes, risks };
}

/** The problems of a running release that would keep the first new pod from joining it. */
async function findLockouts(kubectl: Kubectl, plan: Plan): Promise<string[]> {
  const { before, after } = plan.change;
  if (!replacesPods(plan.change) || before.statefulSet.status === undefined) return [];
  const installed = await findRelease(kubectl.in(before.namespace), before.name);
  const { problems = [] } = (await readStatus(installed).catch(unless('forbidden'))) ?? {};
  const isLockout = ({ risk, subject }: Problem) =>
    risk === 'secret'
      ? after.secrets.some(({ secret }) => secret === subject)
      : (risk === 'password' || risk === 'address') && !restartsAll(plan);
  return problems
    .filter(isLockout)
    .map(({ what, page }) => `The rollout would not finish, because ${what}. See ${guide(page)}.`);
}

/** The groups whose StatefulSet does not show what is running: it is missing, or rolling out. */
async function readUnsettled(kubectl: Kubectl, before: KubeObject[], after: KubeObject[]) {
  const releases = filterKind(after, 'StatefulSet').map(async (each): Promise<Installed[]> => {
    const set = pairObjects(filterKind(before, 'StatefulSet'), [each]).at(0)?.before;
    // After a rollback, both revisions are the old one while newer pods still run.
    const { currentRevision, updateRevision, replicas, updatedReplicas } = set?.status ?? {};
    if (set && currentRevision === updateRevision && replicas === updatedReplicas) return [];
    const release = new RenderedRelease(each, after);
    const objects = await kubectl
      .in(release.namespace)
      .list(['pods', 'persistentvolumeclaims'], releaseSelector(release.name));
    return [{ release, set, objects }];
  });
  return (await Promise.all(releases)).flat();
}

const removedReleases = ({ left, plans }: Changes) =>
  otherReleases(
    left,
    plans.map(({ change }) => change.before.statefulSet),
  ).map((set) => `The release ${releaseName(set)} is removed. A sync with pruning deletes it.`);

/** One StatefulSet for each release that only the first list has. */
const otherReleases = (objects: readonly KubeObject[], known: readonly KubeObject[]) =>
  firstSets(objects).filter((set) => !firstSets(known).some((each) => isSameRelease(each, set)));

/** Manifests without a namespace may be installed in any, so the files can't rule out a move. */
const possibleMoves = ({ plans }: Changes) =>
  plans.flatMap(({ change: { before, after } }) =>
    !before.namespace === !after.namespace
      ? []
      : `Only one file sets the namespace of ${after.name} ` +
        `(${before.namespace || after.namespace}). In another namespace, the release would ` +
        'start empty, and a sync with pruning deletes the old one. Add --namespace with the ' +
        'namespace that the other file is applied to.',
  );

/** Undefined without the permission. */
const findAllSets = (kubectl: Kubectl) =>
  findStatefulSets(kubectl.in(undefined), '--all-namespaces').catch(unless('forbidden'));

/** The releases that are not in the file, but that a tool syncs together with one that is. */
async function droppedReleases(kubectl: Kubectl, before: KubeObject[], after: KubeObject[]) {
  const synced = filterKind(before, 'StatefulSet').filter(findSyncUnit);
  if (synced.length === 0) return [];
  const namespaces = [...new Set(synced.map(({ metadata }) => metadata.namespace))];
  const all =
    (await findAllSets(kubectl)) ??
    (await Promise.all(namespaces.map((each) => findStatefulSets(kubectl.in(each))))).flat();
  return otherReleases(all, after)
    .filter((set) => synced.some((each) => findSyncUnit(each) === findSyncUnit(set)))
    .map(
      (set) =>
        `The release ${releaseName(set)} in ${set.metadata.namespace} belongs to ` +
        `${findSyncUnit(set)}, but is not in this file. A sync with pruning deletes it. If it ` +
        'is in another file, compare all files at once: pipe them to `diff -`, separated by `---`.',
    );
}

function reusedClaims({ release, objects }: Installed): string[] {
  const names = objectNames(release.filterAllClaims(objects));
  if (names === '') return [];
  return [
    `An earlier install of ${release.name} left ${names}. With other settings than it had, ` +
      `their data can be lost: see ${guide('operate/uninstall')}.`,
  ];
}

/** Nothing links a renamed release to its old name, so any release outside the file may be it. */
async function possibleRenames(kubectl: Kubectl, fresh: readonly Installed[], after: KubeObject[]) {
  if (fresh.length === 0) return [];
  const all = await findAllSets(kubectl);
  const others = all && otherReleases(all, after);
  if (others?.length === 0) return [];
  const names = others?.map((set) => `${set.metadata.namespace}/${releaseName(set)}`).join(', ');
  const known = names ? ` (the cluster has ${names})` : '';
  return fresh.map(
    ({ release }) =>
      `${release.name} is not installed in ${release.namespace}, and would start empty. If it ` +
      `is a renamed or moved release${known}, a sync with pruning deletes the old one. If it ` +
      'is new, add --allow-new.',
  );
}
