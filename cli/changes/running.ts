// Compares manifests with the pods and PVCs that actually exist. A StatefulSet shows only what the
// last apply intended. Comparing with it would hide the steps that an interrupted apply has left.
// And if an upgrade from Redis 7 to 8 is stuck at its first pod, going back to 7 would look like a
// downgrade, although only Redis 7 has ever served the data.

import { filterAsync, mapAsync } from 'es-toolkit/array';
import { guide } from '../command-lines';
import { NeedsAttentionError } from '../errors';
import {
  filterKind,
  hasNewestRevision,
  ignoreFailure,
  isObserved,
  isReady,
  isUpdating,
  type Kubectl,
  type KubeObject,
  mountedConfigMapNames,
  objectNames,
  type Pod,
  type PodTemplate,
  pairObjects,
  parseQuantity,
  podRevision,
  type StatefulSet,
  subtractObjects,
} from '../kube';
import { mapFewAtATime } from '../lists';
import {
  findConfigFiles,
  hasEmptyDir,
  listReleases,
  Member,
  type RenderedRelease,
  releaseSelector,
  requestedSize,
  type SecretKey,
} from '../release';
import { type Change, type GroupState, type LiveState, selectTopology } from '../topology';
import { printable } from '../untrusted-text';
import type { Effect } from './effects';
import type { GroupOnCluster } from './group';
import { readGroupState } from './group-state';
import { losesRoom } from './memory';
import { type Changes, compare, mergePlans, type Plan, planChange, splitByGroup } from './plan';
import { missingSecrets } from './predicates';

/**
 * Compares against the running pods and the PVCs. If several revisions are running, the change
 * needs the steps of all of them.
 */
export async function compareWithRunning(
  kubectl: Kubectl,
  groups: readonly GroupOnCluster[],
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<Changes> {
  const setsByGroup = await mapAsync(groups, (group) => reconstructSets(kubectl, group, after));
  const comparisons = compareEachRevision(setsByGroup, before, after);
  for (const { change } of comparisons.flatMap(({ plans }) => plans)) checkHasSettings(change);
  // Only one comparison can be shown, so choose the one with the most changes.
  const countDetails = ({ effects }: Changes) => effects.flatMap(({ details }) => details).length;
  const [largest] = comparisons.sort((a, b) => countDetails(b) - countDetails(a));
  const live = await readGroupStates(kubectl, groups, before, after);
  const plans = await mapFewAtATime([...largest.plans.keys()], (releaseIndex) => {
    const changes = comparisons.map((comparison) => comparison.plans[releaseIndex].change);
    const release = changes[0].after;
    const takesOver = largest.takenOver.some((object) => release.owns(object));
    return planForAllRevisions(kubectl, changes, { ...live.get(release.title), takesOver });
  });
  const installs = listReleases(after).filter(({ title }) =>
    plans.every(({ change }) => change.after.title !== title),
  );
  for (const release of installs) {
    const topology = selectTopology(release.descriptor);
    const change = { before: release, after: release, topology, live: { isInstall: true } };
    const secrets = await readExistingKeys(kubectl.in(release.namespace), change);
    live.set(release.title, { ...live.get(release.title), secrets });
  }
  const repairs = groups.flatMap((group) => repairEffects(group, before, after));
  return { ...largest, effects: [...repairs, ...largest.effects], plans, live };
}

/** By the title of each release. */
async function readGroupStates(
  kubectl: Kubectl,
  groups: readonly GroupOnCluster[],
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<Map<string, LiveState>> {
  const states = await mapFewAtATime(groups, (group) => {
    const { release } = group;
    const newSet = findDryRunResult(release, after);
    return readGroupState(kubectl.in(release.namespace), group, newSet, before);
  });
  const live = new Map<string, { groups: Map<string, GroupState> }>();
  for (const [index, { release }] of groups.entries()) {
    const known = live.get(release.title) ?? { groups: new Map() };
    known.groups.set(release.group, states[index]);
    live.set(release.title, known);
  }
  return live;
}

/**
 * Without its ConfigMap, a release would seem to have no persistence and no TLS, and the verdict
 * would be about a change that nobody has made.
 *
 * @throws CommandError if the ConfigMap of running members is neither installed nor in the new file
 */
function checkHasSettings({ before }: Change): void {
  // The settings come after the scripts, which no verdict depends on.
  const name = mountedConfigMapNames(before.pod).at(-1);
  if (name === undefined || 'redis.conf' in findConfigFiles(before.pod, before.objects)) return;
  throw new NeedsAttentionError(
    `the ConfigMap ${printable(name)} is missing, so the running settings of ${before.title} are unknown. ` +
      'First apply the version that is running, which brings it back: see ' +
      guide('troubleshooting/an-object-is-missing'),
  );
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
    // If a group runs fewer revisions than the others, use its first revision again.
    const running = setsByGroup
      .filter((sets) => sets.length > 0)
      .map((sets) => sets[revision] ?? sets[0]);
    const otherObjects = subtractObjects(before, running);
    return compare([...running, ...otherObjects], after);
  });
}

/** @param changes the change to one release, from each of its running revisions */
async function planForAllRevisions(
  kubectl: Kubectl,
  changes: readonly Change[],
  known: LiveState,
): Promise<Plan> {
  const plans = changes.map(async (change) => {
    const live = await readLiveState(kubectl.in(change.after.namespace), change);
    return planChange({ ...change, live: { ...known, ...live } });
  });
  return mergePlans(await Promise.all(plans));
}

/** Reports the pods at which an earlier update is stuck, and what this apply changes in them. */
function repairEffects(
  { release, set, pods }: GroupOnCluster,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Effect[] {
  const stuck = pods.filter((pod) => !isReady(pod) && hasNewestRevision(pod, set));
  if (!isUpdating(set, pods) || stuck.length === 0) return [];
  const title = `repaired: ${objectNames(stuck)}, where an earlier update is stuck`;
  // The stuck pods run the StatefulSet's latest template, so compare with that.
  return compare(before, after)
    .effects.filter(({ object }) => object === findDryRunResult(release, after))
    .map((effect) => ({ ...effect, title }));
}

/** Reads the facts that no manifest shows, as far as the user's permissions allow. */
async function readLiveState(kubectl: Kubectl, change: Change): Promise<LiveState> {
  const usedMemory = await readUsedMemory(kubectl, change);
  const secrets = await readExistingKeys(kubectl, change);
  const topologyState = await change.topology.readLiveState?.(kubectl, change);
  return { usedMemory, secrets, ...topologyState };
}

/** The highest memory usage of a member, in the groups whose memory the change reduces. */
async function readUsedMemory(kubectl: Kubectl, change: Change): Promise<number | undefined> {
  const pods = splitByGroup(change)
    .filter(losesRoom)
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

/** Those of the keys that the manifests alone suggest are missing. */
const readExistingKeys = (kubectl: Kubectl, change: Change): Promise<SecretKey[]> =>
  filterAsync(missingSecrets(change), (key) => keyExists(kubectl, key));

async function keyExists(kubectl: Kubectl, { secret, key }: SecretKey): Promise<boolean> {
  const storedKeys = await kubectl.secretKeys(secret).catch(ignoreFailure());
  if (!storedKeys) return false;
  const isWholeSecret = key === undefined;
  return isWholeSecret || storedKeys.includes(key);
}

/** Builds a StatefulSet for each revision that a group runs, from its actual pods and PVCs. */
async function reconstructSets(
  kubectl: Kubectl,
  installed: GroupOnCluster,
  after: readonly KubeObject[],
): Promise<StatefulSet[]> {
  const { release, set, pods } = installed;
  // If the cluster has no StatefulSet, the result of the dry run stands in for it.
  const base = set ?? findDryRunResult(release, after);
  const claimTemplates = runningClaimTemplates(installed, base);
  const replicas = set?.spec.replicas ?? Math.max(pods.length, release.members);
  const templates = await readRunningTemplates(kubectl.in(release.namespace), installed);
  return templates.map((template) => {
    // A pod that defines the volume `data` itself uses an emptyDir, whatever the StatefulSet says.
    const volumeClaimTemplates = hasEmptyDir(template.spec) ? undefined : claimTemplates;
    return { ...base, spec: { ...base.spec, replicas, template, volumeClaimTemplates } };
  });
}

function findDryRunResult(release: RenderedRelease, after: readonly KubeObject[]): StatefulSet {
  const [{ before: result }] = pairObjects(filterKind(after, 'StatefulSet'), [release.statefulSet]);
  return result;
}

/**
 * The PVC templates, with the size of the smallest PVC, so that an unfinished expansion shows. If
 * the template says 2Gi but one PVC still has 1Gi, the result says 1Gi.
 */
function runningClaimTemplates(
  { release, set, objects, claims: usedClaims }: GroupOnCluster,
  base: StatefulSet,
) {
  const claims = release.filterClaims(objects);
  // If the StatefulSet is gone and the new manifests have no PVC template, only the PVCs show that
  // there was one.
  const canInfer = set === undefined && claims.length > 0;
  const inferredTemplates = canInfer ? [{ ...claims[0], metadata: { name: 'data' } }] : undefined;
  const templates = base.spec.volumeClaimTemplates ?? inferredTemplates;
  return templates?.map((template) => {
    const sizes = [template, ...usedClaims].map(requestedSize);
    const [smallest = ''] = sizes.sort((a, b) => parseQuantity(a) - parseQuantity(b));
    const resources = { requests: { storage: smallest } };
    return { ...template, spec: { ...template.spec, resources } };
  });
}

/** The pod template of each running revision. If none is found, that of the StatefulSet. */
async function readRunningTemplates(
  kubectl: Kubectl,
  { release, set, pods }: GroupOnCluster,
): Promise<PodTemplate[]> {
  const names = runningRevisionNames(pods, set);
  const latestTemplates = set ? [set.spec.template] : [];
  const isLatest = (name?: string) => name === set?.status?.updateRevision && isObserved(set);
  if (names.every(isLatest)) return latestTemplates;
  const revisions = await kubectl.list('controllerrevisions.apps', releaseSelector(release.name));
  const templates = revisions
    .filter(({ metadata }) => names.includes(metadata.name))
    .map(({ data }) => data.spec.template)
    // This drops the field `$patch`, which the template of a ControllerRevision also has.
    .map(({ metadata, spec }) => ({ metadata, spec }));
  return templates.length > 0 ? templates : latestTemplates;
}

/** The names of the ControllerRevisions that have served, or still serve, the group's data. */
function runningRevisionNames(pods: readonly Pod[], set?: StatefulSet): (string | undefined)[] {
  const currentRevision = set?.status?.currentRevision;
  const names = pods.filter((pod) => hasServed(pod, set)).map(podRevision);
  // If the new pod of a single member cannot start, no pod of the previous revision is left. Its
  // volume still has the data that this revision wrote.
  const areAllPending = pods.length > 0 && pods.every(({ status }) => status.phase === 'Pending');
  return areAllPending && currentRevision ? [...names, currentRevision] : names;
}

/** Whether a pod is ready, or presumably was: it is running, and predates the unfinished update. */
function hasServed(pod: Pod, set?: StatefulSet): boolean {
  if (isReady(pod)) return true;
  if (pod.metadata.deletionTimestamp || pod.status.phase !== 'Running') return false;
  if (set === undefined) return true;
  return isUpdating(set, [pod]) && podRevision(pod) === set.status?.currentRevision;
}
