import { RELEASE_LABEL } from '../../../lib/internal';
import type { Chart } from '../charts';
import type { Conversion, Setting } from '../conversion';
import { isEmpty, isOn, isTree, leaves, type Tree, trees, valueAt } from '../tree';
import { toText } from './table';

/** A TCP port, which an ingress rule may give by its number or by a name. */
interface Port {
  readonly number: number;
  readonly names: RegExp;
}

const SENTINEL: Port = { number: 26379, names: /sentinel/ };

/** Converts network access. If the chart has a NetworkPolicy, the release admits no other peers. */
export function convertNetwork(conversion: Conversion, chart: Chart, oldName: string): void {
  const { policy = {} } = chart;
  const enabled = conversion.one('policy');
  if (!isOn(enabled?.value ?? true)) {
    conversion.set('networkPolicy.enabled', false, enabled);
    conversion.steps.push(
      `If your own NetworkPolicies select the chart's pods, add those with ${RELEASE_LABEL}.`,
    );
    return;
  }
  conversion.all('proxyPolicy');
  const [open, openMetrics] = [conversion.one('openPolicy'), conversion.one('openMetrics')];
  const clients = [conversion.one('clientNamespaces'), conversion.one('clientPods')];
  const scrapers = [conversion.one('metricsNamespaces'), conversion.one('metricsPods')];
  const ingress = conversion.all('ingress');
  // The rules of redis-ha's proxy don't apply to the servers' pods.
  const memberRules = ingress
    .filter(({ key }) => !key.startsWith('haproxy.'))
    .flatMap(({ value }) => trees(value));

  const server = { number: findServerPort(conversion), names: /^(tcp|(tcp-)?(redis|valkey))$/ };
  const metrics = {
    number: Number(conversion.get('metrics.port') ?? 9121),
    names: /metrics|exporter/,
  };
  for (const setting of ingress)
    if (
      trees(setting.value).some(
        (rule) => ![server, SENTINEL, metrics].some((port) => opens(rule, port)),
      )
    )
      conversion.warn(setting, 'the release opens no other ports: add a NetworkPolicy for those');

  // The clients of an exposed Service are not pods.
  const isExposed = /LOAD_BALANCER|NODE_PORT/.test(JSON.stringify(conversion.get('services')));
  const anybody = [{ podsAnywhere: {} }, ...(isExposed ? [{ addresses: '0.0.0.0/0' }] : [])];
  const admitted = (rules: readonly Tree[], port: Port) =>
    rules.filter((rule) => opens(rule, port)).flatMap((rule) => listPeers(rule) ?? anybody);

  const isOpen = isOn(open?.value);
  if (isOpen) conversion.set('networkPolicy.allowFrom', anybody, open);
  else {
    const local = policy.admitsNamespace
      ? { of: { podSelector: {} } }
      : { pods: { [`${oldName}-client`]: 'true' } };
    const selected = policy.needsNamespaceLabels && !clients[0] ? [] : selectPeers(clients);
    const builtIn = [...(open ? [local] : []), ...selected];
    conversion.set('networkPolicy.allowFrom', builtIn, open, ...clients);
    const atSentinel = admitted(memberRules, SENTINEL).map((peer) => JSON.stringify(peer));
    for (const setting of ingress) {
      const peers = admitted(trees(setting.value), server);
      conversion.append('networkPolicy.allowFrom', peers, setting);
      const isWider = peers.some((peer) => !atSentinel.includes(JSON.stringify(peer)));
      if (isWider && conversion.mode.name === 'Sentinel')
        conversion.warn(setting, 'these clients could not reach Sentinel, and now they can');
    }
    if (isEmpty(conversion.get('networkPolicy.allowFrom')))
      conversion.steps.push('The values allow no clients: list them in networkPolicy.allowFrom.');
  }

  // The proxy always serves metrics. Without an exporter, the chart opened no port for metrics.
  const hasExporter = conversion.get('metrics.enabled') !== false;
  const isScraped = openMetrics && hasExporter ? isOn(openMetrics.value) : isOpen;
  if (isScraped || !(hasExporter || conversion.get('proxy'))) return;
  const rules = memberRules.filter(({ ports }) => !(policy.hasDefaultPorts && isEmpty(ports)));
  const peers = [...selectPeers(scrapers), ...admitted(rules, metrics)];
  conversion.set('networkPolicy.allowMetricsFrom', peers, openMetrics, ...scrapers);
}

/** Builds a peer from namespace and pod labels. */
function selectPeers(selectors: readonly (Setting | undefined)[]): Tree[] {
  // Anything but a map is left for synth to refuse, because an empty map would select everything.
  const [namespaceLabels, labels] = selectors.map((selector) =>
    isTree(selector?.value)
      ? Object.fromEntries(Object.entries(selector.value).map(([key, each]) => [key, toText(each)]))
      : selector?.value,
  );
  if (namespaceLabels === undefined) return labels ? [{ pods: labels }] : [];
  // Below its key, a text would pass for a label named namespaceLabels.
  if (!isTree(namespaceLabels)) return [{ podsInNamespaces: namespaceLabels }];
  return [{ podsInNamespaces: { namespaceLabels, ...(labels ? { labels } : {}) } }];
}

function findServerPort({ settings }: Conversion): number {
  const ports = settings
    .filter(({ key, rule }) => rule === 'port' && !/sentinel|tls|haproxy/.test(key))
    .flatMap(({ value }) => leaves({ value }));
  return ports.map(({ value }) => Number(value)).find((port) => port > 0) ?? 6379;
}

function opens({ ports }: Tree, { number, names }: Port): boolean {
  if (isEmpty(ports)) return true;
  return trees(ports).some(({ port, endPort, protocol }) => {
    if ((protocol ?? 'TCP') !== 'TCP') return false;
    if (port === undefined || names.test(String(port))) return true;
    return Number(port) <= number && number <= Number(endPort ?? port);
  });
}

/** The peers of an ingress rule, or of redis-ha's `selectors`; undefined if it admits everybody. */
function listPeers({ from, selectors, ...others }: Tree): Tree[] | undefined {
  const peers = from ?? selectors;
  if (!isEmpty(peers)) return trees(peers).map(toPeer);
  return Object.keys(others).every((key) => key === 'ports') ? undefined : [];
}

/** Prefers `addresses` to an `ipBlock`, which our Helm chart does not have. */
function toPeer(peer: Tree): Tree {
  const cidr = valueAt(peer, 'ipBlock.cidr');
  return cidr !== undefined && leaves(peer).length === 1 ? { addresses: cidr } : { of: peer };
}
