import type { ApiObjectProps } from 'cdk8s';
import { k8s, lazy, refuse, type StringMap, wholeNumber } from '../core';
import type { Release } from '../server';
import { Clients } from './clients';
import type { EgressRule, RedisNetworkPolicyProps } from './network-policy-props';
import { Peer } from './peer';

/** The resolved `networkPolicy` prop. */
export interface NetworkSettings {
  readonly enabled: boolean;
  readonly clients: Clients;
  readonly scrapers: readonly Peer[];
  /** The release's own Jobs, which connect like clients and read metrics. */
  readonly jobs: readonly Peer[];
  /** The user's rules, for all pods of the release. */
  readonly egress: readonly k8s.NetworkPolicyEgressRule[];
}

/**
 * Resolves the `networkPolicy` prop.
 *
 * @param jobs the pod labels of each Job of the release
 * @throws if there are peers for metrics although metrics are disabled, or an egress rule is
 * invalid
 */
export function resolveNetwork(
  hasMetrics: boolean,
  jobs: StringMap[],
  props: RedisNetworkPolicyProps = {},
): NetworkSettings {
  if (!hasMetrics && props.allowMetricsFrom !== undefined) {
    refuse({
      prop: 'networkPolicy.allowMetricsFrom',
      reason: 'metrics are disabled, so there is nothing to scrape',
      got: 'metrics.enabled: false',
      allowed: 'allowMetricsFrom with metrics enabled',
      fix: 'enable metrics, or leave allowMetricsFrom out',
    });
  }
  const prometheus = Peer.podsAnywhere({ 'app.kubernetes.io/name': 'prometheus' });
  const egress = (props.allowTo ?? []).map(userEgress);
  return {
    enabled: props.enabled ?? true,
    clients: new Clients(props.allowFrom),
    scrapers: [...(props.allowMetricsFrom ?? [prometheus])],
    jobs: jobs.flatMap(podsWith),
    egress: egress.length > 0 ? [...egress, egressAnywhere([])] : [],
  };
}

function userEgress(rule: EgressRule, index: number): k8s.NetworkPolicyEgressRule {
  const path = `networkPolicy.allowTo[${index}]`;
  for (const [field, list] of Object.entries(rule))
    if (list?.length === 0)
      refuse({
        prop: `${path}.${field}`,
        reason: 'in a NetworkPolicy, an empty list allows everything',
        got: list,
        allowed: 'at least one element',
        fix: 'add an element, or remove the rule',
      });
  const checked = (field: 'ports' | 'udpPorts') =>
    (rule[field] ?? []).map((port, at) =>
      wholeNumber(`${path}.${field}[${at}]`, port, {
        minimum: 1,
        maximum: 65535,
        fix: 'write the port of the destination pods',
      }),
    );
  const ports = [...portRules(checked('ports')), ...portRules(checked('udpPorts'), ['UDP'])];
  return { to: rule.to.map((peer) => peer._toKube()), ports: ports.length > 0 ? ports : undefined };
}

/**
 * Builds the members' NetworkPolicy, unless it is disabled. It selects members by pod label,
 * because policies apply to pod IPs rather than Service IPs. It uses port numbers, because not
 * every CNI plugin supports named ports.
 *
 * @param egress the rules that other features of the release need
 */
export function networkPolicy(
  release: Release,
  network: NetworkSettings,
  metricsPorts: number[],
  egress: k8s.NetworkPolicyEgressRule[],
): ApiObjectProps | undefined {
  const { selectorLabels, proxyLabels, ports, hasProxy } = release;
  const callers = [selectorLabels, ...(hasProxy ? [proxyLabels] : [])].flatMap(podsWith);
  return policy(network, release.metadata(release.policyName), selectorLabels, {
    ingress: () => [...ingressFrom(callers, ports), ...clientIngress(network, ports, metricsPorts)],
    egress: [...egressTo(selectorLabels, ports), ...egress],
  });
}

/** Builds the `<name>-proxy` NetworkPolicy: clients to proxies, and proxies to members. */
export function proxyNetworkPolicy(
  release: Release,
  network: NetworkSettings,
  clientPorts: number[],
  metricsPorts: number[],
): ApiObjectProps | undefined {
  return policy(network, release.proxyMetadata(release.proxyName), release.proxyLabels, {
    ingress: () => clientIngress(network, clientPorts, metricsPorts),
    egress: egressTo(release.selectorLabels, release.ports),
  });
}

/** The network access that a Job needs. */
export interface JobReach {
  /** The member ports that it connects to. */
  readonly memberPorts: number[];
  /** The proxy ports that it connects to. */
  readonly proxyPorts?: number[];
  /** Whether it also connects to arbitrary addresses, inside or outside the cluster. */
  readonly anywhere?: boolean;
  /** Whether it runs a Redis server that the members, and only they, may connect to. */
  readonly serves?: boolean;
}

/**
 * Builds a Job's NetworkPolicy.
 *
 * @param labels the labels of its pods
 */
export function jobNetworkPolicy(
  { selectorLabels, proxyLabels, redisPort }: Release,
  network: NetworkSettings,
  metadata: k8s.ObjectMeta,
  labels: StringMap,
  { memberPorts, proxyPorts = [], anywhere, serves }: JobReach,
): ApiObjectProps | undefined {
  return policy(network, metadata, labels, {
    ingress: () => ingressFrom(podsWith(selectorLabels), serves ? [redisPort] : []),
    egress: [
      ...egressTo(selectorLabels, memberPorts),
      ...egressTo(proxyLabels, proxyPorts),
      // Allow all ports: policies match pod ports, and only the Service port is known. This also
      // covers STS and the node's credential endpoints.
      ...(anywhere ? [{ ports: [] }] : []),
    ],
  });
}

/** An egress rule to the pods with these labels. Omitted without ports, since empty means all. */
export function egressTo(labels: StringMap, ports: number[]): k8s.NetworkPolicyEgressRule[] {
  if (ports.length === 0) return [];
  return [{ to: [{ podSelector: { matchLabels: labels } }], ports: portRules(ports) }];
}

/** A rule for DNS and for these TCP ports, at any address. */
export function egressAnywhere(ports: number[]): k8s.NetworkPolicyEgressRule {
  return { ports: [...portRules(ports), ...portRules([53, 5353], ['UDP', 'TCP'])] };
}

function clientIngress(
  { clients, scrapers, jobs }: NetworkSettings,
  clientPorts: number[],
  metricsPorts: number[],
): k8s.NetworkPolicyIngressRule[] {
  return [
    ...ingressFrom(clients.peers(), clientPorts),
    ...ingressFrom(scrapers, metricsPorts),
    ...ingressFrom(jobs, [...clientPorts, ...metricsPorts]),
  ];
}

/** An ingress rule. Omitted without peers or ports, since an empty list means all. */
function ingressFrom(peers: readonly Peer[], ports: number[]): k8s.NetworkPolicyIngressRule[] {
  if (peers.length === 0 || ports.length === 0) return [];
  return [{ from: peers.map((peer) => peer._toKube()), ports: portRules(ports) }];
}

interface Rules {
  /** Called at synth, because the app can add clients until then. */
  readonly ingress: () => k8s.NetworkPolicyIngressRule[];
  readonly egress: k8s.NetworkPolicyEgressRule[];
}

function policy(
  network: NetworkSettings,
  metadata: k8s.ObjectMeta,
  matchLabels: StringMap,
  rules: Rules,
): ApiObjectProps | undefined {
  if (!network.enabled) return undefined;
  const manifest = k8s.KubeNetworkPolicy.manifest({
    metadata,
    spec: {
      podSelector: { matchLabels },
      policyTypes: ['Ingress', 'Egress'],
      egress: [...rules.egress, ...network.egress],
    },
  });
  const ingress = lazy(() => rules.ingress().map(k8s.toJson_NetworkPolicyIngressRule));
  return { ...manifest, spec: { ...manifest.spec, ingress } };
}

function podsWith(matchLabels: StringMap): Peer[] {
  return [Peer.of({ podSelector: { matchLabels } })];
}

export function portRules(ports: number[], protocols: string[] = ['TCP']): k8s.NetworkPolicyPort[] {
  return ports.flatMap((port) =>
    protocols.map((protocol) => ({ port: k8s.IntOrString.fromNumber(port), protocol })),
  );
}
