// The rules for the exporter, the ServiceMonitor and the PrometheusRule, which most charts share.

import { MANAGED, MEMBER_ANNOTATIONS, MEMBER_LABELS, NEEDS_PATCH, PROBES } from './common';
import {
  dangerous,
  flag,
  harmless,
  type Keys,
  list,
  number,
  resources,
  sameRule,
  stringMap,
  switches,
  text,
  underKey,
} from './rule';

/** The PrometheusRule keys. The charts have no alerts of their own: `rules` holds the user's. */
export const ALERTS = underKey('prometheusRule', {
  enabled: switches('metrics.alerts'),
  namespace: text('metrics.alerts.namespace'),
  additionalLabels: stringMap('metrics.alerts.labels'),
  interval: MANAGED,
  rules: dangerous('the release has its own alerts: keep yours in a separate PrometheusRule'),
});

/** The keys of a ServiceMonitor's endpoint. */
export const ENDPOINT: Keys = {
  honorLabels: flag('metrics.serviceMonitor.honorLabels'),
  // Before 18.19.3, Bitnami spelled the key with a double l.
  ...sameRule('relabelings relabellings', list('metrics.serviceMonitor.relabelings')),
  metricRelabelings: list('metrics.serviceMonitor.metricRelabelings'),
};

export const MONITOR_LABELS = stringMap('metrics.serviceMonitor.labels');

/** The keys of a ServiceMonitor or a PodMonitor. */
export const MONITOR: Keys = {
  enabled: switches('metrics.serviceMonitor'),
  namespace: text('metrics.serviceMonitor.namespace'),
  interval: text('metrics.serviceMonitor.interval'),
  scrapeTimeout: text('metrics.serviceMonitor.scrapeTimeout'),
  additionalLabels: MONITOR_LABELS,
  labels: harmless('the chart reads additionalLabels'),
  ...ENDPOINT,
  ...sameRule('port additionalEndpoints', harmless('the ServiceMonitor finds every exporter')),
  ...sameRule(
    'annotations namespaceSelector podTargetLabels tlsConfig sampleLimit targetLimit',
    NEEDS_PATCH,
  ),
};

/** The keys of the exporter's container. */
export const EXPORTER: Keys = {
  'image.registry': 'exporterRegistry',
  'image.repository': 'exporterRepository',
  'image.tag': 'exporterTag',
  image: MANAGED,
  ...sameRule('port containerPorts.http', number('metrics.port')),
  ...resources('resources.exporter'),
  extraVolumeMounts: list('metrics.volumeMounts'),
  command: NEEDS_PATCH,
};

/** Bitnami's `metrics` section. Most other charts use the same keys. */
export const METRICS = underKey('metrics', {
  enabled: switches('metrics'),
  ...EXPORTER,
  'service.annotations': stringMap('metrics.serviceAnnotations'),
  podLabels: MEMBER_LABELS,
  podAnnotations: MEMBER_ANNOTATIONS,
  extraEnvVars: 'exporterEnv',
  extraArgs: 'exporterArguments',
  extraVolumes: list('pod.volumes'),
  ...sameRule(
    'service resourcesPreset redisTargetHost valkeyTargetHost containerSecurityContext',
    MANAGED,
  ),
  ...PROBES,
  ...underKey('serviceMonitor', MONITOR),
  ...underKey('podMonitor', MONITOR),
  ...ALERTS,
});
