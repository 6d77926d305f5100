// The environment variables of redis_exporter that users may not set. They cannot set flags at all:
// after an invalid flag, the exporter logs its usage text, which contains the password.

import { checkNames, type k8s, type Refusal, refuse } from '../core';

/** The variables that only the release may set. */
export const RESERVED_ENV = [
  'REDIS_ADDR',
  'REDIS_PASSWORD',
  'REDIS_PASSWORD_FILE',
  'REDIS_USER',
  'REDIS_EXPORTER_CONFIG_COMMAND',
  'REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT',
  'REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS',
  'REDIS_EXPORTER_SKIP_TLS_VERIFICATION',
  'REDIS_EXPORTER_TLS_CLIENT_CERT_FILE',
  'REDIS_EXPORTER_TLS_CLIENT_KEY_FILE',
  'REDIS_EXPORTER_TLS_SERVER_CERT_FILE',
  'REDIS_EXPORTER_TLS_SERVER_KEY_FILE',
  'REDIS_EXPORTER_WEB_LISTEN_ADDRESS',
];

/** A pattern for the names of variables that are refused, and the message that says why. */
interface OptionRule extends Omit<Refusal, 'prop' | 'got'> {
  readonly pattern: RegExp;
  /** The values that are accepted nevertheless, in lowercase. The exporter ignores their case. */
  readonly safeValues: string[];
}

export const OPTION_RULES: OptionRule[] = [
  {
    // These require a login or a client certificate on every path, even `/health`.
    pattern: /^REDIS_EXPORTER_(BASIC_AUTH_|TLS_SERVER_CA_CERT_FILE)/i,
    safeValues: [],
    reason: 'the exporter would also reject its liveness probe, so the pods would not stay ready',
    allowed: 'options that require no password or certificate from a scraper',
    fix: 'leave it out, and restrict the scrapers with networkPolicy.allowMetricsFrom',
  },
  {
    pattern: /^REDIS_EXPORTER_(DEBUG|LOG_LEVEL)/i,
    // Only literals are safe: `$(LEVEL)` and `valueFrom` could turn out to be debug.
    safeValues: ['info', 'warn', 'warning', 'error'],
    reason: "this could enable the exporter's debug log, which contains the password",
    allowed: 'REDIS_EXPORTER_LOG_LEVEL with the literal value info, warn or error',
    fix: 'leave it out, or set REDIS_EXPORTER_LOG_LEVEL to info, warn or error',
  },
];

/**
 * Checks `metrics.env`.
 *
 * @throws if a variable is set twice, or is not allowed
 */
export function checkExporterOptions(env: k8s.EnvVar[] = []): void {
  checkNames('metrics.env', 'variable', env, RESERVED_ENV);
  for (const [index, { name, value = '' }] of env.entries()) {
    for (const { pattern, safeValues, ...message } of OPTION_RULES) {
      const isRefused = pattern.test(name) && !safeValues.includes(value.toLowerCase());
      // The message shows only the name, because the value may be a password.
      if (isRefused) refuse({ prop: `metrics.env[${index}]`, got: name, ...message });
    }
  }
}
