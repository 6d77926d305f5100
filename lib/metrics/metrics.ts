import {
  checkNames,
  defaultImage,
  durationText,
  ifEnabled,
  parseDuration,
  type Refusal,
  refuse,
} from '../core';

import type { EncryptionSettings, RedisContainerResources, Release } from '../server';

import type { AlertsProps } from './alerts';
import type { DashboardProps } from './dashboard';
import type { Exporter, ExporterSettings } from './exporter';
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

/** Exporter options that are refused, and why. */
interface OptionRule extends Omit<Refusal, 'prop' | 'got'> {
  readonly pattern: RegExp;
}

/** These require a login or a client certificate on every path, even `/health`. */
const LOGIN_OPTIONS: OptionRule = {
  pattern: /^(--?|REDIS_EXPORTER_)(basic.auth.|tls.server.ca.cert.file)/i,
  reason: 'the exporter would also reject its liveness probe, so the pods would not stay ready',
  allowed: 'options that require no password or certificate from a scraper',
  fix: 'leave it out, and restrict the scrapers with networkPolicy.allowMetricsFrom',
};

/** Kubernetes expands `$(NAME)` in arguments, which could spell any option. */
const VARIABLE_OPTIONS: OptionRule = {
  pattern: /^[^=]*\$\(/,
  reason: 'a variable in an option name could override an option that the release sets',
  allowed: 'variables in the value only',
  fix: "write it like '--check-keys=$(KEYS)'",
};

/** The reserved flags in every form: `--name`, `-name` and `--name=value`. */
const OWN_OPTIONS: OptionRule = {
  pattern: new RegExp(`^--?(${RESERVED_OPTIONS.join('|').replaceAll('.', '\\.')})(=|$)`),
  reason: 'the release sets this option itself',
  allowed: `any option except ${RESERVED_OPTIONS.map((option) => `--${option}`).join(', ')}`,
  fix: 'leave it out',
  reserved: true,
};

/** The rules for the names in `metrics.env`, and for `metrics.args`. */
export const OPTION_RULES = {
  env: [LOGIN_OPTIONS],
  args: [LOGIN_OPTIONS, VARIABLE_OPTIONS, OWN_OPTIONS],
};

/** `redis.addr` maps to REDIS_ADDR, and `config-command` to REDIS_EXPORTER_CONFIG_COMMAND. */
export const RESERVED_ENV = RESERVED_OPTIONS.map((option) =>
  `${option.startsWith('redis.') ? '' : 'REDIS_EXPORTER_'}${option}`
    .toUpperCase()
    .replaceAll(/[-.]/g, '_'),
);

/**
 * Resolves the part of the `metrics` prop that every release has.
 *
 * @param encryption whether the release has a certificate
 * @param otherExporters the exporters that run beside the Redis exporter
 * @throws if a port is taken, or a flag or environment variable is reserved
 */
export function resolveCommonMetrics(
  release: Release,
  encryption: EncryptionSettings,
  props: CommonMetricsProps,
  otherExporters: Exporter[],
  resources?: RedisContainerResources,
): MetricsSettings {
  const serviceMonitor = ifEnabled(props.serviceMonitor);
  const alerts = ifEnabled(props.alerts);
  const image = release.pulled(props.image ?? EXPORTER);
  const enabled = props.enabled ?? true;
  if (!enabled && resources !== undefined)
    refuse({
      prop: 'resources.exporter',
      reason: 'metrics are disabled, so there is no exporter',
      got: 'metrics.enabled: false',
      allowed: 'resources.exporter with metrics enabled',
      fix: 'enable metrics, or leave resources.exporter out',
    });
  if (props.tls && !encryption.enabled) {
    refuse({
      prop: 'metrics.tls',
      reason: 'the release has no certificate',
      got: true,
      allowed: 'true in a release with TLS',
      fix: 'leave it out, or turn on TLS for the release',
    });
  }
  const env = props.env ?? [];
  checkNames('metrics.env', 'variable', env, RESERVED_ENV);
  const names = env.map(({ name }) => name);
  for (const rule of OPTION_RULES.env) refuseOption('metrics.env', names, rule);
  for (const rule of OPTION_RULES.args) refuseOption('metrics.args', props.args ?? [], rule);
  const redisExporter: Exporter = {
    name: 'exporter',
    endpoint: REDIS_ENDPOINT,
    port: props.port ?? 9121,
    portProp: 'metrics.port',
    serverPort: release.redisPort,
    env,
    args: props.args,
    volumeMounts: props.volumeMounts,
  };
  const exporters = [redisExporter, ...otherExporters];
  checkPorts(release, exporters);
  return {
    enabled,
    exporters: enabled ? exporters : [],
    image,
    encrypted: encryption.enabled && (props.tls ?? true),
    authority: encryption.authority,
    readableKeys: enabled ? (props.readableKeys ?? []) : undefined,
    ports: enabled ? exporters.map(({ port }) => port) : [],
    scrapeSeconds: scrapeSeconds(serviceMonitor, alerts),
    serviceMonitor,
    alerts,
    dashboard: ifEnabled(props.dashboard),
  };
}

function checkPorts({ groups }: Release, exporters: Exporter[]): void {
  const taken = new Set(groups.flatMap(({ ports }) => Object.values(ports)));
  for (const { port, portProp } of exporters) {
    if (taken.has(port))
      refuse({
        prop: portProp,
        reason: 'another container in the pod listens on this port',
        got: port,
        allowed: `any port except ${[...taken].join(', ')}`,
        fix: 'leave it out, or use another port',
      });
    taken.add(port);
  }
}

function refuseOption(prop: string, options: string[], { pattern, ...why }: OptionRule): void {
  const index = options.findIndex((option) => pattern.test(option));
  if (index >= 0) refuse({ prop: `${prop}[${index}]`, got: options[index].split('=')[0], ...why });
}

/** The scrape interval that the alerts assume. */
function scrapeSeconds(serviceMonitor?: ServiceMonitorProps, alerts?: AlertsProps): number {
  if (alerts === undefined) return 30;
  const interval = alerts.scrapeInterval ?? scrapeInterval(serviceMonitor);
  const seconds = Math.ceil(parseDuration(interval) / 1000);
  if (seconds <= 120) return seconds;
  return refuse({
    prop: 'metrics.serviceMonitor.interval',
    reason: 'too long for alerts, because Prometheus treats a sample as stale after five minutes',
    got: durationText(interval),
    allowed: 'at most 2m with alerts',
    fix: 'use 30s',
  });
}
