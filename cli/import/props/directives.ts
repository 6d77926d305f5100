// Converts the directives of redis.conf and sentinel.conf. Some have a prop of their own, some are
// set by the release, and the rest go to `redisConfig` and `sentinelConfig`.

import { SERVERS } from '../../../tables/servers';
import type { Conversion } from '../conversion';
import { isPlainlyHarmless } from '../free-text';
import type { Setting } from '../settings';
import { dropDefaultMaxLag, keepEviction, keepPersistence } from './directive-defaults';
import { type Line, parseFlags, parseLine, parseLines } from './lines';
import { toDuration, toNumber, toQuantity, toScalar, unquote } from './notation';

/** The directives that a chart passes to its servers, in the order in which they are read. */
export interface Directives {
  readonly redis: readonly Line[];
  readonly sentinel: readonly Line[];
}

export function readDirectives(conversion: Conversion): Directives {
  return {
    redis: [
      ...conversion.readAll('earlyConf', 'redisConf').flatMap(parseLines),
      ...readDirectiveKeys(conversion),
      ...conversion.readAll('memberConf').flatMap(parseLines),
      ...conversion.readAll('flags').flatMap(parseFlags),
      ...conversion.readAll('disabledCommands').flatMap(parseDisabledCommands),
    ]
      .map(withYesOrNo)
      .map(withLowercaseChoice),
    sentinel: conversion
      .readAll('sentinelConf')
      .flatMap(parseLines)
      .map(toShortSentinelLine)
      .map(withYesOrNo)
      .map(withLowercaseChoice),
  };
}

/** In a values file, the `yes` of `appendonly: yes` is a boolean. */
function withYesOrNo(line: Line): Line {
  if (line.args === 'true') return { ...line, args: 'yes' };
  return line.args === 'false' ? { ...line, args: 'no' } : line;
}

/** A server ignores the case of a choice such as `ALLKEYS-LRU`, and a release does not. */
function withLowercaseChoice(line: Line): Line {
  const isChoice = listTypes(line.name).some((type) => type.startsWith('enum '));
  return isChoice ? { ...line, args: line.args.toLowerCase() } : line;
}

/** The recorded types of a directive, such as `enum yes no`; none if no server knows it. */
function listTypes(name: string): string[] {
  return SERVERS.flatMap(({ directives = {} }) =>
    Object.hasOwn(directives, name) ? [directives[name]] : [],
  );
}

/** Reads the keys that stand for a single directive, such as `config.maxMemory`. */
function readDirectiveKeys(conversion: Conversion): Line[] {
  const lines: Line[] = [];
  for (const setting of conversion.settings) {
    const { rule, value } = setting;
    const isDirective = typeof rule === 'object' && 'directive' in rule;
    if (isDirective) lines.push(parseLine(setting, `${rule.directive} ${value}`));
  }
  return lines;
}

/** The commands are a list, or a string such as `FLUSHDB,FLUSHALL`. */
function parseDisabledCommands(setting: Setting): Line[] {
  const commands = String(setting.value).match(/[^\s,]+/g) ?? [];
  return commands.map((command) => parseLine(setting, `rename-command ${command} ""`));
}

/** Turns `sentinel parallel-syncs mymaster 1` into `parallel-syncs 1`, as redis-ha writes it. */
function toShortSentinelLine(line: Line): Line {
  if (line.name !== 'sentinel') return line;
  const [name, _masterName, ...args] = line.args.split(/\s+/);
  return { ...line, part: name, name, args: args.join(' ') };
}

/**
 * Matches the directives for Sentinel's own process, such as `loglevel` and `tcp-keepalive`. All
 * others apply to a monitored master, and their key in `sentinelConfig` has a prefix, as in
 * `sentinel parallel-syncs`.
 */
const SENTINEL_PROCESS_DIRECTIVE =
  /^(log|syslog|tls-|tcp-|port|bind|dir|daemon|pid|protected|acl|user|include|maxclients|timeout)/;

/** The directives that auth.ts and directive-defaults.ts convert. */
const CONVERTED_ELSEWHERE = ['requirepass', 'user', 'appendonly', 'save'];

/** The directives that have a prop of their own, and how to write their value. */
const DEDICATED_PROPS = new Map<string, { prop: string; convert: (args: string) => unknown }>([
  ['maxmemory', { prop: 'maxmemory', convert: toQuantity }],
  ['maxmemory-policy', { prop: 'maxmemoryPolicy', convert: String }],
  ['min-replicas-to-write', { prop: 'failover.minReplicasToWrite', convert: toNumber }],
  ['min-replicas-max-lag', { prop: 'failover.minReplicasMaxLag', convert: (lag) => `${lag}s` }],
  ['down-after-milliseconds', { prop: 'failover.downAfter', convert: toDuration }],
  ['failover-timeout', { prop: 'failover.timeout', convert: toDuration }],
  ['cluster-node-timeout', { prop: 'failover.nodeTimeout', convert: toDuration }],
  ['cluster-require-full-coverage', { prop: 'requireFullCoverage', convert: toScalar }],
]);

/**
 * The lines that can be left out because the release sets them itself, such as `dir /data` and
 * `port 6379`. Other directives that a release reserves are copied, so that synth refuses them:
 * silently leaving out `bind 127.0.0.1` or `aclfile` would widen access or break clients.
 */
const LINES_SET_BY_RELEASE = [
  /^(dir|dbfilename|appendfilename|appenddirname|daemonize|supervised|pidfile|logfile) /,
  /^(shutdown-timeout|shutdown-on-sig(term|int)|(announce|resolve)-hostnames) /,
  /^(repl-diskless-load|repl-rdb-channel|dual-channel-replication-enabled) /,
  /^(replica-read-only|replica-announced|deny-scripts-reconfig) yes$/,
  /^(protected-mode|cluster-enabled) no$/,
  /^replica-priority [1-9]/,
  /^port 2?6379$/,
  /^bind (0\.0\.0\.0|\*)( |$)/,
];

/** The first argument without its quotes, and the rest: `"FLUSHDB" ""`, `pubsub 32mb 8mb 60`. */
const FIRST_ARGUMENT_AND_REST = /^["']?(\S+?)["']?\s+(.*)$/;

/** Converts directives, except passwords and users. If one is repeated, the last line wins. */
export function convertDirectives(conversion: Conversion, { redis, sentinel }: Directives): void {
  for (const line of sentinel) {
    // auth.ts converts the password.
    if (line.name === 'requirepass') continue;
    const key = SENTINEL_PROCESS_DIRECTIVE.test(line.name) ? line.name : `sentinel ${line.name}`;
    convertLine(conversion, line, 'sentinelConfig', key);
  }
  for (const line of redis) {
    if (CONVERTED_ELSEWHERE.includes(line.name)) continue;
    if (line.name === 'loadmodule') convertModule(conversion, line);
    else convertLine(conversion, line, 'redisConfig', line.name);
  }
  keepPersistence(conversion, redis);
  keepEviction(conversion, redis);
  dropDefaultMaxLag(conversion, redis);
}

/**
 * Converts a directive to its dedicated prop if it has one, and otherwise to an entry of a map.
 *
 * @param configProp the map: `redisConfig` or `sentinelConfig`
 * @param key the directive's key in that map
 */
function convertLine(conversion: Conversion, line: Line, configProp: string, key: string): void {
  const dedicated = DEDICATED_PROPS.get(line.name);
  if (conversion.containsPassword(line.part, line.args)) {
    conversion.reportPassword(line, line.part);
  } else if (isSetByRelease(line)) {
    conversion.reportAdjusted(line, 'left out, because the release sets this directive itself');
  } else if (dedicated) {
    conversion.set(dedicated.prop, dedicated.convert(unquote(line.args)), line);
  } else if (!isValidKey(key) || hasShellExpansion(line)) {
    conversion.reportDangerous(
      line,
      'import cannot read this directive: write it without variables',
    );
  } else if (hasSecretCommandName(line)) {
    conversion.reportDangerous(
      line,
      'a release cannot rename a command, so this is not copied: restrict it with auth.acl',
    );
  } else if (mayBeMisspelledPassword(line)) {
    conversion.reportDangerous(
      line,
      'import does not know this directive, and its value may be a password, so it is not copied',
    );
  } else {
    const entry = toConfigEntry(key, line.args);
    conversion.set([configProp, entry.key], entry.value, line);
  }
}

/** `rename-command CONFIG hunter2`, whereas `rename-command CONFIG ""` disables the command. */
function hasSecretCommandName({ name, args }: Line): boolean {
  return name === 'rename-command' && /\s["']?[^\s"']/.test(args);
}

/** The directives that no server lists, because `CONFIG GET` does not show them. */
const UNLISTED_DIRECTIVE = /^(rename-command|include|(notification|client-reconfig)-script)$/;

/** Such as `requirepas hunter2`. Synth refuses other unknown directives, and suggests a spelling. */
function mayBeMisspelledPassword({ name, args }: Line): boolean {
  const isKnown = listTypes(name).length > 0 || UNLISTED_DIRECTIVE.test(name);
  return !isKnown && !isPlainlyHarmless(unquote(args));
}

function isSetByRelease({ name, args }: Line): boolean {
  return LINES_SET_BY_RELEASE.some((pattern) => pattern.test(`${name} ${unquote(args)}`));
}

/** A key such as `constructor` would shadow a property of every JavaScript object. */
function isValidKey(key: string): boolean {
  return /^[a-z]/.test(key) && !(key in Object.prototype);
}

function hasShellExpansion(line: Line): boolean {
  if (hasOnlyFlags(line)) return false;
  return line.args.includes('$') || line.args.includes('`');
}

/**
 * Whether some server takes each character as a flag. In `notify-keyspace-events K$x`, the `$`
 * selects string commands. Synth then checks the flags against the release's own engine.
 */
function hasOnlyFlags({ name, args }: Line): boolean {
  return listTypes(name).some((recorded) => {
    // A recorded type looks like `flags $AEKdeghlmnstxz`.
    const [type, flags] = recorded.split(' ');
    return type === 'flags' && [...unquote(args)].every((flag) => flags.includes(flag));
  });
}

/**
 * The key and the value for a directive. Two directives can be repeated, so their first argument
 * becomes part of the key: `rename-command FLUSHDB`, `client-output-buffer-limit pubsub`.
 */
function toConfigEntry(key: string, args: string): { key: string; value: unknown } {
  const match = FIRST_ARGUMENT_AND_REST.exec(args);
  if (match !== null) {
    const [, first, rest] = match;
    if (key === 'rename-command') return { key: `${key} ${first.toUpperCase()}`, value: rest };
    if (key === 'client-output-buffer-limit') return { key: `${key} ${first}`, value: rest };
  }
  return { key, value: toScalar(args) };
}

/** The official image's modules, by filename. */
const MODULES = new Map([
  ['rejson', 'JSON'],
  ['redisearch', 'SEARCH'],
  ['redisbloom', 'BLOOM'],
  ['redistimeseries', 'TIME_SERIES'],
]);

/** A module that is loaded without arguments: `rejson` in `/opt/modules/rejson.so`. */
const MODULE_FILENAME = /(\w+)\.so["']?$/;

function convertModule(conversion: Conversion, line: Line): void {
  const [, filename = ''] = MODULE_FILENAME.exec(line.args) ?? [];
  const module = MODULES.get(filename);
  if (module !== undefined) conversion.append('modules', [module], line);
  else
    conversion.reportDangerous(
      line,
      'the release does not load this module as given: see modules and engine.fromImage',
    );
}
