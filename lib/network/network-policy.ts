import type { ApiObjectProps } from 'cdk8s';
import { k8s, lazy, type StringMap } from '../kubernetes';
import { refuse, wholeNumber } from '../refusal';
import type { Release } from '../release';
import { Clients } from './clients';
import type { EgressRule, RedisNetworkPolicyProps } from './network-policy-props';
import { Peer } from './peer';

/** The allowed connections of a release, resolved from the prop `networkPolicy`. */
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
 * Resolves the prop `networkPolicy`.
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
 * The NetworkPolicy `<name>`; undefined if it is disabled. It selects members by the labels of
 * their pods, because a policy applies to the addresses of pods, not of Services. It lists port
 * numbers, because not every network plugin supports port names.
 *
 * @param egress the rules that other features of the release need
 */
export function networkPolicy(
  release: Release,
  network: NetworkSettings,
  metricsPorts: number[],
  hasProxy: boolean,
  egress: k8s.NetworkPolicyEgressRule[],
): ApiObjectProps | undefined {
  const { selectorLabels, proxyLabels, ports } = release;
  const callers = [selectorLabels, ...(hasProxy ? [proxyLabels] : [])].flatMap(podsWith);
  return policy(network, release.metadata(release.name), selectorLabels, {
    ingress: () => [...ingressFrom(callers, ports), ...clientIngress(network, ports, metricsPorts)],
    egress: [...egressTo(selectorLabels, ports), ...egress],
  });
}

/**
 * The NetworkPolicy `<name>-proxy`: clients may connect to the proxies, and those to the members.
 */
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

/** The connections of a Job of the release. */
export interface JobReach {
  /** The ports of the members to which it connects. */
  readonly memberPorts: number[];
  /** The ports of the proxies to which it connects. */
  readonly proxyPorts?: number[];
  /** Whether it connects to other addresses too, inside and outside the cluster. */
  readonly anywhere?: boolean;
  /** Whether the members connect to a Redis in it. Nobody else may. */
  readonly serves?: boolean;
}

/**
 * The NetworkPolicy of a Job of the release.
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
      // All ports: a policy applies to the ports of pods, and only the port of their Service is
      // known. This also covers STS and the credential endpoints of a node.
      ...(anywhere ? [{ ports: [] }] : []),
    ],
  });
}

/** A rule for the pods with these labels; none without ports, because an empty list means all. */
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

/** A rule; none without peers or ports, because an empty list means all of them. */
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

function portRules(ports: number[], protocols: string[] = ['TCP']): k8s.NetworkPolicyPort[] {
  return ports.flatMap((port) =>
    protocols.map((protocol) => ({ port: k8s.IntOrString.fromNumber(port), protocol })),
  );
}
