import type { ApiObjectProps } from 'cdk8s';
import { k8s, lazy, type ReplicaGroup, refuse, type StringMap } from '../core';
import { Clients } from './clients';
import type { EgressRule, RedisNetworkPolicyProps } from './network-policy-props';
import { checkUnambiguousCidr, Peer } from './peer';

/** The ranges from which clusters usually assign pod IPs: RFC 1918, RFC 6598 and RFC 4193. */
export const PRIVATE_RANGES = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '100.64.0.0/10',
  'fc00::/7',
];

/** The resolved `networkPolicy` prop. */
export interface NetworkSettings {
  readonly enabled: boolean;
  readonly clients: Clients;
  /** The peers that may read the metrics. */
  readonly scrapers: readonly Peer[];
  /** The release's own Jobs, which connect like clients and read metrics. */
  readonly jobs: readonly Peer[];
  /** The rules from `networkPolicy.allowTo`, for all pods of the release. */
  readonly egress: readonly k8s.NetworkPolicyEgressRule[];
  /** The CIDR ranges in which members may reach each other without being recognized as pods. */
  readonly podNetwork: readonly string[];
}

/** The settings of the metrics that decide who may scrape them. */
interface ScrapedMetrics {
  readonly enabled: boolean;
  readonly serviceMonitor?: { readonly namespace?: string };
}

/**
 * Resolves the `networkPolicy` prop.
 *
 * @param jobLabels the pod labels of each Job of the release
 * @throws if there are peers for metrics although metrics are disabled, or a range is ambiguous
 */
export function resolveNetwork(
  metrics: ScrapedMetrics,
  jobLabels: StringMap[],
  props: RedisNetworkPolicyProps = {},
): NetworkSettings {
  if (!metrics.enabled && props.allowMetricsFrom !== undefined) {
    refuse({
      prop: 'networkPolicy.allowMetricsFrom',
      reason: 'metrics are disabled, so there is nothing to scrape',
      got: 'metrics.enabled: false',
      allowed: 'allowMetricsFrom with metrics enabled',
      fix: 'enable metrics, or leave allowMetricsFrom out',
    });
  }
  const { podNetwork = PRIVATE_RANGES } = props;
  for (const [index, cidr] of podNetwork.entries()) {
    checkUnambiguousCidr(`networkPolicy.podNetwork[${index}]`, cidr);
  }
  const userEgress = (props.allowTo ?? []).map(toEgressRule);
  return {
    enabled: props.enabled ?? true,
    clients: new Clients(props.allowFrom),
    scrapers: [...(props.allowMetricsFrom ?? defaultScrapers(metrics))],
    jobs: jobLabels.map(podsWith),
    // The user's destinations are usually reached by name, so any rule also allows DNS.
    egress: userEgress.length > 0 ? [...userEgress, { ports: dnsPortRules() }] : [],
    podNetwork: [...podNetwork],
  };
}

/**
 * Prometheus, in the namespaces where it is expected. The label alone would not do: any pod can have
 * it, and a scraper can crash an exporter, which takes the member off its Services.
 */
function defaultScrapers({ serviceMonitor }: ScrapedMetrics): Peer[] {
  const labels = { 'app.kubernetes.io/name': 'prometheus' };
  const namespaces = new Set(['monitoring']);
  if (serviceMonitor?.namespace) namespaces.add(serviceMonitor.namespace);
  return [Peer.pods(labels), ...[...namespaces].map((name) => Peer.podsIn(name, labels))];
}

function toEgressRule(rule: EgressRule): k8s.NetworkPolicyEgressRule {
  const tcpPorts = portRules(rule.ports ?? []);
  const udpPorts = portRules(rule.udpPorts ?? [], ['UDP']);
  const to = rule.to.map((peer) => peer._toKube());
  return { to, ports: omitIfEmpty([...tcpPorts, ...udpPorts]) };
}

/** Pods of the release, and the ports on which they accept connections. */
export interface Destination {
  readonly labels: StringMap;
  readonly ports: number[];
}

/** The traffic that a server's pods need, besides that from clients. */
export interface ServerTraffic {
  /** The labels of the release's own pods, such as a proxy's, that use the client ports. */
  readonly internalClients: StringMap[];
  /**
   * The ports that these pods open to each other, such as the cluster bus. Not needed if the pods
   * list themselves in `internalClients` and use only the client ports.
   */
  readonly podToPodPorts?: number[];
  readonly metricsPorts: number[];
  readonly egress: k8s.NetworkPolicyEgressRule[];
}

/**
 * Builds the NetworkPolicy for pods that serve clients, unless policies are disabled. It selects
 * pods by label, because policies apply to pod IPs rather than Service IPs. It uses port numbers,
 * because not every CNI plugin supports named ports.
 */
export function serverNetworkPolicy(
  network: NetworkSettings,
  metadata: k8s.ObjectMeta,
  { labels, ports }: Destination,
  { internalClients, podToPodPorts = [], metricsPorts, egress }: ServerTraffic,
): ApiObjectProps | undefined {
  const ingress = () => [
    ...ingressFrom([podsWith(labels)], podToPodPorts),
    ...ingressFrom(internalClients.map(podsWith), ports),
    ...ingressFrom(network.clients.peers(), ports),
    ...ingressFrom(network.scrapers, metricsPorts),
    ...ingressFrom(network.jobs, [...ports, ...metricsPorts]),
  ];
  return buildPolicy(network, metadata, labels, { ingress, egress });
}

/** The network access that a Job needs. */
export interface JobTraffic {
  /** The release's pods that it connects to. */
  readonly destinations: Destination[];
  /** Whether it also connects to arbitrary addresses, inside or outside the cluster. */
  readonly needsAllEgress?: boolean;
  /** The ports that the Job listens on. Only the members may connect to them. */
  readonly ports?: number[];
}

/**
 * Builds a Job's NetworkPolicy, unless policies are disabled.
 *
 * @param labels the labels of the Job's pods
 */
export function jobNetworkPolicy(
  group: ReplicaGroup,
  network: NetworkSettings,
  metadata: k8s.ObjectMeta,
  labels: StringMap,
  { destinations, needsAllEgress, ports = [] }: JobTraffic,
): ApiObjectProps | undefined {
  const egress = destinations.map(egressTo);
  // A rule without peers and ports allows all egress. Allowing only the port of the store's URL
  // would not do: a Service may forward 443 to a pod's 9000, and a policy matches the pod's port.
  // The Job may also need to reach AWS STS, or the node's credentials service.
  if (needsAllEgress) egress.push({});
  const ingress = () => ingressFrom([podsWith(group.selectorLabels)], ports);
  return buildPolicy(network, metadata, labels, { ingress, egress });
}

/** An egress rule to pods of the release. */
export function egressTo({ labels, ports }: Destination): k8s.NetworkPolicyEgressRule {
  return { to: [{ podSelector: { matchLabels: labels } }], ports: portRules(ports) };
}

/**
 * The egress rules with which members reach each other. A force-deleted pod loses its labels at
 * once, but its master still acknowledges writes for a moment. Some CNI plugins, such as Cilium,
 * then cut the open connections of its replicas, unless a rule also allows its address.
 */
export function egressBetweenMembers(
  { podNetwork }: NetworkSettings,
  members: Destination,
): k8s.NetworkPolicyEgressRule[] {
  // A rule with an empty `to` would allow every address.
  if (podNetwork.length === 0) return [egressTo(members)];
  const to = podNetwork.map((cidr) => ({ ipBlock: { cidr } }));
  return [egressTo(members), { to, ports: portRules(members.ports) }];
}

/** A group's members, with all their ports. */
export function groupDestination({ selectorLabels, ports }: ReplicaGroup): Destination {
  return { labels: selectorLabels, ports: Object.values(ports) };
}

/** A rule for DNS and for these TCP ports, at any address. */
export function egressAnywhere(ports: number[]): k8s.NetworkPolicyEgressRule {
  return { ports: [...portRules(ports), ...dnsPortRules()] };
}

/**
 * Returns a list with one ingress rule. Without peers or without ports, it returns no rule, because
 * Kubernetes reads an empty list in a rule as "allow all".
 */
function ingressFrom(peers: readonly Peer[], ports: number[]): k8s.NetworkPolicyIngressRule[] {
  if (peers.length === 0 || ports.length === 0) return [];
  return [{ from: peers.map((peer) => peer._toKube()), ports: portRules(ports) }];
}

interface Rules {
  /** Called at synth, because the app can add clients until then. */
  readonly ingress: () => k8s.NetworkPolicyIngressRule[];
  readonly egress: k8s.NetworkPolicyEgressRule[];
}

function buildPolicy(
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
      egress: omitIfEmpty([...rules.egress, ...network.egress]),
    },
  });
  // `manifest()` cannot convert a lazy value, so the ingress rules are converted and added here.
  const ingress = lazy(() => omitIfEmpty(rules.ingress().map(k8s.toJson_NetworkPolicyIngressRule)));
  return { ...manifest, spec: { ...manifest.spec, ingress } };
}

/**
 * Kubernetes does not store a policy's empty list, so `kubectl diff` would always report it as a
 * change. A direction that `policyTypes` names stays closed without its list.
 */
function omitIfEmpty<T>(list: T[]): T[] | undefined {
  return list.length > 0 ? list : undefined;
}

function podsWith(matchLabels: StringMap): Peer {
  return Peer.of({ podSelector: { matchLabels } });
}

/** The ports of DNS servers. OpenShift's DNS pods listen on 5353. */
export function dnsPortRules(): k8s.NetworkPolicyPort[] {
  return portRules([53, 5353], ['UDP', 'TCP']);
}

export function portRules(ports: number[], protocols: string[] = ['TCP']): k8s.NetworkPolicyPort[] {
  return ports.flatMap((port) =>
    protocols.map((protocol) => ({ port: k8s.IntOrString.fromNumber(port), protocol })),
  );
}
