import type { Duration } from 'cdk8s';
import type { MonitoringObjectProps } from '../monitoring-object';

/** The kind of object that holds the alerting rules. */
export enum AlertFormat {
  /** A PrometheusRule for the Prometheus Operator. Requires the PrometheusRule CRD. */
  PROMETHEUS_RULE = 'PrometheusRule',
  /** A ConfigMap with a rule file, for a Prometheus that reads `rule_files`. */
  CONFIG_MAP = 'ConfigMap',
}

/**
 * Prometheus alerting rules, with thresholds derived from the release's settings. Each alert has a
 * severity (`critical` or `warning`), a summary and a runbook URL.
 */
export interface AlertsProps extends MonitoringObjectProps {
  /**
   * The kind of object that holds the alerting rules.
   *
   * @default AlertFormat.PROMETHEUS_RULE
   */
  readonly format?: AlertFormat;

  /**
   * Labels added to every alert, for Alertmanager routing. The values are text, not templates.
   *
   * @default - only `severity`, `namespace` and `release`
   * @limit { keys: true, pattern: '^[a-zA-Z_]\w*$', except: ^__,
   *   reason: not a valid Prometheus label name,
   *   allowed: 'letters, digits and underscores, not beginning with a digit or __, and not
   *     alertname, namespace, release, severity',
   *   fix: "use another name, like 'team'" },
   * { keys: true, noneOf: [alertname, namespace, release, severity],
   *   reason: the release sets this label itself }
   * @see https://prometheus.io/docs/alerting/latest/configuration/
   */
  readonly alertLabels?: { [key: string]: string };

  /**
   * The Prometheus scrape interval. Alert durations and rate windows are derived from it.
   *
   * @default - the ServiceMonitor's interval, or 30s
   * @limit { maximum: 2m,
   *   reason: 'too long for alerts, because Prometheus treats a sample as stale after five
   *     minutes',
   *   fix: use 30s }
   */
  readonly scrapeInterval?: Duration | string;

  /**
   * A URL template for your own runbooks, in which `{alert}` is replaced with the alert name:
   * `https://wiki.example.com/{alert}`.
   *
   * @default - docs/runbooks/alerts.md of this library version
   */
  readonly runbooks?: string;
}
