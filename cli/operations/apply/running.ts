import type { Json, Kubectl } from '../../kube/kubectl';
import { selectorOf } from '../../release/discovery';
import { bytes, type Changes, type Facts, type Manifest, mergedPlan, pairsOf } from '../diff';
import { liveChanges } from '../diff/live-state';
import { isMember, isObserved, isReady, revisionOf } from './rollout';
import { keptClaimsOf, sizeOf } from './volumes';

/** What is on the cluster for one release of a file. */
export interface Installed {
  /** The release as defined in the file. */
  readonly release: Facts;
  /** Undefined before the first install, or if a run was interrupted while recreating it. */
  readonly set?: Json;
  /** At least its pods and PVCs. */
  readonly objects: readonly Json[];
}

/**
 * Compares against the running pods and the PVCs. The StatefulSet shows only the last apply's
 * intent, which would hide unfinished steps and make reverting a stuck apply look like a downgrade.
 * If several revisions are running, the change needs the steps of all of them.
 */
export async function changesFromRunning(
  kubectl: Kubectl,
  releases: readonly Installed[],
  before: readonly Manifest[],
  after: readonly Manifest[],
): Promise<Changes> {
  const revisions = await Promise.all(releases.map((each) => runningSets(kubectl, each, after)));
  const rounds = Math.max(1, ...revisions.map(({ length }) => length));
  const candidates = await Promise.all(
    Array.from({ length: rounds }, (_, round) => {
      const sets = revisions.flatMap((each) => each[round] ?? each[0] ?? []);
      const others = before.filter((each) => pairsOf(sets, [each]).length === 0);
      return liveChanges(kubectl, [...sets, ...others], after);
    }),
  );
  const [widest] = candidates.sort((one, other) => other.pods.length - one.pods.length);
  const plans = widest.plans.map((_, index) =>
    mergedPlan(candidates.map((each) => each.plans[index])),
  );
  return { ...widest, plans };
}

/** For each running revision, the StatefulSet that would describe it. */
async function runningSets(kubectl: Kubectl, installed: Installed, after: readonly Manifest[]) {
  const { release, set, objects } = installed;
  const pods = objects.filter(isMember(release.name));
  const base: Json = set ?? pairsOf(after, [release.statefulSet])[0].before;
  const kept = keptClaimsOf(release, objects);
  const ordinalOf = ({ metadata }: Json) => Number(/\d+$/.exec(metadata.name)?.[0]);
  const claims = kept.filter((claim) => ordinalOf(claim) < release.members);
  // Without the StatefulSet, only the PVCs show that the file has dropped its claim template.
  const lost = set || kept.length === 0 ? undefined : [{ ...kept[0], metadata: { name: 'data' } }];
  const claimTemplates = (base.spec.volumeClaimTemplates ?? lost)?.map((template: Json) => {
    const [storage] = [template, ...claims].map(sizeOf).sort((a, b) => bytes(a) - bytes(b));
    return { ...template, spec: { ...template.spec, resources: { requests: { storage } } } };
  });
  const replicas = set?.spec.replicas ?? Math.max(pods.length, release.members);
  const templates = await runningTemplates(kubectl.in(release.namespace), installed, pods);
  return templates.map((template): Manifest => {
    const hasEmptyDir = template.spec.volumes.some(({ name }: Json) => name === 'data');
    const volumeClaimTemplates = hasEmptyDir && !set ? undefined : claimTemplates;
    const spec = { ...base.spec, replicas, template, volumeClaimTemplates };
    return { ...base, spec };
  });
}

async function runningTemplates(kubectl: Kubectl, { release, set }: Installed, pods: Json[]) {
  const { currentRevision, updateRevision } = set?.status ?? {};
  const hasRun = (pod: Json) =>
    !pod.metadata.deletionTimestamp &&
    pod.status.phase === 'Running' &&
    (set === undefined ||
      (revisionOf(pod) === currentRevision && currentRevision !== updateRevision));
  const names = new Set(pods.filter((pod) => isReady(pod) || hasRun(pod)).map(revisionOf));
  // A single-member release has no ready pod left if the new one cannot start.
  const isPending = pods.length > 0 && pods.every(({ status }) => status.phase === 'Pending');
  if (isPending && currentRevision) names.add(currentRevision);
  const declared: Json[] = set ? [set.spec.template] : [];
  const isDeclared = (name: string) => name === updateRevision && isObserved(set);
  if ([...names].every(isDeclared)) return declared;
  const templates = (await kubectl.list('controllerrevisions.apps', selectorOf(release.name)))
    .filter(({ metadata }) => names.has(metadata.name))
    .map(({ data }): Json => ({ ...data.spec.template, $patch: undefined }));
  return templates.length > 0 ? templates : declared;
}
