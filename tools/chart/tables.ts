// The library's tables, as the chart's templates read them.

import { inYaml, spellings } from '../../cli/release-file/notation';
import { expandShorthand } from '../../cli/release-file/shorthands';
import {
  ADOPT_TIMEOUT_SECONDS,
  ALTERNATIVES,
  ANY,
  CHART_KEYS,
  CHOICES,
  LEFT_OUT,
  SHORTHANDS,
  TYPES,
} from '../../data/chart';
import type { Limit } from '../../data/limit';
import { CLASSES, ENUMS, LIMITS } from '../../data/props';
import { SERVERS } from '../../data/servers';
import { AclAccess, Engine, RedisModule } from '../../lib';
import * as core from '../../lib/core';
import { UNITS } from '../../lib/core/checks/limits';
import { PLAIN_TYPES } from '../../lib/core/checks/plain-types';
import { readFormat, resolveLimits } from '../../lib/core/checks/resolve-limits';
import { INVALID_CHOICE } from '../../lib/core/checks/type';
import { listHints } from '../../lib/core/checks/unknown-fields';
import { runbookUrl } from '../../lib/metrics/alerts/runbooks';
import { OPTION_RULES, RESERVED_ENV } from '../../lib/metrics/exporter-options';
import { PRIVATE_RANGES } from '../../lib/network';
import * as sentinel from '../../lib/sentinel/configuration';
import { SENTINEL_RESOURCES, SENTINEL_RESOURCES_WITH_TLS } from '../../lib/sentinel/pods';
import * as proxy from '../../lib/sentinel/proxy/proxy';
import { FIXED_FILES } from '../../lib/sentinel/scripts/files';
import { SINGLE_SERVER_REFUSAL } from '../../lib/sentinel/single-server';
import { APPLICATION_CHANNELS, HELLO_CHANNEL } from '../../lib/sentinel/users';
import { POD_SPEC_FIELDS, PROBE_RULES, type Reservation } from '../../lib/server';
import { OPTIONAL_COMMANDS } from '../../lib/server/configuration/disabled-commands';
import { DEFAULT_KEEPALIVE_SECONDS } from '../../lib/server/configuration/settings';
import { validateSafety } from '../../lib/server/configuration/unsafe';
import { closestLines } from '../../lib/server/engine/capabilities';
import { MODULE_PREFIXES, moduleFiles } from '../../lib/server/engine/modules';
import { LINES, VERSIONED_DIRECTIVES, VULNERABILITIES } from '../../lib/server/engine/versions';
import { RESERVED_PATHS } from '../../lib/server/pods/mounts';
import { EXPORTER_RESOURCES } from '../../lib/server/pods/resources';
import { SHARED_SCRIPTS } from '../../lib/server/scripts/files';
import { OPTION_WORDS } from '../../lib/server/security/key-pattern-bypasses';
import {
  allowCommands,
  CONNECTION_COMMANDS,
  clientInfoCommands,
  exporterRules,
} from '../../lib/server/security/rules';

const words = (text: string) => text.split(' ');

const byName = <T>(names: string[], value: (name: string) => T) =>
  Object.fromEntries(names.map((name) => [name, value(name)]));

/**
 * Returns `formats`, which are named lists of limits, and `limits`, the names of the formats that
 * apply to each key. Limits that only one key has become a format with the name of that key.
 */
function describeLimits() {
  const limits: Record<string, string[]> = { 'RedisProps.fullnameOverride': ['releaseName'] };
  const formats: Record<string, Limit[]> = byName(['labelSelector'], readFormat);
  for (const [owner, fields] of Object.entries(TYPES)) {
    const [choice, factory] = owner.split('.');
    const struct = CLASSES[choice]?.[factory]?.props?.name ?? owner;
    for (const [field, type] of Object.entries(fields)) {
      const key = `${owner}.${field}`;
      const resolved = resolveLimits(type.name, LIMITS[key] ?? LIMITS[`${struct}.${field}`]);
      const used = byName(resolved.formats, readFormat);
      if (resolved.own.length > 0) used[key] = resolved.own;
      if (resolved.all.length > 0) limits[key] = Object.keys(used);
      Object.assign(formats, used);
    }
  }
  const translate = (limit: Limit) => ({ ...limit, fix: inYaml(limit.fix) });
  return { limits, formats: byName(Object.keys(formats), (name) => formats[name].map(translate)) };
}

/** A value of each scalar kind of Go that Helm reads. */
const KINDS = Object.entries({ string: '', bool: true, int64: 1, float64: 0.5 });

function describeScalar(type: string) {
  if (type in ENUMS) {
    const allowed = [...spellings(type).values()].join(', ');
    return {
      kinds: ['string'],
      oneOf: Object.entries(ENUMS[type]).flat(),
      allowed,
      ...INVALID_CHOICE,
    };
  }
  const { accepts, allowed, fix } = PLAIN_TYPES[type];
  const kinds = KINDS.filter(([, value]) => accepts(expandShorthand({ name: type }, value))).map(
    ([kind]) => kind,
  );
  return { kinds, allowed, reason: `must be ${allowed}`, fix: fix(undefined) };
}

/** What each scalar type of the chart accepts, and the library's hint for any other value. */
export const SCALARS = byName(
  Object.values(TYPES)
    .flatMap((fields) => Object.values(fields).map(({ name }) => name))
    .filter((type) => type in PLAIN_TYPES || type in ENUMS),
  describeScalar,
);

/** What to write in place of a key that does not exist, by its type and name. */
function describeHints() {
  const hints: Record<string, string> = {};
  for (const [type, fields] of Object.entries(TYPES))
    for (const [name, fix] of listHints(fields)) hints[`${type}.${name}`] = inYaml(fix);
  return hints;
}

/** The keys that the chart does not support, each with its alternative, if it has one. */
function describeLeftOut() {
  const alternatives: Partial<Record<string, string>> = ALTERNATIVES;
  const keys = Object.entries(LEFT_OUT).flatMap(([type, names]) =>
    names.map((name) => `${type}.${name}`),
  );
  return byName(keys, (key) => alternatives[key] ?? '');
}

export function describeTypes() {
  const chartKeys = {
    ...byName(Object.keys(CHART_KEYS), () => ANY),
    fullnameOverride: TYPES.RedisProps.name,
  };
  return {
    structs: { ...TYPES, RedisProps: { ...TYPES.RedisProps, ...chartKeys } },
    choices: CHOICES,
    shorthands: SHORTHANDS,
    leftOut: describeLeftOut(),
    hints: describeHints(),
    scalars: SCALARS,
    enums: ENUMS,
    units: UNITS,
    ...describeLimits(),
  };
}

/** Stands for the versions that are newer than all that the library knows. */
const NEWER = '99.0';

/** @param name such as `redis-8.2` */
function createEngine(name: string): Engine {
  const [family, version] = name.split('-');
  return family === 'redis' ? Engine.redis(version) : Engine.valkey(version);
}

function describeEngines() {
  const names = LINES.map(({ family, major, minor }) => `${family}-${major}.${minor}`);
  const all = [...names, `redis-${NEWER}`, `valkey-${NEWER}`];
  const probed = names.filter((name) => SERVERS.some(({ lines }) => words(lines).includes(name)));
  return byName(all, (name) => {
    const engine = createEngine(name);
    const { fixedIn, securePatch, support } = engine._line ?? { fixedIn: 0 };
    const { lines } = closestLines(engine);
    return {
      // Absent if no patch release has the fix.
      fixedIn,
      securePatch: securePatch ?? fixedIn,
      support,
      probed: probed.filter((line) => lines.includes(closestLines(createEngine(line)).lines[0])),
      lacks: Object.keys(VERSIONED_DIRECTIVES).filter(
        (directive) => !engine._supportsDirective(directive),
      ),
      hasSetInfo: clientInfoCommands(engine).length > 0,
      hasModules: lines.some(({ moduleCommands }) => moduleCommands.size > 0),
      bundlesModules: engine._hasModules,
      reads: all.filter((other) => engine._canRead(createEngine(other))),
    };
  });
}

const SIZE = '\\d+(b|[kmg]b?)?';
const WHOLE = '(0|[1-9]\\d{0,8})';
const SCORE = '(0|-?([1-9]\\d{0,2}|1\\d{3}|2000))';
const PERCENTILE = '(100|\\d\\d?(\\.\\d+)?)';

interface Syntax {
  readonly pattern: string;
  /** The same in words. */
  readonly allowed: string;
  /** Whether the directive takes several arguments. */
  readonly isList?: true;
}

/** The directives that take several arguments, or text of a special form. */
const SPECIAL: Partial<Record<string, Syntax>> = {
  save: {
    pattern: `([1-9]\\d{0,8} ${WHOLE}( |$))*`,
    allowed: "pairs of seconds and changes, like '3600 1 300 100'",
    isList: true,
  },
  'client-output-buffer-limit': {
    pattern: `(normal|replica|slave|pubsub) ${SIZE} ${SIZE} ${WHOLE}`,
    allowed: "a client class, two limits and the seconds, like 'pubsub 64mb 16mb 60'",
    isList: true,
  },
  'oom-score-adj-values': {
    pattern: `${SCORE} ${SCORE} ${SCORE}`,
    allowed: 'three numbers from -2000 to 2000',
    isList: true,
  },
  'latency-tracking-info-percentiles': {
    pattern: `(${PERCENTILE}( |$))*`,
    allowed: 'numbers from 0 to 100',
    isList: true,
  },
  'proc-title-template': {
    pattern: '"?([^{]|\\{(title|listen-addr|server-mode|port|tls-port|unixsocket|config-file)\\})+',
    allowed: "text with the server's variables",
  },
  'locale-collate': {
    pattern: '(?-i)(C|C\\.utf-?8|C\\.UTF-?8|POSIX|)',
    allowed: 'C, C.UTF-8, POSIX or ""',
  },
};

function syntaxOfKind(kind: string, values: string[]): Syntax {
  switch (kind) {
    case 'enum':
      return { pattern: values.join('|'), allowed: values.join(', ') };
    case 'flags':
      return { pattern: `(?-i)[${values[0]}]*`, allowed: `any of the characters ${values[0]}` };
    case 'integer':
      return { pattern: '0|-?[1-9]\\d*', allowed: `a whole number from ${values.join(' to ')}` };
    case 'size':
      return { pattern: SIZE, allowed: `a size from ${values.join(' to ')} bytes` };
    case 'size-or-percent':
      return { pattern: `${SIZE}|(100|[1-9]?\\d)%`, allowed: 'a size or a percentage' };
    default:
      return { pattern: '.*', allowed: 'one argument' };
  }
}

/**
 * What a directive's arguments must be.
 *
 * @param entry as in `SERVERS`, such as `enum yes no` or `integer 1 500`
 */
function describeValues(name: string, entry: string) {
  const [kind, ...values] = entry.split(' ');
  const { pattern, allowed, isList } = SPECIAL[name] ?? syntaxOfKind(kind, values);
  const hasRange = kind === 'integer' || kind === 'size';
  return { pattern: `(?i)^(${pattern})$`, allowed, range: hasRange ? values : undefined, isList };
}

/** The library's refusal or warning for a value of a directive, if it has one. */
function findObjection(name: string, value: string): object | undefined {
  try {
    const [warning] = validateSafety(Object({ prop: '', name, args: [value] }));
    // A warning starts with the prop, which is empty here, and a colon.
    return warning ? { warning: warning.replace(': ', '') } : undefined;
  } catch (error) {
    const { reason, fix } = core.findRefusal(error) ?? {};
    return { reason, fix };
  }
}

/** The values of each directive that the library refuses or warns of, found by trying them. */
function findUnsafeValues() {
  const entries = SERVERS.flatMap(({ directives = {} }) => Object.entries(directives));
  const numbers = [...Array(100).keys()].map(String);
  const found: { [name: string]: object } = {};
  for (const [name, entry] of entries) {
    const candidates = entry.startsWith('enum') ? words(entry).slice(1) : numbers;
    const unsafe = candidates.filter((value) => findObjection(name, value) !== undefined);
    if (unsafe.length === 0) continue;
    // If the largest number is unsafe, so are all above it, and only the safe ones can be listed.
    const matchIsSafe = unsafe.includes('99');
    const listed = matchIsSafe ? numbers.filter((number) => !unsafe.includes(number)) : unsafe;
    found[name] = {
      ...findObjection(name, unsafe[unsafe.length - 1]),
      pattern: `^(${listed.join('|')})[a-z]*$`,
      matchIsSafe,
    };
  }
  return found;
}

function describeReserved(reservations: readonly Reservation[]) {
  return reservations.map(({ names, reason, fix = 'leave it out' }) => {
    const alternatives = names.join('|').replaceAll('*', '.*');
    return { pattern: `^(${alternatives})$`, reason, fix };
  });
}

/** The directives of Redis, grouped by the engine versions that have them. */
function describeGroups() {
  return SERVERS.filter(({ directives }) => directives !== undefined).map(
    ({ lines, directives = {} }) => ({
      lines: words(lines),
      values: byName(Object.keys(directives), (name) => describeValues(name, directives[name])),
    }),
  );
}

/** What a per-master directive of Sentinel accepts, found by trying values. */
function describePerMasterValues(name: string) {
  const accepts = (value: string) => sentinel.PER_MASTER_DIRECTIVES.get(name)?.accepts([value]);
  if (accepts('text')) return describeValues(name, 'string');
  const minimum = accepts('0') ? 0 : 1;
  return describeValues(name, `integer ${minimum} ${2 ** 31 - 1}`);
}

export const describeDirectives = () => ({
  groups: describeGroups(),
  perMaster: byName([...sentinel.PER_MASTER_DIRECTIVES.keys()], describePerMasterValues),
  reservedInRedis: describeReserved(sentinel.RESERVED_IN_REDIS),
  reservedInSentinel: describeReserved(sentinel.RESERVED_IN_SENTINEL),
  unsafe: findUnsafeValues(),
  optionalCommands: OPTIONAL_COMMANDS,
});

/** A regular expression in the syntax of Go. */
const toPattern = ({ ignoreCase, source }: RegExp) => (ignoreCase ? `(?i)${source}` : source);

function describeModules() {
  const entries = Object.values(RedisModule).map((name) => {
    const [file] = moduleFiles(Engine.redis(NEWER), [name]);
    return [name, { file, directives: toPattern(MODULE_PREFIXES[name]) }];
  });
  return Object.fromEntries(entries);
}

export const describeFacts = () => ({
  images: core.IMAGES,
  engines: describeEngines(),
  newerLine: NEWER,
  adoptTimeoutSeconds: ADOPT_TIMEOUT_SECONDS,
  privateRanges: PRIVATE_RANGES,
  vulnerabilities: VULNERABILITIES,
  descriptorVersion: core.DESCRIPTOR_VERSION,
  sizeLimits: core.SIZE_LIMITS,
  probes: PROBE_RULES,
  access: byName(Object.keys(TYPES.AclAccess), (name) => Object(AclAccess)[name]()._rights()),
  resources: {
    sentinel: SENTINEL_RESOURCES,
    sentinelWithTls: SENTINEL_RESOURCES_WITH_TLS,
    exporter: EXPORTER_RESOURCES,
    proxy: proxy.PROXY_RESOURCES,
  },
  proxy: {
    baseBytes: proxy.BASE_BYTES,
    connectionBytes: proxy.CONNECTION_BYTES,
    maxConnections: proxy.MAX_CONNECTIONS,
    keepaliveSeconds: DEFAULT_KEEPALIVE_SECONDS,
  },
  fixedFiles: [...SHARED_SCRIPTS, ...FIXED_FILES],
  singleServerRefusal: SINGLE_SERVER_REFUSAL,
  connectRules: allowCommands(CONNECTION_COMMANDS),
  exporterRules: exporterRules([]),
  podSpecFields: POD_SPEC_FIELDS,
  reservedPaths: RESERVED_PATHS,
  modules: describeModules(),
  exporter: {
    reservedEnv: RESERVED_ENV,
    rules: OPTION_RULES.map((rule) => ({ ...rule, pattern: toPattern(rule.pattern) })),
  },
  optionWords: OPTION_WORDS,
  allChannels: APPLICATION_CHANNELS,
  helloChannel: HELLO_CHANNEL,
  runbooks: runbookUrl('{anchor}'),
});
