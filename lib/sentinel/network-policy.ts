import type { ApiObjectProps } from 'cdk8s';
import type { PodPart } from '../core';
import { egressTo, groupDestination, type NetworkSettings, serverNetworkPolicy } from '../network';
import type { SentinelRelease } from './release';

/** Builds the members' NetworkPolicy, unless it is disabled. */
export function memberNetworkPolicy(
  release: SentinelRelease,
  network: NetworkSettings,
  metricsPorts: number[],
  parts: readonly PodPart[],
): ApiObjectProps | undefined {
  const members = groupDestination(release.group);
  return serverNetworkPolicy(network, release.metadata(release.policyName), members, {
    internalClients: release.hasProxy ? [members.labels, release.proxyLabels] : [members.labels],
    metricsPorts,
    egress: [egressTo(members), ...parts.flatMap((part) => part.egress ?? [])],
  });
}
