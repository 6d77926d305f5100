// What the clients and the data of a release depend on, read from its objects in the same way
// whether another chart has rendered them or the library.

import { isDeepStrictEqual } from 'node:util';
import { codeLines } from '../../../cli/conf';
import { formatReport, type ImportedRelease, type Tree } from '../../../cli/import';
import { parseAclRules } from '../../../cli/import/props/acl-rules';
import { treesIn, valueAt } from '../../../cli/import/tree';
import { parseRedisSize } from '../../../lib/internal';
import { type Manifest, ofKind } from '../manifests';
import { imported, synthesize } from '.';

export interface Behavior {
  /** The value of each directive that the configuration sets, except those in `IGNORED`. */
  readonly directives: Record<string, string>;
  readonly disabledCommands: string[];
  readonly modules: string[];
  /** The ACL rules of each user, without passwords. */
  readonly users: Record<string, string>;
  /** The ports of the Services, except those for metrics. */
  readonly ports: number[];
  readonly servers: number;
  readonly hasPassword: boolean;
  readonly hasVolume: boolean;
  /** The keys of each Secret among the objects. */
  readonly secrets: Record<string, string[]>;
}

/** Values for a chart, such as `redis-ha@4.39.0`, and what Helm renders from them. */
export interface ChartCase {
  readonly chart: string;
  readonly values: Tree;
  readonly behavior: Behavior;
}

/** Paths, addresses and passwords, which other fields cover, and what only tunes the servers. */
const IGNORED =
  /^(dir|bind|port|tls-.*|aclfile|requirepass|masterauth|protected-mode|daemonize|supervised|log.*|min-replicas-.*|repl-diskless-sync|rdbc.*|rename-command|loadmodule)$/;

const SERVER_DEFAULTS = { appendonly: 'no', save: '3600 1 300 100 60 10000' };

const isServer = ({ name }: { name: string }) => /(redis|valkey)$/.test(name);

/** The workloads that run servers, the master's first. */
export function listServerWorkloads(objects: Manifest[]) {
  return [...ofKind(objects, 'StatefulSet'), ...ofKind(objects, 'Deployment')].filter(({ spec }) =>
    spec.template.spec.containers.some(isServer),
  );
}

export function readBehavior(objects: Manifest[]): Behavior {
  const workloads = listServerWorkloads(objects);
  const [{ spec: master, metadata }] = workloads;
  const files: Record<string, string> = Object.assign(
    {},
    ...ofKind(objects, 'ConfigMap').map(({ data }) => data),
  );
  const lines = readConfiguration(files, metadata.name);
  const argumentsOf = (name: string) => lines.filter(([each]) => each === name).map(([, a]) => a);
  const { containers, volumes } = master.template.spec;
  const ports = ofKind(objects, 'Service').flatMap(({ spec }) => spec.ports);
  return {
    directives: readDirectives(lines),
    disabledCommands: argumentsOf('rename-command')
      .map((args) => args.split(' ')[0].toUpperCase())
      .sort(),
    modules: argumentsOf('loadmodule')
      .map((path) => path.replace(/.*\//, ''))
      .sort(),
    users: readUsers(files['users.acl']),
    ports: [
      ...new Set(ports.filter(({ name }) => !/metrics|exporter/.test(name)).map((p) => p.port)),
    ].sort(),
    servers: workloads.reduce((sum, { spec }) => sum + (spec.replicas ?? 1), 0),
    hasPassword:
      (containers.find(isServer)?.env ?? []).some(({ valueFrom }) => valueFrom?.secretKeyRef) ||
      (volumes ?? []).some(({ name }) => /password|auth|acl|users-secret/.test(name)),
    hasVolume:
      Boolean('volumeClaimTemplates' in master && master.volumeClaimTemplates) ||
      (volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim),
    secrets: Object.fromEntries(
      ofKind(objects, 'Secret').map(({ metadata, data, stringData }) => [
        metadata.name,
        Object.keys({ ...data, ...stringData }).sort(),
      ]),
    ),
  };
}

function readUsers(file = ''): Record<string, string> {
  const lines = [...file.matchAll(/^user (\S+) (.*)/gm)];
  return Object.fromEntries(lines.map(([, name, rules]) => [name, rules.replace(/ #\w+/, '')]));
}

/** The name and the arguments of each directive that the first master reads. */
function readConfiguration(files: Record<string, string>, workload: string): [string, string][] {
  // Bitnami has a file for each role. With Sentinel, every pod reads that of the replicas.
  const role = workload.endsWith('-node') ? 'replica' : /(master|primary)$/.exec(workload)?.[1];
  const texts = [files['redis.conf'], files['valkey.conf'], files[`${role}.conf`]];
  return codeLines(texts.join('\n')).map((line) => {
    const [name, ...args] = line.replaceAll(/["']/g, '').split(/\s+/);
    return [name.toLowerCase().replace('slave', 'replica'), args.join(' ').trim()];
  });
}

function readDirectives(lines: [string, string][]): Record<string, string> {
  const directives: Record<string, string> = {};
  for (const [name, args] of lines.filter(([each]) => !IGNORED.test(each))) {
    // `save` lines add up, and an empty one clears them.
    const addsUp = name === 'save' && args !== '' && directives.save;
    directives[name] = addsUp ? `${directives.save} ${args}` : args;
  }
  return { ...SERVER_DEFAULTS, ...directives };
}

/** A way in which a release differs from a chart, and the words by which a report tells of it. */
type Difference = readonly [what: string, mention: RegExp];

/** Imports a case, and lists the differences from its chart that the report does not mention. */
export function listUnreported({ chart, values, behavior }: ChartCase): string[] {
  const result = imported(JSON.stringify(values), { chart, namespace: 'shop' });
  // The user gets no release before they have decided.
  if (result.refusals.length > 0) return [];
  const ours = readBehavior(synthesize(result));
  const report = formatReport(result, { width: Infinity });
  const findings = report.slice(report.indexOf('\n'), report.indexOf('\nBefore you apply'));
  const differences = [
    ...compareServers(behavior, ours),
    ...compareDirectives(behavior, ours),
    ...compareUsers(behavior, result),
  ];
  return [
    ...differences.filter(([, mention]) => !mention.test(findings)).map(([what]) => what),
    ...listLostSecrets(behavior, result),
  ];
}

function compareServers(theirs: Behavior, ours: Behavior): Difference[] {
  const differences: Difference[] = [];
  const compare = (field: keyof Behavior, mention: RegExp) => {
    const [before, after] = [theirs, ours].map((each) => JSON.stringify(each[field]));
    if (before !== after) differences.push([`${field}: ${before} becomes ${after}`, mention]);
  };
  compare('disabledCommands', /disableCommands|rename-command/);
  compare('modules', /module/);
  // The report has both numbers right, unless it leaves the number to the user.
  const pods = `members: ${ours.servers} instead of (the )?${theirs.servers}\\b`;
  const decisions = `runs ${theirs.servers} masters|check the members|fixed number of members`;
  compare('servers', new RegExp(`${pods}|${decisions}`));
  compare('hasPassword', /password|log in/);
  compare('hasVolume', /persist|storage/i);
  for (const port of theirs.ports.filter((each) => !ours.ports.includes(each)))
    differences.push([`the port ${port} is gone`, /\b(node)?port|6379/i]);
  return differences;
}

/** integration/sentinel/import-acl.test.ts shows on a server that equal props give equal rights. */
function compareUsers({ users }: Behavior, { release }: ImportedRelease): Difference[] {
  const ours = treesIn(valueAt(release, 'auth.acl.users'));
  return Object.entries(users).flatMap(([name, rules]): Difference[] => {
    const { props, isEnabled, isUnrestricted } = parseAclRules(rules);
    // A release has such a user anyway.
    if (name === 'default' && isUnrestricted) return [];
    const expected = isEnabled ? { name, ...props } : undefined;
    const actual = ours.find((user) => user.name === name);
    if (isDeepStrictEqual(actual, expected)) return [];
    return [
      [`user ${name} ${rules} becomes ${JSON.stringify(actual)}`, new RegExp(`user ${name}`)],
    ];
  });
}

function compareDirectives({ directives: theirs }: Behavior, { directives: ours }: Behavior) {
  const hasLimit = Boolean(parseRedisSize(theirs.maxmemory ?? '0'));
  const hasNoEffect = (name: string) => name.startsWith('maxmemory') && !hasLimit;
  const normalize = (value = '') => String(parseRedisSize(value) ?? value.toLowerCase());
  return Object.keys(theirs)
    .filter((name) => !hasNoEffect(name) && normalize(theirs[name]) !== normalize(ours[name]))
    .map(
      (name): Difference => [
        `${name}: "${theirs[name]}" becomes "${ours[name]}"`,
        new RegExp(`\\b${name}\\b`, 'i'),
      ],
    );
}

/** `helm uninstall` deletes the chart's Secrets, so the report must save or mention each. */
function listLostSecrets({ secrets }: Behavior, result: ImportedRelease): string[] {
  const steps = result.steps.join('\n');
  const { fromSecret } = (result.release.auth ?? {}) as { fromSecret?: Record<string, string> };
  const { secret = result.release.name, key = 'redis-password' } = fromSecret ?? {};
  const needsDecision = result.entries.some(({ outcome }) => outcome === 'dangerous');
  return Object.entries(secrets).flatMap(([name, keys]) => {
    if (!steps.includes(`get secret ${name} -o json)`))
      return needsDecision || /deletes the chart's own Secret/.test(steps)
        ? []
        : [`the Secret ${name} is gone`];
    const isUsed = name === secret && keys.includes(key);
    return isUsed ? [] : [`the release reads ${secret}/${key}, but ${name} has ${keys}`];
  });
}
