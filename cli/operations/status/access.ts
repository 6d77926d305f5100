// Answers "why can't my application connect?": whom the network admits, and whom the servers have
// refused. Neither is a problem of the release, so neither changes the exit code of `status`.

import { COMPONENT_LABEL, MEMBER_COMPONENT } from '../../../lib/internal';
import { ANY_PEER, allowedPeers, covers, describePeers } from '../../changes';
import {
  ignoreFailure,
  type Kubectl,
  type NetworkPolicy,
  type Pod,
  type ReadError,
  ReadErrors,
  releaseName,
  selects,
} from '../../kube';
import { withoutDuplicates } from '../../lists';
import {
  BROKEN_URL_PAGE,
  type InstalledRelease,
  isSameKey,
  listPasswords,
  listUrlPasswords,
  type Problem,
  type ReleaseStatus,
  readBrokenUrls,
  type SecretKey,
} from '../../release';
import type { Topology } from '../../topology';
import { type Refusal, readRefusals } from './refusals';

/** A flood of refusals must neither fill the screen, nor cause a lookup for each address. */
const MAX_REFUSALS = 10;

const LOOPBACK_ADDRESSES = ['127.0.0.1', '::1'];

/** `status --output json` prints it, so the names of its fields are public. */
export interface Access {
  /**
   * The clients that may reach each component, such as `database` for the members. Undefined if
   * the policies could not be read.
   */
  readonly admits?: { readonly [component: string]: readonly string[] };
  /** The newest of the recent refusals. */
  readonly refusals: readonly (Refusal & { readonly client?: string })[];
  /** How many more there are. */
  readonly moreRefusals: number;
}

/** Its `problems` are those of clients that are certain to fail, or to leak their password. */
export async function readAccess(
  release: InstalledRelease,
  { members }: ReleaseStatus,
  topology: Topology,
): Promise<{ access: Access; problems: readonly Problem[]; readErrors: readonly ReadError[] }> {
  const { kubectl } = release;
  const errors = new ReadErrors();
  const isOptional = true;
  const responding = members.filter(({ role }) => role !== undefined).map(({ name }) => name);
  const ports = Object.values(topology.servers).filter((port) => port !== undefined);
  const [policies, pods = [], logged] = await Promise.all([
    errors.attempt(
      'the NetworkPolicies',
      kubectl.list('networkpolicies.networking.k8s.io'),
      isOptional,
    ),
    errors.attempt("the clients' pods", kubectl.list('pods'), isOptional),
    readRefusals(release, responding, ports, errors),
  ]);
  const refusals = logged.filter(({ user }) => !user || user !== topology.replicationUser);
  const named = refusals.slice(0, MAX_REFUSALS).map(async (refusal) => ({
    ...refusal,
    client: await nameClient(release, refusal, pods),
  }));
  const access = {
    admits: policies && listAdmitted(release, pods, policies, topology),
    refusals: await Promise.all(named),
    moreRefusals: refusals.length - named.length,
  };
  return { access, problems: await findUrlProblems(release, pods), readErrors: errors.list };
}

async function findUrlProblems(
  { kubectl, groups }: InstalledRelease,
  pods: readonly Pod[],
): Promise<Problem[]> {
  const isOwn = (used: SecretKey) =>
    [...listPasswords(groups[0].statefulSet.spec.template.spec).values()].some((own) =>
      isSameKey(own, used),
    );
  const isClient = (pod: Pod) => listUrlPasswords(pod).some(isOwn);
  const brokenUrls = await readBrokenUrls(kubectl, pods.filter(isClient), []);
  return brokenUrls.map((what) => ({ what, page: BROKEN_URL_PAGE }));
}

/** Whether a pod passes the connections of the release's clients on to the members. */
const isProxy = (pod: Pod, { name, namespace }: InstalledRelease) =>
  releaseName(pod) === name &&
  pod.metadata.namespace === namespace &&
  pod.metadata.labels?.[COMPONENT_LABEL] === 'proxy';

function listAdmitted(
  release: InstalledRelease,
  pods: readonly Pod[],
  policies: readonly NetworkPolicy[],
  topology: Topology,
): Access['admits'] {
  const describe = (labels: Record<string, string> = {}) =>
    describeAdmitted(labels, policies, topology);
  const members = describe(release.groups[0].statefulSet.spec.template.metadata.labels);
  const proxy = pods.find((pod) => isProxy(pod, release));
  return { [MEMBER_COMPONENT]: members, ...(proxy && { proxy: describe(proxy.metadata.labels) }) };
}

/** Policies add up, so those of other owners count too. */
function describeAdmitted(
  labels: Record<string, string>,
  policies: readonly NetworkPolicy[],
  topology: Topology,
): string[] {
  const applicable = policies.filter(
    ({ spec }) => spec.policyTypes?.includes('Ingress') && selects(spec.podSelector, labels),
  );
  if (applicable.length === 0) return [`${describePeers(ANY_PEER)}, as no NetworkPolicy applies`];
  const peers = applicable.flatMap((policy) => allowedPeers(policy, topology));
  const widest = peers.filter(
    (peer) => !peers.some((other) => covers(other, peer) && !covers(peer, other)),
  );
  return withoutDuplicates(widest.map(describePeers));
}

/** Undefined if no pod that the user may see had the address at that time. */
async function nameClient(
  release: InstalledRelease,
  { address, secondsAgo }: Refusal,
  neighbors: readonly Pod[],
): Promise<string | undefined> {
  if (address === undefined) return undefined;
  if (LOOPBACK_ADDRESSES.includes(address)) return "a member's own pod, or a port-forward";
  const hadAddress = ({ metadata, spec, status }: Pod) => {
    const isNewer = Date.parse(metadata.creationTimestamp) > Date.now() - secondsAgo * 1000;
    const addresses = status.podIPs?.map(({ ip }) => ip) ?? [];
    // All pods on a node's network share its address, as does traffic from outside the cluster.
    return addresses.includes(address) && !spec.hostNetwork && !isNewer;
  };
  const pod =
    findNewest(neighbors.filter(hadAddress)) ??
    findNewest((await listPodsAt(release.kubectl, address)).filter(hadAddress));
  if (pod === undefined) return undefined;
  const { name, namespace } = pod.metadata;
  if (isProxy(pod, release)) return `a client of the proxy ${name}`;
  return namespace === release.namespace ? `the pod ${name}` : `the pod ${name} in ${namespace}`;
}

/** A pod that has ended still shows the address that a later one may have. */
const findNewest = (pods: readonly Pod[]): Pod | undefined =>
  [...pods]
    .sort((a, b) => a.metadata.creationTimestamp.localeCompare(b.metadata.creationTimestamp))
    .at(-1);

async function listPodsAt(kubectl: Kubectl, address: string): Promise<Pod[]> {
  const flags = ['--all-namespaces', `--field-selector=status.podIP=${address}`];
  // Most users cannot list the pods of other namespaces.
  return (await kubectl.list('pods', ...flags).catch(ignoreFailure())) ?? [];
}
