// Converts a chart's NetworkPolicy settings to the `networkPolicy` prop.

import {
  DEFAULT_METRICS_PORT,
  REDIS_PORT,
  RELEASE_LABEL,
  SENTINEL_PORT,
} from '../../../lib/internal';
import type { Chart, PolicyTraits } from '../charts';
import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isEmpty, isOn, type Tree, treesIn } from '../tree';
import { listAdmittedPeers, opensPort, type Port, selectPeers } from './peers';
import { listPortNumbers } from './ports';

const ALLOW_FROM = 'networkPolicy.allowFrom';

/** A chart's NetworkPolicy: its settings, and what follows from them. */
interface ChartPolicy {
  readonly traits: PolicyTraits;
  /** The toggle that lets any client connect. In most charts, its key is `allowExternal`. */
  readonly allowAnyClient?: Setting;
  /** The toggle that lets any pod scrape the metrics. */
  readonly allowAnyScraper?: Setting;
  /** The label selectors for the clients and for the scrapers. */
  readonly clientNamespaces?: Setting;
  readonly clientPods?: Setting;
  readonly metricsNamespaces?: Setting;
  readonly metricsPods?: Setting;
  /** The settings that are lists of ingress rules. */
  readonly ingress: readonly Setting[];
  readonly ports: { readonly server: Port; readonly sentinel: Port; readonly metrics: Port };
  /** The peers that stand for "no restriction". */
  readonly everybody: readonly Tree[];
}

/**
 * Converts network access. If the chart has a NetworkPolicy, the release admits no other peers.
 *
 * @param oldName the prefix of the chart's object names
 */
export function convertNetwork(conversion: Conversion, chart: Chart, oldName: string): void {
  const enabled = conversion.read('policyEnabled');
  if (enabled !== undefined && !isOn(enabled.value)) {
    conversion.set('networkPolicy.enabled', false, enabled);
    conversion.steps.push(`If you have your own NetworkPolicies, also select ${RELEASE_LABEL}.`);
    return;
  }
  // The release's policy always covers its proxy. Reading the toggle keeps it from being reported.
  conversion.readAll('proxyPolicyEnabled');
  const policy = readPolicy(conversion, chart);
  reportOtherPorts(conversion, policy);
  if (isOn(policy.allowAnyClient?.value))
    conversion.set(ALLOW_FROM, policy.everybody, policy.allowAnyClient);
  else restrictClients(conversion, policy, oldName);
  if (mustRestrictScrapers(conversion, policy)) restrictScrapers(conversion, policy);
}

function readPolicy(conversion: Conversion, chart: Chart): ChartPolicy {
  const metricsPort = Number(conversion.get('metrics.port') ?? DEFAULT_METRICS_PORT);
  return {
    traits: chart.policy ?? {},
    allowAnyClient: conversion.read('allowAnyClient'),
    allowAnyScraper: conversion.read('allowAnyScraper'),
    clientNamespaces: conversion.read('clientNamespaces'),
    clientPods: conversion.read('clientPods'),
    metricsNamespaces: conversion.read('metricsNamespaces'),
    metricsPods: conversion.read('metricsPods'),
    ingress: conversion.readAll('ingress'),
    ports: {
      // The charts name this port `tcp`, `redis` or `tcp-redis`, and likewise for Valkey.
      server: { number: findServerPort(conversion), namePattern: /^(tcp|(tcp-)?(redis|valkey))$/ },
      sentinel: { number: SENTINEL_PORT, namePattern: /sentinel/ },
      metrics: { number: metricsPort, namePattern: /metrics|exporter/ },
    },
    everybody: listEverybody(conversion),
  };
}

/** The port on which the chart's servers listen without TLS. */
function findServerPort({ settings }: Conversion): number {
  const isForOtherPort = (key: string) => /sentinel|tls|haproxy/.test(key);
  const ports = settings
    .filter(({ key, rule }) => rule === 'port' && !isForOtherPort(key))
    .flatMap(({ value }) => listPortNumbers(value));
  return ports[0] ?? REDIS_PORT;
}

/** Every pod. If a Service is exposed, also every address, because outside clients are not pods. */
function listEverybody(conversion: Conversion): Tree[] {
  const services = JSON.stringify(conversion.get('services') ?? {});
  const isExposed = services.includes('LOAD_BALANCER') || services.includes('NODE_PORT');
  return isExposed ? [{ podsAnywhere: {} }, { addresses: '0.0.0.0/0' }] : [{ podsAnywhere: {} }];
}

function reportOtherPorts(conversion: Conversion, { ingress, ports }: ChartPolicy): void {
  const opensKnownPort = (rule: Tree) => Object.values(ports).some((port) => opensPort(rule, port));
  for (const setting of ingress) {
    if (!treesIn(setting.value).every(opensKnownPort))
      conversion.reportDangerous(
        setting,
        'the release opens no other ports: add a NetworkPolicy for those',
      );
  }
}

function restrictClients(conversion: Conversion, policy: ChartPolicy, oldName: string): void {
  const { allowAnyClient, clientNamespaces, clientPods, ports, everybody } = policy;
  const clients = [...listBuiltInClients(policy, oldName), ...listSelectedClients(policy)];
  conversion.set(ALLOW_FROM, clients, allowAnyClient, clientNamespaces, clientPods);

  // A release has one list of clients for both the server and Sentinel.
  const hasSentinel = conversion.mode.name === 'Sentinel';
  for (const setting of policy.ingress) {
    const peers = listAdmittedPeers(treesIn(setting.value), ports.server, everybody);
    conversion.append(ALLOW_FROM, peers, setting);
    const gainsSentinel = (peer: Tree) => !couldReachSentinel(peer, policy);
    if (hasSentinel && peers.some(gainsSentinel))
      conversion.reportDangerous(
        setting,
        'these clients could not reach Sentinel, and now they can',
      );
  }
  if (isEmpty(conversion.get(ALLOW_FROM)))
    conversion.steps.push('The values allow no clients: list them in networkPolicy.allowFrom.');
}

/** The clients that a chart admits by itself when `allowExternal` is false. */
function listBuiltInClients({ allowAnyClient, traits }: ChartPolicy, oldName: string): Tree[] {
  if (allowAnyClient === undefined) return [];
  // An empty pod selector selects every pod in the namespace.
  if (traits.admitsNamespace) return [{ of: { podSelector: {} } }];
  // Other charts admit the pods with a label such as `redis-client: "true"`.
  return [{ pods: { [`${oldName}-client`]: 'true' } }];
}

/** The clients that the values select by their labels. */
function listSelectedClients({ traits, clientNamespaces, clientPods }: ChartPolicy): Tree[] {
  if (traits.needsNamespaceLabels && clientNamespaces === undefined) return [];
  return selectPeers(clientNamespaces?.value, clientPods?.value);
}

function couldReachSentinel(peer: Tree, policy: ChartPolicy): boolean {
  const { ports, everybody } = policy;
  const admittedPeers = listAdmittedPeers(listMemberRules(policy), ports.sentinel, everybody);
  return admittedPeers.some((admitted) => JSON.stringify(admitted) === JSON.stringify(peer));
}

/** The ingress rules for the servers' pods, which do not include those of redis-ha's proxy. */
function listMemberRules({ ingress }: ChartPolicy): Tree[] {
  return ingress
    .filter(({ key }) => !key.startsWith('haproxy.'))
    .flatMap(({ value }) => treesIn(value));
}

/** Whether the release serves metrics, and the chart did not let just any pod scrape them. */
function mustRestrictScrapers(
  conversion: Conversion,
  { allowAnyClient, allowAnyScraper }: ChartPolicy,
): boolean {
  const hasExporter = conversion.get('metrics.enabled') !== false;
  if (hasExporter) {
    // In a chart without a toggle for scrapers, the one for clients covers them too.
    const toggle = allowAnyScraper ?? allowAnyClient;
    return !isOn(toggle?.value);
  }
  // The proxy always serves metrics. Without an exporter, the chart ignored `allowAnyScraper`.
  return conversion.has('proxy') && !isOn(allowAnyClient?.value);
}

function restrictScrapers(conversion: Conversion, policy: ChartPolicy): void {
  const { traits, allowAnyScraper, metricsNamespaces, metricsPods, ports, everybody } = policy;
  const memberRules = listMemberRules(policy);
  // In Kubernetes, a rule without ports opens all of them. A chart with `hasDefaultPorts` fills in
  // those of the server and Sentinel instead, so such a rule does not open the metrics port.
  const rules = traits.hasDefaultPorts
    ? memberRules.filter((rule) => !isEmpty(rule.ports))
    : memberRules;
  const scrapers = [
    ...selectPeers(metricsNamespaces?.value, metricsPods?.value),
    ...listAdmittedPeers(rules, ports.metrics, everybody),
  ];
  const sources = [allowAnyScraper, metricsNamespaces, metricsPods];
  conversion.set('networkPolicy.allowMetricsFrom', scrapers, ...sources);
}
