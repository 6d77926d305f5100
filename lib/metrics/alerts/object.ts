import { type ApiObjectProps, Yaml } from 'cdk8s';
import { PrometheusRule } from '../../../imports/monitoring.coreos.com';
import { fillTemplate, k8s, selectEntries } from '../../core';
import type { Release } from '../../server';
import { knownNamespace, monitoringMetadata } from '../monitoring-object';
import type { Alert, AlertRules } from './alert';
import { AlertFormat, type AlertsProps } from './alerts-props';
import { runbookUrl } from './runbooks';

const REASON = 'the alerts would also fire for same-named releases in other namespaces';

/**
 * Builds the `<name>` PrometheusRule, or the `<name>-alerts` ConfigMap with the same rules.
 *
 * @throws if the release's namespace is unknown
 */
export function alertsObject(
  release: Release,
  props: AlertsProps,
  { groups: all, values }: AlertRules,
): ApiObjectProps {
  const path = 'metrics.alerts';
  const namespace = knownNamespace(release, path, REASON);
  const labels = {
    ...props.alertLabels,
    namespace,
    release: release.name,
  };
  const subject = `${namespace}/${release.name}`;
  const fill = (text: string) => fillTemplate(text, values);
  const rule = ({ name, severity, expression, seconds, summary, description }: Alert) => ({
    alert: name,
    expr: fill(expression),
    for: seconds === 0 ? undefined : fill(`${seconds}s`),
    labels: { severity, ...labels },
    annotations: {
      summary: `${subject}: ${fill(summary)}`,
      description: fill(description),
      runbook_url: runbookUrl(name, props.runbooks),
    },
  });
  const groups = all
    .map(({ name, alerts }) => ({
      name: `${subject} ${name}`,
      rules: selectEntries(alerts, values).map(rule),
    }))
    .filter(({ rules }) => rules.length > 0);
  if (props.format !== AlertFormat.CONFIG_MAP)
    return PrometheusRule.manifest({
      metadata: monitoringMetadata(release, path, props),
      spec: { groups },
    });
  return k8s.KubeConfigMap.manifest({
    metadata: monitoringMetadata(release, path, props, '-alerts'),
    data: {
      [`${namespace}-${release.name}.rules.yaml`]: Yaml.stringify(
        JSON.parse(JSON.stringify({ groups })),
      ),
    },
  });
}
