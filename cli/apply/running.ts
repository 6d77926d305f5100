import { liveChanges } from '../commands/cluster';
import { bytes, type Changes, type Manifest } from '../diff';
import type { Json } from '../kubectl';
import { selectorOf } from '../release';
import { isObserved, isReady, revisionOf } from './rollout';
import type { Context } from './task';
import { sizeOf } from './volumes';

export interface Installed {
  /** Undefined before the first install, or if a run was interrupted while recreating it. */
  readonly set?: Json;
  readonly pods: readonly Json[];
  readonly claims: readonly Json[];
}

/**
 * Compares against the running pods and the PVCs. The StatefulSet shows only the last apply's
 * intent, which would hide unfinished steps and make reverting a stuck apply look like a downgrade.
 * If several revisions are running, the hardest change wins.
 */
export async function changesFromRunning(
  context: Context,
  installed: Installed,
  before: readonly Manifest[],
  after: readonly Manifest[],
): Promise<Changes> {
  const { kubectl, release } = context;
  const { set, pods, claims } = installed;
  const isSet = ({ kind }: Manifest) => kind === 'StatefulSet';
  const templates = await runningTemplates(context, installed);
  if (templates.length === 0) return liveChanges(kubectl, before, after);

  const base: Json = before.find(isSet) ?? after.find(isSet);
  const volumeClaimTemplates = base.spec.volumeClaimTemplates?.map((template: Json) => {
    const [storage] = [template, ...claims].map(sizeOf).sort((a, b) => bytes(a) - bytes(b));
    return { ...template, spec: { ...template.spec, resources: { requests: { storage } } } };
  });
  const replicas = set?.spec.replicas ?? Math.max(pods.length, release.members);
  const candidates = await Promise.all(
    templates.map((template) => {
      const version = template.metadata.labels[VERSION];
      const labels = { ...base.metadata.labels, ...(version && { [VERSION]: version }) };
      const spec = { ...base.spec, replicas, template, volumeClaimTemplates };
      const running = { ...base, metadata: { ...base.metadata, labels }, spec };
      return liveChanges(kubectl, [running, ...before.filter((each) => !isSet(each))], after);
    }),
  );
  return candidates.sort((one, other) => effortOf(other) - effortOf(one))[0];
}

const VERSION = 'app.kubernetes.io/version';

function effortOf({ plans: [{ verdict, steps }], pods }: Changes): number {
  const restarts = steps.some(({ id }) => id === 'restart-all');
  return verdict === 'impossible' ? 1000 : (restarts ? 100 : 0) + 2 * steps.length + pods.length;
}

async function runningTemplates({ kubectl, release }: Context, { set, pods }: Installed) {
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
