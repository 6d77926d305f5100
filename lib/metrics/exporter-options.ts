// The flags and environment variables of redis_exporter that users may not set.

import { checkNames, type Refusal, refuse } from '../core';
import type { CommonMetricsProps } from './metrics-props';

/** The exporter options that only the release may set. Each is both a flag and a variable. */
const RESERVED_OPTIONS = [
  'config-command',
  'disable-scrape-endpoint',
  'exclude-commandlog-metrics',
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

/** A pattern for the exporter options that are refused, and the message that says why. */
interface OptionRule extends Omit<Refusal, 'prop' | 'got'> {
  readonly pattern: RegExp;
}

/**
 * The options that require a login or a client certificate on every path, even `/health`, such as
 * `--basic-auth-username` and `REDIS_EXPORTER_TLS_SERVER_CA_CERT_FILE`.
 */
const LOGIN_OPTIONS: OptionRule = {
  pattern: /^(--?|REDIS_EXPORTER_)(basic.auth.|tls.server.ca.cert.file)/i,
  reason: 'the exporter would also reject its liveness probe, so the pods would not stay ready',
  allowed: 'options that require no password or certificate from a scraper',
  fix: 'leave it out, and restrict the scrapers with networkPolicy.allowMetricsFrom',
};

/**
 * `--debug`, the log levels debug and trace, and any level that is not written in the flag itself,
 * as in `--log-level=$(LEVEL)` or `REDIS_EXPORTER_LOG_LEVEL`.
 */
const DEBUG_OPTIONS: OptionRule = {
  pattern: /^(--?|REDIS_EXPORTER_)(debug|log.level($|=debug|=trace|=.*\$))/i,
  reason: "the exporter's debug log contains the password",
  allowed: 'the flag --log-level=info, or a quieter level',
  fix: "leave it out, or write '--log-level=warn' in metrics.args",
};

/** A variable in a flag's name, as in `--$(NAME)=1`. Kubernetes could expand it to any option. */
const VARIABLE_IN_FLAG_NAME: OptionRule = {
  pattern: /^[^=]*\$\(/,
  reason: 'a variable in an option name could override an option that the release sets',
  allowed: 'variables in the value only',
  fix: "write it like '--check-keys=$(KEYS)'",
};

/** A pattern for the name of any reserved option: `config-command|...|redis\.addr|...`. */
const ANY_RESERVED_OPTION = RESERVED_OPTIONS.join('|').replaceAll('.', '\\.');
const RESERVED_FLAG_LIST = RESERVED_OPTIONS.map((option) => `--${option}`).join(', ');

/** The reserved flags in every form: `--name`, `-name` and `--name=value`. */
const RESERVED_FLAGS: OptionRule = {
  pattern: new RegExp(`^--?(${ANY_RESERVED_OPTION})(=|$)`),
  reason: 'the release sets this option itself',
  allowed: `any option except ${RESERVED_FLAG_LIST}`,
  fix: 'leave it out',
  reserved: true,
};

/** The rules for the names in `metrics.env`, and for `metrics.args`. */
export const OPTION_RULES = {
  env: [LOGIN_OPTIONS, DEBUG_OPTIONS],
  args: [LOGIN_OPTIONS, DEBUG_OPTIONS, VARIABLE_IN_FLAG_NAME, RESERVED_FLAGS],
};

/** The environment variables of the reserved flags. */
export const RESERVED_ENV = RESERVED_OPTIONS.map(toEnvName);

/** `redis.addr` maps to REDIS_ADDR, and `config-command` to REDIS_EXPORTER_CONFIG_COMMAND. */
function toEnvName(option: string): string {
  const name = option.toUpperCase().replaceAll(/[-.]/g, '_');
  return option.startsWith('redis.') ? name : `REDIS_EXPORTER_${name}`;
}

/**
 * Checks `metrics.env` and `metrics.args`.
 *
 * @throws if a variable is set twice, or a variable or flag is not allowed
 */
export function checkExporterOptions({ env = [], args = [] }: CommonMetricsProps): void {
  checkNames('metrics.env', 'variable', env, RESERVED_ENV);
  const envNames = env.map(({ name }) => name);
  for (const rule of OPTION_RULES.env) checkRule('metrics.env', envNames, rule);
  for (const rule of OPTION_RULES.args) checkRule('metrics.args', args, rule);
}

function checkRule(prop: string, options: string[], { pattern, ...message }: OptionRule): void {
  const index = options.findIndex((option) => pattern.test(option));
  if (index === -1) return;
  // The message shows only the option's name, because its value may be a password.
  const [name] = options[index].split('=');
  refuse({ prop: `${prop}[${index}]`, got: name, ...message });
}
