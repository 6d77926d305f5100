// Which workloads restart: those of a release, and the user's applications that connect to it.

import { allContainers, filterKind, findPodSpec, type KubeObject, type Pair } from '../../kube';
import type { RenderedRelease } from '../../release';
import { differences } from './differences';

export type Workload = Extract<KubeObject, { kind: 'StatefulSet' | 'Deployment' }>;

/** Whether a new pod template restarts an object's pods. Those of a Job run to their end. */
const isWorkload = (object: KubeObject): object is Workload =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind);

export const changesPodTemplate = ({ before, after }: Pair) =>
  isWorkload(before) &&
  isWorkload(after) &&
  differences(before.spec.template, after.spec.template).length > 0;

/** Whether a variable names one of the release's Services as a host, as those of `connect()` do. */
export function isConnected(
  workload: KubeObject,
  { namespace, objects }: RenderedRelease,
): boolean {
  const services = filterKind(objects, 'Service').map(({ metadata }) => metadata.name);
  // Matches `redis`, `redis.shop.svc:6379` and `redis://user:password@redis.shop.svc:6379`.
  const host = new RegExp(`(^|[@/])(${services.join('|')})(\\.${namespace}\\b|:\\d|$)`);
  const variables = allContainers(findPodSpec(workload)).flatMap(({ env }) => env ?? []);
  return variables.some(({ value = '' }) => host.test(value));
}
