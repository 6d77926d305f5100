import { ApiObject, App, Chart } from 'cdk8s';
import {
  mayShareNamespace,
  QUIET_CONTEXT,
  type Refusal,
  refusalParts,
  refuse,
} from '../../lib/internal';
import { type Fault, parseDocuments, type YamlDocument } from './documents';
import { checkKind, KINDS, type Kind } from './kinds';
import { inYaml } from './notation';
import { filePath, withFactories } from './paths';
import { isMap, type PlainMap } from './plain';
import { splitPath } from './positions';
import { MOST_REFUSALS, Reader } from './values';

type Release = InstanceType<(typeof KINDS)[Kind]>;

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
    super(
      problems
        .map(({ file, line, column, text }) => `${file}:${line}:${column}: ${text}`)
        .join('\n'),
    );
  }
}

/**
 * The releases of a YAML file, one for each document.
 *
 * @param text the content of the file
 * @param file the name of the file, for messages
 * @param app the app that the releases become part of
 * @throws YamlFileError with what is wrong with each field, or else with each release
 */
export function readReleases(text: string, file: string, app: App = new App()): FileRelease[] {
  const faults: Fault[] = [];
  const releases: FileRelease[] = [];
  for (const document of parseDocuments(text)) {
    if (faults.length >= MOST_REFUSALS) break;
    if (document.fault) {
      faults.push(document.fault);
      continue;
    }
    const reader = new Reader();
    const fields = reader.attempt(() => reader.release(checkIsRelease(document.content)));
    if (fields && reader.refusals.length === 0) releases.push(...build(app, fields, reader));
    faults.push(...reader.refusals.map((refusal) => toFault(refusal, document, reader)));
  }
  faults.sort((one, other) => one.line - other.line || one.column - other.column);
  if (faults.length > 0) throw new YamlFileError(faults.map((fault) => ({ file, ...fault })));
  return releases;
}

function toFault(refusal: Refusal, document: YamlDocument, { factories }: Reader): Fault {
  const { path, isSet } = filePath(refusal.prop, document.content, factories);
  const { where, what } = refusalParts({ ...refusal, prop: path });
  const subject = path === '' ? 'the release' : `${where}${isSet ? '' : ' (not set)'}`;
  const text = `${subject}: ${withFactories(inYaml(what), factories)}`;
  // A key can contain newlines and terminal escape sequences.
  return { ...document.findPosition(path), text: text.replaceAll(/\p{Cc}/gu, ' ') };
}

/** Keys that the common Redis charts have, and that no user would guess for a release file. */
const CHART_KEYS =
  /^(architecture|global|master|primary|replica|haproxy|common[A-Z]\w+|\w+Override)$/;

function checkIsRelease(content: unknown): PlainMap {
  const chartKey = Object.keys(isMap(content) ? content : {}).find((key) => CHART_KEYS.test(key));
  if (chartKey !== undefined)
    refuse({
      prop: chartKey,
      reason: 'these are the values of a Helm chart, not a release file',
      got: chartKey,
      allowed: 'the fields of a release',
      fix: 'convert them with `npx cdk8s-redis-ha import FILE --chart NAME@VERSION`',
    });
  if (isMap(content) && !('apiVersion' in content && 'kind' in content)) return content;
  const allowed = 'a map with the fields of a release';
  return refuse(
    isMap(content)
      ? {
          prop: 'kind',
          reason: 'a Kubernetes object, not a release',
          got: content.kind,
          allowed,
          fix: 'apply this object with kubectl, and remove it from this file',
        }
      : {
          prop: '',
          reason: 'must be a map',
          // It may be a redis.conf.
          sensitive: true,
          allowed,
          fix: "begin with 'name: redis', and separate releases with ---",
        },
  );
}

/**
 * Builds a release, or records why it cannot. The library stops at its first refusal, so retry
 * without each rejected directive to report them all: users paste entire redis.conf files.
 */
function build(app: App, fields: PlainMap, reader: Reader): FileRelease[] {
  const release = reader.attempt(() => newRelease(app, fields));
  if (release !== undefined) return [release];
  let rest = withoutDirective(fields, reader.refusals[0]);
  while (rest !== undefined) {
    const [remaining, earlier] = [rest, reader.refusals.length];
    reader.attempt(() => newRelease(new App(), remaining));
    rest = withoutDirective(remaining, reader.refusals[earlier]);
    // Any other refusal may just be a side effect of the removed directives.
    if (rest === undefined) reader.refusals.length = earlier;
  }
  return [];
}

/** The fields without the rejected directive; undefined if the refusal is not about a directive. */
function withoutDirective(fields: PlainMap, refusal?: Refusal): PlainMap | undefined {
  const [prop, key] = splitPath(refusal?.prop ?? '');
  const directives = /^[a-z]+Config$/.test(prop) ? fields[prop] : undefined;
  if (!isMap(directives) || !Object.hasOwn(directives, key)) return undefined;
  const others = Object.entries(directives).filter(([other]) => other !== key);
  return { ...fields, [prop]: Object.fromEntries(others) };
}

function newRelease(app: App, fields: PlainMap): FileRelease {
  const { kind, namespace, ...props } = fields as PlainMap & { readonly namespace?: string };
  const chart = new Chart(app, `release ${app.node.children.length}`, { namespace });
  chart.node.setContext(QUIET_CONTEXT, true);
  const redis = new KINDS[checkKind(kind)](chart, 'redis', props);
  checkNamesAreFree(app, redis);
  const warnings = redis.warnings.map((text) => `${redis.name}: ${inYaml(text)}`);
  return { namespace, props, redis, warnings };
}

/** A release that has an object of some kind and name, or that name itself. */
interface Owner {
  readonly release: string;
  readonly namespace: string | undefined;
}

/** For each app, the owners of each kind and name. */
const ownersByApp = new WeakMap<App, Map<string, Owner[]>>();

/**
 * Finds the conflicts that synth would, while the position in the file is still known. For example,
 * `redis` with a proxy has a Service `redis-master`, and so has a release `redis-master`.
 */
function checkNamesAreFree(app: App, redis: Release): void {
  const owners = ownersByApp.get(app) ?? new Map<string, Owner[]>();
  ownersByApp.set(app, owners);
  const objects = redis.node.findAll().filter(ApiObject.isApiObject) as ApiObject[];
  const uses = [
    { title: `release ${redis.name}`, namespace: redis.configMap.metadata.namespace },
    ...objects.map(({ kind, name, metadata }) => ({
      title: `${kind} ${name}`,
      namespace: metadata.namespace,
    })),
  ];
  for (const { title, namespace } of uses) {
    const earlier = owners.get(title) ?? [];
    const rival = earlier.find((owner) => mayShareNamespace(owner.namespace, namespace));
    const owner = { release: redis.name, namespace };
    if (rival) refuseConflict(title, owner, rival);
    owners.set(title, [...earlier, owner]);
  }
}

function refuseConflict(title: string, owner: Owner, rival: Owner): never {
  const isCertain = owner.namespace === rival.namespace;
  const where = isCertain ? 'in this namespace' : 'that may go to the same namespace';
  const conflict =
    owner.release === rival.release
      ? `another release ${where} has this name`
      : `the release ${rival.release} also has a ${title}`;
  return refuse({
    prop: 'name',
    reason: `${conflict}, and one would overwrite the other`,
    got: owner.release,
    allowed: 'releases whose objects have different names',
    fix: isCertain
      ? 'give one of them another name or namespace'
      : 'give both a namespace, or one of them another name',
  });
}
