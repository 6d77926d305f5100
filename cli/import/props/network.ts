import type { InputName } from '../charts';
import { isNotOff, isOn } from '../switch';
import type { ChartValue, Translation } from '../translation';
import { isEmpty, isTree, type Tree } from '../tree';
import { text } from './copied';

const USUAL_PORTS = [6379, 26379];

/** Converts network access. If the chart has a NetworkPolicy, the release admits no other peers. */
export function network(translation: Translation, name: string): void {
  const enabled = translation.one('policy');
  const open = translation.one('openPolicy');
  const clients = [selector(translation, 'clientNamespaces'), selector(translation, 'clientPods')];
  const ingress = translation.all('ingress');
  const openMetrics = translation.one('openMetrics');
  const scrapers = [
    selector(translation, 'metricsNamespaces'),
    selector(translation, 'metricsPods'),
  ];
  if (enabled && !isNotOff(enabled.value)) {
    translation.set('networkPolicy.enabled', false, enabled);
    for (const each of [open, ...clients, ...ingress, openMetrics, ...scrapers])
      translation.addEntries(each, {
        outcome: 'without effect',
        why: 'the chart creates no NetworkPolicy',
      });
    return;
  }
  translation.addEntries(enabled, { outcome: 'default' });
  const isOpen = isOn(open?.value);
  const rules = ingress.flatMap(({ value }) => (Array.isArray(value) ? value : [])).filter(isTree);
  const anybody = [
    { podsAnywhere: {} },
    ...(isReachedFromOutside(translation) ? [{ addresses: '0.0.0.0/0' }] : []),
  ];
  const peersAt = (port: number, names: RegExp) =>
    rules.filter((rule) => opens(rule, port, names)).flatMap((rule) => peersOf(rule) ?? anybody);
  if (isOpen) {
    translation.set('networkPolicy.allowFrom', anybody, open);
    for (const each of [...clients, ...ingress])
      translation.addEntries(each, {
        outcome: 'without effect',
        why: `${open?.key} allows all pods`,
      });
  } else {
    const allowFrom = [
      ...(open ? [{ pods: { [`${name}-client`]: 'true' } }] : []),
      ...selected(clients),
      ...peersAt(serverPort(translation), /^(tcp|(tcp-)?(redis|valkey))$/),
    ];
    translation.set('networkPolicy.allowFrom', allowFrom, open, ...clients, ...ingress);
    if (allowFrom.length === 0)
      translation.addStep('The values allow no clients: list them in networkPolicy.allowFrom.');
  }
  const hasMetrics =
    translation.get('metrics.enabled') !== false || translation.get('proxy') !== undefined;
  if (hasMetrics && !(openMetrics ? isOn(openMetrics.value) : isOpen)) {
    const port = Number(translation.get('metrics.port') ?? 9121);
    const peers = [...selected(scrapers), ...peersAt(port, /metrics|exporter/)];
    translation.set('networkPolicy.allowMetricsFrom', peers, openMetrics, ...scrapers, ...ingress);
  } else
    for (const each of [openMetrics, ...scrapers])
      translation.addEntries(each, { outcome: 'default' });
}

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

/** Whether a Service is exposed outside the cluster, so that its clients are not pods. */
function isReachedFromOutside(translation: Translation): boolean {
  return ['client', 'master', 'replicas'].some((service) =>
    /LOAD_BALANCER|NODE_PORT/.test(String(translation.get(`services.${service}.type`))),
  );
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
