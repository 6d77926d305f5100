import { type ApiObjectProps, Yaml } from 'cdk8s';
import { PrometheusRule } from '../../../imports/monitoring.coreos.com';
import {
  fillTemplate,
  k8s,
  parseDuration,
  type StringMap,
  selectEntries,
  type TemplateValues,
} from '../../core';
import type { Release } from '../../server';
import { monitoringMetadata, requireNamespace } from '../monitoring-object';
import type { Alert, AlertGroup, AlertRules } from './alert';
import { AlertFormat, type AlertOverrideProps, type AlertsProps } from './alerts-props';
import { checkOverrides } from './overrides';
import { THRESHOLD } from './placeholders';
import { runbookUrl } from './runbooks';

const PROP = 'metrics.alerts';

/** A Prometheus alerting rule, with the field names of a rule file. */
interface Rule {
  readonly alert: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels: StringMap;
  readonly annotations: StringMap;
}

export interface RuleGroup {
  readonly name: string;
  readonly rules: Rule[];
}

/** What all rules of a release have in common. */
interface RuleSettings {
  /** The release's `namespace/name`. */
  readonly qualifiedName: string;
  readonly labels: StringMap;
  readonly values: TemplateValues;
  /** The user's template for runbook URLs, such as `https://wiki.example.com/{alert}`. */
  readonly runbooks?: string;
  readonly overrides: { readonly [alert: string]: AlertOverrideProps | undefined };
}

/**
 * Builds the `<name>` PrometheusRule, or the `<name>-alerts` ConfigMap with the same rules.
 *
 * @throws if the release's namespace is unknown
 */
export function alertsObject(
  release: Release,
  props: AlertsProps,
  alertRules: AlertRules,
): ApiObjectProps {
  const namespace = requireNamespace(
    release,
    PROP,
    'the alerts would also fire for same-named releases in other namespaces',
  );
  checkOverrides(props, alertRules);
  const settings: RuleSettings = {
    qualifiedName: `${namespace}/${release.name}`,
    labels: { ...escapeLabels(props.alertLabels), namespace, release: release.name },
    values: alertRules.values,
    runbooks: props.runbooks,
    overrides: props.overrides ?? {},
  };
  const allGroups = alertRules.groups.map((group) => buildGroup(group, settings));
  const groups = allGroups.filter(({ rules }) => rules.length > 0);

  if (props.format === AlertFormat.CONFIG_MAP) {
    // The round trip through JSON drops the fields that are undefined.
    const ruleFile = Yaml.stringify(JSON.parse(JSON.stringify({ groups })));
    return k8s.KubeConfigMap.manifest({
      metadata: monitoringMetadata(release, PROP, props, '-alerts'),
      data: { [`${namespace}-${release.name}.rules.yaml`]: ruleFile },
    });
  }
  return PrometheusRule.manifest({
    metadata: monitoringMetadata(release, PROP, props),
    spec: { groups },
  });
}

/** Builds a group with the rules that apply to the release. */
function buildGroup({ name, alerts }: AlertGroup, settings: RuleSettings): RuleGroup {
  const applicableAlerts = selectEntries(alerts, settings.values).filter(
    (alert) => settings.overrides[alert.name]?.enabled !== false,
  );
  return {
    name: `${settings.qualifiedName} ${name}`,
    rules: applicableAlerts.map((alert) => buildRule(alert, settings)),
  };
}

function buildRule(alert: Alert, settings: RuleSettings): Rule {
  const { qualifiedName, labels, values, runbooks } = settings;
  const {
    severity = alert.severity,
    duration,
    threshold,
    labels: ownLabels,
  } = settings.overrides[alert.name] ?? {};
  const seconds =
    duration === undefined ? alert.seconds : Math.ceil(parseDuration(duration) / 1000);
  const fill = (text: string) => fillTemplate(text, values);
  return {
    alert: alert.name,
    expr: fill(withThreshold(alert, threshold)),
    for: seconds === 0 ? undefined : fill(`${seconds}s`),
    labels: { severity, ...labels, ...escapeLabels(ownLabels) },
    annotations: {
      summary: `${qualifiedName}: ${fill(alert.summary)}`,
      description: fill(alert.description),
      runbook_url: escapeTemplate(runbookUrl(alert.name, runbooks)),
    },
  };
}

function withThreshold({ expression, threshold }: Alert, override?: number): string {
  if (threshold === undefined) return expression;
  const value = override ?? threshold.value;
  return expression.replace(THRESHOLD, String(threshold.isPercentage ? value / 100 : value));
}

function escapeLabels(labels: StringMap = {}): StringMap {
  const entries = Object.entries(labels).map(([key, value]) => [key, escapeTemplate(value)]);
  return Object.fromEntries(entries);
}

/**
 * Keeps the user's text as it is. Prometheus 3.5 expands labels and annotations as Go templates:
 * "Templating" in docs/configuration/alerting_rules.md.
 */
function escapeTemplate(text: string): string {
  return text.replaceAll('{{', '{{ "{{" }}');
}
