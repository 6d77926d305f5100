import type { ApiObjectProps } from 'cdk8s';
import { k8s, type StringMap } from '../kubernetes';
import { refuse } from '../refusal';
import type { Release } from '../release';
import { Clients } from './clients';
import type { RedisNetworkPolicyProps } from './network-policy-props';
import { Peer } from './peer';

/** The allowed connections of a release, resolved from the prop `networkPolicy`. */
export interface NetworkSettings {
  readonly enabled: boolean;
  readonly clients: Clients;
  readonly scrapers: Peer[];
  /** The labels of the release's own Jobs, which connect like clients and read metrics. The app may add them until synth. */
  readonly jobs: StringMap[];
  /** The labels of those Jobs to which the members connect. */
  readonly servingJobs: StringMap[];
}

/**
 * Resolves the prop `networkPolicy`.
 *
 * @throws if there are peers although the policy is disabled, or peers for metrics although metrics are disabled
 */
export function resolveNetwork(
  hasMetrics: boolean,
  props: RedisNetworkPolicyProps = {},
): NetworkSettings {
  const enabled = props.enabled ?? true;
  const given = (['allowFrom', 'allowMetricsFrom'] as const).find(
    (name) => props[name] !== undefined,
  );
  if (!enabled && given !== undefined) {
    refuse({
      prop: `networkPolicy.${given}`,
      reason: 'the policy is disabled, so this list would have no effect',
      got: 'networkPolicy.enabled: false',
      allowed: `${given} with the policy enabled`,
      fix: `enable the policy, or leave ${given} out`,
    });
  }
  if (!hasMetrics && props.allowMetricsFrom !== undefined) {
    refuse({
      prop: 'networkPolicy.allowMetricsFrom',
      reason: 'metrics are disabled, so there is nothing to scrape',
      got: 'metrics.enabled: false',
      allowed: 'allowMetricsFrom with metrics enabled',
      fix: 'enable metrics, or leave allowMetricsFrom out',
    });
  }
  return {
    enabled,
    clients: new Clients(props.allowFrom),
    scrapers: props.allowMetricsFrom ?? [
      Peer.podsAnywhere({ 'app.kubernetes.io/name': 'prometheus' }),
    ],
    jobs: [],
    servingJobs: [],
  };
}

/**
 * The NetworkPolicy `<name>`: the connections that the features of the release need. It selects members by the labels
 * of their pods, because a policy applies to the addresses of pods, not of Services. It lists port numbers, because not
 * every network plugin supports the names of ports.
 *
 * @param sourcePorts the ports of the server that the members follow, if they follow one
 */
export function networkPolicy(
  release: Release,
  network: NetworkSettings,
  metricsPorts: number[],
  hasProxy: boolean,
  sourcePorts: number[] = [],
): ApiObjectProps {
  const members = podsWith(release.selectorLabels);
  const callers = hasProxy ? [...members, ...podsWith(release.proxyLabels)] : members;
  const metadata = release.metadata(release.name);
  return policy(metadata, release.selectorLabels, () => ({
    ingress: [
      ...opening(callers, release.ports),
      ...opening(network.clients.peers(), release.ports),
      ...opening(network.scrapers, metricsPorts),
      ...opening(network.jobs.flatMap(podsWith), [...release.ports, ...metricsPorts]),
    ],
    egress: [
      ...opening(members, release.ports),
      ...opening(network.servingJobs.flatMap(podsWith), [release.redisPort]),
      // The server that the members follow may be anywhere, and may have a name.
      ...(sourcePorts.length > 0
        ? [
            {
              peers: [],
              ports: [...portRules(sourcePorts), ...portRules([53, 5353], ['UDP', 'TCP'])],
            },
          ]
        : []),
    ],
  }));
}

/**
 * The NetworkPolicy `<name>-proxy`: the clients of the release may connect to the proxies, and the proxies to the
 * members.
 */
export function proxyNetworkPolicy(
  release: Release,
  network: NetworkSettings,
  clientPorts: number[],
  metricsPorts: number[],
): ApiObjectProps {
  return policy(release.proxyMetadata(release.proxyName), release.proxyLabels, () => ({
    ingress: [
      ...opening(network.clients.peers(), clientPorts),
      ...opening(network.scrapers, metricsPorts),
      ...opening(network.jobs.flatMap(podsWith), [...clientPorts, ...metricsPorts]),
    ],
    egress: [...opening(podsWith(release.selectorLabels), release.ports)],
  }));
}

/** What a Job of the release connects to. */
export interface JobReach {
  /** The ports of the members. */
  readonly memberPorts: number[];
  /** The ports of the proxies. */
  readonly proxyPorts?: number[];
  /** Whether it connects to other addresses too, inside and outside of the cluster. */
  readonly anywhere?: boolean;
}

/**
 * The NetworkPolicy of a Job of the release.
 *
 * @param labels the labels of its pods
 * @param serves whether the members may connect to it; nobody else may
 */
export function jobNetworkPolicy(
  { selectorLabels, proxyLabels, redisPort }: Release,
  metadata: k8s.ObjectMeta,
  labels: StringMap,
  { memberPorts, proxyPorts = [], anywhere }: JobReach,
  serves = false,
): ApiObjectProps {
  return policy(metadata, labels, () => ({
    ingress: opening(podsWith(selectorLabels), serves ? [redisPort] : []),
    egress: [
      ...opening(podsWith(selectorLabels), memberPorts),
      ...opening(podsWith(proxyLabels), proxyPorts),
      // All ports: a policy applies to the ports of pods, and only the port of their Service is known.
      ...(anywhere ? [{ peers: [], ports: [] }] : []),
    ],
  }));
}

function podsWith(matchLabels: StringMap): Peer[] {
  return [Peer.of({ podSelector: { matchLabels } })];
}

function policy(
  metadata: k8s.ObjectMeta,
  matchLabels: StringMap,
  openings: () => { ingress: Opening[]; egress: Opening[] },
): ApiObjectProps {
  const spec = (): k8s.NetworkPolicySpec => {
    const { ingress, egress } = openings();
    return {
      podSelector: { matchLabels },
      policyTypes: ['Ingress', 'Egress'],
      ingress: ingress.map(({ peers, ports }) => ({ from: peers, ports })),
      // Without peers, the rule allows every destination.
      egress: egress.map(({ peers, ports }) => ({
        to: peers.length > 0 ? peers : undefined,
        ports,
      })),
    };
  };
  const manifest = k8s.KubeNetworkPolicy.manifest({ metadata });
  // cdk8s calls `resolve` at synth. An instance of its class Lazy would not work in an app with two copies of cdk8s.
  return { ...manifest, spec: { resolve: () => k8s.toJson_NetworkPolicySpec(spec()) } };
}

interface Opening {
  readonly peers: k8s.NetworkPolicyPeer[];
  readonly ports: k8s.NetworkPolicyPort[];
}

/** A rule, or none without peers or ports: for Kubernetes, an empty list means all peers or all ports. */
function opening(peers: Peer[], ports: number[], protocols: string[] = ['TCP']): Opening[] {
  if (peers.length === 0 || ports.length === 0) return [];
  return [{ peers: peers.map((peer) => peer._toKube()), ports: portRules(ports, protocols) }];
}

function portRules(ports: number[], protocols: string[] = ['TCP']): k8s.NetworkPolicyPort[] {
  return ports.flatMap((port) =>
    protocols.map((protocol) => ({ port: k8s.IntOrString.fromNumber(port), protocol })),
  );
}
