// The Kubernetes objects of a helper: a temporary pod in which the command line runs commands.

import {
  COMPONENT_LABEL,
  DEFAULT_CONTAINER_ANNOTATION,
  ENDPOINT_LABEL,
  REDIS_PORT,
  RELEASE_LABEL,
} from '../../../lib/internal';
import {
  type Container,
  type Job,
  type NetworkPolicy,
  type PodSpec,
  type PodTemplate,
  selects,
  sharedSelectorLabels,
} from '../../kube';
import { claimName, type InstalledRelease } from '../../release';
import type { HelperServer } from '../../topology';

/** Describes a helper pod, which is modeled on one of the release's pods. */
export interface HelperPlan {
  /** The pod template from which the helper inherits identity, placement and security settings. */
  readonly template: PodTemplate;
  /** The name of the container from which the helper inherits its image, environment and mounts. */
  readonly container: string;
  /** The name of the volume that is replaced with an emptyDir, as scratch space. */
  readonly scratch: string;
  /** Set if the helper runs a server like a member's. It then also runs the init containers. */
  readonly server?: HelperServer;
  /** The ephemeral storage to request, as a Kubernetes quantity. It is also the limit. */
  readonly disk?: string;
}

/** On a helper's pod: the name of its Job. */
export const HELPER_LABEL = 'cdk8s-redis-ha/helper';

const MEMBER_MOUNT = { name: 'helper-member', mountPath: '/run/volume' };
const LEASE_MOUNT = { name: 'helper-lease', mountPath: '/run/lease' };
/** The command line keeps a helper alive by creating this file again and again. */
export const LEASE_FILE = `${LEASE_MOUNT.mountPath}/renewed`;

/**
 * Keeps the helper running for as long as its lease is renewed. Every five minutes it removes the
 * lease file, and it exits if the file is already missing. It always exits with 1, so that `status`
 * does not mistake the helper for a successful backup.
 */
const IDLE_SCRIPT = `trap 'exit 1' TERM
while sleep 300 & wait $! && rm ${LEASE_FILE}; do :; done
exit 1`;

/** A Job rather than a bare pod, because a Job can delete itself when it finishes. */
export function helperJob(release: Pick<InstalledRelease, 'name'>, name: string, plan: HelperPlan) {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    // With the label `app.kubernetes.io/instance`, Argo CD would claim and prune the Job.
    metadata: { name, labels: { [RELEASE_LABEL]: release.name, [COMPONENT_LABEL]: 'helper' } },
    spec: {
      backoffLimit: 0,
      activeDeadlineSeconds: 86_400,
      ttlSecondsAfterFinished: 30,
      template: { metadata: podMetadata(name, plan), spec: podSpec(plan) },
    },
  };
}

function podMetadata(job: string, { template, server }: HelperPlan) {
  const { annotations } = template.metadata;
  // With a single server's endpoint label, the helper would get the clients' writes, and lose them.
  const { [ENDPOINT_LABEL]: _endpoint, ...labels } = template.metadata.labels ?? {};
  // A helper with a server copies a member's labels. It needs another component label, or Services
  // and the PodDisruptionBudget would count it as a member.
  const componentLabel: Record<string, string> = server ? { [COMPONENT_LABEL]: 'helper' } : {};
  return {
    labels: { ...labels, ...componentLabel, [HELPER_LABEL]: job },
    annotations: { ...annotations, [DEFAULT_CONTAINER_ANNOTATION]: 'helper' },
  };
}

function podSpec({ template, container, scratch, server, disk }: HelperPlan) {
  const {
    containers,
    initContainers = [],
    volumes = [],
    affinity,
    // These two are named only to leave them out of `inherited`.
    topologySpreadConstraints: _topologySpreadConstraints,
    readinessGates: _readinessGates,
    ...inherited
  } = template.spec;
  const templateContainer = containers.find(({ name }) => name === container) as Container;
  const helper = idleContainer(templateContainer, server, disk);
  // Init containers may provide modules. Sidecars, which have a restart policy, are left out.
  const keptInitContainers = server
    ? initContainers.filter(({ restartPolicy }) => !restartPolicy)
    : [];
  const member = server?.volumeOf;
  const claims = member
    ? [{ name: MEMBER_MOUNT.name, persistentVolumeClaim: { claimName: claimName(member.name) } }]
    : [];
  if (member) helper.volumeMounts.push(MEMBER_MOUNT);
  return {
    ...inherited,
    // Most volumes can be attached to only one node.
    nodeName: member?.node ?? inherited.nodeName,
    // With the members' anti-affinity, the helper would need a node that has no member.
    affinity: affinity?.nodeAffinity && { nodeAffinity: affinity.nodeAffinity },
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    initContainers: keptInitContainers,
    containers: [helper],
    volumes: mountedVolumes([helper, ...keptInitContainers], [...volumes, ...claims], scratch),
  };
}

type Quantities = { readonly [resource: string]: string };

function idleContainer(templateContainer: Container, server?: HelperServer, disk?: string) {
  const {
    image,
    imagePullPolicy,
    env,
    envFrom,
    securityContext,
    resources = {},
  } = templateContainer;
  const toHelperQuantities = ({ cpu, memory }: Quantities = {}) => ({
    cpu,
    memory: server?.memory ?? memory,
    ...(disk === undefined ? {} : { 'ephemeral-storage': disk }),
  });
  return {
    name: 'helper',
    image,
    imagePullPolicy,
    env,
    envFrom,
    securityContext,
    command: ['sh', '-c', IDLE_SCRIPT],
    resources: {
      requests: toHelperQuantities(resources.requests),
      limits: toHelperQuantities(resources.limits),
    },
    volumeMounts: [...(templateContainer.volumeMounts ?? []), LEASE_MOUNT],
  };
}

/**
 * The volumes that these containers mount. Each is taken from the template, except that the scratch
 * volume and any that the template lacks become emptyDirs.
 */
function mountedVolumes(
  containers: readonly Container[],
  templateVolumes: PodSpec['volumes'],
  scratch: string,
) {
  const mounts = containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  const names = new Set(mounts.map(({ name }) => name));
  return [...names].map((name) => {
    const inherited = templateVolumes?.find((volume) => volume.name === name);
    return inherited && name !== scratch ? inherited : { name, emptyDir: {} };
  });
}

/**
 * The NetworkPolicies that allow connections between the members and the helper. There is one for
 * each direction that an existing policy, ours or the user's, already restricts, and no more. For
 * example, members without an egress policy may connect anywhere. A first such policy that allows
 * the helper would block every other destination.
 */
export function helperPolicies(
  release: InstalledRelease,
  job: Job,
  { connectsToMembers }: HelperServer,
  existing: readonly NetworkPolicy[],
): object[] {
  const memberLabels = release.groups[0].statefulSet.spec.template.metadata.labels ?? {};
  const restrictedDirections = existing
    .filter(({ spec }) => selects(spec.podSelector ?? {}, memberLabels))
    .flatMap(({ spec }) => spec.policyTypes);
  const sets = release.groups.map(({ statefulSet }) => statefulSet);
  const members = { matchLabels: sharedSelectorLabels(sets) };
  const helper = { matchLabels: { [HELPER_LABEL]: job.metadata.name } };
  const client = connectsToMembers ? helper : members;
  const server = connectsToMembers ? members : helper;
  const ports = [{ port: REDIS_PORT, protocol: 'TCP' }];

  const policies: object[] = [];
  if (restrictedDirections.includes('Ingress')) {
    const ingress = [{ from: [{ podSelector: client }], ports }];
    policies.push(
      ownedPolicy(job, 'in', { podSelector: server, ingress, policyTypes: ['Ingress'] }),
    );
  }
  if (restrictedDirections.includes('Egress')) {
    const egress = [{ to: [{ podSelector: server }], ports }];
    policies.push(
      ownedPolicy(job, 'out', { podSelector: client, egress, policyTypes: ['Egress'] }),
    );
  }
  return policies;
}

/** A NetworkPolicy that is deleted together with the Job. */
function ownedPolicy(job: Job, suffix: string, spec: object): object {
  const { name, uid, labels } = job.metadata;
  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name, uid }];
  const metadata = { name: `${name}-${suffix}`, labels, ownerReferences };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec };
}
