// Reads a release file: creates a construct for each YAML document, and reports every error with
// its position in the file.

import { App, Chart } from 'cdk8s';
import {
  findSizeRefusal,
  listManifests,
  NameIndex,
  QUIET_CONTEXT,
  type Refusal,
  refusalParts,
  refuse,
} from '../../lib/internal';
import { type Fault, parseDocuments, type YamlDocument } from './documents';
import { KINDS, parseKind, type Release } from './kinds';
import { inYaml } from './notation';
import { type Factories, type FilePath, findFilePath, splitPath, withFilePaths } from './paths';
import { isMap, type PlainMap } from './plain';
import { catchRefusal, MAX_REFUSALS, toRefusal } from './refusals';
import { Reader } from './values';

/** A release, as described by one YAML document. */
export interface FileRelease {
  /** The namespace. Without one, `kubectl apply` chooses it. */
  readonly namespace?: string;
  /** The props, as a TypeScript app would pass them. */
  readonly props: object;
  /** The construct. */
  readonly redis: Release;
  /** The construct's warnings, with its name and with examples in YAML. The caller shows them. */
  readonly warnings: readonly string[];
}

/** An error at a position in a YAML file. */
export interface Problem extends Fault {
  readonly file: string;
}

/** Errors in YAML files. The message has one line for each: file, line, column and text. */
export class YamlFileError extends Error {
  public constructor(public readonly problems: readonly Problem[]) {
    super(problems.map(formatProblem).join('\n'));
  }
}

function formatProblem({ file, line, column, text }: Problem): string {
  return `${file}:${line}:${column}: ${text}`;
}

/**
 * The releases of a YAML file, one for each document.
 *
 * @param text the content of the file
 * @param file the name of the file, for messages
 * @param app the app that the releases become part of
 * @throws YamlFileError with the errors of all documents
 */
export function readReleases(text: string, file: string, app: App = new App()): FileRelease[] {
  const faults: Fault[] = [];
  const releases: FileRelease[] = [];
  for (const document of parseDocuments(text)) {
    if (faults.length >= MAX_REFUSALS) break;
    const result = readDocument(document, app);
    if ('faults' in result) faults.push(...result.faults);
    else releases.push(result.release);
  }
  if (faults.length === 0) return releases;
  faults.sort((a, b) => a.line - b.line || a.column - b.column);
  throw new YamlFileError(faults.map((fault) => ({ file, ...fault })));
}

/** Adds a document's release to the app, or returns everything that is wrong with it. */
function readDocument(
  document: YamlDocument,
  app: App,
): { release: FileRelease } | { faults: Fault[] } {
  if (document.fault) return { faults: [document.fault] };
  const reader = new Reader();
  const toFaults = (refusals: readonly Refusal[]) =>
    refusals.map((refusal) => toFault(refusal, document, reader.factories));

  const fields = reader.attempt(() => reader.readRelease(asReleaseMap(document.content)));
  if (fields === undefined || reader.refusals.length > 0)
    return { faults: toFaults(reader.refusals) };
  try {
    return { release: createRelease(app, fields) };
  } catch (error) {
    const refusals = withOtherRefusedDirectives(toRefusal(error), fields);
    return { faults: toFaults(refusals) };
  }
}

/** Rewrites a refusal in the notation of the file, and finds its position there. */
function toFault(refusal: Refusal, document: YamlDocument, factories: Factories): Fault {
  const filePath = findFilePath(refusal.prop, document.content, factories);
  const { redactedProp, explanation } = refusalParts({ ...refusal, prop: filePath.path });
  const subject = describeSubject(redactedProp, filePath);
  const explanationForFile = withFilePaths(inYaml(explanation), factories);
  const text = `${subject}: ${explanationForFile}`;
  // A key can contain control characters, such as newlines and terminal escape sequences.
  return { ...document.findPosition(filePath.path), text: text.replaceAll(/\p{Cc}/gu, ' ') };
}

/** @param redactedProp the path, with any password in it redacted */
function describeSubject(redactedProp: string, { path, isSet }: FilePath): string {
  if (path === '') return 'the release';
  return isSet ? redactedProp : `${redactedProp} (not set)`;
}

/**
 * Keys that give away a Helm chart's values, because nobody would try them in a release file:
 * `architecture`, `commonLabels` and `fullnameOverride`.
 */
const CHART_KEY =
  /^(architecture|global|master|primary|replica|haproxy|common[A-Z]\w+|\w+Override)$/;

/**
 * Returns the content of a document as the fields of a release.
 *
 * @throws if it is some other kind of file, such as Helm values or a manifest
 */
function asReleaseMap(content: unknown): PlainMap {
  const allowed = 'a map with the fields of a release';
  if (!isMap(content))
    return refuse({
      prop: '',
      reason: 'must be a map',
      // The file may be a redis.conf with a password.
      sensitive: true,
      allowed,
      fix: "begin with 'name: redis', and separate releases with ---",
    });
  const chartKey = Object.keys(content).find((key) => CHART_KEY.test(key));
  if (chartKey !== undefined)
    refuse({
      prop: chartKey,
      reason: 'these are the values of a Helm chart, not a release file',
      got: chartKey,
      allowed: 'the fields of a release',
      fix: 'convert them with `npx cdk8s-redis-ha import FILE --chart NAME@VERSION`',
    });
  if ('apiVersion' in content && 'kind' in content)
    refuse({
      prop: 'kind',
      reason: 'a Kubernetes object, not a release',
      got: content.kind,
      allowed,
      fix: 'apply this object with kubectl, and remove it from this file',
    });
  return content;
}

/**
 * The library stops at its first refusal, but users paste entire redis.conf files. To report every
 * refused directive at once, this removes them one by one and tries again.
 */
function withOtherRefusedDirectives(first: Refusal, fields: PlainMap): Refusal[] {
  const refusals = [first];
  let remaining = withoutRefusedDirective(fields, first);
  while (remaining !== undefined && refusals.length < MAX_REFUSALS) {
    const refusal = findFirstRefusal(remaining);
    if (refusal === undefined) break;
    remaining = withoutRefusedDirective(remaining, refusal);
    // A refusal that is not about a directive may only result from the removals. It is not
    // reported, and it ends the loop.
    const isAboutDirective = remaining !== undefined;
    if (isAboutDirective) refusals.push(refusal);
  }
  return refusals;
}

function findFirstRefusal(fields: PlainMap): Refusal | undefined {
  return catchRefusal(() => createRelease(new App(), fields));
}

/** The name of a prop that is a map of directives, such as `redisConfig`. */
const DIRECTIVES_PROP = /^[a-z]+Config$/;

/** The fields without the refused directive; undefined if the refusal is not about a directive. */
function withoutRefusedDirective(fields: PlainMap, refusal: Refusal): PlainMap | undefined {
  // For example, `redisConfig['bind']`.
  const [prop, refusedKey] = splitPath(refusal.prop);
  if (!DIRECTIVES_PROP.test(prop)) return undefined;
  const directives = fields[prop];
  if (!isMap(directives) || !Object.hasOwn(directives, refusedKey)) return undefined;
  const remaining = Object.entries(directives).filter(([key]) => key !== refusedKey);
  return { ...fields, [prop]: Object.fromEntries(remaining) };
}

const nameIndexes = new WeakMap<App, NameIndex>();

function nameIndexOf(app: App): NameIndex {
  const index = nameIndexes.get(app) ?? new NameIndex();
  nameIndexes.set(app, index);
  return index;
}

function createRelease(app: App, fields: PlainMap): FileRelease {
  const { kind, namespace, ...props } = fields as PlainMap & { readonly namespace?: string };
  const chart = new Chart(app, `release ${app.node.children.length}`, { namespace });
  // The caller shows the warnings, so the construct must not print them.
  chart.node.setContext(QUIET_CONTEXT, true);
  const ReleaseClass = KINDS[parseKind(kind)];
  const redis = new ReleaseClass(chart, 'redis', props);
  // Synth would find these too, but only after the position in the file is lost.
  const tooLarge = listManifests(redis).map(findSizeRefusal).find(Boolean);
  if (tooLarge) refuse({ ...tooLarge, prop: '' });
  const conflict = nameIndexOf(app).add(redis).get(redis);
  const fix = 'give both a namespace of their own, or one of them another name';
  if (conflict) refuse({ ...conflict, got: redis.name, fix });
  const warnings = redis.warnings.map((text) => `${redis.name}: ${inYaml(text)}`);
  return { namespace, props, redis, warnings };
}
