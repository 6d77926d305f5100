// Compares manifests with what actually runs. A StatefulSet shows only the intent of the last
// apply, which would hide unfinished steps, and make reverting a stuck apply look like a downgrade.

import {
  filterKind,
  ignoreFailure,
  isReady,
  type Kubectl,
  type KubeObject,
  objectNames,
  type Pod,
  type PodTemplate,
  pairObjects,
  parseQuantity,
  podRevision,
  type StatefulSet,
  subtractObjects,
} from '../../kube';
import {
  Member,
  type RenderedRelease,
  releaseSelector,
  requestedSize,
  type SecretKey,
} from '../../release';
import type { Change, LiveState } from '../../topology';
import type { Effect } from './effects';
import { missingSecrets } from './findings';
import { memoryFit } from './memory';
import { type Changes, compare, mergePlans, type Plan, planChange, splitByGroup } from './plan';

/** What is on the cluster for one replica group of a file. */
export interface Installed {
  /** The group as defined in the file. */
  readonly release: RenderedRelease;
  /** Undefined before the first install, or if a run was interrupted while recreating it. */
  readonly set?: StatefulSet;
  /** At least its pods and PVCs. */
  readonly objects: readonly KubeObject[];
}

type Workload = Extract<KubeObject, { kind: 'StatefulSet' | 'Deployment' }>;

/** Whether the controller has seen a workload's latest spec. */
export function isObserved(workload?: Workload): boolean {
  const observed = workload?.status?.observedGeneration;
  const latest = workload?.metadata.generation;
  return observed !== undefined && latest !== undefined && observed >= latest;
}

/**
 * Compares against the running pods and the PVCs. If several revisions are running, the change
 * needs the steps of all of them.
 */
export async function compareWithRunning(
  kubectl: Kubectl,
  groups: readonly Installed[],
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<Changes> {
  const setsByGroup = await Promise.all(groups.map((group) => runningSets(kubectl, group, after)));
  const comparisons = compareEachRevision(setsByGroup, before, after);
  // The output describes the comparison with the most effects on pods.
  const [largest] = comparisons.sort((a, b) => b.pods.length - a.pods.length);
  const plans = await Promise.all(
    largest.plans.map((_, releaseIndex) => {
      const changes = comparisons.map((comparison) => comparison.plans[releaseIndex].change);
      return planForAllRevisions(kubectl, changes);
    }),
  );
  const repairs = groups.flatMap((group) => repairEffects(group, before, after));
  return { ...largest, pods: [...repairs, ...largest.pods], plans };
}

/**
 * One comparison for each running revision, and at least one.
 *
 * @param setsByGroup for each group, one StatefulSet per running revision
 */
function compareEachRevision(
  setsByGroup: readonly StatefulSet[][],
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Changes[] {
  const revisionCount = Math.max(1, ...setsByGroup.map((sets) => sets.length));
  return Array.from({ length: revisionCount }, (_, revision) => {
    // A group with fewer revisions than the others takes part with its first one.
    const running = setsByGroup
      .filter((sets) => sets.length > 0)
      .map((sets) => sets[revision] ?? sets[0]);
    return compare([...running, ...subtractObjects(before, running)], after);
  });
}

/** @param changes the change to one release, from each of its running revisions */
async function planForAllRevisions(kubectl: Kubectl, changes: readonly Change[]): Promise<Plan> {
  const plans = changes.map(async (change) => {
    const live = await readLiveState(kubectl.in(change.after.namespace), change);
    return planChange({ ...change, live });
  });
  return mergePlans(await Promise.all(plans));
}

/** The pods that an unfinished update has left unready, and how they change now. */
function repairEffects(
  { release, set, objects }: Installed,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Effect[] {
  const { currentRevision, updateRevision } = set?.status ?? {};
  const pods = release.filterPods(objects);
  const stuck = pods.filter((pod) => !isReady(pod) && podRevision(pod) === updateRevision);
  // A StatefulSet that was just recreated has only one revision, even if its pods have others.
  const isUpdating =
    currentRevision !== updateRevision || pods.some((pod) => podRevision(pod) !== updateRevision);
  if (!isUpdating || stuck.length === 0) return [];
  const what = `repaired: ${objectNames(stuck)}, where an earlier update is stuck`;
  return compare(before, after)
    .pods.filter(({ replaces }) => replaces?.includes(stuck[0].metadata.name))
    .map(({ details }) => ({ what, details }));
}

/** Reads what the manifests leave open about a change, as far as the user's permissions allow. */
async function readLiveState(kubectl: Kubectl, change: Change): Promise<LiveState> {
  const usedMemory = await readUsedMemory(kubectl, change);
  const secrets = await filterExistingKeys(kubectl, missingSecrets(change));
  const topologyState = await change.topology.readLiveState?.(kubectl, change);
  return { usedMemory, secrets, ...topologyState };
}

/** The memory in use in the fullest member, among the groups that are left with less. */
async function readUsedMemory(kubectl: Kubectl, change: Change): Promise<number | undefined> {
  const pods = splitByGroup(change)
    .filter((groupChange) => memoryFit(groupChange) === 'unknown')
    .flatMap(({ before }) => before.memberNames);
  const infos = await Promise.all(
    pods.map((pod) => new Member(kubectl, pod, { seconds: 10 }).info().catch(ignoreFailure())),
  );
  const sizes = infos
    .filter((info) => info !== undefined)
    // A member that is loading or syncing has only part of the data.
    .filter((info) => info.get('loading') === '0' && (info.role === 'master' || info.isConnected))
    .map((info) => info.usedMemory);
  return sizes.length > 0 ? Math.max(...sizes) : undefined;
}

async function filterExistingKeys(kubectl: Kubectl, keys: readonly SecretKey[]) {
  const existing: SecretKey[] = [];
  for (const wanted of keys) {
    const storedKeys = await kubectl.secretKeys(wanted.secret).catch(ignoreFailure());
    if (!storedKeys) continue;
    if (wanted.key === undefined || storedKeys.includes(wanted.key)) existing.push(wanted);
  }
  return existing;
}

/** For each running revision of a group, the StatefulSet that would describe it. */
async function runningSets(
  kubectl: Kubectl,
  installed: Installed,
  after: readonly KubeObject[],
): Promise<StatefulSet[]> {
  const { release, set, objects } = installed;
  const pods = release.filterPods(objects);
  // If the cluster has no StatefulSet, the result of the dry run stands in for it.
  const base =
    set ?? pairObjects(filterKind(after, 'StatefulSet'), [release.statefulSet])[0].before;
  const claimTemplates = runningClaimTemplates(installed, base);
  const replicas = set?.spec.replicas ?? Math.max(pods.length, release.members);
  const templates = await runningPodTemplates(kubectl.in(release.namespace), installed, pods);
  return templates.map((template) => {
    const hasEmptyDir = template.spec.volumes?.some(({ name }) => name === 'data');
    const volumeClaimTemplates = hasEmptyDir && !set ? undefined : claimTemplates;
    return { ...base, spec: { ...base.spec, replicas, template, volumeClaimTemplates } };
  });
}

/** The PVC templates, with the size of the smallest PVC, so that an unfinished expansion shows. */
function runningClaimTemplates({ release, set, objects }: Installed, base: StatefulSet) {
  const claims = release.filterClaims(objects);
  const usedClaims = claims.filter((claim) => release.usesClaim(claim));
  // Without the StatefulSet, only the PVCs show that the file has dropped a PVC template.
  const inferredTemplates =
    !set && claims.length > 0 ? [{ ...claims[0], metadata: { name: 'data' } }] : undefined;
  const templates = base.spec.volumeClaimTemplates ?? inferredTemplates;
  return templates?.map((template) => {
    const sizes = [template, ...usedClaims].map(requestedSize);
    const [smallest = ''] = sizes.sort((a, b) => parseQuantity(a) - parseQuantity(b));
    const resources = { requests: { storage: smallest } };
    return { ...template, spec: { ...template.spec, resources } };
  });
}

async function runningPodTemplates(
  kubectl: Kubectl,
  { release, set }: Installed,
  pods: readonly Pod[],
): Promise<PodTemplate[]> {
  const names = runningRevisionNames(pods, set);
  const declared = set ? [set.spec.template] : [];
  const isDeclared = (name?: string) => name === set?.status?.updateRevision && isObserved(set);
  if (names.every(isDeclared)) return declared;
  const revisions = await kubectl.list('controllerrevisions.apps', releaseSelector(release.name));
  const templates = revisions
    .filter(({ metadata }) => names.includes(metadata.name))
    .map(({ data }) => data.spec.template)
    // This drops the field `$patch`, which the template of a ControllerRevision also has.
    .map(({ metadata, spec }) => ({ metadata, spec }));
  return templates.length > 0 ? templates : declared;
}

/** The names of the ControllerRevisions that have served, or still serve, the group's data. */
function runningRevisionNames(pods: readonly Pod[], set?: StatefulSet): (string | undefined)[] {
  const currentRevision = set?.status?.currentRevision;
  // A single-member release has no ready pod left if the new one cannot start.
  const areAllPending = pods.length > 0 && pods.every(({ status }) => status.phase === 'Pending');
  const names = pods.filter((pod) => hasServed(pod, set)).map(podRevision);
  return areAllPending && currentRevision ? [...names, currentRevision] : names;
}

/** Whether a pod is ready, or presumably was: it is running, and predates the unfinished update. */
function hasServed(pod: Pod, set?: StatefulSet): boolean {
  if (isReady(pod)) return true;
  if (pod.metadata.deletionTimestamp || pod.status.phase !== 'Running') return false;
  if (set === undefined) return true;
  const { currentRevision, updateRevision } = set.status ?? {};
  return currentRevision !== updateRevision && podRevision(pod) === currentRevision;
}
