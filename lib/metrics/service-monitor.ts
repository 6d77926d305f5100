import type { ApiObjectProps, Duration } from 'cdk8s';
import { ServiceMonitor } from '../../imports/monitoring.coreos.com';
import { durationText, parseDuration, SECONDS } from '../kubernetes';
import { refuse, wholeNumber } from '../refusal';
import { METRICS_LABEL, type Release } from '../release';
import type { EncryptionSettings } from '../security';
import type { MetricsSettings } from './metrics';
import { REDIS_ENDPOINT, SENTINEL_ENDPOINT } from './metrics-service';
import { type MonitoringObjectProps, monitoringMetadata } from './monitoring-object';

/** A change of labels, as in the configuration of Prometheus. */
export interface RelabelingProps {
  /** The labels whose values are joined. @default - none */
  readonly sourceLabels?: string[];

  /** The text between the joined values. @default ';' */
  readonly separator?: string;

  /** The regular expression that the joined values must match as a whole. @default '(.*)' */
  readonly regex?: string;

  /** The number by which a hash of the joined values is divided, for the action `hashmod`. @default - none */
  readonly modulus?: number;

  /** The label that gets the result. @default - none */
  readonly targetLabel?: string;

  /** The new value of the label. @default '$1' */
  readonly replacement?: string;

  /**
   * What the rule does.
   *
   * @default RelabelAction.REPLACE
   * @see https://prometheus.io/docs/prometheus/latest/configuration/configuration/#relabel_config
   */
  readonly action?: RelabelAction;
}

/** The action of a relabeling rule. */
export enum RelabelAction {
  /** Write `replacement` to the target label if the regex matches. */
  REPLACE = 'replace',
  /** Keep only the targets or samples that match. */
  KEEP = 'keep',
  /** Drop the targets or samples that match. */
  DROP = 'drop',
  /** Keep those whose source labels equal the target label. */
  KEEP_EQUAL = 'keepequal',
  /** Drop those whose source labels equal the target label. */
  DROP_EQUAL = 'dropequal',
  /** Write a hash of the source labels, modulo `modulus`, to the target label. */
  HASH_MOD = 'hashmod',
  /** Copy the labels whose names match to new names. */
  LABEL_MAP = 'labelmap',
  /** Remove the labels whose names match. */
  LABEL_DROP = 'labeldrop',
  /** Remove the labels whose names do not match. */
  LABEL_KEEP = 'labelkeep',
  /** Write the source labels in lowercase to the target label. */
  LOWERCASE = 'lowercase',
  /** Write the source labels in uppercase to the target label. */
  UPPERCASE = 'uppercase',
}

/**
 * A ServiceMonitor, by which the Prometheus Operator scrapes the exporters. The cluster needs the
 * CustomResourceDefinition ServiceMonitor. With TLS and in another namespace than the release, Prometheus reads the
 * CA certificate from a Secret of the same name there, which you copy; or set `metrics.tls` to false.
 */
export interface ServiceMonitorProps extends MonitoringObjectProps {
  /**
   * The interval between two scrapes.
   *
   * @default - 30s, or `scrapeTimeout` if that is longer
   * @constraint a whole number with ms, s, m or h
   */
  readonly interval?: Duration | string;

  /**
   * The timeout of a scrape.
   *
   * @default - 10s, or the interval if that is shorter
   * @constraint a whole number with ms, s, m or h, not longer than `interval`
   */
  readonly scrapeTimeout?: Duration | string;

  /** Whether labels of the metrics win over labels of the target with the same name. @default false */
  readonly honorLabels?: boolean;

  /**
   * Changes of the labels of the targets. The alerts of the release need the labels `namespace`, `job`, `endpoint` and `pod`
   * as the Prometheus Operator sets them.
   *
   * @default - none
   */
  readonly relabelings?: RelabelingProps[];

  /** Changes of the metrics after a scrape, for example to drop some. @default - none */
  readonly metricRelabelings?: RelabelingProps[];
}

// The exporter of Sentinel also has metrics of a Redis without data, which would count as another Redis in dashboards.
const OF_SENTINEL: RelabelingProps = {
  sourceLabels: ['__name__'],
  regex: 'redis_(up|sentinel_.+|acl_access_denied_auth_total|start_time_seconds)',
  action: RelabelAction.KEEP,
};

/**
 * The ServiceMonitor `<name>`. It selects the Services `<name>-metrics` and `<name>-proxy-metrics`, whose names become
 * the `job` of the metrics.
 *
 * @throws if a duration is invalid, the timeout is longer than the interval, a label is invalid or the release sets it,
 * or the namespace of the release is unknown and needed
 */
export function serviceMonitor(
  release: Release,
  props: ServiceMonitorProps,
  serverName: string,
  { encrypted, sentinelPort }: MetricsSettings,
  { authority }: EncryptionSettings,
): ApiObjectProps {
  const interval = durationText(scrapeInterval(props));
  const path = 'metrics.serviceMonitor';
  const milliseconds = parseDuration(`${path}.interval`, interval, SECONDS);
  const scrapeTimeout = durationText(
    props.scrapeTimeout ?? (milliseconds < 10_000 ? interval : '10s'),
  );
  if (parseDuration(`${path}.scrapeTimeout`, scrapeTimeout, SECONDS) > milliseconds) {
    refuse({
      prop: `${path}.scrapeTimeout`,
      reason: 'longer than the interval, which Prometheus does not accept',
      got: scrapeTimeout,
      allowed: `at most the interval, ${interval}`,
      fix: 'lower it, or raise the interval',
    });
  }
  for (const list of ['relabelings', 'metricRelabelings'] as const) {
    for (const [index, { modulus = 1 }] of (props[list] ?? []).entries())
      wholeNumber(`${path}.${list}[${index}].modulus`, modulus, { minimum: 1 });
  }
  const metadata = monitoringMetadata(release, path, props);
  const { honorLabels, relabelings, metricRelabelings } = props;
  const endpoint = {
    interval,
    scrapeTimeout,
    // Prometheus connects to the addresses of pods, which are not in the certificate.
    ...(encrypted && authority
      ? { scheme: 'https', tlsConfig: { serverName, ca: { secret: authority } } }
      : {}),
    honorLabels,
    relabelings,
  };
  return ServiceMonitor.manifest({
    metadata,
    spec: {
      namespaceSelector:
        'namespace' in metadata ? { matchNames: [release.namespace as string] } : undefined,
      selector: { matchLabels: { [METRICS_LABEL]: release.name } },
      endpoints: [
        { port: REDIS_ENDPOINT, ...endpoint, metricRelabelings },
        ...(sentinelPort === undefined
          ? []
          : [
              {
                port: SENTINEL_ENDPOINT,
                ...endpoint,
                metricRelabelings: [OF_SENTINEL, ...(metricRelabelings ?? [])],
              },
            ]),
      ],
    },
  });
}

/** The interval between two scrapes. */
export function scrapeInterval({
  interval,
  scrapeTimeout,
}: ServiceMonitorProps = {}): Duration | string {
  const isLonger =
    scrapeTimeout !== undefined &&
    parseDuration('metrics.serviceMonitor.scrapeTimeout', scrapeTimeout, SECONDS) > 30_000;
  return interval ?? (isLonger ? scrapeTimeout : '30s');
}
