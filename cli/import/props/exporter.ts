import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isTree } from '../tree';
import { convertEnv } from './env';
import { parseFlags, parseLines } from './lines';

/** The minor version in a reference such as `oliver006/redis_exporter:v1.83.0`. */
const MINOR_VERSION = /(?:^|\/)redis_exporter:v1\.(\d+)/;

/** Before 1.83, the exporter lets any scraper read the data in the server. */
const OLDEST_SAFE_MINOR = 83;

/** The variables for the exporter's common flags. Not every name follows from its flag. */
const VARIABLES_BY_FLAG = new Map([
  ['check-keys', 'REDIS_EXPORTER_CHECK_KEYS'],
  ['check-single-keys', 'REDIS_EXPORTER_CHECK_SINGLE_KEYS'],
  ['count-keys', 'REDIS_EXPORTER_COUNT_KEYS'],
  ['include-system-metrics', 'REDIS_EXPORTER_INCL_SYSTEM_METRICS'],
  ['log-format', 'REDIS_EXPORTER_LOG_FORMAT'],
  ['log-level', 'REDIS_EXPORTER_LOG_LEVEL'],
  ['script', 'REDIS_EXPORTER_SCRIPT'],
]);

const USE_VARIABLE = 'a release passes no flags to the exporter: set the variable in metrics.env';

/** Converts the settings of the metrics exporter that need more than a copy. */
export function convertExporter(conversion: Conversion): void {
  convertImage(conversion);
  lowercaseActions(conversion, 'metrics.serviceMonitor.relabelings');
  lowercaseActions(conversion, 'metrics.serviceMonitor.metricRelabelings');
  for (const setting of conversion.readAll('exporterEnv'))
    convertEnv(conversion, setting, 'metrics.env');
  for (const setting of conversion.readAll('exporterArguments'))
    convertArguments(conversion, setting);
}

/** Keeps the chart's exporter image only if its tag shows that it is recent enough to be safe. */
function convertImage(conversion: Conversion): void {
  const parts = conversion.readAll('exporterRegistry', 'exporterRepository', 'exporterTag');
  const reference = joinReference(parts);
  const minor = MINOR_VERSION.exec(reference)?.[1];
  if (minor !== undefined && Number(minor) >= OLDEST_SAFE_MINOR) {
    conversion.set('metrics.image', reference, ...parts);
    return;
  }
  for (const setting of parts)
    conversion.reportHarmless(setting, 'the release has its own exporter: see metrics.image');
}

/** Joins those parts of `registry/repository:tag` that the values have. */
function joinReference(parts: readonly Setting[]): string {
  const texts = parts.map(({ rule, value }) =>
    rule === 'exporterTag' ? `:${value}` : `/${value}`,
  );
  // The first part needs no separator.
  return texts.join('').slice(1);
}

/** The Prometheus Operator accepts the action `Replace` or `replace`; a release needs lowercase. */
function lowercaseActions(conversion: Conversion, prop: string): void {
  const rules = conversion.get(prop);
  if (Array.isArray(rules)) conversion.set(prop, rules.map(withLowercaseAction));
}

function withLowercaseAction(rule: unknown): unknown {
  if (!isTree(rule) || typeof rule.action !== 'string') return rule;
  return { ...rule, action: rule.action.toLowerCase() };
}

/** Accepts a map from the names of flags to their values, or a list of flags. */
function convertArguments(conversion: Conversion, setting: Setting): void {
  const flags = isTree(setting.value) ? parseLines(setting) : parseFlags(setting);
  for (const flag of flags) {
    const { name, args } = flag;
    const variable = VARIABLES_BY_FLAG.get(name);
    // The exporter also accepts flags with one dash, which `parseFlags` does not split off.
    const hidesAnotherFlag = /(^|\s)-/.test(args);
    if (conversion.containsPassword(name, args)) conversion.reportPassword(setting, name);
    else if (variable === undefined || hidesAnotherFlag)
      conversion.reportDangerous(flag, USE_VARIABLE);
    else conversion.append('metrics.env', [{ name: variable, value: args || 'true' }], flag);
  }
}
