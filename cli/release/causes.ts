// Reads the root causes behind a release's symptoms: logs, events and volumes.

import { Engine } from '../../lib';
import { ENDPOINT_LABEL, engineWarning, findRefusal } from '../../lib/internal';
import {
  type Claim,
  type ContainerStatus,
  containerStatuses,
  findCondition,
  ignoreFailure,
  isReady,
  type Kubectl,
  type Pod,
  parseQuantity,
  type Service,
  selects,
  shortenMessage,
  stripLogPrefix,
  waitingMessage,
} from '../kube';
import { inYaml } from '../release-file';
import { printable } from '../untrusted-text';
import { readDescriptor } from './descriptor';
import type { InstalledGroup, InstalledRelease } from './discovery';
import type { Observed } from './status';

/** A pod that is unready for this long is stuck, unless it is loading data. */
const STUCK_AFTER_MS = 120_000;
const LOG_TAIL_LINES = 3;

/**
 * Matches the reasons for waiting that mean a failure, such as `CrashLoopBackOff`, `ErrImagePull`
 * and `InvalidImageName`.
 */
const FAILURE_REASON = /BackOff|Err|Invalid/;

/** The exit codes of a shell that can't run or find a program, and of a runtime's `StartError`. */
const NOT_STARTED_CODES = [126, 127, 128];

const isUnready = (pod: Pod) => !pod.metadata.deletionTimestamp && !isReady(pod);

/**
 * Why an unready pod does not start: what it waits for now, and then how its last run failed.
 *
 * @param isScriptWaiting whether its start script is running, and has not started the server yet
 */
export async function readLogTail(
  kubectl: Kubectl,
  pod: Pod,
  { isScriptWaiting }: { isScriptWaiting: boolean },
): Promise<string[] | undefined> {
  if (!isUnready(pod)) return undefined;
  const container = findFailingContainer(pod);
  if (container === undefined) return readPodWarning(kubectl, pod);

  const lastFailure = await readFailure(kubectl, pod, container);
  const obstacle = await readObstacle(kubectl, pod, container, isScriptWaiting);
  if (obstacle === undefined)
    return lastFailure ?? readLog(kubectl, pod, container, LOG_TAIL_LINES);
  return [...obstacle, ...(lastFailure ?? []).map((line) => `previous run: ${line}`)];
}

/** What keeps a container from starting its program now, if the script or the kubelet says so. */
async function readObstacle(
  kubectl: Kubectl,
  pod: Pod,
  container: ContainerStatus,
  isScriptWaiting: boolean,
): Promise<string[] | undefined> {
  // The script logs each new reason to wait, so all lines but the last are out of date.
  if (isScriptWaiting && container.name === 'redis') return readLog(kubectl, pod, container, 1);
  if (isBeingPrepared(container)) return readPodWarning(kubectl, pod);
  return undefined;
}

/** Whether the kubelet is still preparing the container, such as its volumes after a reboot. */
function isBeingPrepared({ state }: ContainerStatus): boolean {
  return state?.waiting?.reason === 'ContainerCreating' || state?.terminated?.reason === 'Unknown';
}

async function readPodWarning(kubectl: Kubectl, pod: Pod): Promise<string[] | undefined> {
  // The events would only repeat what the pod's status says.
  if (waitingMessage(pod)) return undefined;
  const warning = await readWarning(kubectl, pod.metadata.uid);
  return warning === undefined ? undefined : [warning];
}

/** How a container's last run failed. Undefined if it did not, or if its log is empty. */
async function readFailure(
  kubectl: Kubectl,
  pod: Pod,
  container: ContainerStatus,
): Promise<string[] | undefined> {
  const terminated = container.state?.terminated ?? container.lastState?.terminated;
  if (terminated?.reason === 'OOMKilled') return [`${container.name} exceeded its memory limit`];
  if (terminated?.reason === 'StartError') return [shortenMessage(String(terminated.message))];
  if (!terminated?.exitCode) return undefined;
  // A container that runs again has a new log. The error is in the log of its previous run.
  const flags = container.state?.running ? ['--previous'] : [];
  return readLog(kubectl, pod, container, LOG_TAIL_LINES, ...flags);
}

/** The last lines that are not blank. */
async function readLog(
  kubectl: Kubectl,
  pod: Pod,
  { name }: ContainerStatus,
  count: number,
  ...flags: string[]
): Promise<string[] | undefined> {
  const log = await kubectl
    .logs(pod.metadata.name, name, '--tail=20', ...flags)
    .catch(ignoreFailure());
  const nonBlankLines = log?.match(/.*\S.*/g);
  const prefix = name === 'redis' ? '' : `${name}: `;
  return nonBlankLines?.slice(-count).map((line) => prefix + printable(stripLogPrefix(line)));
}

/** An unready container that has a log: preferably one that has restarted, else a running one. */
function findFailingContainer(pod: Pod): ContainerStatus | undefined {
  const unready = containerStatuses(pod).filter(({ ready }) => !ready);
  const restarted = unready.find(({ restartCount }) => restartCount > 0);
  return restarted ?? unready.find(({ state }) => state?.running);
}

/** An object's latest warning event, such as why a StatefulSet cannot create a pod. */
export async function readWarning(kubectl: Kubectl, uid: string): Promise<string | undefined> {
  const filter = `--field-selector=involvedObject.uid=${uid},type=Warning`;
  const events = await kubectl
    .list('events', filter, '--sort-by=.lastTimestamp')
    .catch(ignoreFailure());
  // The pod's status already says why it can't be scheduled.
  const last = events?.filter(({ reason }) => reason !== 'FailedScheduling').at(-1);
  return last && shortenMessage(String(last.message ?? last.reason));
}

/** Whether a pod is not going to become ready by itself. */
export function isStuck(pod: Pod, isLoading: boolean): boolean {
  if (!isUnready(pod)) return false;
  if (findCondition(pod, 'PodScheduled')?.reason === 'Unschedulable') return true;
  if (containerStatuses(pod).some(keepsFailing)) return true;
  if (isLoading) return false;
  const since = findCondition(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp;
  return Date.now() - Date.parse(since) > STUCK_AFTER_MS;
}

/** How the server has failed, unless it has passed its startup probe since. */
export function findServerFailure(pod: Pod | undefined): 'crashed' | 'out-of-memory' | undefined {
  const server = containerStatuses(pod).find(({ name }) => name === 'redis');
  if (server === undefined || server.started) return undefined;
  const terminated = server.state?.terminated ?? server.lastState?.terminated;
  if (terminated?.reason === 'OOMKilled') return 'out-of-memory';
  if (!terminated?.exitCode || NOT_STARTED_CODES.includes(terminated.exitCode)) return undefined;
  return 'crashed';
}

function keepsFailing({ ready, state, restartCount }: ContainerStatus): boolean {
  if (ready) return false;
  return restartCount > 1 || FAILURE_REASON.test(state?.waiting?.reason ?? '');
}

/** A server is soon ready again after such a kill, so nothing else shows why it restarted. */
export function findOutOfMemoryWarnings(pod: Pod | undefined): string[] {
  if (pod === undefined || !isReady(pod)) return [];
  const warnings: string[] = [];
  for (const { name, lastState } of containerStatuses(pod)) {
    if (lastState?.terminated?.reason !== 'OOMKilled') continue;
    warnings.push(
      `the container ${name} of ${pod.metadata.name} exceeded its memory limit, and was killed ` +
        `at ${lastState.terminated.finishedAt}: raise the limit`,
    );
  }
  return warnings;
}

export function findEditedGroup({ groups }: InstalledRelease): Observed['editedGroup'] {
  for (const { statefulSet } of groups) {
    const { name, managedFields = [] } = statefulSet.metadata;
    const [latest] = managedFields
      .filter(({ fieldsV1 = {} }) => JSON.stringify(fieldsV1).includes('"f:template"'))
      .sort((a, b) => String(b.time).localeCompare(String(a.time)));
    if (/^kubectl-(edit|patch|set)$/.test(latest?.manager ?? '')) return name;
  }
  return undefined;
}

export function findScaledGroups({ groups }: InstalledRelease): Observed['scaled'] {
  const counts = groups.map(({ statefulSet, pods }) => ({
    group: statefulSet.metadata.name,
    replicas: pods.length,
    declared: readDescriptor(statefulSet).group.members,
  }));
  return counts.filter(({ replicas, declared }) => replicas !== declared);
}

export function findBrokenServices(
  { name, descriptor }: InstalledRelease,
  services: readonly Service[] | undefined,
  pods: readonly Pod[],
): string[] {
  // A migration has no Services for clients yet.
  if (services === undefined || pods.length === 0 || descriptor.migratesFrom) return [];
  const selectsAnyPod = (matchLabels?: Record<string, string>) =>
    pods.some(({ metadata }) => selects({ matchLabels }, metadata.labels ?? {}));
  const broken = services
    .filter(({ metadata, spec }) => metadata.name === name || spec.selector?.[ENDPOINT_LABEL])
    .filter(({ spec }) => !selectsAnyPod(spec.selector))
    .map(({ metadata }) => metadata.name);
  // With several members, `moved` reports their own Services.
  const { group } = descriptor;
  const expected = group.members === 1 ? [name, `${group.name}-0`] : [name];
  const existing = services.map(({ metadata }) => metadata.name);
  return [...expected.filter((service) => !existing.includes(service)), ...broken];
}

/** The member PVCs that are smaller than the StatefulSet's template. */
export function findSmallClaims(
  { statefulSet, pods }: InstalledGroup,
  claims: readonly Claim[],
): Observed['smallClaims'] {
  const small: { name: string; capacity: string; wanted: string }[] = [];
  for (const template of statefulSet.spec.volumeClaimTemplates ?? []) {
    const wanted = String(template.spec?.resources?.requests?.storage);
    // A PVC is named after its template and its pod: `data-redis-0`.
    const names = pods.map((pod) => `${template.metadata?.name}-${pod}`);
    const memberClaims = claims.filter(({ metadata }) => names.includes(metadata.name));
    for (const { metadata, status } of memberClaims) {
      const capacity = status?.capacity?.storage;
      if (capacity && parseQuantity(capacity) < parseQuantity(wanted))
        small.push({ name: metadata.name, capacity, wanted });
    }
  }
  return small;
}

/** The warnings that the library gives at synth for a running engine, such as `redis 8.2.3`. */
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
