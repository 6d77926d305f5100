import type { ApiObjectProps } from 'cdk8s';
import {
  type Destination,
  egressTo,
  groupDestination,
  type NetworkSettings,
  serverNetworkPolicy,
} from '../../network';
import type { Release } from '../../server';

/** The proxies, with their ports for writes and for reads. */
export function proxyDestination(release: Release): Destination {
  return { labels: release.proxyLabels, ports: [release.redisPort, release.proxyReplicasPort] };
}

/** Builds the `<name>-proxy` NetworkPolicy: clients to proxies, and proxies to members. */
export function proxyNetworkPolicy(
  release: Release,
  network: NetworkSettings,
  metricsPort: number,
): ApiObjectProps | undefined {
  const metadata = release.proxyMetadata(release.proxyName);
  return serverNetworkPolicy(network, metadata, proxyDestination(release), {
    callers: [],
    metricsPorts: [metricsPort],
    egress: [egressTo(groupDestination(release.group))],
  });
}
