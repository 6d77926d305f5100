// What connected workloads need besides the release: copies of its Secrets, and a network path.

import { isDeepStrictEqual } from 'node:util';
import { egressPrefix, isConnected } from '../../changes';
import {
  filterKind,
  findPodSpec,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  qualifiedTitle,
  secretUses,
  subtractObjects,
} from '../../kube';
import { withoutDuplicates } from '../../lists';
import type { Manifests } from '../../manifests';
import type { RenderedRelease } from '../../release';
import type { Change } from '../../topology';

/** A key that a client needs in its own namespace, because a pod can't read a Secret in another. */
interface SecretCopy {
  readonly namespace?: string;
  readonly secret: string;
  readonly key: string;
}

export function findClientRisks(change: Change, before: Manifests, after: Manifests): string[] {
  const known = listSecretCopies(change.before, before);
  const isNew = (copy: SecretCopy) => !known.some((old) => isDeepStrictEqual(old, copy));
  return withoutDuplicates([
    ...listSecretCopies(change.after, after).filter(isNew).map(describeSecretRisk),
    ...findEgressRisks(change.after, before.others, after),
    ...findIngressRisks(change, after),
  ]);
}

/** The NetworkPolicies in the namespaces of all clients, as far as the user may read them. */
export async function readClientPolicies(
  kubectl: Kubectl,
  clients: readonly KubeObject[],
): Promise<KubeObject[]> {
  const namespaces = new Set(clients.map(({ metadata }) => metadata.namespace));
  const lists = [...namespaces].map((namespace) =>
    kubectl.in(namespace).list('networkpolicies.networking.k8s.io').catch(ignoreFailure()),
  );
  return (await Promise.all(lists)).flatMap((policies) => policies ?? []);
}

/** Like `findClientRisks`, on the cluster. It skips what the user may not read. */
export async function readClientRisks(
  kubectl: Kubectl,
  change: Change,
  input: Manifests,
  policies: readonly KubeObject[],
): Promise<string[]> {
  const release = change.after;
  const risks = findIngressRisks(change, input);
  for (const copy of listSecretCopies(release, input)) {
    const isMissing = await kubectl
      .in(copy.namespace)
      .secretKeys(copy.secret)
      .then((keys = []) => !keys.includes(copy.key), ignoreFailure());
    if (isMissing) risks.push(describeSecretRisk(copy));
  }
  return withoutDuplicates([...risks, ...findEgressRisks(release, policies, input)]);
}

const listClients = (release: RenderedRelease, { applications }: Manifests) =>
  applications.filter((workload) => isConnected(workload, release));

/** Without the copies that the file itself declares. */
function listSecretCopies(release: RenderedRelease, input: Manifests): SecretCopy[] {
  const ownSecrets = secretUses(release.pod).map(({ name }) => name);
  return listClients(release, input).flatMap((client) => {
    const { namespace } = client.metadata;
    if (namespace === release.namespace) return [];
    return secretUses(findPodSpec(client))
      .filter(({ name }) => ownSecrets.includes(name))
      .flatMap(({ name, keys }) => keys.map((key) => ({ namespace, secret: name, key })))
      .filter((copy) => !isDeclared(copy, input));
  });
}

const isDeclared = ({ namespace, secret, key }: SecretCopy, { others }: Manifests) =>
  filterKind(others, 'Secret')
    .filter(({ metadata }) => metadata.namespace === namespace && metadata.name === secret)
    .some(({ data, stringData }) => key in { ...data, ...stringData });

const describeSecretRisk = ({ namespace, secret, key }: SecretCopy) =>
  `Clients cannot start without the key ${key} of the Secret ${secret} in ${namespace}. Copy it ` +
  "from the release's namespace before you apply. If another release already uses that name, " +
  "rename this release's Secret instead.";

/** After `networkPolicy.enabled: false`, `connect()` opens nothing, but the old policy still applies. */
function findIngressRisks({ before, after }: Change, { others }: Manifests): string[] {
  if (after.find('NetworkPolicy')) return [];
  const dropped = subtractObjects(filterKind(before.objects, 'NetworkPolicy'), others);
  if (dropped.length === 0) return [];
  return [
    `After you apply, delete the ${dropped.map(qualifiedTitle).join(', ')}, unless Argo CD or ` +
      'Flux has done so. By default, kubectl apply --prune does not. Until then, new clients stay ' +
      'blocked.',
  ];
}

/** Warns of each client that had a policy from `connect()` among `before`, and no longer has one. */
function findEgressRisks(
  release: RenderedRelease,
  before: readonly KubeObject[],
  after: Manifests,
): string[] {
  return listClients(release, after).flatMap((client) => {
    const { namespace } = client.metadata;
    const prefix = `${egressPrefix(client)}${release.name}.`;
    const findPolicy = (objects: readonly KubeObject[]) =>
      filterKind(objects, 'NetworkPolicy').find(
        ({ metadata }) =>
          metadata.namespace === namespace && `${metadata.name}.`.startsWith(prefix),
      );
    const dropped = findPolicy(before);
    if (dropped === undefined || findPolicy(after.others)) return [];
    return (
      `${qualifiedTitle(client)} loses the ${qualifiedTitle(dropped)}. If another policy restricts its ` +
      'egress, keep `egress: true`. Otherwise, delete this one, or it keeps blocking other traffic.'
    );
  });
}
