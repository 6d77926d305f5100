import { randomBytes } from 'node:crypto';
import { RELEASE_LABEL } from '../../../lib/internal';
import { CommandError } from '../../errors';
import {
  COMPONENT_LABEL,
  type Container,
  type ContainerStatus,
  type Job,
  type Pod,
  type PodTemplate,
  type Resources,
  silentNode,
  unless,
  waitingMessage,
} from '../../kube';
import type { InstalledRelease } from '../../release';
import type { Progress } from '../../terminal';
import type { HelperServer } from '../../topology';
import { waitFor } from '../../wait';
import { selects } from './selector';

/** A temporary pod with one idle container, `helper`, for `exec`. */
export interface Helper {
  readonly pod: string;
  readonly address: string;
  /** Deletes it before the command ends. */
  stop(): Promise<void>;
  /** Lets it outlive an interrupted command by a few minutes, until its lease expires. */
  detach(): void;
}

export interface HelperPlan {
  /**
   * The release's pod template from which it inherits identity, placement and security settings.
   */
  readonly template: PodTemplate;
  /** The container from which it inherits its image, environment and mounts. */
  readonly container: string;
  /** The volume that becomes an emptyDir. */
  readonly scratch: string;
  /** Set if it stands in for a member, and so runs the init containers. */
  readonly server?: HelperServer;
}

const HELPER_LABEL = 'cdk8s-redis-ha/helper';
const START_SECONDS = 300;
/** A working kubelet acknowledges a pod at once, before it pulls images or mounts volumes. */
const KUBELET_SECONDS = 30;
const LEASE = { name: 'helper-lease', mountPath: '/run/lease' };
const LEASE_FILE = `${LEASE.mountPath}/renewed`;

/**
 * Exits once the CLI stops renewing the lease. It fails, so `status` doesn't mistake it for a
 * backup.
 */
const IDLE = `trap 'exit 1' TERM
while sleep 300 & wait $! && rm ${LEASE_FILE}; do :; done
exit 1`;

/** A command's helper pods. They are deleted however the command ends, even if its machine dies. */
export class Helpers {
  private readonly stops = new Set<Helper['stop']>();

  private constructor(public readonly release: InstalledRelease) {}

  /** Runs the work, then deletes the helpers that it started. */
  public static async during<T>(
    release: InstalledRelease,
    work: (helpers: Helpers) => Promise<T>,
  ): Promise<T> {
    const helpers = new Helpers(release);
    return work(helpers).finally(() => Promise.all([...helpers.stops].map((stop) => stop())));
  }

  /** @throws CommandError if the pod does not start */
  public async start(plan: HelperPlan, progress: Progress): Promise<Helper> {
    const { release } = this;
    const { kubectl } = release;
    const name = `${release.name.slice(0, 40)}-helper-${randomBytes(3).toString('hex')}`;
    const create = (object: object) =>
      kubectl.json<Job>(['create', '--filename=-'], { input: JSON.stringify(object) });

    let renewal: NodeJS.Timeout | undefined;
    const keep = kubectl.runAtExit('delete', `job/${name}`, '--ignore-not-found', '--wait=false');
    const stop = async () => {
      this.stops.delete(stop);
      clearInterval(renewal);
      await kubectl.delete([`job/${name}`], '--wait=false').catch(unless());
      keep();
    };
    this.stops.add(stop);
    const job = await create(helperJob(release, name, plan));
    if (job && plan.server) {
      const existing = await kubectl.list('networkpolicies.networking.k8s.io');
      await Promise.all(helperPolicies(release, job, plan.server, existing).map(create));
    }

    const { metadata, status } = await this.waitUntilRunning(name, progress);
    const renew = () =>
      kubectl.exec(metadata.name, ['touch', LEASE_FILE], { container: 'helper' }).catch(unless());
    renewal = setInterval(renew, 60_000).unref();
    return { pod: metadata.name, address: String(status.podIP), stop, detach: keep };
  }

  private async waitUntilRunning(job: string, progress: Progress): Promise<Pod> {
    const { kubectl } = this.release;
    let reason = 'waiting for the helper pod';
    let boundAt: number | undefined;
    const pod = await waitFor(START_SECONDS, async () => {
      const [pod] = await kubectl.list('pods', `--selector=${HELPER_LABEL}=${job}`);
      if (pod?.status.containerStatuses?.some(isRunningHelper) && pod.status.podIP) return pod;
      const selector = `--field-selector=involvedObject.name=${job},reason=FailedCreate`;
      const events = pod ? [] : await kubectl.list('events', selector).catch(unless('forbidden'));
      const failure = events?.[0]?.message ?? (pod?.status.phase === 'Failed' && 'it failed');
      if (failure) throw new CommandError(`the helper pod did not start: ${failure}`);
      const node = silentNode(pod);
      if (node) boundAt ??= Date.now();
      if (node && Date.now() - (boundAt as number) > KUBELET_SECONDS * 1000)
        throw new CommandError(`the helper pod's node ${node} is not responding; try again`);
      reason = waitingMessage(pod) ?? reason;
      progress(reason);
      return undefined;
    });
    if (pod === undefined) throw new CommandError(`the helper pod did not start: ${reason}`);
    return pod;
  }
}

const isRunningHelper = ({ name, state }: ContainerStatus) => name === 'helper' && state?.running;

/** A Job rather than a bare pod, because a Job can delete itself when it finishes. */
export function helperJob(
  release: Pick<InstalledRelease, 'name'>,
  name: string,
  { template, container, scratch, server }: HelperPlan,
) {
  const { containers, initContainers = [], volumes = [], affinity, ...rest } = template.spec;
  const { topologySpreadConstraints: _, readinessGates: __, ...spec } = rest;
  const model = containers.find((each) => each.name === container) as Container;
  const { image, imagePullPolicy, env, envFrom, securityContext, resources = {} } = model;
  const compute = ({ cpu, memory }: { [resource: string]: string } = {}) => ({
    cpu,
    memory: server?.memory ?? memory,
  });
  const helper = {
    ...{ name: 'helper', image, imagePullPolicy, env, envFrom, securityContext },
    command: ['sh', '-c', IDLE],
    resources: { requests: compute(resources.requests), limits: compute(resources.limits) },
    volumeMounts: [...(model.volumeMounts ?? []), LEASE],
  };
  // Init containers may provide modules. Those with a restart policy are sidecars.
  const before = server ? initContainers.filter((each) => !each.restartPolicy) : [];
  const mounted = [helper, ...before].flatMap(({ volumeMounts = [] }) => volumeMounts);
  const findVolume = (volume: string) =>
    volumes.find((each) => each.name === volume && volume !== scratch) ?? {
      name: volume,
      emptyDir: {},
    };
  // With a member's component label, Services and the PodDisruptionBudget would count it as one.
  const labels = { ...template.metadata.labels, ...(server && { [COMPONENT_LABEL]: 'helper' }) };
  const annotations = {
    ...template.metadata.annotations,
    'kubectl.kubernetes.io/default-container': 'helper',
  };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    // Omit the instance label, or Argo CD would claim and prune the Job.
    metadata: { name, labels: { [RELEASE_LABEL]: release.name, [COMPONENT_LABEL]: 'helper' } },
    spec: {
      backoffLimit: 0,
      activeDeadlineSeconds: 86_400,
      ttlSecondsAfterFinished: 30,
      template: {
        metadata: { labels: { ...labels, [HELPER_LABEL]: name }, annotations },
        spec: {
          ...spec,
          affinity: affinity?.nodeAffinity && { nodeAffinity: affinity.nodeAffinity },
          restartPolicy: 'Never',
          terminationGracePeriodSeconds: 1,
          initContainers: before,
          containers: [helper],
          volumes: [...new Set(mounted.map((mount) => mount.name))].map(findVolume),
        },
      },
    },
  };
}

/**
 * Allows the connections between the members and the helper, in each direction in which a policy
 * restricts the members. That policy may be the user's. Adding a policy to members that have none
 * would cut them off from each other. The Job owns the policies.
 */
function helperPolicies(
  { groups }: InstalledRelease,
  job: Job,
  { connects }: HelperServer,
  existing: readonly Resources['networkpolicies.networking.k8s.io'][],
) {
  const [{ statefulSet }] = groups;
  const restricted = existing
    .filter(({ spec }) =>
      selects(spec.podSelector ?? {}, statefulSet.spec.template.metadata.labels ?? {}),
    )
    .flatMap(({ spec }) => spec.policyTypes);
  const { name, uid, labels } = job.metadata;
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name, uid }];
  const common = Object.entries(statefulSet.spec.selector.matchLabels ?? {}).filter(
    ([key, value]) =>
      groups.every((each) => each.statefulSet.spec.selector.matchLabels?.[key] === value),
  );
  const members = { matchLabels: Object.fromEntries(common) };
  const helper = { matchLabels: { [HELPER_LABEL]: name } };
  const [client, server] = connects ? [helper, members] : [members, helper];
  const ports = [{ port: 6379, protocol: 'TCP' }];
  const policy = (suffix: string, type: string, spec: object) => {
    const metadata = { name: `${name}-${suffix}`, labels, ownerReferences };
    const object = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata };
    return restricted.includes(type) ? [{ ...object, spec: { ...spec, policyTypes: [type] } }] : [];
  };
  return [
    ...policy('in', 'Ingress', {
      podSelector: server,
      ingress: [{ from: [{ podSelector: client }], ports }],
    }),
    ...policy('out', 'Egress', {
      podSelector: client,
      egress: [{ to: [{ podSelector: server }], ports }],
    }),
  ];
}
