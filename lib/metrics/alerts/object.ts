import { type ApiObjectProps, Yaml } from 'cdk8s';
import { PrometheusRule } from '../../../imports/monitoring.coreos.com';
import { fillTemplate, k8s, type StringMap, selectEntries, type TemplateValues } from '../../core';
import type { Release } from '../../server';
import { monitoringMetadata, requireNamespace } from '../monitoring-object';
import type { Alert, AlertGroup, AlertRules } from './alert';
import { AlertFormat, type AlertsProps } from './alerts-props';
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
  const ownLabels = Object.entries(props.alertLabels ?? {}).map(([key, value]) => [
    key,
    escapeTemplate(value),
  ]);
  const settings: RuleSettings = {
    qualifiedName: `${namespace}/${release.name}`,
    labels: { ...Object.fromEntries(ownLabels), namespace, release: release.name },
    values: alertRules.values,
    runbooks: props.runbooks,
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
  const applicableAlerts = selectEntries(alerts, settings.values);
  return {
    name: `${settings.qualifiedName} ${name}`,
    rules: applicableAlerts.map((alert) => buildRule(alert, settings)),
  };
}

function buildRule(alert: Alert, { qualifiedName, labels, values, runbooks }: RuleSettings): Rule {
  const fill = (text: string) => fillTemplate(text, values);
  return {
    alert: alert.name,
    expr: fill(alert.expression),
    for: alert.seconds === 0 ? undefined : fill(`${alert.seconds}s`),
    labels: { severity: alert.severity, ...labels },
    annotations: {
      summary: `${qualifiedName}: ${fill(alert.summary)}`,
      description: fill(alert.description),
      runbook_url: escapeTemplate(runbookUrl(alert.name, runbooks)),
    },
  };
}

/**
 * Keeps the user's text as it is. Prometheus 3.5 expands labels and annotations as Go templates:
 * "Templating" in docs/configuration/alerting_rules.md.
 */
function escapeTemplate(text: string): string {
  return text.replaceAll('{{', '{{ "{{" }}');
}
