// The comparisons of `diff`: manifests with an earlier file, or with the cluster. Besides the
// changes themselves, they find risks that depend on how the manifests are deployed, such as a
// release that a GitOps sync would delete.

import { isDeepStrictEqual } from 'node:util';
import { partition } from 'es-toolkit/array';
import { upperFirst } from 'es-toolkit/string';
import {
  type Changes,
  type Client,
  canGoFirst,
  checkCrds,
  compare,
  compareWithRunning,
  dryRun,
  dryRunOthers,
  type Finding,
  filterUnapplied,
  findAvailabilityRisks,
  findKeptServiceSettings,
  findReconnected,
  findUnfinished,
  type GroupOnCluster,
  isConnected,
  isEgressPolicyOf,
  listClients,
  listFindings,
  listOfReleases,
  listSurroundingSteps,
  losesConnection,
  type Plan,
  readInstalled,
  restartsAll,
  type Step,
  toFindings,
  toGroupOnCluster,
} from '../../changes';
import { guide } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  countsOutdatedPods,
  filterKind,
  findByName,
  firstStatefulSets,
  ignoreFailure,
  isSameRelease,
  isUpdating,
  type Kubectl,
  type KubeObject,
  type Pair,
  pairObjects,
  qualifiedTitle,
  qualify,
  releaseName,
  type StatefulSet,
} from '../../kube';
import type { Manifests } from '../../manifests';
import { checkKeptConfigMaps } from '../../manifests';
import {
  BROKEN_URL_PAGE,
  findBrokenUrls,
  findRelease,
  findStatefulSets,
  findSyncUnit,
  listReleases,
  RenderedRelease,
  readBrokenUrls,
} from '../../release';
import { readStatus, replacesPods } from '../../topology';
import { findClientRisks, readClientPolicies, readClientRisks } from './client-risks';
import { inspectSurroundings } from './surroundings';

export interface Comparison {
  readonly changes: Changes;
  /** The objects of the releases before the change. */
  readonly installed: readonly KubeObject[];
  /** The user's workloads whose connection settings change. */
  readonly clients: readonly Client[];
  /** The user's workloads that could be compared. */
  readonly applications: readonly Pair[];
  /** The user's objects that are new or changed, or that could not be compared. */
  readonly unapplied: readonly KubeObject[];
  /** What the user should know of the cluster, although it speaks against nothing. */
  readonly notes: readonly string[];
  /** The steps for what surrounds each release, by its title. */
  readonly surrounding: ReadonlyMap<string, readonly Step[]>;
  /** The namespaces that the steps create. */
  readonly newNamespaces: readonly string[];
  /** Empty if an apply is enough. */
  readonly findings: readonly Finding[];
}

/** Advice for a refused change can do harm, such as deleting the policy of pods without a password. */
const listPossiblePlans = ({ plans }: Changes) =>
  plans.filter(({ verdict }) => verdict !== 'impossible');

/** The releases that are new, or whose change is possible. */
function listPossible(objects: readonly KubeObject[], { plans }: Changes) {
  return listReleases(objects)
    .map((release) => ({
      release,
      plan: plans.find(({ change }) => change.after.title === release.title),
    }))
    .filter(({ plan }) => plan?.verdict !== 'impossible');
}

const toUrlFindings = (brokenUrls: readonly string[]): Finding[] =>
  toFindings(
    'warning',
    brokenUrls.map((text) => `${upperFirst(text)}. See ${guide(BROKEN_URL_PAGE)}.`),
  );

export function diffFiles(before: Manifests, after: Manifests): Comparison {
  checkKeptConfigMaps(before.manifests, after.manifests);
  const changes = compare(before.manifests, after.manifests);
  const applications = pairObjects(before.applications, after.applications);
  const findings = [
    ...changes.plans.flatMap((plan) => listFindings(plan, applications)),
    ...toFindings('warning', [...findRemovalRisks(changes), ...findNamespaceRisks(changes)]),
    ...toUrlFindings(findBrokenUrls(listClients(after), after.others)),
    ...listPossiblePlans(changes).flatMap((plan) =>
      toFindings('warning', findClientRisks(plan.change, before, after), plan),
    ),
  ];
  const oldObjects = new Map(before.others.map((object) => [qualifiedTitle(object), object]));
  const unapplied = after.others.filter(
    (object) => !isDeepStrictEqual(oldObjects.get(qualifiedTitle(object)), object),
  );
  const installed = before.manifests;
  const clients = findClients(applications, installed, after, unapplied, changes);
  findings.push(...findOrderFindings(changes, clients));
  const surrounding = new Map(
    listPossible(after.manifests, changes).map(({ release, plan }) => [
      release.title,
      listSurroundingSteps({ release, plan, others: after.others }),
    ]),
  );
  return {
    changes,
    installed,
    clients,
    applications,
    unapplied,
    notes: [],
    surrounding,
    newNamespaces: [],
    findings,
  };
}

/** Without the clients of a release whose change is refused. */
function findClients(
  applications: readonly Pair[],
  installed: readonly KubeObject[],
  input: Manifests,
  unapplied: readonly KubeObject[],
  { plans }: Changes,
): Client[] {
  const refused = plans.filter(({ verdict }) => verdict === 'impossible');
  const workloads = applications.filter(
    ({ after }) => !refused.some(({ change }) => isConnected(after, change.after)),
  );
  const releases = listReleases(input.manifests);
  const reconnected = findReconnected(workloads, listReleases(installed), releases).map(
    (client) => {
      const [{ before: manifest }] = pairObjects(input.applications, [client.workload.after]);
      const policies = unapplied.filter((object) => isEgressPolicyOf(object, manifest));
      return { ...client, objects: [...policies, manifest] };
    },
  );
  return [...reconnected, ...findUnfinished(workloads, releases)];
}

/** One apply of a release together with a client is not enough if that would lock the client out. */
function findOrderFindings(changes: Changes, clients: readonly Client[]): Finding[] {
  const needsOrder = ({ change }: Plan) =>
    clients.some(
      ({ workload }) => !canGoFirst(workload, change) || losesConnection(workload, change),
    );
  return listPossiblePlans(changes)
    .filter((plan) => plan.verdict === 'rolls' && needsOrder(plan))
    .map((plan) => ({ kind: 'steps', plan }));
}

interface ClusterOptions {
  /** Whether the user has confirmed that a release that is not installed is new. */
  readonly allowNew?: boolean;
  readonly createNamespace?: boolean;
}

export async function diffCluster(
  kubectl: Kubectl,
  input: Manifests,
  { allowNew, createNamespace }: ClusterOptions,
): Promise<Comparison> {
  const { manifests } = input;
  await checkCrds(kubectl, manifests);
  const before = await readInstalled(kubectl, manifests);
  const { after, newNamespaces } = await dryRunInput(kubectl, before, input, createNamespace);
  const groups = await readGroups(kubectl, before, after);
  const changes = await compareWithRunning(kubectl, groups, before, after);

  const newReleases = groups.filter((group) => startsNewRelease(group, changes, after));
  // The user may have rights only to the release.
  const applications =
    (await dryRunOthers(kubectl, input.applications).catch(ignoreFailure())) ?? [];
  const findings = toFindings('warning', [
    ...findRemovalRisks(changes),
    ...(await findPruningRisks(kubectl, before, after)),
    ...findTakeoverRisks(changes),
    ...findKeptServiceSettings(before, manifests),
    ...(allowNew ? [] : await findRenameRisks(kubectl, newReleases, after)),
  ]);
  findings.push(...toUrlFindings(await readBrokenUrls(kubectl, listClients(input), input.others)));
  findings.push(...changes.plans.flatMap((plan) => listFindings(plan, applications)));
  const surrounding = new Map<string, readonly Step[]>();
  const notes = listUpdating(groups).map((title) => `An update of ${title} has not finished.`);
  for (const { release, plan } of listPossible(after, changes)) {
    const cluster = { before, groups, changes, newNamespaces };
    const found = await inspectSurroundings(
      kubectl,
      { release, plan, others: input.others },
      cluster,
    );
    surrounding.set(release.title, found.steps);
    findings.push(...found.findings);
    notes.push(found.note);
  }
  const policies = await readClientPolicies(kubectl, listClients(input));
  for (const plan of listPossiblePlans(changes)) {
    const lockouts = await findLockoutRisks(kubectl, plan);
    const clientRisks = await readClientRisks(kubectl, plan.change, input, policies);
    findings.push(...toFindings('warning', [...lockouts, ...clientRisks], plan));
    findings.push(...(await findAvailabilityRisks(kubectl, plan, before)));
  }
  const unapplied = await filterUnapplied(kubectl, input.others);
  const clients = findClients(applications, before, input, unapplied, changes);
  findings.push(...findOrderFindings(changes, clients));
  return {
    changes,
    installed: before,
    clients,
    applications,
    unapplied,
    notes,
    surrounding,
    newNamespaces,
    findings,
  };
}

function listUpdating(groups: readonly GroupOnCluster[]): string[] {
  const titles = groups
    .filter(({ set, pods }) => set && isUpdating(set, pods))
    .map(({ release }) => release.title);
  return [...new Set(titles)];
}

/**
 * Whether a group is the first one of a release that is not installed. Only the first counts, so
 * that a new release with three shards gets each warning once, and not three times.
 */
function startsNewRelease(
  { release: { statefulSet } }: GroupOnCluster,
  { plans }: Changes,
  after: readonly KubeObject[],
): boolean {
  const isFirstGroup = firstStatefulSets(after).includes(statefulSet);
  const isInstalled = plans.some(({ change }) => change.after.statefulSet === statefulSet);
  return isFirstGroup && !isInstalled;
}

/**
 * Reads the pods and PVCs of each replica group, with one list for each namespace. A user who may
 * not list them gets the plan of the manifests alone, unless a StatefulSet is missing or rolling
 * out. Such a StatefulSet does not show what is running.
 */
async function readGroups(
  kubectl: Kubectl,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<GroupOnCluster[]> {
  const liveSets = filterKind(before, 'StatefulSet');
  const groups = filterKind(after, 'StatefulSet').map((manifest) => ({
    release: new RenderedRelease(manifest, after),
    set: pairObjects(liveSets, [manifest]).at(0)?.before,
  }));
  const reading = listOfReleases(kubectl, ['pods', 'persistentvolumeclaims'], after);
  const areAtRest = groups.every(({ set }) => set && isRolledOut(set));
  const objects = await (areAtRest ? reading.catch(ignoreFailure('forbidden')) : reading);
  if (objects === undefined) return [];
  return groups.map(({ release, set }) =>
    toGroupOnCluster(
      release,
      set,
      objects.filter((object) => isSameRelease(object, release.statefulSet)),
    ),
  );
}

/** Judges by the status alone. */
const isRolledOut = (set: StatefulSet) => !isUpdating(set, []) && !countsOutdatedPods(set);

/** Running pods may have an outdated password or address, which a new pod would not share. */
async function findLockoutRisks(kubectl: Kubectl, plan: Plan): Promise<string[]> {
  const { before } = plan.change;
  // `before` may be a stand-in for a missing StatefulSet. Only the API server sets `status`.
  const isOnCluster = before.statefulSet.status !== undefined;
  if (!replacesPods(plan.change) || restartsAll(plan) || !isOnCluster) return [];
  const installed = await findRelease(kubectl.in(before.namespace), before.name);
  const status = await readStatus(installed).catch(ignoreFailure('forbidden'));
  return (status?.problems ?? [])
    .filter(({ risk }) => risk === 'password' || risk === 'address')
    .map(({ what, page }) => `The rollout would not finish, because ${what}. See ${guide(page)}.`);
}

/** One StatefulSet for each release in `objects` that is not also in `excluded`. */
function releasesExcept(objects: readonly KubeObject[], excluded: readonly KubeObject[]) {
  const excludedSets = firstStatefulSets(excluded);
  const isExcluded = (set: StatefulSet) =>
    excludedSets.some((excludedSet) => isSameRelease(excludedSet, set));
  return firstStatefulSets(objects).filter((set) => !isExcluded(set));
}

function findRemovalRisks({ leftBehind, plans }: Changes): string[] {
  // A release that has a plan is changed or renamed, not removed.
  const planned = plans.map(({ change }) => change.before.statefulSet);
  return releasesExcept(leftBehind, planned).map(
    (set) =>
      `The release ${qualify(releaseName(set), set)} is removed. A sync with pruning deletes it.`,
  );
}

function findTakeoverRisks({ takenOver }: Changes): string[] {
  if (takenOver.length === 0) return [];
  return [
    `This takes ${takenOver.map(qualifiedTitle).join(', ')} from another owner. Apply with ` +
      '--server-side --force-conflicts, then again without these flags. A client-side apply ' +
      "alone may keep the old owner's selector labels; a server-side apply alone would keep " +
      'later applies from removing fields.',
  ];
}

/**
 * If one file says `namespace: shop` and the other sets none, nothing shows whether the other is
 * applied to `shop` too. If it is not, the release moves to another namespace.
 */
function findNamespaceRisks({ plans }: Changes): string[] {
  return plans.flatMap(({ change: { before, after } }) => {
    const namespaces = [before.namespace, after.namespace].filter(Boolean);
    if (namespaces.length !== 1) return [];
    return (
      `Only one file sets the namespace of ${after.name} (${namespaces[0]}). In another ` +
      'namespace, the release would start empty, and a sync with pruning deletes the old one. ' +
      'If both files are applied to that namespace, confirm it with --namespace.'
    );
  });
}

/** The StatefulSets of all releases on the cluster. Undefined if the user may not list them. */
const findAllSets = (kubectl: Kubectl) =>
  findStatefulSets(kubectl.in(undefined), '--all-namespaces').catch(ignoreFailure('forbidden'));

/** The StatefulSets of all releases in the same namespaces as `sets`. */
async function findNeighboringSets(kubectl: Kubectl, sets: readonly StatefulSet[]) {
  const namespaces = new Set(sets.map(({ metadata }) => metadata.namespace));
  const lists = [...namespaces].map((namespace) => findStatefulSets(kubectl.in(namespace)));
  return (await Promise.all(lists)).flat();
}

/**
 * Warns about the releases that a GitOps sync would delete: those that are not in the file, but
 * share a sync unit (such as an Argo CD Application) with a release that is.
 */
async function findPruningRisks(
  kubectl: Kubectl,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<string[]> {
  const synced = filterKind(before, 'StatefulSet').filter(findSyncUnit);
  if (synced.length === 0) return [];
  const syncUnits = synced.map(findSyncUnit);
  const visible = (await findAllSets(kubectl)) ?? (await findNeighboringSets(kubectl, synced));
  return releasesExcept(visible, after)
    .filter((set) => syncUnits.includes(findSyncUnit(set)))
    .map(
      (set) =>
        `The release ${qualify(releaseName(set), set)} belongs to ` +
        `${findSyncUnit(set)}, but is not in this file. A sync with pruning deletes it. If it ` +
        'is in another file, compare the whole directory.',
    );
}

/**
 * Warns that a new release may be a renamed one. Nothing records the old name, so every release on
 * the cluster that is not in the file is a candidate.
 */
async function findRenameRisks(
  kubectl: Kubectl,
  newReleases: readonly GroupOnCluster[],
  after: readonly KubeObject[],
): Promise<string[]> {
  if (newReleases.length === 0) return [];
  const allSets = await findAllSets(kubectl);
  // If the user may not list the releases, there may still be candidates.
  if (allSets === undefined) return newReleases.map(({ release }) => describeRename(release));

  const candidates = releasesExcept(allSets, after);
  if (candidates.length === 0) return [];
  const names = candidates.map((set) => `${set.metadata.namespace}/${releaseName(set)}`);
  const hint = ` (the cluster has ${names.join(', ')})`;
  return newReleases.map(({ release }) => describeRename(release, hint));
}

const describeRename = ({ name, namespace }: RenderedRelease, hint = '') =>
  `${name} is not installed in ${namespace}, and would start empty. If it is a renamed or moved ` +
  `release${hint}, a sync with pruning deletes the old one. If it is new, add --allow-new.`;

/** A dry run cannot create a namespace, so the manifests in a new one stay as they are. */
async function dryRunInput(
  kubectl: Kubectl,
  before: readonly KubeObject[],
  { manifests, others }: Manifests,
  mayCreateNamespace = false,
): Promise<{ after: KubeObject[]; newNamespaces: string[] }> {
  const newNamespaces: string[] = [];
  const isInNew = ({ metadata }: KubeObject) => newNamespaces.includes(metadata.namespace);
  for (;;) {
    const [untried, tried] = partition(manifests, isInNew);
    try {
      return { after: [...(await dryRun(kubectl, before, tried)), ...untried], newNamespaces };
    } catch (error) {
      const name = /namespaces "([a-z0-9-]+)" not found/.exec((error as Error).message)?.[1];
      const isOfRelease = firstStatefulSets(tried).some(
        ({ metadata }) => metadata.namespace === name,
      );
      if (name === undefined || !isOfRelease) throw error;
      // The name may have a typo.
      if (!mayCreateNamespace && !findByName(filterKind(others, 'Namespace'), name))
        throw new CommandError(
          `the namespace ${name} does not exist; add --create-namespace to make that a step`,
        );
      newNamespaces.push(name);
    }
  }
}
