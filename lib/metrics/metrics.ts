import {
  defaultImage,
  durationText,
  ifEnabled,
  parseDuration,
  refuse,
  type StringMap,
} from '../core';
import type { EncryptionSettings, RedisContainerResources, Release } from '../server';
import type { AlertsProps } from './alerts';
import type { DashboardProps } from './dashboard';
import type { Exporter, ExporterSettings } from './exporter';
import { checkExporterOptions } from './exporter-options';
import type { CommonMetricsProps } from './metrics-props';
import { REDIS_ENDPOINT } from './monitoring-object';
import { type ServiceMonitorProps, scrapeInterval } from './service-monitor';

/** The resolved `metrics` prop. */
export interface MetricsSettings extends ExporterSettings {
  readonly enabled: boolean;
  /** The keys that the exporter may read; undefined if there is no exporter. */
  readonly readableKeys?: string[];
  /** The exporters' ports; empty if metrics are disabled. */
  readonly ports: number[];
  /** The scrape interval that the alerts assume. */
  readonly scrapeSeconds: number;
  readonly serviceAnnotations?: StringMap;
  readonly serviceMonitor?: ServiceMonitorProps;
  readonly alerts?: AlertsProps;
  readonly dashboard?: DashboardProps;
}

export const DEFAULT_METRICS_PORT = 9121;

const EXPORTER_IMAGE = defaultImage('exporter');
const DEFAULT_SCRAPE_SECONDS = 30;
const MAX_SCRAPE_SECONDS = 120;

/**
 * Resolves the part of the `metrics` prop that every release has.
 *
 * @param encryption the release's TLS settings
 * @param otherExporters the exporters that run beside the Redis exporter
 * @param exporterResources the prop `resources.exporter`, which is refused without metrics
 * @throws if a port is taken, or an environment variable is reserved
 */
export function resolveCommonMetrics(
  release: Release,
  encryption: EncryptionSettings,
  props: CommonMetricsProps,
  otherExporters: Exporter[],
  exporterResources?: RedisContainerResources,
): MetricsSettings {
  const serviceMonitor = ifEnabled(props.serviceMonitor);
  const alerts = ifEnabled(props.alerts);
  const image = release.mirroredImage(props.image ?? EXPORTER_IMAGE);
  const enabled = props.enabled ?? true;
  if (!enabled && exporterResources !== undefined)
    refuse({
      prop: 'resources.exporter',
      reason: 'metrics are disabled, so there is no exporter',
      got: 'metrics.enabled: false',
      allowed: 'resources.exporter with metrics enabled',
      fix: 'enable metrics, or leave resources.exporter out',
    });
  const usesHttps = resolveHttps(props, encryption);
  checkExporterOptions(props.env);
  const exporters = [redisExporter(release, props), ...otherExporters];
  checkPortsAreFree(release, exporters);
  const runningExporters = enabled ? exporters : [];
  return {
    enabled,
    exporters: runningExporters,
    image,
    usesHttps,
    authority: encryption.authority,
    readableKeys: enabled ? (props.readableKeys ?? []) : undefined,
    ports: runningExporters.map(({ port }) => port),
    scrapeSeconds: resolveScrapeSeconds(serviceMonitor, alerts),
    serviceAnnotations: props.serviceAnnotations,
    serviceMonitor,
    alerts,
    dashboard: ifEnabled(props.dashboard),
  };
}

/** Whether the metrics are served over HTTPS. */
function resolveHttps({ tls }: CommonMetricsProps, encryption: EncryptionSettings): boolean {
  if (tls && !encryption.enabled)
    refuse({
      prop: 'metrics.tls',
      reason: 'the release has no certificate',
      got: true,
      allowed: 'true in a release with TLS',
      fix: 'leave it out, or turn on TLS for the release',
    });
  return tls ?? encryption.enabled;
}

function redisExporter(release: Release, props: CommonMetricsProps): Exporter {
  return {
    name: 'exporter',
    endpoint: REDIS_ENDPOINT,
    port: props.port ?? DEFAULT_METRICS_PORT,
    portProp: 'metrics.port',
    serverPort: release.redisPort,
    env: props.env,
    volumeMounts: props.volumeMounts,
  };
}

function checkPortsAreFree({ groups }: Release, exporters: Exporter[]): void {
  const usedPorts = new Set(groups.flatMap(({ ports }) => Object.values(ports)));
  for (const { port, portProp } of exporters) {
    if (usedPorts.has(port))
      refuse({
        prop: portProp,
        reason: 'another container in the pod listens on this port',
        got: port,
        allowed: `any port except ${[...usedPorts].join(', ')}`,
        fix: 'leave it out, or use another port',
      });
    usedPorts.add(port);
  }
}

/** The scrape interval that the alerts assume. */
function resolveScrapeSeconds(serviceMonitor?: ServiceMonitorProps, alerts?: AlertsProps): number {
  if (alerts === undefined) return DEFAULT_SCRAPE_SECONDS;
  const interval = alerts.scrapeInterval ?? scrapeInterval(serviceMonitor);
  const seconds = Math.ceil(parseDuration(interval) / 1000);
  if (seconds <= MAX_SCRAPE_SECONDS) return seconds;
  return refuse({
    prop: 'metrics.serviceMonitor.interval',
    reason: 'too long for alerts, because Prometheus treats a sample as stale after five minutes',
    got: durationText(interval),
    allowed: 'at most 2m with alerts',
    fix: 'use 30s',
  });
}
