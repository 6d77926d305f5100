// Which workloads restart: those of a release, and the user's applications that connect to it.

import { isDeepStrictEqual } from 'node:util';
import type { EnvVar } from 'kubernetes-types/core/v1';
import {
  allContainers,
  type Container,
  filterKind,
  findPodSpec,
  type KubeObject,
  type Pair,
} from '../kube';
import { withoutDuplicates } from '../lists';
import type { Manifests } from '../manifests';
import { isSameKey, listReleases, parseAddresses, type RenderedRelease } from '../release';
import { type Change, selectTopology } from '../topology';
import { movedPasswords } from './predicates';

/** The `prefix` of each `connect()` that leads a container to this release, such as `CACHE_`. */
export function listPrefixes(
  workload: KubeObject,
  { env = [] }: Container,
  { namespace, objects, descriptor }: RenderedRelease,
): string[] {
  const services = filterKind(objects, 'Service').map(({ metadata }) => metadata.name);
  return env.flatMap(({ name, value = '' }) => {
    const isOfRelease = parseAddresses(value, workload.metadata.namespace ?? namespace).some(
      (address) => services.includes(address.service) && address.namespace === namespace,
    );
    if (!isOfRelease) return [];
    return selectTopology(descriptor).addressVariable.exec(name)?.[1] ?? [];
  });
}

export const isConnected = (workload: KubeObject, release: RenderedRelease) =>
  allContainers(findPodSpec(workload)).some(
    (container) => listPrefixes(workload, container, release).length > 0,
  );

/** The user's workloads that connect to any release of the same input. */
export function listClients({ manifests, applications }: Manifests): KubeObject[] {
  const releases = listReleases(manifests);
  return applications.filter((workload) =>
    releases.some((release) => isConnected(workload, release)),
  );
}

/** The variables that one `connect()` has set in a container. */
export function listVariables(
  { env = [] }: Container,
  prefix: string,
  { descriptor }: RenderedRelease,
): EnvVar[] {
  const { connectVariables } = selectTopology(descriptor);
  return env.filter(
    ({ name }) =>
      name.startsWith(prefix) &&
      connectVariables.some((pattern) => pattern.test(name.slice(prefix.length))),
  );
}

/** The variables with which a workload connects to a release. Empty if it does not. */
const listConnection = (workload: KubeObject, release: RenderedRelease): EnvVar[] =>
  allContainers(findPodSpec(workload)).flatMap((container) =>
    listPrefixes(workload, container, release).flatMap((prefix) =>
      listVariables(container, prefix, release),
    ),
  );

export const changesConnection = (
  workload: Pair,
  { before, after }: Pick<Change, 'before' | 'after'>,
): boolean =>
  !isDeepStrictEqual(
    listConnection(workload.before, before),
    listConnection(workload.after, after),
  );

/** The variables such as `REDIS_URL` that a workload loses, although it keeps their `REDIS_HOST`. */
export function listLostUrls({ before, after }: Pair): string[] {
  const listNames = (container?: Container) => (container?.env ?? []).map(({ name }) => name);
  const oldContainers = allContainers(findPodSpec(before));
  const lost = allContainers(findPodSpec(after)).flatMap((container) => {
    const oldNames = listNames(oldContainers.find(({ name }) => name === container.name));
    const names = listNames(container);
    return names
      .filter((name) => name.endsWith('REDIS_HOST'))
      .map((host) => host.replace(/HOST$/, 'URL'))
      .filter((url) => oldNames.includes(url) && !names.includes(url));
  });
  return withoutDuplicates(lost);
}

export const egressPrefix = ({ kind, metadata }: KubeObject) =>
  `${kind.toLowerCase()}.${metadata.name}.egress-to.`;

/** Whether an object is a policy that `connect()` has made for this client. */
export const isEgressPolicyOf = ({ kind, metadata }: KubeObject, client: KubeObject) =>
  kind === 'NetworkPolicy' &&
  metadata.namespace === client.metadata.namespace &&
  metadata.name.startsWith(egressPrefix(client));

/** Whether the addresses and logins with which a workload uses one revision exist in another. */
function worksWith(workload: KubeObject, own: RenderedRelease, other: RenderedRelease): boolean {
  const variables = listConnection(workload, own);
  const hasAddresses = listConnection(workload, other).length === variables.length;
  const usedKeys = variables.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef ?? []);
  const logins = [...own.passwords].filter(([, password]) =>
    usedKeys.some(({ name = '', key }) => isSameKey(password, { secret: name, key })),
  );
  const hasLogins = logins.every(([user]) => other.passwords.has(user));
  return hasAddresses && hasLogins;
}

/** Whether a workload's old settings stop working in a change. */
export const losesConnection = ({ before: workload }: Pair, { before, after }: Change): boolean =>
  !worksWith(workload, before, after);

/** Whether a workload's new settings work before a change, which may first copy a password. */
export const canGoFirst = ({ after: workload }: Pair, change: Change): boolean =>
  worksWith(workload, change.after, change.before) && movedPasswords(change).length === 0;
