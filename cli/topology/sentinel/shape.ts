// A `Redis` has one of two shapes: several members with a Sentinel beside each, or one server.

import { ENDPOINT_LABEL } from '../../../lib/internal';
import { filterKind, type KubeObject, type PodSpec } from '../../kube';

/** While a release grows from one server, only its new pods have a Sentinel. */
export const hasSentinel = ({ containers }: PodSpec) =>
  containers.some(({ name }) => name === 'sentinel');

/** The address of the Service for writes, whose name is a setting: `redis-master.shop.svc:6379`. */
export function findMasterAddress(objects: readonly KubeObject[]): string | undefined {
  const service = filterKind(objects, 'Service').find(
    ({ spec }) => spec.selector?.[ENDPOINT_LABEL] === 'master',
  );
  if (service === undefined) return undefined;
  const { name, namespace } = service.metadata;
  return `${name}.${namespace}.svc:6379`;
}
