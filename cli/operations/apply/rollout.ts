// Waits for a rollout, and tells a slow one from one that will not finish by itself.

import { setTimeout as sleep } from 'node:timers/promises';
import type { ContainerStatus } from 'kubernetes-types/core/v1';
import { CommandError } from '../../errors';
import {
  containerStatuses,
  findByName,
  findCondition,
  hasNewestRevision,
  hasStartedServer,
  isObserved,
  isReady,
  type Pod,
  podState,
  waitingMessage,
} from '../../kube';
import {
  mayHaveDataOnEmptyDir,
  type ReleaseStatus,
  readWarning,
  releaseSelector,
} from '../../release';
import type { Progress } from '../../terminal';
import type { Pending } from '../../topology';
import type { Context } from './context';
import { findLostMember, readCurrentStatus } from './members';
import { inspectRollout, type RolloutState } from './rollout-state';

const POLL_MILLISECONDS = 2000;

/** How long to tolerate each symptom. Autoscalers and registries need some time. */
const GRACE_SECONDS = {
  crashing: 0,
  cannotStart: 15,
  unschedulable: 60,
  /** The pod runs, but its server has not started. */
  halted: 90,
  /** The release reports that a person must act. */
  blocked: 30,
};
type Symptom = keyof typeof GRACE_SECONDS;

/** Why a container cannot start, such as `ErrImagePull` or `CreateContainerConfigError`. */
const CANNOT_START = /^(ErrImage|ImagePullBackOff|InvalidImageName|CreateContainer)/;

/** How often to read the status of a stalled rollout. */
const DIAGNOSE_SECONDS = 20;

/** A rollout that will not finish by itself. */
export class StuckError extends CommandError {}

/**
 * Waits until all pods of a release are up to date and ready.
 *
 * @param onlyPod if set, returns as soon as this pod is ready
 * @throws StuckError with the cause
 */
export async function watchRollout(
  context: Context,
  progress: Progress,
  onlyPod?: string,
): Promise<void> {
  const { kubectl, release } = context;
  const monitor = new RolloutMonitor(context);
  while (true) {
    const objects = await kubectl.list(
      ['statefulsets.apps', 'deployments.apps', 'pods'],
      releaseSelector(release.name),
    );
    const rollout = inspectRollout(release, objects);
    const awaitedPod = findByName(rollout.members, onlyPod);
    if (rollout.isDone || isReady(awaitedPod)) return;
    progress(monitor.describe(rollout));
    await monitor.checkPods(rollout);
    await monitor.checkProgress(rollout);
    await sleep(POLL_MILLISECONDS);
  }
}

/**
 * Measures how long conditions have lasted. Any string can name a condition, such as
 * `POD_UID unschedulable`. The first `elapsedSeconds` call with a name starts its timer.
 */
class Timers {
  private readonly startTimes = new Map<string, number>();

  public elapsedSeconds(condition: string): number {
    const startTime = this.startTimes.get(condition) ?? Date.now();
    this.startTimes.set(condition, startTime);
    return (Date.now() - startTime) / 1000;
  }

  public restart(condition: string): void {
    this.startTimes.set(condition, Date.now());
  }

  public clear(condition: string): void {
    this.startTimes.delete(condition);
  }
}

/** Follows one rollout from poll to poll. Its checks throw a StuckError. */
class RolloutMonitor {
  private readonly timers = new Timers();
  private readonly deletedPods = new Set<string>();
  /** By pod UID, the Kubernetes event that explains why the pod has not started. */
  private readonly eventMessages = new Map<string, string | undefined>();

  public constructor(private readonly context: Context) {}

  public describe({ text, unreadyPods }: RolloutState): string {
    const reason = unreadyPods
      .map((pod) => waitingMessage(pod) ?? this.eventMessages.get(pod.metadata.uid))
      .find(Boolean);
    return reason ? `${text}: ${reason}` : text;
  }

  /** Looks for the symptoms that the pods themselves show. */
  public async checkPods({ groups, unreadyPods }: RolloutState): Promise<void> {
    // Until the controller has seen the latest spec, it is not known which pods are outdated.
    if (!groups.every(({ set }) => isObserved(set))) return;
    for (const pod of unreadyPods) {
      if (pod.metadata.deletionTimestamp) continue;
      const group = groups.find(({ pods }) => pods.includes(pod));
      const isOutdated = group && !hasNewestRevision(pod, group.set);
      if (isOutdated) await this.deleteIfNeverStarted(pod, group.pods);
      else await this.checkSymptom(pod);
    }
  }

  /**
   * A StatefulSet waits forever for a pod of an earlier, broken revision to become ready. Deleting
   * such a pod is safe, unless it may have the last copy of the data.
   *
   * @param group the pods of its StatefulSet. One that is ready has the master's data
   */
  private async deleteIfNeverStarted(pod: Pod, group: readonly Pod[]): Promise<void> {
    const { name, uid } = pod.metadata;
    if (hasStartedServer(pod) || this.deletedPods.has(name)) return;
    // Any rollout empties one server on an emptyDir, and the preview has said so.
    const needsCopy = this.context.release.members > 1 && mayHaveDataOnEmptyDir(pod);
    if (needsCopy && !group.some(isReady)) return;
    if (this.timers.elapsedSeconds(uid) < GRACE_SECONDS.cannotStart) return;
    this.deletedPods.add(name);
    await this.context.kubectl.delete([`pod/${name}`], '--wait=false');
  }

  private async checkSymptom(pod: Pod): Promise<void> {
    const symptom = findSymptom(pod);
    if (symptom && this.outlastsGrace(pod, symptom))
      throw stuckPodError(pod, await readCurrentStatus(this.context));
  }

  private outlastsGrace(pod: Pod, symptom: Symptom): boolean {
    return this.timers.elapsedSeconds(symptomTimer(pod, symptom)) >= GRACE_SECONDS[symptom];
  }

  /** While no member changes, reads the release's status now and then to look for a cause. */
  public async checkProgress(rollout: RolloutState): Promise<void> {
    const { timeoutSeconds } = this.context;
    // The timer's name lists all members and whether they are ready: `UID1 true,UID2 false`. When a
    // pod is replaced or becomes ready, the name changes, and so a new timer starts at 0.
    const readiness = rollout.members.map((pod) => `${pod.metadata.uid} ${isReady(pod)}`).join();
    const idleSeconds = this.timers.elapsedSeconds(readiness);
    const hasTimedOut = idleSeconds >= timeoutSeconds;
    const sinceDiagnosis = this.timers.elapsedSeconds('diagnosis');
    const isDiagnosisDue = idleSeconds >= DIAGNOSE_SECONDS && sinceDiagnosis >= DIAGNOSE_SECONDS;
    if (!hasTimedOut && !isDiagnosisDue) return;

    const status = await readCurrentStatus(this.context);
    this.timers.restart('diagnosis');
    await this.checkRelease(rollout, status);
    const lacksObject = status.problems.some(({ risk }) => risk === 'object');
    for (const pod of rollout.unreadyPods) {
      if (hasTimedOut || lacksObject) throw stuckPodError(pod, status);
      this.rememberEvent(pod, status);
      this.checkHalted(pod, status);
    }
    if (hasTimedOut)
      throw new StuckError(
        `the rollout has made no progress for ${timeoutSeconds} seconds: ${rollout.text}`,
      );
  }

  private async checkRelease({ groups }: RolloutState, status: ReleaseStatus): Promise<void> {
    const lost = findLostMember(status);
    if (lost) throw new StuckError(`the rollout is stuck at ${lost.name}: ${lost.pod}`);
    if (status.waitsForBackup && status.restore?.state === 'failed')
      throw new StuckError(`the restore failed: ${status.restore.reason}`);
    // If a quota or an admission policy rejects a pod, only an event of its StatefulSet says so.
    const incomplete = groups.find(({ set, pods }) => pods.length < set.spec.replicas);
    if (incomplete === undefined) return;
    const warning = await readWarning(this.context.kubectl, incomplete.set.metadata.uid);
    if (warning) throw new StuckError(`the rollout is stuck: ${warning}`);
  }

  private rememberEvent(pod: Pod, status: ReleaseStatus): void {
    const { name, uid } = pod.metadata;
    const member = status.members.find((candidate) => candidate.name === name);
    // A pod that is still starting has no log. Its `logTail` holds an event instead.
    const eventMessage = member?.state === 'starting' ? member.logTail?.[0] : undefined;
    this.eventMessages.set(uid, eventMessage);
  }

  private checkHalted(pod: Pod, status: ReleaseStatus): void {
    // A server that is loading data can miss a single query, so only a lasting halt is an error.
    if (!isHalted(status, pod.metadata.name)) this.timers.clear(symptomTimer(pod, 'halted'));
    else if (this.outlastsGrace(pod, 'halted')) throw stuckPodError(pod, status);
  }
}

const symptomTimer = (pod: Pod, symptom: Symptom) => `${pod.metadata.uid} ${symptom}`;

/** Whether a member has not started its server, although it has no reason to wait. */
function isHalted({ members, waitsForBackup }: ReleaseStatus, name: string): boolean {
  const waitsForPods = members.some(({ state }) => state !== 'running');
  if (waitsForBackup || waitsForPods) return false;
  const member = members.find((candidate) => candidate.name === name);
  // The pod could be queried, but no server replied with a role.
  return member?.probed === true && member.role === undefined;
}

const isCrashing = ({ ready, restartCount, state }: ContainerStatus) =>
  !ready && restartCount >= 2 && !state?.running;

const cannotStart = ({ state }: ContainerStatus) => CANNOT_START.test(state?.waiting?.reason ?? '');

function findSymptom(pod: Pod): Symptom | undefined {
  const containers = containerStatuses(pod);
  if (containers.some(isCrashing)) return 'crashing';
  if (containers.some(cannotStart)) return 'cannotStart';
  if (findCondition(pod, 'PodScheduled')?.status === 'False') return 'unschedulable';
  return undefined;
}

/** The error for a rollout that is stuck at a pod, with the cause that `status` would report. */
function stuckPodError(pod: Pod, { members, problems }: ReleaseStatus): StuckError {
  const { name } = pod.metadata;
  const logTail = members.find((member) => member.name === name)?.logTail ?? [];
  const { state, pod: reason } = podState(pod);
  const symptom = state === 'running' ? 'it is not becoming ready' : reason;
  const rootProblem = problems.find(({ risk }) => risk === 'object' || risk === 'password');
  const cause = rootProblem?.what ?? symptom;
  return new StuckError([`the rollout is stuck at ${name}: ${cause}`, ...logTail].join('\n  '));
}

/**
 * Waits for work that the release does by itself, such as moving slots between shards.
 *
 * @throws StuckError if a person must act, or there is no progress
 */
export async function watchPending(
  { timeoutSeconds }: Context,
  read: () => Promise<Pending | undefined>,
  progress: Progress,
): Promise<void> {
  // Work that fails and is retried goes through the same status texts again: A, B, A, B. So a text
  // means progress only if it has never been seen, not if it merely differs from the last one.
  const seenTexts = new Set<string>();
  let lastProgressAt = Date.now();
  let lastUnblockedAt = Date.now();
  while (true) {
    const pending = await read();
    if (pending === undefined) return;
    const { text, isBlocked } = pending;
    const now = Date.now();
    progress(text);
    if (!seenTexts.has(text)) lastProgressAt = now;
    if (!isBlocked) lastUnblockedAt = now;
    seenTexts.add(text);
    if (now - lastUnblockedAt >= GRACE_SECONDS.blocked * 1000) throw new StuckError(text);
    if (now - lastProgressAt >= timeoutSeconds * 1000)
      throw new StuckError(`there has been no progress for ${timeoutSeconds} seconds: ${text}`);
    await sleep(POLL_MILLISECONDS);
  }
}
