// Which workloads restart: those of a release, and the user's applications that connect to it.

import {
  allContainers,
  type Container,
  filterKind,
  findPodSpec,
  type KubeObject,
  type Pair,
} from '../kube';
import type { RenderedRelease } from '../release';
import { selectTopology } from '../topology';
import { differences } from './differences';

export type Workload = Extract<KubeObject, { kind: 'StatefulSet' | 'Deployment' }>;

/** Whether a new pod template restarts an object's pods. Those of a Job run to their end. */
const isWorkload = (object: KubeObject): object is Workload =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind);

export const changesPodTemplate = ({ before, after }: Pair) =>
  isWorkload(before) &&
  isWorkload(after) &&
  differences(before.spec.template, after.spec.template).length > 0;

/** The `prefix` of each `connect()` that leads a container to this release, such as `CACHE_`. */
export function listPrefixes(
  workload: KubeObject,
  { env = [] }: Container,
  { namespace, objects, descriptor }: RenderedRelease,
): string[] {
  const services = filterKind(objects, 'Service').map(({ metadata }) => metadata.name);
  return env.flatMap(({ name, value = '' }) => {
    const [host] = value.split(':');
    const [service, hostNamespace = workload.metadata.namespace ?? namespace] = host.split('.');
    if (!services.includes(service) || hostNamespace !== namespace) return [];
    return selectTopology(descriptor).addressVariable.exec(name)?.[1] ?? [];
  });
}

export const isConnected = (workload: KubeObject, release: RenderedRelease) =>
  allContainers(findPodSpec(workload)).some(
    (container) => listPrefixes(workload, container, release).length > 0,
  );
