import type { ApiObjectProps } from 'cdk8s';
import type { PodPart } from '../core';
import {
  egressBetweenMembers,
  groupDestination,
  type NetworkSettings,
  serverNetworkPolicy,
} from '../network';
import type { SentinelRelease } from './release';

/** Builds the members' NetworkPolicy, unless it is disabled. */
export function memberNetworkPolicy(
  release: SentinelRelease,
  network: NetworkSettings,
  metricsPorts: number[],
  parts: readonly PodPart[],
): ApiObjectProps | undefined {
  const members = groupDestination(release.group);
  const peers = release.hasSentinel ? [members] : [];
  const internalClients = peers.map(({ labels }) => labels);
  if (release.hasProxy) internalClients.push(release.proxyLabels);
  const peerEgress = peers.flatMap((peer) => egressBetweenMembers(network, peer));
  const featureEgress = parts.flatMap((part) => part.egress ?? []);
  return serverNetworkPolicy(network, release.metadata(release.policyName), members, {
    internalClients,
    metricsPorts,
    egress: [...peerEgress, ...featureEgress],
  });
}
