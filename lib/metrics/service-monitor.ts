import type { ApiObjectProps, Duration } from 'cdk8s';
import { ServiceMonitor } from '../../imports/monitoring.coreos.com';
import { durationText, METRICS_LABEL, parseDuration, refuse } from '../core';
import type { Release } from '../server';
import type { Exporter, ExporterSettings } from './exporter';
import { type MonitoringObjectProps, monitoringMetadata } from './monitoring-object';
import type { RelabelingProps } from './relabeling';

const PROP = 'metrics.serviceMonitor';

/**
 * A ServiceMonitor that lets the Prometheus Operator scrape the exporters. Requires the
 * ServiceMonitor CRD. If the release uses TLS and the ServiceMonitor is in another namespace, copy
 * the CA certificate to a Secret in that namespace. Use the same Secret name and key as in the
 * release's TLS Secret. Alternatively, set `metrics.tls` to false.
 */
export interface ServiceMonitorProps extends MonitoringObjectProps {
  /**
   * The scrape interval.
   *
   * @default - 30s, or `scrapeTimeout` if that is longer
   */
  readonly interval?: Duration | string;

  /**
   * The scrape timeout.
   *
   * @default - 10s, or the interval if that is shorter
   * @constraint not longer than `interval`
   */
  readonly scrapeTimeout?: Duration | string;

  /**
   * Whether a metric's labels take precedence over target labels of the same name.
   *
   * @default false
   */
  readonly honorLabels?: boolean;

  /**
   * Relabeling rules applied to targets before scraping. The release's alerts rely on the
   * `namespace`, `job`, `endpoint` and `pod` labels that the Prometheus Operator sets.
   *
   * @default - none
   */
  readonly relabelings?: RelabelingProps[];

  /**
   * Relabeling rules applied to samples before ingestion, for example to drop metrics.
   *
   * @default - none
   */
  readonly metricRelabelings?: RelabelingProps[];
}

/**
 * Builds the `<name>` ServiceMonitor. It selects the release's metrics Services, whose names become
 * the `job` label.
 *
 * @throws if the timeout is longer than the interval, or the ServiceMonitor has a namespace of its
 * own but the release has none
 */
export function serviceMonitor(
  release: Release,
  props: ServiceMonitorProps,
  { usesHttps, authority, exporters }: ExporterSettings,
): ApiObjectProps {
  const interval = durationText(scrapeInterval(props));
  const scrapeTimeout = resolveScrapeTimeout(props, interval);
  const metadata = monitoringMetadata(release, PROP, props);
  const isInOtherNamespace = props.namespace !== undefined && props.namespace !== release.namespace;
  // By default, a ServiceMonitor looks for Services only in its own namespace.
  const namespaceSelector = isInOtherNamespace
    ? { matchNames: [release.namespace as string] }
    : undefined;
  // Prometheus connects to pod IPs, which are not in the certificate, so it needs a name to verify.
  const tlsConfig = { serverName: release.hostName(release.name), ca: authority };
  const httpsFields = usesHttps && authority ? { scheme: 'https', tlsConfig } : undefined;
  return ServiceMonitor.manifest({
    metadata,
    spec: {
      namespaceSelector,
      selector: { matchLabels: { [METRICS_LABEL]: release.name } },
      endpoints: exporters.map((exporter) => ({
        port: exporter.endpoint,
        interval,
        scrapeTimeout,
        ...httpsFields,
        honorLabels: props.honorLabels,
        relabelings: props.relabelings,
        metricRelabelings: metricRelabelings(exporter, props),
      })),
    },
  });
}

function resolveScrapeTimeout(props: ServiceMonitorProps, interval: string): string {
  const intervalMilliseconds = parseDuration(interval);
  const defaultTimeout = intervalMilliseconds < 10_000 ? interval : '10s';
  const scrapeTimeout = durationText(props.scrapeTimeout ?? defaultTimeout);
  if (parseDuration(scrapeTimeout) > intervalMilliseconds)
    refuse({
      prop: `${PROP}.scrapeTimeout`,
      reason: 'longer than the interval, which Prometheus does not accept',
      got: scrapeTimeout,
      allowed: `at most the interval, ${interval}`,
      fix: 'lower it, or raise the interval',
    });
  return scrapeTimeout;
}

/** The exporter's built-in rules, followed by the user's. */
function metricRelabelings(
  exporter: Exporter,
  props: ServiceMonitorProps,
): RelabelingProps[] | undefined {
  if (exporter.metricRelabelings === undefined) return props.metricRelabelings;
  return [...exporter.metricRelabelings, ...(props.metricRelabelings ?? [])];
}

/** The scrape interval. It defaults to 30s, or to the timeout if that is longer. */
export function scrapeInterval(props: ServiceMonitorProps = {}): Duration | string {
  const { interval, scrapeTimeout } = props;
  if (interval !== undefined) return interval;
  if (scrapeTimeout !== undefined && parseDuration(scrapeTimeout) > 30_000) return scrapeTimeout;
  return '30s';
}
