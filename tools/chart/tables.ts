// The library's tables, as the chart's templates read them.

import { inYaml, spellings } from '../../cli/release-file/notation';
import {
  ALTERNATIVES,
  CHART_KEYS,
  CHOICES,
  elementType,
  LEFT_OUT,
  SHORTHANDS,
  TYPES,
  words,
} from '../../data/chart';
import type { Limit } from '../../data/limit';
import { CLASSES, ENUMS, LIMITS } from '../../data/props';
import { SERVERS } from '../../data/servers';
import { AclAccess, Engine, RedisModule } from '../../lib';
import * as core from '../../lib/core';
import { UNITS } from '../../lib/core/checks/limits';
import { PLAIN_TYPES } from '../../lib/core/checks/plain-types';
import { readFormat, resolveLimits } from '../../lib/core/checks/resolve-limits';
import { NO_CHOICE } from '../../lib/core/checks/type';
import { listHints } from '../../lib/core/checks/unknown-fields';
import { runbookUrl } from '../../lib/metrics/alerts/runbooks';
import { OPTION_RULES, RESERVED_ENV } from '../../lib/metrics/exporter-options';
import * as sentinel from '../../lib/sentinel/configuration';
import { SENTINEL_RESOURCES } from '../../lib/sentinel/pods';
import * as proxy from '../../lib/sentinel/proxy/proxy';
import { FIXED_FILES } from '../../lib/sentinel/scripts/files';
import { APPLICATION_CHANNELS, HELLO_CHANNEL } from '../../lib/sentinel/users';
import { POD_SPEC_FIELDS, type Reservation } from '../../lib/server';
import { OPTIONAL_COMMANDS } from '../../lib/server/configuration/disabled-commands';
import { checkSafe } from '../../lib/server/configuration/unsafe';
import { closestLines } from '../../lib/server/engine/capabilities';
import { moduleFiles, PREFIXES } from '../../lib/server/engine/modules';
import { DIRECTIVES, LINES, VULNERABILITIES } from '../../lib/server/engine/versions';
import { RESERVED_PATHS } from '../../lib/server/pods/mounts';
import { EXPORTER_RESOURCES } from '../../lib/server/pods/resources';
import { SHARED_SCRIPTS } from '../../lib/server/scripts/files';
import { OPTION_WORDS } from '../../lib/server/security/key-pattern-bypasses';
import {
  allowCommands,
  CONNECT,
  clientInfoCommands,
  exporterRules,
} from '../../lib/server/security/rules';

const byName = <T>(names: string[], value: (name: string) => T) =>
  Object.fromEntries(names.map((name) => [name, value(name)]));

/** The names of each key's formats. A key's own limits are a format that is named after it. */
function describeLimits() {
  const limits: Record<string, string[]> = { 'RedisProps.fullnameOverride': ['releaseName'] };
  const formats: Record<string, Limit[]> = byName(['labelSelector'], readFormat);
  for (const [owner, fields] of Object.entries(TYPES)) {
    const [choice, factory] = owner.split('.');
    const struct = elementType(CLASSES[choice]?.[factory]?.props ?? owner);
    for (const [field, type] of Object.entries(fields)) {
      const key = `${owner}.${field}`;
      const {
        formats: shared,
        own,
        all,
      } = resolveLimits(type, LIMITS[key] ?? LIMITS[`${struct}.${field}`]);
      const used = { ...byName(shared, readFormat), ...(own.length > 0 && { [key]: own }) };
      if (all.length > 0) limits[key] = Object.keys(used);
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
    return { kinds: ['string'], oneOf: Object.entries(ENUMS[type]).flat(), allowed, ...NO_CHOICE };
  }
  const { accepts, allowed, fix } = PLAIN_TYPES[type];
  const kinds = KINDS.filter(([, value]) => accepts(value)).map(([kind]) => kind);
  return { kinds, allowed, reason: `must be ${allowed}`, fix: fix(undefined) };
}

/** What each scalar type of the chart accepts, and the library's hint for any other value. */
export const SCALARS = byName(
  Object.values(TYPES)
    .flatMap((fields) => Object.values(fields).map(elementType))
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

export function describeTypes() {
  const chartKeys = { ...byName(Object.keys(CHART_KEYS), () => 'any'), fullnameOverride: 'string' };
  return {
    structs: { ...TYPES, RedisProps: { ...TYPES.RedisProps, ...chartKeys } },
    choices: CHOICES,
    shorthands: SHORTHANDS,
    leftOut: Object.fromEntries(
      Object.entries(LEFT_OUT).flatMap(([type, names]) =>
        words(names).map((name) => [
          `${type}.${name}`,
          Object(ALTERNATIVES)[`${type}.${name}`] ?? '',
        ]),
      ),
    ),
    hints: describeHints(),
    scalars: SCALARS,
    enums: ENUMS,
    units: UNITS,
    ...describeLimits(),
  };
}

/** Stands for the versions that are newer than all that the library knows. */
const NEWER = '99.0';

function describeEngines() {
  const names = LINES.map(({ family, major, minor }) => `${family}-${major}.${minor}`);
  const all = [...names, `redis-${NEWER}`, `valkey-${NEWER}`];
  const create = (name: string) =>
    Engine[name.startsWith('redis') ? 'redis' : 'valkey'](name.split('-')[1]);
  const probed = names.filter((name) => SERVERS.some(({ lines }) => words(lines).includes(name)));
  return byName(all, (name) => {
    const engine = create(name);
    const { fixedIn, securePatch, support } = engine._line ?? { fixedIn: 0 };
    const { lines } = closestLines(engine);
    return {
      // Absent if no patch release has the fix.
      fixedIn,
      securePatch: securePatch ?? fixedIn,
      support,
      probed: probed.filter((each) => lines.includes(closestLines(create(each)).lines[0])),
      lacks: Object.keys(DIRECTIVES).filter((directive) => !engine._knows(directive)),
      hasSetInfo: clientInfoCommands(engine).length > 0,
      hasModules: lines.some(({ moduleCommands }) => moduleCommands.size > 0),
      bundlesModules: engine._hasModules,
      reads: all.filter((other) => engine.canRead(create(other))),
    };
  });
}

const SIZE = '\\d+(b|[kmg]b?)?';
const WHOLE = '(0|[1-9]\\d{0,8})';
const SCORE = '(0|-?([1-9]\\d{0,2}|1\\d{3}|2000))';
const PERCENTILE = '(100|\\d\\d?(\\.\\d+)?)';

/** The directives that take several arguments, or text of a special form. */
const SPECIAL = {
  save: [`([1-9]\\d{0,8} ${WHOLE}( |$))*`, "pairs of seconds and changes, like '3600 1 300 100'"],
  'client-output-buffer-limit': [
    `(normal|replica|slave|pubsub) ${SIZE} ${SIZE} ${WHOLE}`,
    "a client class, two limits and the seconds, like 'pubsub 64mb 16mb 60'",
  ],
  'oom-score-adj-values': [`${SCORE} ${SCORE} ${SCORE}`, 'three numbers from -2000 to 2000'],
  'latency-tracking-info-percentiles': [`(${PERCENTILE}( |$))*`, 'numbers from 0 to 100'],
  'proc-title-template': [
    '"?([^{]|\\{(title|listen-addr|server-mode|port|tls-port|unixsocket|config-file)\\})+',
    "text with the server's variables",
  ],
  'locale-collate': ['(?-i)(C|C\\.utf-?8|C\\.UTF-?8|POSIX|)', 'C, C.UTF-8, POSIX or ""'],
};

/** What a directive's arguments must be. */
function describeValues(name: string, entry: string) {
  const [kind, ...values] = entry.split(' ');
  const [pattern, allowed] = Object(SPECIAL)[name] ??
    {
      enum: [values.join('|'), values.join(', ')],
      flags: [`(?-i)[${values[0]}]*`, `any of the characters ${values[0]}`],
      integer: ['0|-?[1-9]\\d*', `a whole number from ${values.join(' to ')}`],
      size: [SIZE, `a size from ${values.join(' to ')} bytes`],
      'size-or-percent': [`${SIZE}|(100|[1-9]?\\d)%`, 'a size or a percentage'],
    }[kind] ?? ['.*', 'one argument'];
  return {
    pattern: `(?i)^(${pattern})$`,
    allowed,
    range: /^(integer|size)$/.test(kind) ? values : undefined,
    isList: (name in SPECIAL && !/^(proc|locale)/.test(name)) || undefined,
  };
}

/** The values of each directive that the library refuses or warns of, found by trying them. */
function findUnsafeValues() {
  const entries = SERVERS.flatMap(({ directives = {} }) => Object.entries(directives));
  const numbers = [...Array(100).keys()].map(String);
  const found: { [name: string]: object } = {};
  for (const [name, entry] of entries) {
    const candidates = entry.startsWith('enum') ? words(entry).slice(1) : numbers;
    let verdict: { reason?: string; fix?: string; warning?: string } = {};
    const values = candidates.filter((value) => {
      const earlier = verdict;
      try {
        const [warning] = checkSafe(Object({ prop: '', name, args: [value] }));
        if (warning) verdict = { warning: warning.replace(': ', '') };
      } catch (error) {
        const { reason, fix } = core.findRefusal(error) ?? {};
        verdict = { reason, fix };
      }
      return verdict !== earlier;
    });
    const isOpenEnded = values.includes('99');
    const listed = isOpenEnded ? numbers.filter((each) => !values.includes(each)) : values;
    if (values.length > 0)
      found[name] = {
        ...verdict,
        pattern: `^(${listed.join('|')})[a-z]*$`,
        matchIsSafe: isOpenEnded,
      };
  }
  return found;
}

const describeReserved = (reservations: readonly Reservation[]) =>
  reservations.map(({ names, reason, fix = 'leave it out' }) => ({
    pattern: `^(${names.join('|').replaceAll('*', '.*')})$`,
    reason,
    fix,
  }));

export const describeDirectives = () => ({
  groups: SERVERS.flatMap(({ lines, directives }) =>
    directives
      ? {
          lines: words(lines),
          values: byName(Object.keys(directives), (name) => describeValues(name, directives[name])),
        }
      : [],
  ),
  perMaster: byName([...sentinel.PER_MASTER_DIRECTIVES.keys()], (name) => {
    const accepts = (value: string) => sentinel.PER_MASTER_DIRECTIVES.get(name)?.accepts([value]);
    const range = `integer ${accepts('0') ? 0 : 1} ${2 ** 31 - 1}`;
    return describeValues(name, accepts('text') ? 'string' : range);
  }),
  reservedInRedis: describeReserved(sentinel.RESERVED_IN_REDIS),
  reservedInSentinel: describeReserved(sentinel.RESERVED_IN_SENTINEL),
  unsafe: findUnsafeValues(),
  optionalCommands: OPTIONAL_COMMANDS,
});

/** A regular expression in the syntax of Go. */
const toPattern = ({ ignoreCase, source }: RegExp) => `${ignoreCase ? '(?i)' : ''}${source}`;

function describeModules() {
  const entries = Object.values(RedisModule).map((name) => {
    const [file] = moduleFiles(Engine.redis(NEWER), [name]);
    return [name, { file, directives: toPattern(PREFIXES[name]) }];
  });
  return Object.fromEntries(entries);
}

const describeOptions = (rules: typeof OPTION_RULES.args) =>
  rules.map(({ pattern, reason, fix }) => ({ pattern: toPattern(pattern), reason, fix }));

export const describeFacts = () => ({
  images: core.IMAGES,
  engines: describeEngines(),
  newer: NEWER,
  vulnerabilities: VULNERABILITIES,
  descriptorVersion: core.DESCRIPTOR_VERSION,
  access: byName(Object.keys(TYPES.AclAccess), (name) => Object(AclAccess)[name]()._rights()),
  resources: {
    sentinel: SENTINEL_RESOURCES,
    exporter: EXPORTER_RESOURCES,
    proxy: proxy.PROXY_RESOURCES,
  },
  proxy: { baseBytes: proxy.BASE_BYTES, connectionBytes: proxy.CONNECTION_BYTES },
  fixedFiles: [...SHARED_SCRIPTS, ...FIXED_FILES],
  connectRules: allowCommands(CONNECT),
  exporterRules: exporterRules([]),
  podSpecFields: POD_SPEC_FIELDS,
  reservedPaths: RESERVED_PATHS,
  modules: describeModules(),
  exporter: {
    reservedEnv: RESERVED_ENV,
    env: describeOptions(OPTION_RULES.env),
    args: describeOptions(OPTION_RULES.args),
  },
  optionWords: OPTION_WORDS,
  allChannels: APPLICATION_CHANNELS,
  helloChannel: HELLO_CHANNEL,
  runbooks: runbookUrl('{anchor}'),
});
