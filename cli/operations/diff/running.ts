import {
  bytes,
  filterKind,
  isReady,
  type Kubectl,
  type KubeObject,
  objectNames,
  type Pod,
  type PodTemplate,
  pairObjects,
  podRevision,
  type StatefulSet,
  unless,
  without,
} from '../../kube';
import { Member, type RenderedRelease, releaseSelector, requestedSize } from '../../release';
import type { Change, LiveState } from '../../topology';
import type { Effect } from './effects';
import { checkMemory, missingSecrets } from './findings';
import { type Changes, compare, mergePlans, planChange, splitByGroup } from './plan';

/** What is on the cluster for one replica group of a file. */
export interface Installed {
  /** The group as defined in the file. */
  readonly release: RenderedRelease;
  /** Undefined before the first install, or if a run was interrupted while recreating it. */
  readonly set?: StatefulSet;
  /** At least its pods and PVCs. */
  readonly objects: readonly KubeObject[];
}

/** Whether the controller has seen a workload's latest spec. */
export const isObserved = (
  workload?: Extract<KubeObject, { kind: 'StatefulSet' | 'Deployment' }>,
) => Number(workload?.status?.observedGeneration) >= Number(workload?.metadata.generation);

/**
 * Compares against the running pods and the PVCs. The StatefulSet shows only the last apply's
 * intent, which would hide unfinished steps and make reverting a stuck apply look like a downgrade.
 * If several revisions are running, the change needs the steps of all of them.
 */
export async function compareWithRunning(
  kubectl: Kubectl,
  releases: readonly Installed[],
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Promise<Changes> {
  const revisions = await Promise.all(releases.map((each) => runningSets(kubectl, each, after)));
  const length = Math.max(1, ...revisions.map((sets) => sets.length));
  const candidates = Array.from({ length }, (_, round) => {
    const sets = revisions.flatMap((each) => each[round] ?? each[0] ?? []);
    return compare([...sets, ...without(before, sets)], after);
  }).sort((one, other) => other.pods.length - one.pods.length);
  const plans = candidates[0].plans.map(async (_, index) => {
    const alternatives = candidates.map(async (candidate) => {
      const { change } = candidate.plans[index];
      return planChange({ ...change, live: await readLiveState(kubectl, change) });
    });
    return mergePlans(await Promise.all(alternatives));
  });
  const repairs = releases.flatMap((each) => findRepair(each, before, after));
  const [changes] = candidates;
  return { ...changes, pods: [...repairs, ...changes.pods], plans: await Promise.all(plans) };
}

/** The pods that an unfinished update has left unready, and how they change now. */
function findRepair(
  { release, set, objects }: Installed,
  before: readonly KubeObject[],
  after: readonly KubeObject[],
): Effect[] {
  const { currentRevision, updateRevision } = set?.status ?? {};
  const pods = release.filterPods(objects);
  const stuck = pods.filter((pod) => !isReady(pod) && podRevision(pod) === updateRevision);
  // A StatefulSet that was just recreated has only one revision, even if its pods have others.
  const isUpdating = [currentRevision, ...pods.map(podRevision)].some(
    (each) => each !== updateRevision,
  );
  if (!isUpdating || stuck.length === 0) return [];
  return compare(before, after)
    .pods.filter(({ replaces }) => replaces?.includes(stuck[0].metadata.name))
    .map(({ details }) => ({
      what: `repaired: ${objectNames(stuck)}, where an earlier update is stuck`,
      details,
    }));
}

/** Reads what the manifests leave open about a change, as far as the user's permissions allow. */
async function readLiveState(cluster: Kubectl, change: Change): Promise<LiveState> {
  const kubectl = cluster.in(change.after.namespace);
  const pods = splitByGroup(change).flatMap((each) =>
    checkMemory(each, 'unknown') ? each.before.memberNames : [],
  );
  const infos = await Promise.all(
    pods.map((pod) => new Member(kubectl, pod, { seconds: 10 }).info().catch(unless())),
  );
  // A member that is loading or syncing has only part of the data.
  const sizes = infos.flatMap((info) =>
    info?.get('loading') === '0' && (info.role === 'master' || info.isConnected)
      ? info.usedMemory
      : [],
  );
  const secrets = [];
  for (const wanted of missingSecrets(change)) {
    const keys = await kubectl.secretKeys(wanted.secret).catch(unless());
    if (keys && (wanted.key === undefined || keys.includes(wanted.key))) secrets.push(wanted);
  }
  const usedMemory = sizes.length > 0 ? Math.max(...sizes) : undefined;
  return { usedMemory, secrets, ...(await change.topology.readLiveState?.(kubectl, change)) };
}

/** For each running revision, the StatefulSet that would describe it. */
async function runningSets(kubectl: Kubectl, installed: Installed, after: readonly KubeObject[]) {
  const { release, set, objects } = installed;
  const pods = release.filterPods(objects);
  const base =
    set ?? pairObjects(filterKind(after, 'StatefulSet'), [release.statefulSet])[0].before;
  const kept = release.filterClaims(objects);
  const claims = kept.filter((claim) => release.usesClaim(claim));
  // Without the StatefulSet, only the PVCs show that the file has dropped its claim template.
  const lost = set || kept.length === 0 ? undefined : [{ ...kept[0], metadata: { name: 'data' } }];
  const claimTemplates = (base.spec.volumeClaimTemplates ?? lost)?.map((template) => {
    const [storage = ''] = [template, ...claims]
      .map(requestedSize)
      .sort((a, b) => bytes(a) - bytes(b));
    return { ...template, spec: { ...template.spec, resources: { requests: { storage } } } };
  });
  const replicas = set?.spec.replicas ?? Math.max(pods.length, release.members);
  const templates = await runningTemplates(kubectl.in(release.namespace), installed, pods);
  return templates.map((template): StatefulSet => {
    const hasEmptyDir = template.spec.volumes?.some(({ name }) => name === 'data');
    const volumeClaimTemplates = hasEmptyDir && !set ? undefined : claimTemplates;
    return { ...base, spec: { ...base.spec, replicas, template, volumeClaimTemplates } };
  });
}

async function runningTemplates(
  kubectl: Kubectl,
  { release, set }: Installed,
  pods: readonly Pod[],
): Promise<PodTemplate[]> {
  const { currentRevision, updateRevision } = set?.status ?? {};
  const hasRun = (pod: Pod) =>
    !pod.metadata.deletionTimestamp &&
    pod.status.phase === 'Running' &&
    (set === undefined ||
      (podRevision(pod) === currentRevision && currentRevision !== updateRevision));
  const names = pods.filter((pod) => isReady(pod) || hasRun(pod)).map(podRevision);
  // A single-member release has no ready pod left if the new one cannot start.
  const isPending = pods.length > 0 && pods.every(({ status }) => status.phase === 'Pending');
  if (isPending && currentRevision) names.push(currentRevision);
  const declared = set ? [set.spec.template] : [];
  if (names.every((name) => name === updateRevision && isObserved(set))) return declared;
  const templates = (await kubectl.list('controllerrevisions.apps', releaseSelector(release.name)))
    .filter(({ metadata }) => names.includes(metadata.name))
    // The template of a revision also has a field `$patch`.
    .map(({ data: { spec } }) => ({ metadata: spec.template.metadata, spec: spec.template.spec }));
  return templates.length > 0 ? templates : declared;
}
