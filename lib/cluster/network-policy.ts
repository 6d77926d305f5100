import type { ApiObjectProps } from 'cdk8s';
import { preventPruning } from '../core';
import {
  type Destination,
  egressBetweenMembers,
  jobNetworkPolicy,
  type NetworkSettings,
  serverNetworkPolicy,
} from '../network';
import type { BusSettings } from './bus';
import { managerMetadata } from './manager';
import type { ClusterRelease } from './release';

/** The members of all shards, with the port that clients use. */
export function clientDestination(release: ClusterRelease): Destination {
  return { labels: release.selectorLabels, ports: [release.redisPort] };
}

/** Builds the members' NetworkPolicy, unless it is disabled. Only members reach the bus port. */
export function memberNetworkPolicy(
  release: ClusterRelease,
  network: NetworkSettings,
  metricsPorts: number[],
): ApiObjectProps | undefined {
  const members = clientDestination(release);
  const podToPodPorts = [release.redisPort, release.busPort];
  // Argo CD and Flux leave the shards running when the release is removed from Git. The policy must
  // stay too, or any pod could reach them.
  const metadata = release.metadata(release.name, preventPruning(release.annotations));
  return serverNetworkPolicy(network, metadata, members, {
    internalClients: [release.managerLabels],
    podToPodPorts,
    metricsPorts,
    egress: egressBetweenMembers(network, { ...members, ports: podToPodPorts }),
  });
}

/** Builds the manager's NetworkPolicy, unless it is disabled. */
export function managerNetworkPolicy(
  release: ClusterRelease,
  network: NetworkSettings,
): ApiObjectProps | undefined {
  // Like a Job, the manager connects to the members and accepts no connections.
  const traffic = { destinations: [clientDestination(release)] };
  const { groups, managerLabels } = release;
  // jobNetworkPolicy() lets a group's members connect to the pod's ports. The manager has no ports,
  // so any shard will do.
  const [anyShard] = groups;
  return jobNetworkPolicy(anyShard, network, managerMetadata(release), managerLabels, traffic);
}

/** Warns if nothing protects the cluster bus. */
export function findOpenBusWarnings(
  release: ClusterRelease,
  network: NetworkSettings,
  bus: BusSettings,
): string[] {
  if (network.enabled || !bus.isOpen) return [];
  return [
    `without a password or TLS, any pod that reaches port ${release.busPort} can take over the ` +
      'cluster; set auth, or enable networkPolicy',
  ];
}
