import { RELEASE_LABEL } from '../../../lib/internal';
import { isReachable } from '../access';
import type { InputName, VersionRange } from '../charts';
import type { PolicyTraits } from '../charts/chart';
import { isNotOff, isOn } from '../switch';
import type { ChartValue, Translation } from '../translation';
import { isEmpty, isTree, type Tree } from '../tree';
import { text } from './copied';

const USUAL_PORTS = [6379, 26379];

/** Converts network access. If the chart has a NetworkPolicy, the release admits no other peers. */
export function network(
  translation: Translation,
  name: string,
  range: VersionRange,
  traits: PolicyTraits = {},
): void {
  const enabled = translation.one('policy');
  const open = translation.one('openPolicy');
  const namespaces = selector(translation, 'clientNamespaces');
  const pods = selector(translation, 'clientPods');
  const isIgnored = traits.needsNamespaceLabels && namespaces === undefined;
  if (isIgnored)
    translation.addEntries(pods, {
      outcome: 'without effect',
      why: 'the chart reads these labels only together with networkPolicy.ingressNSMatchLabels',
    });
  const clients = isIgnored ? [] : [namespaces, pods];
  const ingress = translation.all('ingress');
  const openMetrics = translation.one('openMetrics');
  const scrapers = [
    selector(translation, 'metricsNamespaces'),
    selector(translation, 'metricsPods'),
  ];
  if (enabled ? !isNotOff(enabled.value) : hasNoPolicy(translation, range, traits)) {
    translation.set('networkPolicy.enabled', false, enabled);
    if (!enabled) translation.addEntry(ENABLED, { outcome: 'taken over', prop: ENABLED }, true);
    translation.addStep(
      "The release has no NetworkPolicy. If your own policies select the chart's pods, make " +
        `them also select the new pods, which have the label ${RELEASE_LABEL}.`,
    );
    for (const each of [open, ...clients, ...ingress, openMetrics, ...scrapers])
      translation.addEntries(each, {
        outcome: 'without effect',
        why: 'the chart creates no NetworkPolicy',
      });
    return;
  }
  translation.addEntries(enabled, { outcome: 'default' });
  const isOpen = isOn(open?.value);
  // The clients of an exposed Service are not pods.
  const isExposed = ['client', 'master', 'replicas'].some((each) => isReachable(translation, each));
  const anybody = [{ podsAnywhere: {} }, ...(isExposed ? [{ addresses: '0.0.0.0/0' }] : [])];
  const peersAt = (port: number, names: RegExp, from = ingress) =>
    from
      .flatMap(({ value }) => (Array.isArray(value) ? value : []))
      .filter(isTree)
      .filter((rule) => opens(rule, port, names))
      .flatMap((rule) => peersOf(rule) ?? anybody);
  // The rules of redis-ha's proxy don't apply to the servers' pods.
  const ofMembers = ingress.filter(({ key }) => !key.startsWith('haproxy.'));
  if (isOpen) {
    translation.set('networkPolicy.allowFrom', anybody, open);
    for (const each of [...clients, ...ingress])
      translation.addEntries(each, {
        outcome: 'without effect',
        why: `${open?.key} allows all pods`,
      });
  } else {
    const serverPeers = (from: ChartValue[]) =>
      peersAt(serverPort(translation), /^(tcp|(tcp-)?(redis|valkey))$/, from);
    const local = traits.admitsNamespace
      ? { of: { podSelector: {} } }
      : { pods: { [`${name}-client`]: 'true' } };
    const builtIn = [...(open ? [local] : []), ...selected(clients)];
    const allowFrom = [...builtIn, ...serverPeers(ingress)];
    const atSentinel = peersAt(26379, /sentinel/, ofMembers).map((peer) => JSON.stringify(peer));
    for (const each of ingress) {
      const isNew = serverPeers([each]).some((peer) => !atSentinel.includes(JSON.stringify(peer)));
      // Only charts that run Sentinel have a master name.
      if (isNew && translation.get('masterName') !== undefined)
        translation.addEntries(each, { outcome: 'dangerous', why: WITH_SENTINEL });
      if (!Array.isArray(each.value))
        translation.addEntries(each, { outcome: 'dangerous', why: TEMPLATE });
    }
    translation.set('networkPolicy.allowFrom', allowFrom, open, ...clients, ...ingress);
    if (allowFrom.length === 0)
      translation.addStep('The values allow no clients: list them in networkPolicy.allowFrom.');
  }
  const hasExporter = translation.get('metrics.enabled') !== false;
  // The proxy always serves metrics. Without an exporter, the chart opened no port for metrics.
  const isScraped = openMetrics && hasExporter ? isOn(openMetrics.value) : isOpen;
  if ((hasExporter || translation.get('proxy') !== undefined) && !isScraped) {
    const port = Number(translation.get('metrics.port') ?? 9121);
    const withPorts = ofMembers.map((each) => ({
      ...each,
      value: [each.value].flat().filter((rule) => !isEmpty(Object(rule).ports)),
    }));
    const peers = [
      ...selected(scrapers),
      ...peersAt(port, /metrics|exporter/, traits.hasDefaultPorts ? withPorts : ofMembers),
    ];
    translation.set('networkPolicy.allowMetricsFrom', peers, openMetrics, ...scrapers, ...ingress);
  } else
    for (const each of [openMetrics, ...scrapers])
      translation.addEntries(each, { outcome: 'default' });
}

const ENABLED = 'networkPolicy.enabled';

/**
 * Whether the chart has no policy although the values don't disable it. Policies add up, so one
 * that admits every pod would override the namespace's own restrictions.
 */
function hasNoPolicy(
  { chartValues }: Translation,
  { version, since }: VersionRange,
  { optionalBefore: first = { major: 0, minor: 0 } }: PolicyTraits,
): boolean {
  const given = chartValues.filter(({ isChartDefault }) => !isChartDefault);
  const closed = given.filter(({ key, value }) => key.includes('.allowExternal') && !isOn(value));
  if (closed.some(({ rule }) => rule === 'openPolicy')) return false;
  // In Helm, a blank value removes the default.
  if (given.some(({ rule }) => rule === 'policy')) return true;
  // The keys that restrict metrics and egress suggest a newer chart.
  if (version === undefined) return since < first.major && closed.length === 0;
  return version.major === first.major ? version.minor < first.minor : version.major < first.major;
}

/** The warning for an open policy that comes from a guess at the chart's version. */
export function assumedPolicySteps(translation: Translation, traits: PolicyTraits = {}): string[] {
  const isAssumed =
    traits.optionalBefore !== undefined &&
    !translation.chartValues.some(({ rule }) => rule === 'policy') &&
    JSON.stringify(translation.get('networkPolicy.allowFrom') ?? []).includes('podsAnywhere');
  if (!isAssumed) return [];
  return [
    "The release's NetworkPolicy allows every pod in the cluster, even if your own policies deny " +
      'them. Older charts create no such policy. If `kubectl get networkpolicy` shows none from ' +
      'the chart, set networkPolicy.enabled to false in the values, and import again.',
  ];
}

const WITH_SENTINEL =
  'these rules do not open the Sentinel port, but every client of a release can reach both the ' +
  'servers and Sentinel';
const TEMPLATE =
  "import can't render these rules, so the release rejects their clients: write the rules as a list";

/** An input's labels. A label with an empty value is valid, and omitting it would select more. */
function selector(translation: Translation, input: InputName): ChartValue | undefined {
  const withEmptyValue = translation.chartValues.find(
    ({ rule, value }) => rule === input && isTree(value) && Object.values(value).includes(''),
  );
  return withEmptyValue ?? translation.one(input);
}

/** Builds a peer from namespace and pod labels. */
function selected([namespaces, pods]: readonly (ChartValue | undefined)[]): Tree[] {
  const labels = (each?: ChartValue) => each && stringMapOf(each.value);
  if (namespaces === undefined) return pods ? [{ pods: labels(pods) }] : [];
  const namespaceLabels = labels(namespaces);
  return [{ podsInNamespaces: { namespaceLabels, ...(pods ? { labels: labels(pods) } : {}) } }];
}

/** A non-map is left for the library to reject, because an empty map would select everything. */
function stringMapOf(value: unknown): unknown {
  if (!isTree(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, text(each)]));
}

/** The port of the chart's server. */
function serverPort({ chartValues }: Translation): number {
  const given = chartValues
    .filter(({ key, rule }) => rule === 'port' && !/sentinel|tls|haproxy/.test(key))
    .flatMap(({ value }) => numbersIn(value));
  return given[0] ?? 6379;
}

/** Whether an ingress rule applies to a TCP port, given by its number or its names. */
function opens({ ports }: Tree, number: number, names: RegExp): boolean {
  if (isEmpty(ports)) return true;
  return (Array.isArray(ports) ? ports : []).filter(isTree).some(({ port, endPort, protocol }) => {
    if ((protocol ?? 'TCP') !== 'TCP') return false;
    if (port === undefined || names.test(String(port))) return true;
    return Number(port) <= number && number <= Number(endPort ?? port);
  });
}

/** The peers of an ingress rule, or of redis-ha's `selectors`; undefined if it admits everybody. */
function peersOf({ from, selectors, ...others }: Tree): Tree[] | undefined {
  const peers = from ?? selectors ?? [];
  if (!Array.isArray(peers)) return [];
  if (peers.length > 0) return peers.filter(isTree).map((peer) => ({ of: peer }));
  return Object.keys(others).every((key) => key === 'ports') ? undefined : [];
}

/** Reports custom ports, because a release always uses the standard ones. */
export function ports(translation: Translation): void {
  for (const each of translation.all('port')) {
    const unusual = numbersIn(each.value).filter((port) => !USUAL_PORTS.includes(port));
    const isOfTls = each.key.startsWith('tls.') && translation.get('tls') === undefined;
    if (unusual.length === 0 || isOfTls) translation.addEntries(each, { outcome: 'default' });
    else {
      const why =
        `Redis listens on 6379 and Sentinel on 26379: change ${unusual.join(' and ')} in the ` +
        'applications';
      translation.addEntries(each, { outcome: 'not possible', why });
    }
  }
}

function numbersIn(value: unknown): number[] {
  if (isTree(value)) return Object.values(value).flatMap(numbersIn);
  return Number(value) > 0 ? [Number(value)] : [];
}
