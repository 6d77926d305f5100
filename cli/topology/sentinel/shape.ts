// A `Redis` has one of two shapes: several members with a Sentinel beside each, or one server.

import { ENDPOINT_LABEL, REDIS_PORT, SCRIPTS_PATH } from '../../../lib/internal';
import type { Service } from '../../kube';

/** The fix for anything that needs Sentinel or a replica. */
export const HOW_TO_GROW = 'set members: 3 and proxy: {}';

/** A shell condition. While a release grows from one server, only its new pods have a Sentinel. */
export const HAS_SENTINEL = `[ -e ${SCRIPTS_PATH}/sentinel.conf ]`;

/** The address of the Service for writes, whose name is a setting: `redis-master.shop.svc:6379`. */
export function findMasterAddress(services: readonly Service[]): string | undefined {
  const service = services.find(({ spec }) => spec.selector?.[ENDPOINT_LABEL] === 'master');
  if (service === undefined) return undefined;
  const { name, namespace } = service.metadata;
  return `${name}.${namespace}.svc:${REDIS_PORT}`;
}
