import { App, Chart } from 'cdk8s';
import { STRUCTS } from '../../imports/props';
import { Redis, type RedisProps } from '../../lib';
import { checkType, refusalOf, refuse } from '../../lib/internal';
import { documentsOf, type Fault } from './documents';
import { inYaml } from './notation';
import { isMap, propValue } from './values';

/** A release that a document of a file describes. */
export interface FileRelease {
  /** The namespace. Without one, `kubectl apply` chooses it. */
  readonly namespace?: string;
  /** The props, as an app in TypeScript would write them. */
  readonly props: RedisProps;
  /** The construct. */
  readonly redis: Redis;
}

/** What is wrong at a position of a YAML file. */
export interface Problem extends Fault {
  readonly file: string;
  /** The refusal of the library; undefined for a file that is not valid YAML. */
  readonly cause?: Error;
}

/** The problems of YAML files. The message has one line for each: file, line, column and what is wrong. */
export class YamlFileError extends Error {
  public constructor(public readonly problems: readonly Problem[]) {
    super(
      problems
        .map(({ file, line, column, text }) => `${file}:${line}:${column}: ${text}`)
        .join('\n'),
    );
  }
}

/** The fields of a document. */
interface DocumentFields extends RedisProps {
  readonly namespace?: string;
}

/** The fields of a document that are not props of the release itself. */
const OTHER_FIELDS: { readonly [field: string]: string } = { namespace: 'string' };

/**
 * The releases of a YAML file, one for each document.
 *
 * @param text the content of the file
 * @param file the name of the file, for messages
 * @param app the app that the releases become part of
 * @throws YamlFileError with what is wrong with each field, or, if the fields are right, with each release
 */
export function readReleases(text: string, file: string, app: App = new App()): FileRelease[] {
  const problems: Problem[] = [];
  const releases: FileRelease[] = [];
  for (const { content, fault, positionOf } of documentsOf(text)) {
    if (fault) problems.push({ file, ...fault });
    if (content === undefined) continue;
    const attempt = (work: () => void) => {
      try {
        work();
      } catch (error) {
        const cause = error as Error;
        const refusal = refusalOf(cause);
        if (refusal === undefined) throw error;
        problems.push({ file, ...positionOf(refusal.prop), text: inYaml(cause.message), cause });
      }
    };
    const earlier = problems.length;
    const fields: { [name: string]: unknown } = {};
    for (const part of partsOf(content)) {
      attempt(() => {
        if (isKubernetes(part)) {
          refuse({
            prop: 'kind',
            reason: 'an object of Kubernetes, and not a release',
            got: part.kind,
            allowed: 'documents with the props of a release',
            fix: 'apply this object with kubectl, and leave it out here',
          });
        }
        Object.assign(fields, checked(part));
      });
    }
    if (problems.length === earlier) attempt(() => releases.push(release(app, fields)));
  }
  if (problems.length > 0) throw new YamlFileError(problems);
  return releases;
}

/** Each field alone, so that a wrong one does not hide the others. An object of Kubernetes is wrong as a whole. */
function partsOf(content: unknown): unknown[] {
  if (!isMap(content) || isKubernetes(content)) return [content];
  return Object.entries(content).map((field) => Object.fromEntries([field]));
}

/** A field with its value as an app would write it. */
function checked(part: unknown): object {
  const [[field, given]] = isMap(part) ? [...Object.entries(part), ['', part]] : [['', part]];
  if (Object.hasOwn(OTHER_FIELDS, field)) {
    const value = propValue(OTHER_FIELDS[field], given, field);
    checkType(OTHER_FIELDS[field], field, value);
    return { [field]: value };
  }
  const made = propValue('RedisProps', part, '') as object;
  checkType('RedisProps', '', made);
  const known = Object.keys(STRUCTS.RedisProps);
  if (field === '' || known.includes(field)) return made;
  // Classes that wrap the construct may have more props; a file does not.
  return refuse({
    prop: field,
    reason: 'unknown field',
    got: field,
    allowed: known.join(', '),
    fix: 'correct the name, or leave the field out',
  });
}

const isKubernetes = (content: unknown): content is { kind: unknown } =>
  isMap(content) && 'apiVersion' in content && 'kind' in content;

/** The release in the chart of its namespace: the objects of a chart have different names. */
function release(app: App, { namespace, ...props }: DocumentFields): FileRelease {
  const id = namespace === undefined ? 'releases' : `releases in ${namespace}`;
  const chart =
    (app.node.tryFindChild(id) as Chart | undefined) ?? new Chart(app, id, { namespace });
  const name = props.name || 'redis';
  if (chart.node.tryFindChild(name)) {
    refuse({
      prop: 'name',
      reason: 'another release of this namespace has this name, and one would replace the other',
      got: name,
      allowed: 'every name once in a namespace',
      fix: 'give one of them another name or namespace',
    });
  }
  const redis = new Redis(chart, name, props);
  return { namespace, props, redis };
}
