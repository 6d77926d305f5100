import { RELEASE_LABEL } from '../../lib/internal';
import { CommandError } from '../command';
import type { Json, Kubectl } from '../kube/kubectl';

/** A release on a cluster. */
export interface InstalledRelease {
  readonly name: string;
  readonly namespace: string;
  /** As it was when the release was found. */
  readonly statefulSet: Json;
  /** The names of the member pods, in order. */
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
];

/** The release kinds that this cluster supports. */
export async function kindsOn(kubectl: Kubectl): Promise<string[]> {
  const known = await kubectl.run([
    'api-resources',
    '--verbs=list',
    '--namespaced',
    '--output=name',
  ]);
  return KINDS.filter((kind) => known.split('\n').includes(kind));
}

export const selectorOf = (name: string) => `--selector=${RELEASE_LABEL}=${name}`;

/** The releases in the namespace, or with `--all-namespaces` on the cluster. */
export async function findReleases(kubectl: Kubectl, ...flags: string[]) {
  const sets = await kubectl.list('statefulsets.apps', ...flags);
  return sets.filter(isOurs).map((each) => releaseOf(kubectl, each));
}

/**
 * @param name undefined for the only release in the namespace
 * @throws CommandError if there is no such release
 */
export async function findRelease(kubectl: Kubectl, name?: string): Promise<InstalledRelease> {
  const sets = await kubectl.list('statefulsets.apps');
  const ours = sets.filter(isOurs);
  const found = ours.filter(({ metadata }) => name === undefined || metadata.name === name);
  if (found.length === 1) return releaseOf(kubectl, found[0]);

  const { context, namespace } = await kubectl.target();
  const where = `the namespace ${namespace} of ${context}`;
  const list = (all: Json[]) => all.map(({ metadata }) => metadata.name).join(', ');
  if (found.length > 1)
    throw new CommandError(`${where} has several releases; specify one of ${list(found)}`);
  const others = sets.filter(
    (each) =>
      !isOurs(each) && /\b(redis|valkey)/.test(JSON.stringify(each.spec.template.spec.containers)),
  );
  const hint =
    ours.length > 0
      ? `it has ${list(ours)}`
      : others.length > 0
        ? `${list(others)} was created by another tool; if it is a chart, import converts its values`
        : 'status --all-namespaces lists all releases';
  throw new CommandError(`no release${name === undefined ? '' : ` ${name}`} in ${where}; ${hint}`);
}

const OWNERS = {
  'Argo CD': /^argocd\.argoproj\.io\/(tracking-id|instance)$|^argocd-(application-)?controller$/,
  Flux: /^(kustomize|helm)\.toolkit\.fluxcd\.io\/name$|^(kustomize|helm)-controller$/,
  Helm: /^meta\.helm\.sh\/release-name$/,
};

/** The tool that manages an object, which was read with `--show-managed-fields`. */
export function ownerOf({ metadata }: Json): string | undefined {
  const marks = [
    ...Object.keys({ ...metadata.labels, ...metadata.annotations }),
    ...(metadata.managedFields ?? []).map(({ manager }: Json) => manager),
  ];
  const [owner] = Object.entries(OWNERS).find(([, mark]) => marks.some((m) => mark.test(m))) ?? [];
  return owner;
}

/** The unit that an object is synced and pruned with, such as an Argo CD Application. */
export function syncOf({ metadata }: Json): string | undefined {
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

const isOurs = ({ metadata }: Json) => metadata.labels?.[RELEASE_LABEL] !== undefined;

function releaseOf(kubectl: Kubectl, statefulSet: Json): InstalledRelease {
  const { name, namespace } = statefulSet.metadata;
  return {
    name,
    namespace,
    statefulSet,
    pods: Array.from({ length: statefulSet.spec.replicas }, (_, ordinal) => `${name}-${ordinal}`),
    selector: selectorOf(name),
    kubectl: kubectl.in(namespace),
  };
}
