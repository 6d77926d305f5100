import { Engine } from '../../lib';
import { engineWarning, findRefusal } from '../../lib/internal';
import {
  bytes,
  type Claim,
  containerStatuses,
  findCondition,
  isReady,
  type Kubectl,
  KubectlError,
  type Pod,
  secretUses,
  shorten,
  stripLogPrefix,
  unless,
  waitingMessage,
} from '../kube';
import { inYaml } from '../release-file';
import { printable } from '../text';
import type { InstalledGroup, InstalledRelease } from './discovery';
import type { Observed } from './status';

// The root causes behind a release's symptoms.

/** A pod that is unready for this long counts as stuck, unless it is loading data. */
const STUCK_AFTER_MS = 120_000;
const LOG_TAIL_LINES = 3;

/** The Secrets and keys that a new pod would wait for. Empty without permission to read them. */
export async function findMissingSecrets({
  kubectl,
  groups,
}: InstalledRelease): Promise<Observed['missingSecrets']> {
  const required = groups
    .flatMap(({ statefulSet }) => secretUses(statefulSet.spec.template.spec))
    .filter(({ optional }) => !optional);
  const missing = [...new Set(required.map(({ name }) => name))].map(async (secret) => {
    try {
      const present = await kubectl.secretKeys(secret);
      const needed = required.flatMap(({ name, keys }) => (name === secret ? keys : []));
      const keys = [...new Set(needed)].filter((key) => present && !present.includes(key));
      return keys.length > 0 ? [{ secret, keys }] : [];
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      return error.failure === 'not found' ? [{ secret }] : [];
    }
  });
  return (await Promise.all(missing)).flat();
}

const isUnready = (pod: Pod) => !pod.metadata.deletionTimestamp && !isReady(pod);

/**
 * Why an unready pod does not start: its latest warning event, or the end of its log.
 *
 * @param isWaiting whether it has yet to start its server, so that only the last line still holds
 */
export async function readLogTail(
  kubectl: Kubectl,
  pod: Pod,
  { isWaiting }: { isWaiting: boolean },
) {
  if (!isUnready(pod)) return undefined;
  const { name, uid } = pod.metadata;
  const failing = containerStatuses(pod).filter(({ ready }) => !ready);
  const container =
    failing.find(({ restartCount }) => restartCount > 0) ??
    failing.find(({ state }) => state?.running);
  if (container === undefined) {
    // The events would only repeat what the pod's status says.
    const warning = waitingMessage(pod) ? undefined : await readWarning(kubectl, uid);
    return warning === undefined ? undefined : [warning];
  }
  const terminated = container.state?.terminated ?? container.lastState?.terminated;
  if (terminated?.reason === 'OOMKilled') return [`${container.name} exceeded its memory limit`];
  // Between crashes, the current log has not reached the error yet.
  const previous = container.state?.running && terminated?.exitCode ? ['--previous'] : [];
  const log = await kubectl.logs(name, container.name, '--tail=20', ...previous).catch(unless());
  return log
    ?.match(/.*\S.*/g)
    ?.slice(isWaiting && !terminated?.exitCode ? -1 : -LOG_TAIL_LINES)
    .map((line) => printable(stripLogPrefix(line)));
}

/** An object's latest warning event, such as why a StatefulSet cannot create a pod. */
export async function readWarning(kubectl: Kubectl, uid: string): Promise<string | undefined> {
  const filter = `--field-selector=involvedObject.uid=${uid},type=Warning`;
  const events = await kubectl.list('events', filter, '--sort-by=.lastTimestamp').catch(unless());
  const last = events?.filter(({ reason }) => reason !== 'FailedScheduling').at(-1);
  return last && shorten(String(last.message ?? last.reason));
}

/** Whether a pod is not going to become ready by itself. */
export function isStuck(pod: Pod, isLoading: boolean): boolean {
  if (!isUnready(pod)) return false;
  const since = findCondition(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
  return (
    findCondition(pod, 'PodScheduled')?.reason === 'Unschedulable' ||
    containerStatuses(pod).some(
      ({ ready, state, restartCount }) =>
        !ready && (restartCount > 1 || /BackOff|Err|Invalid/.test(state?.waiting?.reason ?? '')),
    ) ||
    (!isLoading && Date.now() - Date.parse(since) > STUCK_AFTER_MS)
  );
}

/** The member PVCs that are smaller than the StatefulSet's template. */
export function findSmallClaims({ statefulSet, pods }: InstalledGroup, claims: readonly Claim[]) {
  return (statefulSet.spec.volumeClaimTemplates ?? []).flatMap((template) => {
    const wanted = String(template.spec?.resources?.requests?.storage);
    return claims.flatMap(({ metadata: { name }, status }) => {
      const isOwn = pods.some((pod) => name === `${template.metadata?.name}-${pod}`);
      const capacity = status?.capacity?.storage;
      return isOwn && capacity && bytes(capacity) < bytes(wanted)
        ? [{ name, capacity, wanted }]
        : [];
    });
  });
}

/** The synth warnings for a version that is running, such as `redis 8.2.3`. */
export function engineWarnings(engine: string): string[] {
  const [family, version] = engine.split(' ') as ['redis' | 'valkey', string];
  try {
    const warning = engineWarning(Engine[family](version));
    return warning === undefined ? [] : [inYaml(warning)];
  } catch (error) {
    if (!findRefusal(error)) throw error;
    return [`${engine} is not a version that this library supports`];
  }
}
