import { RELEASE_LABEL } from '../../lib/internal';
import { CommandError } from '../errors';
import {
  isOfRelease,
  type Kubectl,
  type KubeObject,
  podNames,
  releaseName,
  type StatefulSet,
} from '../kube';
import { type Descriptor, readDescriptor } from './descriptor';

/** A master and its replicas. */
export interface InstalledGroup {
  /** As it was when the release was found. */
  readonly statefulSet: StatefulSet;
  /** The names of the member pods, in order. */
  readonly pods: readonly string[];
}

/** A release on a cluster. */
export interface InstalledRelease {
  readonly name: string;
  readonly namespace: string;
  /** That of its first group. */
  readonly descriptor: Descriptor;
  /** By their numbers. */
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

/** The release kinds that this cluster supports. */
export async function kindsOn(kubectl: Kubectl) {
  const known = await kubectl.run([
    'api-resources',
    '--verbs=list',
    '--namespaced',
    '--output=name',
  ]);
  return KINDS.filter((kind) => known.split('\n').includes(kind));
}

export const releaseSelector = (name: string) => `--selector=${RELEASE_LABEL}=${name}`;

/** The StatefulSets of all releases, even of those whose descriptor is too new. */
export const findStatefulSets = async (kubectl: Kubectl, ...flags: string[]) =>
  (await kubectl.list('statefulsets.apps', ...flags)).filter(isOfRelease);

/** The releases in the namespace, or with `--all-namespaces` on the cluster. */
export async function findReleases(kubectl: Kubectl, ...flags: string[]) {
  const sets = await kubectl.list('statefulsets.apps', ...flags, '--show-managed-fields');
  return groupByRelease(sets).map((each) => installedRelease(kubectl, each));
}

/**
 * @param name undefined for the only release in the namespace
 * @throws CommandError if there is no such release
 */
export async function findRelease(kubectl: Kubectl, name?: string): Promise<InstalledRelease> {
  const sets = await kubectl.list('statefulsets.apps', '--show-managed-fields');
  const ours = groupByRelease(sets);
  const found = ours.filter(([set]) => name === undefined || releaseName(set) === name);
  if (found.length === 1) return installedRelease(kubectl, found[0]);

  const { context, namespace } = await kubectl.target();
  const where = `the namespace ${namespace} of ${context}`;
  const list = (all: StatefulSet[][]) => all.map(([set]) => releaseName(set)).join(', ');
  if (found.length > 1)
    throw new CommandError(`${where} has several releases; specify one of ${list(found)}`);
  const others = sets
    .filter(({ spec }) => /\b(redis|valkey)/.test(JSON.stringify(spec.template.spec?.containers)))
    .map(({ metadata }) => metadata.name);
  let hint = 'status --all-namespaces lists all releases';
  if (ours.length > 0) hint = `it has ${list(ours)}`;
  else if (others.length > 0)
    hint =
      `${others.join(', ')} was created by another tool; ` +
      'if it is a chart, import converts its values';
  throw new CommandError(`no release${name === undefined ? '' : ` ${name}`} in ${where}; ${hint}`);
}

const OWNERS = {
  'Argo CD': /^argocd\.argoproj\.io\/(tracking-id|instance)$|^argocd-(application-)?controller$/,
  Flux: /^(kustomize|helm)\.toolkit\.fluxcd\.io\/name$|^(kustomize|helm)-controller$/,
  Helm: /^meta\.helm\.sh\/release-name$/,
};

/** The tool that manages an object, which was read with `--show-managed-fields`. */
export function findManager({ metadata }: Pick<KubeObject, 'metadata'>): string | undefined {
  const marks = [
    ...Object.keys({ ...metadata.labels, ...metadata.annotations }),
    ...(metadata.managedFields ?? []).map(({ manager = '' }) => manager),
  ];
  const [owner] = Object.entries(OWNERS).find(([, mark]) => marks.some((m) => mark.test(m))) ?? [];
  return owner;
}

/** The unit that an object is synced and pruned with, such as an Argo CD Application. */
export function findSyncUnit({ metadata }: Pick<KubeObject, 'metadata'>): string | undefined {
  const marks = { ...metadata.labels, ...metadata.annotations };
  const named = (namespace: string, name: string) =>
    marks[name] && `${marks[namespace]}/${marks[name]}`;
  const units = {
    'the Argo CD Application':
      marks['argocd.argoproj.io/tracking-id']?.split(':')[0] ??
      marks['argocd.argoproj.io/instance'],
    'the Helm release': named('meta.helm.sh/release-namespace', 'meta.helm.sh/release-name'),
    'the Flux Kustomization': named(
      'kustomize.toolkit.fluxcd.io/namespace',
      'kustomize.toolkit.fluxcd.io/name',
    ),
    'the ApplySet': marks['applyset.kubernetes.io/part-of'],
  };
  return Object.entries(units)
    .find(([, name]) => name)
    ?.join(' ');
}

/** The StatefulSets of each release. */
function groupByRelease(sets: readonly StatefulSet[]): StatefulSet[][] {
  const releases = new Map<string, StatefulSet[]>();
  for (const set of sets.filter(isOfRelease)) {
    const key = `${set.metadata.namespace}/${releaseName(set)}`;
    releases.set(key, [...(releases.get(key) ?? []), set]);
  }
  const byName = (one: StatefulSet, other: StatefulSet) =>
    one.metadata.name.localeCompare(other.metadata.name, 'en', { numeric: true });
  return [...releases.values()].map((all) => all.sort(byName));
}

function installedRelease(kubectl: Kubectl, sets: readonly StatefulSet[]): InstalledRelease {
  const name = String(releaseName(sets[0]));
  const { namespace } = sets[0].metadata;
  const groups = sets.map((statefulSet) => ({
    statefulSet,
    pods: podNames(statefulSet.metadata.name, 0, statefulSet.spec.replicas),
  }));
  return {
    name,
    namespace,
    descriptor: sets.map(readDescriptor)[0],
    groups,
    pods: groups.flatMap(({ pods }) => pods),
    selector: releaseSelector(name),
    kubectl: kubectl.in(namespace),
  };
}
