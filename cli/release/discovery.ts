// Finds the releases on a cluster, and the tools that manage them.

import { RELEASE_LABEL } from '../../lib/internal';
import { CommandError } from '../errors';
import {
  compareNames,
  hasReleaseLabel,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  objectNames,
  podNames,
  releaseName,
  type StatefulSet,
} from '../kube';
import { type Descriptor, readDescriptor } from './descriptor';

/** How to bring back an object that was deleted or edited. */
export const REDEPLOY = 'Deploy the release again, with apply, kubectl apply or helm upgrade';

/** A master and its replicas. */
export interface InstalledGroup {
  /** A snapshot from when the release was looked up. */
  readonly statefulSet: StatefulSet;
  /** The names of the member pods, in order. */
  readonly pods: readonly string[];
}

/** A release on a cluster. */
export interface InstalledRelease {
  readonly name: string;
  readonly namespace: string;
  /** The descriptor of its first group. */
  readonly descriptor: Descriptor;
  /** One for each StatefulSet, sorted by shard number. */
  readonly groups: readonly InstalledGroup[];
  /** The member pods of all groups. */
  readonly pods: readonly string[];
  /** The kubectl flag that selects its objects. */
  readonly selector: string;
  /** Scoped to the release's namespace. */
  readonly kubectl: Kubectl;
}

/** The kinds that a release can have. The last three need Prometheus or cert-manager. */
const KINDS = [
  'configmaps',
  'services',
  'serviceaccounts',
  'statefulsets.apps',
  'deployments.apps',
  'jobs.batch',
  'cronjobs.batch',
  'networkpolicies.networking.k8s.io',
  'poddisruptionbudgets.policy',
  'servicemonitors.monitoring.coreos.com',
  'prometheusrules.monitoring.coreos.com',
  'certificates.cert-manager.io',
] as const;

/** Those of the kinds above that this Kubernetes cluster has. */
export async function listSupportedKinds(kubectl: Kubectl) {
  const known = await kubectl.run([
    'api-resources',
    '--verbs=list',
    '--namespaced',
    '--output=name',
  ]);
  return KINDS.filter((kind) => known.split('\n').includes(kind));
}

export function releaseSelector(...names: readonly string[]): string {
  const condition = names.length === 1 ? `=${names}` : ` in (${names})`;
  return `--selector=${RELEASE_LABEL}${condition}`;
}

/** The StatefulSets of all releases, even of those that a newer library has rendered. */
export const findStatefulSets = async (kubectl: Kubectl, ...flags: string[]) =>
  (await kubectl.list('statefulsets.apps', ...flags)).filter(hasReleaseLabel);

/** The releases in the namespace, or with `--all-namespaces` on the cluster. */
export async function findReleases(kubectl: Kubectl, ...flags: string[]) {
  const sets = await kubectl.list('statefulsets.apps', ...flags, '--show-managed-fields');
  return groupByRelease(sets).map((releaseSets) => installedRelease(kubectl, releaseSets));
}

/**
 * @param name undefined for the only release in the namespace
 * @param option the command's option for the name, unless that is an argument
 * @throws CommandError if there is no such release
 */
export async function findRelease(
  kubectl: Kubectl,
  name?: string,
  option?: string,
): Promise<InstalledRelease> {
  const found = await selectReleases(kubectl, name);
  if (found.length === 1) return found[0];
  const names = found.map((release) => release.name).join(', ');
  const how = option ? ` with ${option}` : '';
  throw new CommandError(
    `${await describeTarget(kubectl)} has several releases; specify one of ${names}${how}`,
  );
}

async function describeTarget(kubectl: Kubectl): Promise<string> {
  const { context, namespace } = await kubectl.target();
  return `the namespace ${namespace} of ${context}`;
}

/**
 * @param name undefined for all releases in the namespace
 * @throws CommandError if there is none
 */
export async function selectReleases(kubectl: Kubectl, name?: string): Promise<InstalledRelease[]> {
  const sets = await kubectl.list('statefulsets.apps', '--show-managed-fields');
  const releases = groupByRelease(sets);
  const found = releases.filter(([set]) => name === undefined || releaseName(set) === name);
  if (found.length > 0) return found.map((releaseSets) => installedRelease(kubectl, releaseSets));

  const where = await describeTarget(kubectl);
  const selector = name === undefined ? `--selector=${RELEASE_LABEL}` : releaseSelector(name);
  const [service] = (await kubectl.list('services', selector).catch(ignoreFailure())) ?? [];
  if (service !== undefined)
    throw new CommandError(`${releaseName(service)} in ${where} has no StatefulSet. ${REDEPLOY}`);
  const missing = name === undefined ? 'no release' : `no release ${name}`;
  throw new CommandError(`${missing} in ${where}; ${suggestAlternative(sets)}`);
}

function listNames(releases: readonly StatefulSet[][]): string {
  return releases.map(([set]) => releaseName(set)).join(', ');
}

/** What the user may have meant, in a namespace that has these StatefulSets. */
function suggestAlternative(sets: readonly StatefulSet[]): string {
  const releases = groupByRelease(sets);
  if (releases.length > 0) return `it has ${listNames(releases)}`;
  const foreign = sets.filter(looksLikeRedis);
  if (foreign.length === 0) return 'status --all-namespaces lists all releases';
  const names = objectNames(foreign);
  return `${names} was created by another tool; if it is a chart, import converts its values`;
}

function looksLikeRedis({ spec }: StatefulSet): boolean {
  return /\b(redis|valkey)/.test(JSON.stringify(spec.template.spec?.containers));
}

/**
 * The labels, annotations and field managers that each tool leaves on its objects. Flux comes
 * before Helm, because it installs charts with Helm.
 */
const TOOL_MARKS = {
  'Argo CD': [
    'argocd.argoproj.io/tracking-id',
    'argocd.argoproj.io/instance',
    'argocd-controller',
    'argocd-application-controller',
  ],
  Flux: [
    'kustomize.toolkit.fluxcd.io/name',
    'helm.toolkit.fluxcd.io/name',
    'kustomize-controller',
    'helm-controller',
  ],
  Helm: ['meta.helm.sh/release-name'],
};

/** The tool that manages an object, which was read with `--show-managed-fields`. */
export function findManagingTool({ metadata }: Pick<KubeObject, 'metadata'>): string | undefined {
  const keys = Object.keys({ ...metadata.labels, ...metadata.annotations });
  const fieldManagers = (metadata.managedFields ?? []).map(({ manager }) => manager);
  const found = new Set([...keys, ...fieldManagers]);
  for (const [tool, marks] of Object.entries(TOOL_MARKS)) {
    if (marks.some((mark) => found.has(mark))) return tool;
  }
  return undefined;
}

/** The unit that an object is synced and pruned with, such as an Argo CD Application. */
export function findSyncUnit({ metadata }: Pick<KubeObject, 'metadata'>): string | undefined {
  const marks = { ...metadata.labels, ...metadata.annotations };

  // A tracking ID looks like `shop:apps/StatefulSet:shop/redis`, and begins with the Application.
  const trackingId = marks['argocd.argoproj.io/tracking-id'];
  const application = trackingId?.split(':')[0] ?? marks['argocd.argoproj.io/instance'];
  if (application) return `the Argo CD Application ${application}`;

  const helmRelease = marks['meta.helm.sh/release-name'];
  if (helmRelease)
    return `the Helm release ${marks['meta.helm.sh/release-namespace']}/${helmRelease}`;

  const kustomization = marks['kustomize.toolkit.fluxcd.io/name'];
  if (kustomization) {
    const namespace = marks['kustomize.toolkit.fluxcd.io/namespace'];
    return `the Flux Kustomization ${namespace}/${kustomization}`;
  }

  const applySet = marks['applyset.kubernetes.io/part-of'];
  return applySet ? `the ApplySet ${applySet}` : undefined;
}

/** The StatefulSets of each release. */
function groupByRelease(sets: readonly StatefulSet[]): StatefulSet[][] {
  const keyOf = (set: StatefulSet) => `${set.metadata.namespace}/${releaseName(set)}`;
  return [...Map.groupBy(sets.filter(hasReleaseLabel), keyOf)].map(([, releaseSets]) =>
    releaseSets.sort((a, b) => compareNames(a.metadata.name, b.metadata.name)),
  );
}

function installedRelease(kubectl: Kubectl, sets: readonly StatefulSet[]): InstalledRelease {
  const name = String(releaseName(sets[0]));
  const { namespace } = sets[0].metadata;
  const groups = sets.map((statefulSet) => ({
    statefulSet,
    pods: podNames(statefulSet.metadata.name, 0, statefulSet.spec.replicas),
  }));
  // Only the first is used, but `readDescriptor` must throw if any of them has a newer format.
  const descriptors = sets.map(readDescriptor);
  return {
    name,
    namespace,
    descriptor: descriptors[0],
    groups,
    pods: groups.flatMap(({ pods }) => pods),
    selector: releaseSelector(name),
    kubectl: kubectl.in(namespace),
  };
}
