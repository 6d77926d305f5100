// Starts and deletes helpers: temporary pods that read the backup store or test-load a backup.
// A helper has a lease that this program renews, and exits by itself once the renewals stop.

import { randomBytes } from 'node:crypto';
import { sumBy } from 'es-toolkit/math';
import { MEBIBYTE } from '../../../lib/internal';
import { CommandError } from '../../errors';
import {
  type Container,
  findUnstartedPodNode,
  ignoreFailure,
  type Job,
  type Kubectl,
  type Pod,
  parseQuantity,
  waitingMessage,
} from '../../kube';
import type { InstalledRelease } from '../../release';
import type { Progress } from '../../terminal';
import { waitFor } from '../../wait';
import {
  HELPER_LABEL,
  type HelperPlan,
  helperJob,
  helperPolicies,
  LEASE_FILE,
} from './helper-objects';

/** A temporary pod with one idle container, `helper`, for `exec`. */
export interface Helper {
  readonly pod: string;
  readonly address: string;
  /** The bytes of ephemeral storage above which Kubernetes evicts the pod. */
  readonly diskLimit: number;
  /** Deletes the pod now, instead of when the command ends. With `wait`, it is gone afterward. */
  stop(options?: { readonly wait: boolean }): Promise<void>;
  /** Lets the pod outlive an interrupted command by a few minutes, until its lease expires. */
  detach(): void;
}

const START_TIMEOUT_SECONDS = 300;
/**
 * How long a node may take to acknowledge a new pod. A working kubelet does so at once, before it
 * pulls images or mounts volumes.
 */
const NODE_TIMEOUT_SECONDS = 30;
const LEASE_RENEWAL_SECONDS = 60;
/** The ephemeral storage for what a helper has besides a backup: logs, and any modules. */
const DISK_HEADROOM_BYTES = 256 * MEBIBYTE;

/** A command's helper pods. They are deleted however the command ends, even if its machine dies. */
export class Helpers {
  /** The `stop` function of each helper that still exists. */
  private readonly stops = new Set<Helper['stop']>();

  private constructor(public readonly release: InstalledRelease) {}

  /** Runs the work, then deletes the helpers that it started. */
  public static async during<T>(
    release: InstalledRelease,
    work: (helpers: Helpers) => Promise<T>,
  ): Promise<T> {
    const helpers = new Helpers(release);
    try {
      return await work(helpers);
    } finally {
      await Promise.all([...helpers.stops].map((stop) => stop()));
    }
  }

  /**
   * Starts a helper whose scratch volume can hold a file of this size.
   *
   * A platform may add an ephemeral storage limit to a pod that has none, as a LimitRange does, and
   * GKE Autopilot with 1Gi ("Resource requests in Autopilot" in its docs). Only the pod shows that,
   * so it is replaced if its limit is too low. Other clusters get no request, because a node that
   * does not account for ephemeral storage could not meet one.
   *
   * @throws CommandError if the pod does not start
   */
  public async startWithRoom(plan: HelperPlan, bytes: number, progress: Progress): Promise<Helper> {
    const helper = await this.start(plan, progress);
    const needed = bytes + DISK_HEADROOM_BYTES;
    if (helper.diskLimit >= needed) return helper;
    // A quota may not have room for both pods.
    await helper.stop({ wait: true });
    return this.start({ ...plan, disk: `${Math.ceil(needed / MEBIBYTE)}Mi` }, progress);
  }

  /** @throws CommandError if the pod does not start */
  public async start(plan: HelperPlan, progress: Progress): Promise<Helper> {
    const { release } = this;
    const { kubectl } = release;
    // The release's name is shortened, because a Job's name may have at most 63 characters.
    const name = `${release.name.slice(0, 40)}-helper-${randomBytes(3).toString('hex')}`;
    const create = (object: object) =>
      kubectl.json<Job>(['create', '--filename=-'], { input: JSON.stringify(object) });

    // Register the cleanup first, so that no interruption can leave the Job behind.
    let renewalTimer: NodeJS.Timeout | undefined;
    const cancelExitCleanup = kubectl.runAtExit(
      'delete',
      `job/${name}`,
      '--ignore-not-found',
      '--wait=false',
    );
    const stop: Helper['stop'] = async (options) => {
      this.stops.delete(stop);
      clearInterval(renewalTimer);
      const flag = options?.wait ? '--cascade=foreground' : '--wait=false';
      // A failure is ignored, because the helper also exits once its lease expires.
      await kubectl.delete([`job/${name}`], flag).catch(ignoreFailure());
      cancelExitCleanup();
    };
    this.stops.add(stop);

    const job = await create(helperJob(release, name, plan));
    if (job && plan.server) {
      const existing = await kubectl.list('networkpolicies.networking.k8s.io');
      await Promise.all(helperPolicies(release, job, plan.server, existing).map(create));
    }

    const pod = await waitUntilRunning(kubectl, name, progress);
    // A failure is ignored, because the lease lasts for several renewals.
    const renewLease = () =>
      kubectl
        .exec(pod.metadata.name, ['touch', LEASE_FILE], { container: 'helper' })
        .catch(ignoreFailure());
    renewalTimer = setInterval(renewLease, LEASE_RENEWAL_SECONDS * 1000).unref();
    return {
      pod: pod.metadata.name,
      address: String(pod.status.podIP),
      diskLimit: findDiskLimit(pod),
      stop,
      detach: cancelExitCleanup,
    };
  }
}

/**
 * The larger of its containers' limits together, and the highest limit of an init container
 * (Kubernetes 1.37, `podEphemeralStorageLimitEviction` in pkg/kubelet/eviction). Infinity for none.
 */
function findDiskLimit({ spec: { containers, initContainers = [] } }: Pod): number {
  const limitOf = ({ resources }: Container) =>
    parseQuantity(resources?.limits?.['ephemeral-storage'] ?? '0');
  const together = sumBy(containers, limitOf);
  return Math.max(together, ...initContainers.map(limitOf)) || Infinity;
}

const startError = (reason: string) => new CommandError(`the helper pod did not start: ${reason}`);

async function waitUntilRunning(kubectl: Kubectl, job: string, progress: Progress): Promise<Pod> {
  let reason = 'waiting for the helper pod';
  let nodeSilentSince: number | undefined;
  const runningPod = await waitFor(START_TIMEOUT_SECONDS, async () => {
    const pod = (await kubectl.list('pods', `--selector=${HELPER_LABEL}=${job}`)).at(0);
    if (pod && isRunning(pod)) return pod;
    if (pod === undefined) await checkPodCreation(kubectl, job);
    if (pod?.status.phase === 'Failed') throw startError(pod.status.message ?? 'it failed');
    const node = findUnstartedPodNode(pod);
    if (node) {
      nodeSilentSince ??= Date.now();
      if (Date.now() - nodeSilentSince > NODE_TIMEOUT_SECONDS * 1000)
        throw new CommandError(`the helper pod's node ${node} is not responding; try again`);
    }
    reason = waitingMessage(pod) ?? reason;
    progress(reason);
    return undefined;
  });
  if (runningPod === undefined) throw startError(reason);
  return runningPod;
}

function isRunning({ status }: Pod): boolean {
  const container = status.containerStatuses?.find(({ name }) => name === 'helper');
  return Boolean(container?.state?.running && status.podIP);
}

/** @throws CommandError if the Job could not create its pod, as when a quota is exhausted */
async function checkPodCreation(kubectl: Kubectl, job: string): Promise<void> {
  const selector = `--field-selector=involvedObject.name=${job},reason=FailedCreate`;
  const events = await kubectl.list('events', selector).catch(ignoreFailure('forbidden'));
  const message = events?.[0]?.message;
  if (message) throw startError(message);
}
