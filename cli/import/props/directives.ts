import type { Conversion } from '../conversion';
import { type Line, parseFlags, parseLine, parseLines } from './lines';
import { toDuration, toNumber } from './table';

/** The directives that a chart passes to its servers, in the order in which they read them. */
export interface Directives {
  readonly redis: readonly Line[];
  readonly sentinel: readonly Line[];
}

export function readDirectives(conversion: Conversion): Directives {
  const single = conversion.settings.flatMap((setting) =>
    typeof setting.rule === 'object' && 'directive' in setting.rule
      ? parseLine(setting, `${setting.rule.directive} ${setting.value}`)
      : [],
  );
  // The commands are a list, or a string with commas.
  const disabled = conversion.all('disabledCommands').flatMap((setting) => {
    const commands = String(setting.value).match(/[^\s,]+/g) ?? [];
    return commands.map((command) => parseLine(setting, `rename-command ${command} ""`));
  });
  return {
    redis: [
      ...conversion.all('earlyConf', 'redisConf').flatMap(parseLines),
      ...single,
      ...conversion.all('memberConf').flatMap(parseLines),
      ...conversion.all('flags').flatMap(parseFlags),
      ...disabled,
    ],
    sentinel: conversion.all('sentinelConf').flatMap(parseLines).map(normalizeSentinelLine),
  };
}

/** Turns `sentinel parallel-syncs mymaster 1` into the short form that redis-ha uses. */
function normalizeSentinelLine(line: Line): Line {
  const [name, , ...args] = line.args.split(/\s+/);
  return line.name === 'sentinel' ? { ...line, part: name, name, args: args.join(' ') } : line;
}

/** Sentinel's process-level settings. Its other directives are per master. */
const SENTINEL_PROCESS =
  /^(log|syslog|tls-|tcp-|port|bind|dir|daemon|pid|protected|acl|user|include|maxclients|timeout)/;

/** The directives that have a prop of their own, and how to write their value. */
const PROPS = new Map<string, [prop: string, convert: (args: string) => unknown]>([
  ['maxmemory', ['maxmemory', toQuantity]],
  ['maxmemory-policy', ['maxmemoryPolicy', String]],
  ['min-replicas-to-write', ['failover.minReplicasToWrite', toNumber]],
  ['min-replicas-max-lag', ['failover.minReplicasMaxLag', (seconds) => `${seconds}s`]],
  ['down-after-milliseconds', ['failover.downAfter', toDuration]],
  ['failover-timeout', ['failover.timeout', toDuration]],
  ['cluster-node-timeout', ['failover.nodeTimeout', toDuration]],
  ['cluster-require-full-coverage', ['requireFullCoverage', toScalar]],
]);

/**
 * The lines that a release replaces without harm. Synth refuses its other reserved directives,
 * because leaving out `bind 127.0.0.1` or `aclfile` would widen access or break clients.
 */
const REPLACED = [
  /^(dir|dbfilename|appendfilename|appenddirname|daemonize|supervised|pidfile|logfile) /,
  /^(shutdown-timeout|shutdown-on-sig(term|int)|(announce|resolve)-hostnames) /,
  /^(repl-diskless-load|repl-rdb-channel|dual-channel-replication-enabled) /,
  /^(replica-read-only|replica-announced|deny-scripts-reconfig) yes$/,
  /^(protected-mode|cluster-enabled) no$/,
  /^replica-priority [1-9]/,
  /^port 2?6379$/,
  /^bind (0\.0\.0\.0|\*)( |$)/,
];

/** Converts directives, except passwords and users. The last one wins, as in the files. */
export function convertDirectives(conversion: Conversion, { redis, sentinel }: Directives): void {
  for (const line of sentinel.filter(({ name }) => name !== 'requirepass')) {
    const name = SENTINEL_PROCESS.test(line.name) ? line.name : `sentinel ${line.name}`;
    convertLine(conversion, line, 'sentinelConfig', name);
  }
  for (const line of redis)
    if (line.name === 'loadmodule') convertModule(conversion, line);
    else if (!/^(requirepass|user|appendonly|save)$/.test(line.name))
      convertLine(conversion, line, 'redisConfig', line.name);
  const findLast = (name: string) => redis.filter((line) => line.name === name).pop();
  const saves = redis.filter(({ name }) => name === 'save');
  convertPersistence(conversion, findLast('appendonly'), saves);
  convertEviction(conversion, findLast('maxmemory-policy'));
  convertLag(conversion, findLast('min-replicas-max-lag'));
}

function convertLine(conversion: Conversion, line: Line, prop: string, name: string): void {
  const own = PROPS.get(line.name);
  const [, first, rest] = /^["']?(\S+?)["']?\s+(.*)$/.exec(line.args) ?? [];
  if (!conversion.mayCopy(line, line.part, line.args)) return;
  if (REPLACED.some((pattern) => pattern.test(`${line.name} ${unquote(line.args)}`)))
    conversion.omit(line, 'left out, because the release sets this directive itself');
  else if (own) conversion.set(own[0], own[1](unquote(line.args)), line);
  else if (!/^[a-z]/.test(name) || name in {} || /[$`]/.test(line.args))
    conversion.warn(line, 'import cannot read this directive: write it without variables');
  else if (first && name === 'rename-command')
    conversion.set([prop, `${name} ${first.toUpperCase()}`], rest, line);
  else if (first && name === 'client-output-buffer-limit')
    conversion.set([prop, `${name} ${first}`], rest, line);
  else conversion.set([prop, name], toScalar(line.args), line);
}

/** A release has an append-only file by default, whereas a server by itself takes snapshots. */
function convertPersistence(conversion: Conversion, append: Line | undefined, saves: Line[]): void {
  const isAppending = unquote(append?.args ?? 'no') !== 'no';
  if (append === undefined) conversion.setDefault('redisConfig.appendonly', false);
  else if (!(append.isChartDefault && isAppending))
    conversion.set('redisConfig.appendonly', toScalar(unquote(append.args)), append);
  if (isAppending && saves.every(({ isChartDefault }) => isChartDefault)) return;
  // `save` lines add up, and `save ""` clears the preceding ones.
  const points = saves.map(({ args }) => unquote(args));
  const save = points.slice(points.lastIndexOf('') + 1).join(' ') || '""';
  if (saves.length > 0) conversion.set('redisConfig.save', save, ...saves);
  else conversion.setDefault('redisConfig.save', '3600 1 300 100 60 10000');
}

/** Without maxmemory, a server ignores its eviction policy. A release always has a maxmemory. */
function convertEviction(conversion: Conversion, policy?: Line): void {
  if (conversion.get('maxmemory') !== undefined) return;
  conversion.drop('maxmemory', 'the release derives maxmemory from the memory limit');
  if (policy?.isChartDefault) conversion.drop('maxmemoryPolicy', 'the chart had no maxmemory');
  else if (policy && unquote(policy.args) !== 'noeviction')
    conversion.warn(policy, 'without maxmemory the server never evicted keys, but now it can');
}

/** The release allows a lag of one second less than downAfter, unless the chart allowed less. */
function convertLag(conversion: Conversion, lag?: Line): void {
  const prop = 'failover.minReplicasMaxLag';
  if (lag && !lag.isChartDefault) return;
  const seconds = Number(lag?.args ?? 10);
  const downAfter = String(conversion.get('failover.downAfter') ?? '4s');
  const allowed = Number.parseInt(downAfter, 10) / (downAfter.endsWith('ms') ? 1000 : 1) - 1;
  // redis-ha, the only chart with a default lag, also needs a replica by default.
  const replicas = conversion.get('failover.minReplicasToWrite') ?? (lag ? 1 : 0);
  if (replicas !== 0 && conversion.get('members') !== 1 && seconds < allowed)
    conversion.setDefault(prop, `${seconds}s`);
  else conversion.drop(prop, "the release's own limit is stricter");
}

/** The official image's modules, by filename. */
const MODULES = new Map([
  ['rejson', 'JSON'],
  ['redisearch', 'SEARCH'],
  ['redisbloom', 'BLOOM'],
  ['redistimeseries', 'TIME_SERIES'],
]);

function convertModule(conversion: Conversion, line: Line): void {
  const module = MODULES.get(/(\w+)\.so["']?$/.exec(line.args)?.[1] ?? '');
  if (module) conversion.append('modules', [module], line);
  else
    conversion.warn(
      line,
      'the release does not load this module as given: see modules and engine.fromImage',
    );
}

const UNITS = new Map(Object.entries({ kb: 'Ki', mb: 'Mi', gb: 'Gi', k: 'k', m: 'M', g: 'G' }));

/** `400mb` is `400Mi`, and `400m` is `400M`. Undefined for 0, which means no limit. */
export function toQuantity(size: string): string | undefined {
  const [, digits, unit] = /^(\d+)([a-z]*)$/i.exec(size) ?? [];
  if (digits === undefined) return size;
  if (Number(digits) === 0) return undefined;
  if (unit !== '') return `${digits}${UNITS.get(unit.toLowerCase()) ?? unit}`;
  return digits.endsWith('000000')
    ? `${digits.slice(0, -6)}M`
    : `${Math.floor(Number(digits) / 2 ** 20)}Mi`;
}

function toScalar(args: string): unknown {
  return /^(yes|no)$/.test(args) ? args === 'yes' : toNumber(args);
}

function unquote(args: string): string {
  return args.replaceAll(/["']/g, '');
}
