// The library's tables, as the chart's templates read them.

import { inYaml, spellings } from '../../cli/release-file/notation';
import { AclAccess, ClientAuthentication, Engine, RedisModule } from '../../lib';
import { DEFAULT_RETENTION } from '../../lib/backup/backup';
import * as core from '../../lib/core';
import { UNITS } from '../../lib/core/checks/limits';
import { PLAIN_TYPES } from '../../lib/core/checks/plain-types';
import { readFormat, resolveLimits } from '../../lib/core/checks/resolve-limits';
import { INVALID_CHOICE } from '../../lib/core/checks/type';
import { listHints } from '../../lib/core/checks/unknown-fields';
import { runbookUrl } from '../../lib/metrics/alerts/runbooks';
import { OPTION_RULES, RESERVED_ENV } from '../../lib/metrics/exporter-options';
import { PRIVATE_RANGES } from '../../lib/network';
import { SENTINEL_RESOURCES, SENTINEL_RESOURCES_WITH_TLS } from '../../lib/sentinel/pods';
import * as proxy from '../../lib/sentinel/proxy/proxy';
import { FIXED_FILES, START_SCRIPTS } from '../../lib/sentinel/scripts/files';
import { QUIRKS } from '../../lib/sentinel/scripts/quirks';
import { SINGLE_SERVER_REFUSAL } from '../../lib/sentinel/single-server';
import { APPLICATION_CHANNELS, HELLO_CHANNEL } from '../../lib/sentinel/users';
import {
  cliOptions,
  DEFAULT_PASSWORD_KEY,
  defaultEngine,
  INTERNAL_PASSWORD_KEY,
  latestVersion,
  type MemberEncryption,
  POD_SPEC_FIELDS,
  PROBE_RULES,
  probeOptions,
} from '../../lib/server';
import { DEFAULT_KEEPALIVE_SECONDS } from '../../lib/server/configuration/settings';
import { closestLines } from '../../lib/server/engine/capabilities';
import { MODULE_PREFIXES, moduleFiles } from '../../lib/server/engine/modules';
import { LINES, VERSIONED_DIRECTIVES, VULNERABILITIES } from '../../lib/server/engine/versions';
import { RESERVED_PATHS } from '../../lib/server/pods/mounts';
import { EXPORTER_RESOURCES } from '../../lib/server/pods/resources';
import { SHARED_SCRIPTS } from '../../lib/server/scripts/files';
import { OPTION_WORDS } from '../../lib/server/security/key-pattern-bypasses';
import {
  ANY_PATTERN_RULE,
  allowCommands,
  CONNECTION_COMMANDS,
  clientInfoCommands,
  exporterRules,
} from '../../lib/server/security/rules';
import {
  ADOPT_TIMEOUT_SECONDS,
  ALTERNATIVES,
  ANY,
  CHART_KEYS,
  CHOICES,
  LEFT_OUT,
  SHORTHANDS,
  TYPES,
} from '../../tables/chart';
import type { Limit } from '../../tables/limit';
import { CLASSES, ENUMS, LIMITS } from '../../tables/props';
import { SERVERS } from '../../tables/servers';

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

/** The kinds of Go that Helm may read for a plain type, if it is not only a string. */
const KINDS: Partial<Record<string, string[]>> = {
  boolean: ['bool'],
  integer: ['int64'],
  number: ['int64', 'float64'],
  scalar: ['string', 'bool', 'int64', 'float64'],
  Cpu: ['string', 'int64', 'float64'],
};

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
  const { allowed, fix } = PLAIN_TYPES[type];
  const kinds = KINDS[type] ?? ['string'];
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

/** A value for a release with TLS that asks clients for a certificate, and for one that does not. */
function byClientAuthentication<T>(value: (encryption: MemberEncryption) => T) {
  return {
    withCertificate: value({ enabled: true, clientAuthentication: ClientAuthentication.REQUIRED }),
    withoutCertificate: value({ enabled: true, clientAuthentication: ClientAuthentication.NONE }),
  };
}

function describeEngines() {
  const names = LINES.map(({ family, major, minor }) => `${family}-${major}.${minor}`);
  const all = [...names, `redis-${NEWER}`, `valkey-${NEWER}`];
  const probed = names.filter((name) => SERVERS.some(({ lines }) => words(lines).includes(name)));
  return byName(all, (name) => {
    const engine = createEngine(name);
    const { fixedIn, securePatch, support, misreadsBefore } = engine._line ?? { fixedIn: 0 };
    const { lines } = closestLines(engine);
    return {
      // Absent if no patch release has the fix.
      fixedIn,
      securePatch: securePatch ?? fixedIn,
      support,
      misreadsBefore,
      cliOptions: byClientAuthentication((encryption) => cliOptions(engine, encryption).join(' ')),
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
  latestVersions: { redis: latestVersion('redis'), valkey: latestVersion('valkey') },
  quirks: QUIRKS,
  passwordKeys: { shared: DEFAULT_PASSWORD_KEY, internal: INTERNAL_PASSWORD_KEY },
  probeOptions: byClientAuthentication((encryption) => probeOptions(defaultEngine(), encryption)),
  adoptTimeoutSeconds: ADOPT_TIMEOUT_SECONDS,
  privateRanges: PRIVATE_RANGES,
  vulnerabilities: VULNERABILITIES,
  descriptorVersion: core.DESCRIPTOR_VERSION,
  maxFileBytes: core.SIZE_LIMITS.files,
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
  backupRetention: DEFAULT_RETENTION,
  fixedFiles: [...SHARED_SCRIPTS, ...FIXED_FILES],
  scriptName: toPattern(core.SCRIPT_NAME),
  startScripts: START_SCRIPTS,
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
  anyPatternRule: ANY_PATTERN_RULE,
  allChannels: APPLICATION_CHANNELS,
  helloChannel: HELLO_CHANNEL,
  runbooks: runbookUrl('{anchor}'),
});
