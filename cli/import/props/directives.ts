import type { Directive } from '../charts/rule';
import type { ChartValue, EntryDetails, PropPath, Translation } from '../translation';
import { flagsOf, joinedSaves, type Line, linesOf } from './lines';

/** Directives with a prop of their own. */
const PROPS: { readonly [directive: string]: string } = {
  'maxmemory-policy': 'maxmemoryPolicy',
  'min-replicas-to-write': 'failover.minReplicasToWrite',
  'min-replicas-max-lag': 'failover.minReplicasMaxLag',
  'down-after-milliseconds': 'failover.downAfter',
  'failover-timeout': 'failover.timeout',
};

/** The units of props that are durations. */
const UNITS: { readonly [directive: string]: string } = {
  'min-replicas-max-lag': 's',
  'down-after-milliseconds': 'ms',
  'failover-timeout': 'ms',
};

/** The settings of the process of Sentinel. Its other directives are about the master. */
const OF_PROCESS =
  /^(loglevel|log-|syslog|port$|bind|dir$|daemonize|pidfile|logfile|protected-mode|tls-|aclfile|user$|requirepass|include$|maxclients|timeout$|tcp-)/;

/** The directives of redis.conf and sentinel.conf. A later one counts, as in the files. */
export function directives(translation: Translation): void {
  // The defaults of the chart first.
  const common = translation.all('redisConf').reverse().flatMap(linesOf);
  const redis = [
    ...serverDefaults(common),
    ...common,
    ...argumentsOf(translation),
    ...translation.all('memberConf').flatMap(linesOf),
    ...translation.all('flags').flatMap(flagsOf),
    ...translation.all('disabledCommands').flatMap(disabled),
  ];
  for (const line of joinedSaves(redis))
    if (!hasNoEffect(line, redis)) redisDirective(translation, line);
  for (const line of translation.all('sentinelConf').flatMap(linesOf))
    sentinelDirective(translation, line);
}

/**
 * A text of the user's own replaces that of the chart: directives missing from it get the server's defaults, not the
 * chart's.
 */
function serverDefaults(common: readonly Line[]): Line[] {
  const [first] = common;
  const appends = common.find(({ name }) => name === 'appendonly')?.args;
  if (first === undefined || first.chartValue.isChartDefault || appends === 'yes') return [];
  const missingLines = [
    ...(appends === undefined ? ['appendonly no'] : []),
    ...(common.some(({ name }) => name === 'save') ? [] : ['save 3600 1 300 100 60 10000']),
  ];
  return linesOf({ ...first.chartValue, value: missingLines.join('\n'), isChartDefault: true });
}

/** Whether a line has no effect: without a limit, the chart's default maxmemory-policy has none. */
function hasNoEffect(line: Line, lines: readonly Line[]): boolean {
  return (
    line.chartValue.isChartDefault &&
    line.name === 'maxmemory-policy' &&
    !lines.some(({ name, args }) => name === 'maxmemory' && !/^["']?0\D*$/.test(args))
  );
}

function argumentsOf(translation: Translation): Line[] {
  const chartValues = translation.nonEmpty(
    translation.chartValues.filter(({ rule }) => typeof rule === 'object' && 'directive' in rule),
  );
  return chartValues.map((each) => ({
    chartValue: each,
    name: (each.rule as Directive).directive,
    args: String(each.value),
  }));
}

function disabled(chartValue: ChartValue): Line[] {
  const commands = Array.isArray(chartValue.value) ? chartValue.value : [];
  return commands.map((command) => ({
    chartValue,
    part: String(command),
    name: 'rename-command',
    args: `${command} ""`,
  }));
}

function redisDirective(translation: Translation, line: Line): void {
  const { chartValue, name, args } = line;
  if (/[`$]|{{/.test(args)) {
    const why =
      'the value is computed by a shell or a template: write the result into the release file';
    translation.addEntries(chartValue, { part: line.part, outcome: 'not possible', why });
  } else if (name === 'loadmodule') loadModule(translation, line);
  else if (name === 'maxmemory') maxmemory(translation, line);
  else if (PROPS[name])
    put(translation, line, PROPS[name], `${args.replaceAll(/["']/g, '')}${UNITS[name] ?? ''}`);
  else directive(translation, line, 'redisConfig');
}

/** The modules of the official image, by the names of their files. */
const MODULES: { readonly [file: string]: string } = {
  rejson: 'JSON',
  redisearch: 'SEARCH',
  redisbloom: 'BLOOM',
  redistimeseries: 'TIME_SERIES',
};

function loadModule(translation: Translation, { chartValue, part, args }: Line): void {
  const module = MODULES[/(\w+)\.so/.exec(args)?.[1] ?? ''];
  const { redis = '8.6', ...others } = (translation.get('engine') ?? {}) as { redis?: unknown };
  if (module && Object.keys(others).length === 0 && Number.parseInt(String(redis), 10) >= 8) {
    translation.set('modules', [
      ...new Set([...((translation.get('modules') as string[] | undefined) ?? []), module]),
    ]);
    translation.addEntries(chartValue, { part, outcome: 'taken over', prop: 'modules' });
    return;
  }
  const why =
    'the official image has no such module, and without it the server cannot read its data types: set engine.fromImage to an image with it';
  translation.addEntries(chartValue, { part, outcome: 'dangerous', why });
}

function maxmemory(translation: Translation, line: Line): void {
  const size = quantity(line.args);
  if (size !== undefined) {
    put(translation, line, 'maxmemory', size);
    return;
  }
  const why =
    'without a limit, the kernel would kill the server: the release derives one from the memory limit';
  translation.addEntries(line.chartValue, {
    part: line.part,
    outcome: 'changed',
    prop: 'maxmemory',
    why,
  });
}

/**
 * A size of redis.conf as Kubernetes writes it: `400mb`, also in quotes, is `400Mi`, and `400m` is `400M`. Undefined
 * for 0, which means no limit. What is no size stays as it is: the library refuses it, with the reason.
 */
function quantity(size: string): string | undefined {
  const [, digits, unit = ''] = /^["']?(\d+)([a-z]*)["']?$/i.exec(size) ?? [];
  if (digits === undefined) return size;
  const suffix = { kb: 'Ki', mb: 'Mi', gb: 'Gi', k: 'k', m: 'M', g: 'G' }[unit.toLowerCase()] ?? '';
  if (Number(digits) === 0) return undefined;
  if (suffix !== '') return `${digits}${suffix}`;
  return Number(digits) % 1e6 === 0
    ? `${Number(digits) / 1e6}M`
    : `${Math.floor(Number(digits) / 2 ** 20)}Mi`;
}

/** `sentinel down-after-milliseconds mymaster 5000`, or the same without the first word and the name of the master. */
function sentinelDirective(translation: Translation, line: Line): void {
  const [first, , ...others] = line.args.split(/\s+/);
  const normalized =
    line.name === 'sentinel' && first
      ? { ...line, part: first, name: first, args: others.join(' ') }
      : line;
  const { name, args } = normalized;
  if (PROPS[name]) put(translation, normalized, PROPS[name], `${args}${UNITS[name] ?? ''}`);
  else
    directive(
      translation,
      { ...normalized, name: OF_PROCESS.test(name) ? name : `sentinel ${name}` },
      'sentinelConfig',
    );
}

/** A directive of its own name. If the library refuses it, `repair` takes it out again, with the reason. */
function directive(translation: Translation, line: Line, prop: string): void {
  const [, first, rest] = /^(\S+)\s+(.*)$/.exec(line.args) ?? [];
  const isRepeatable =
    ['rename-command', 'client-output-buffer-limit'].includes(line.name) && first !== undefined;
  put(
    translation,
    line,
    [prop, isRepeatable ? `${line.name} ${first}` : line.name],
    isRepeatable ? rest : line.args,
  );
}

function put(
  translation: Translation,
  { chartValue, part, fault }: Line,
  prop: PropPath,
  args: string,
): void {
  const value =
    { yes: true, no: false }[args] ??
    (/^\d{1,15}$/.test(args) && prop !== 'maxmemory' ? Number(args) : args);
  translation.set(prop, value);
  const details: EntryDetails =
    fault === undefined ? { outcome: 'taken over' } : { outcome: 'changed', why: fault };
  translation.addEntries(chartValue, { part, prop, ...details });
}
