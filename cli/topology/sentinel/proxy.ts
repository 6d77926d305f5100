// Reads how full the proxies are. A full one leaves new clients waiting, and logs nothing.

import { PROXY_CONFIG_DIRECTORY } from '../../../lib/internal';
import { isReady, type Kubectl, type Pod, type ReadErrors } from '../../kube';
import { parseFields } from '../../release';
import type { ProxyConnections } from './observed';

const CONTAINER = 'haproxy';

// The image has no HTTP client for HAProxy's metrics, so this counts the pod's sockets, including
// those that wait to be accepted. The last `maxconn` in haproxy.cfg is the one for each port.
const COUNT_CONNECTIONS = `awk '
  BEGIN { LOCAL_ADDRESS = 2; STATE = 4; ESTABLISHED = "01"; used = 0 }
  $1 == "maxconn" { limit = $2 }
  $STATE == ESTABLISHED { sockets[$LOCAL_ADDRESS]++ }
  END {
    for (address in sockets) if (sockets[address] > used) used = sockets[address]
    print "used=" used
    print "limit=" limit
  }' ${PROXY_CONFIG_DIRECTORY}/haproxy.cfg /proc/net/tcp*`;

/** @param pods all of the release's pods */
export async function readProxyConnections(
  kubectl: Kubectl,
  pods: readonly Pod[],
  errors: ReadErrors,
): Promise<ProxyConnections[]> {
  const readings = pods.filter(isServingProxy).map(async ({ metadata: { name } }) => {
    const options = { container: CONTAINER, seconds: 15 };
    const count = kubectl.exec(name, ['sh', '-c', COUNT_CONNECTIONS], options);
    const isOptional = true;
    const output = await errors.attempt(`the connections of ${name}`, count, isOptional);
    if (output === undefined) return [];
    const { used, limit } = parseFields(output);
    return [{ pod: name, used: Number(used), limit: Number(limit) }];
  });
  return (await Promise.all(readings)).flat();
}

function isServingProxy(pod: Pod): boolean {
  return isReady(pod) && pod.spec.containers.some(({ name }) => name === CONTAINER);
}
