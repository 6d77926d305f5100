import {
  checkNames,
  defaultImage,
  durationText,
  ifEnabled,
  imageReference,
  type k8s,
  parseDuration,
  refuse,
  SECONDS,
  wholeNumber,
} from '../core';
import type { RedisContainerResources, Release } from '../server';
import { checkPatterns, type EncryptionSettings } from '../server';
import type { AlertsProps } from './alerts';
import type { DashboardProps } from './dashboard';
import type { MetricsProps } from './metrics-props';
import { type ServiceMonitorProps, scrapeInterval } from './service-monitor';

/** The resolved `metrics` prop. */
export interface MetricsSettings {
  readonly enabled: boolean;
  readonly port: number;
  /** The Sentinel exporter's port; undefined without that exporter. */
  readonly sentinelPort?: number;
  readonly image: string;
  /** Whether exporters and proxies serve metrics over HTTPS. */
  readonly encrypted: boolean;
  readonly env: k8s.EnvVar[];
  readonly args: string[];
  readonly volumeMounts: k8s.VolumeMount[];
  /** The keys that the exporter may read; undefined if there is no exporter. */
  readonly readableKeys?: string[];
  /** The exporters' ports; empty if metrics are disabled. */
  readonly ports: number[];
  readonly scrapeSeconds: number;
  readonly serviceMonitor?: ServiceMonitorProps;
  readonly alerts?: AlertsProps;
  readonly dashboard?: DashboardProps;
}

const EXPORTER = defaultImage('exporter');

/** Reserved exporter flags. Each has a matching environment variable. */
const RESERVED_OPTIONS = [
  'config-command',
  'disable-scrape-endpoint',
  'redis.addr',
  'redis.password',
  'redis.password-file',
  'redis.user',
  'skip-tls-verification',
  'tls-client-cert-file',
  'tls-client-key-file',
  'tls-server-cert-file',
  'tls-server-key-file',
  'web.listen-address',
];

/** Exporter flags that require a login or a client certificate on every path, even `/health`. */
const LOGIN_OPTION = /^(--?|REDIS_EXPORTER_)(basic.auth.|tls.server.ca.cert.file)/i;

/** `redis.addr` maps to REDIS_ADDR, and `config-command` to REDIS_EXPORTER_CONFIG_COMMAND. */
const RESERVED_ENV = RESERVED_OPTIONS.map((option) =>
  `${option.startsWith('redis.') ? '' : 'REDIS_EXPORTER_'}${option}`
    .toUpperCase()
    .replaceAll(/[-.]/g, '_'),
);

/**
 * Resolves the `metrics` prop.
 *
 * @param encryption whether the release has a certificate
 * @throws if a port is taken or out of range, the image is invalid, or a flag or environment
 * variable is reserved
 */
export function resolveMetrics(
  release: Release,
  encryption: EncryptionSettings,
  props: MetricsProps = {},
  resources?: RedisContainerResources,
): MetricsSettings {
  const [serviceMonitor, alerts, dashboard] = [
    ifEnabled(props.serviceMonitor),
    ifEnabled(props.alerts),
    ifEnabled(props.dashboard),
  ];
  const port = exporterPort(release, 'metrics.port', props.port ?? 9121, []);
  const hasSentinel = props.sentinel ?? (alerts ?? dashboard) !== undefined;
  const sentinelPort = hasSentinel
    ? exporterPort(release, 'metrics.sentinelPort', props.sentinelPort ?? 9122, [port])
    : undefined;
  const image = release.pulled(exporterImage(props.image ?? EXPORTER));
  const enabled = props.enabled ?? true;
  if (!enabled && resources !== undefined)
    refuse({
      prop: 'resources.exporter',
      reason: 'metrics are disabled, so there is no exporter',
      got: 'metrics.enabled: false',
      allowed: 'resources.exporter with metrics enabled',
      fix: 'enable metrics, or leave resources.exporter out',
    });
  if ((alerts ?? dashboard) !== undefined && !hasSentinel)
    refuse({
      prop: 'metrics.sentinel',
      reason: 'alerts and the dashboard need Sentinel metrics',
      got: false,
      allowed: 'true with alerts or dashboard',
      fix: 'leave it out',
    });
  if (props.sentinelPort !== undefined && !hasSentinel)
    refuse({
      prop: 'metrics.sentinelPort',
      reason: 'there is no Sentinel exporter',
      got: props.sentinelPort,
      allowed: 'a port with metrics.sentinel: true, alerts or dashboard',
      fix: 'set metrics.sentinel: true, or leave the port out',
    });
  if (props.tls && !encryption.enabled) {
    refuse({
      prop: 'metrics.tls',
      reason: 'the release has no certificate',
      got: true,
      allowed: 'true in a release with TLS',
      fix: "leave it out, or set the release's tls prop",
    });
  }
  const env = props.env ?? [];
  const volumeMounts = props.volumeMounts ?? [];
  checkNames('metrics.env', 'variable', env, RESERVED_ENV);
  checkNoLogin(
    'metrics.env',
    env.map(({ name }) => name),
  );
  checkNoLogin('metrics.args', props.args ?? []);
  return {
    enabled,
    port,
    sentinelPort,
    image,
    encrypted: encryption.enabled && (props.tls ?? true),
    env,
    args: checkOptions(props.args ?? []),
    volumeMounts,
    readableKeys: enabled
      ? checkPatterns('metrics.readableKeys', props.readableKeys ?? [])
      : undefined,
    ports: enabled ? [port, ...(sentinelPort === undefined ? [] : [sentinelPort])] : [],
    scrapeSeconds: scrapeSeconds(serviceMonitor, alerts),
    serviceMonitor,
    alerts,
    dashboard,
  };
}

/** Before 1.83, the `/scrape` endpoint cannot be disabled. */
function exporterImage(image: string): string {
  imageReference('metrics.image', image, EXPORTER);
  const [, major, minor] = /:v?(\d+)\.(\d+)[^/]*$/.exec(image.split('@')[0]) ?? [];
  if (Number(major) > 1 || (Number(major) === 1 && Number(minor) >= 83)) return image;
  return refuse({
    prop: 'metrics.image',
    reason:
      `${major === undefined ? 'no version in the tag, and an exporter' : 'an exporter'} ` +
      'before 1.83 exposes key values and its password to anyone who can reach the metrics port',
    got: image,
    allowed: 'redis_exporter 1.83 or newer, with the version as the tag and optionally a digest',
    fix: `leave it out, or write it like '${EXPORTER}'`,
  });
}

function exporterPort(release: Release, prop: string, given: number, others: number[]): number {
  const port = wholeNumber(prop, given, {
    minimum: 1024,
    maximum: 65535,
    below: 'an unprivileged process cannot listen on a port below 1024',
    above: 'not a valid port',
  });
  const taken = [...release.ports, ...others];
  if (!taken.includes(port)) return port;
  return refuse({
    prop,
    reason: 'another container in the pod listens on this port',
    got: port,
    allowed: `any port except ${taken.join(', ')}`,
    fix: 'leave it out, or use another port',
  });
}

function checkNoLogin(prop: string, options: string[]): void {
  const wrong = options.findIndex((option) => LOGIN_OPTION.test(option));
  if (wrong < 0) return;
  refuse({
    prop: `${prop}[${wrong}]`,
    reason: 'the exporter would also reject its liveness probe, so the pods would not stay ready',
    got: options[wrong].replace(/=.*/s, ''),
    allowed: 'options that require no password or certificate from a scraper',
    fix: 'leave it out, and restrict the scrapers with networkPolicy.allowMetricsFrom',
  });
}

/** Rejects reserved flags in every form: `--name`, `-name` and `--name=value`. */
function checkOptions(options: string[]): string[] {
  // Kubernetes expands `$(NAME)` in arguments, which could spell any option.
  const hidden = options.findIndex((option) => /^[^=]*\$\(/.test(option));
  if (hidden >= 0) {
    refuse({
      prop: `metrics.args[${hidden}]`,
      reason: 'a variable in an option name could override an option that the release sets',
      got: options[hidden].replace(/=.*/s, ''),
      allowed: 'variables in the value only',
      fix: "write it like '--check-keys=$(KEYS)'",
    });
  }
  const wrong = options.findIndex((option) =>
    RESERVED_OPTIONS.includes(/^--?([^=]+)/.exec(option)?.[1] ?? ''),
  );
  if (wrong < 0) return options;
  return refuse({
    prop: `metrics.args[${wrong}]`,
    reason: 'the release sets this option itself',
    got: options[wrong].replace(/=.*/s, ''),
    allowed: `any option except ${RESERVED_OPTIONS.map((option) => `--${option}`).join(', ')}`,
    fix: 'leave it out',
    reserved: true,
  });
}

/** The scrape interval that the alerts assume. */
function scrapeSeconds(serviceMonitor?: ServiceMonitorProps, alerts?: AlertsProps): number {
  if (alerts === undefined) return 30;
  const [prop, interval] =
    alerts.scrapeInterval === undefined
      ? ['metrics.serviceMonitor.interval', scrapeInterval(serviceMonitor)]
      : ['metrics.alerts.scrapeInterval', alerts.scrapeInterval];
  const seconds = Math.ceil(parseDuration(prop, interval, SECONDS) / 1000);
  if (seconds <= 120) return seconds;
  return refuse({
    prop,
    reason: 'too long for alerts, because Prometheus treats a sample as stale after five minutes',
    got: durationText(interval),
    allowed: 'at most 2m with alerts',
    fix: 'use 30s',
  });
}
