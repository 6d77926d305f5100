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
   * @limit alertLabels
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

  /**
   * Changes to single alerts, by their names in docs/runbooks/alerts.md.
   *
   * @default - none
   * @constraint alerts that the release has; any alert can be turned off
   */
  readonly overrides?: { [alert: string]: AlertOverrideProps };
}

/** The changes to one alert. */
export interface AlertOverrideProps {
  /**
   * Whether the release has the alert.
   *
   * @default true
   */
  readonly enabled?: boolean;

  /**
   * The value of the `severity` label, such as `critical` or `info`.
   *
   * @default - the alert's own: `critical` or `warning`
   * @limit { pattern: '^[\w.-]{1,63}$', literal: true, reason: not a usable severity,
   *   allowed: '1 to 63 letters, digits, dots, dashes and underscores',
   *   fix: "write it like 'critical'" }
   */
  readonly severity?: string;

  /**
   * How long the alert's condition must hold before it fires.
   *
   * @default - the alert's own, derived from the release's settings
   * @limit { maximum: 168h, reason: the alert would practically never fire,
   *   fix: turn the alert off instead }
   */
  readonly duration?: Duration | string;

  /**
   * The percentage or count at which the alert fires. docs/how-to/monitor.md lists the alerts that
   * have one.
   *
   * @default - the alert's own
   * @limit { minimum: 1 }, { maximum: 100000 }
   * @constraint below 100 for a percentage
   */
  readonly threshold?: number;

  /**
   * Labels added to this alert. They override those in `alertLabels`.
   *
   * @default - none
   * @limit alertLabels
   */
  readonly labels?: { [key: string]: string };
}
