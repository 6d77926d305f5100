// The library names a prop by its path in TypeScript, such as `storage.size`. In a release file,
// the path also has the factory, and messages must show it: `storage.persistentVolumeClaim.size`.

import { fieldPath } from '../../lib/internal';
import { CLASSES, namedArgumentTypes, STRUCTS } from '../../tables/props';
import { isMap, type PlainMap } from './plain';

/** A prop's location in a release file. */
export interface FilePath {
  /**
   * The prop's path. It ends early at the first key that the file lacks, or at a shorthand such as
   * `engine.redis` for `engine.redis.version`.
   */
  readonly path: string;
  /** Whether the file has that path. If not, the refusal is about a default. */
  readonly isSet: boolean;
}

/** The name of the factory that a file uses at each path, such as `emptyDir` at `storage`. */
export type Factories = ReadonlyMap<string, string>;

/** A value in a file, and its path. */
interface Location {
  readonly path: string;
  readonly value: unknown;
}

/** One step of a path: a quoted key such as `['example.com/team']`, or a field or an index. */
const STEP = /\['(.*?)'\](?=[.[]|$)|([^.[\]]+)/gs;

/** A key that a path can have without quotes: `maxmemory-policy`, but not `example.com/team`. */
const PLAIN_KEY = /^[\w-]+$/;

/** A prop and its field in a message: `storage.size`, but not within a longer path or a URL. */
const PROP_AND_FIELD = /(?<![\w./"-])([a-z]\w*)\.(\w+)/g;

/** `allowFrom[0].labels['app']` has the steps `allowFrom`, `0`, `labels` and `app`. */
export function splitPath(path: string): string[] {
  return [...path.matchAll(STEP)].map(([, quoted, plain]) => quoted ?? plain);
}

/** Like `fieldPath`, for a key that may need quotes: `labels['example.com/team']`. */
export function appendKey(path: string, key: string): string {
  return PLAIN_KEY.test(key) ? fieldPath(path, key) : `${path}['${key}']`;
}

/**
 * Finds a prop of the library in a file: `storage.size` is at `storage.persistentVolumeClaim.size`,
 * and `engine.version` may be just `engine.redis`.
 */
export function findFilePath(prop: string, content: unknown, factories: Factories): FilePath {
  const steps = splitPath(prop);
  let location: Location = { path: '', value: content };
  for (const [index, step] of steps.entries()) {
    const factory = factories.get(location.path);
    const isAtFactory = factory !== undefined;
    // The library's path skips the factory's key, so step into that first.
    if (isAtFactory && !hasChild(location, step)) location = childLocation(location, factory, prop);
    if (hasChild(location, step)) {
      location = childLocation(location, step, prop);
      continue;
    }
    // A file may omit the name of a factory's first argument, so skip the step that is that name.
    // In `allowFrom[0].labels['app']` that is `labels`, if the file has `pods: { app: web }`.
    if (isAtFactory && hasChild(location, steps[index + 1])) continue;
    if (isMap(location.value)) return { path: childPath(location, step, prop), isSet: false };
    // The value is a scalar or a list, which is a shorthand for the rest of the path.
    break;
  }
  return { path: location.path, isSet: true };
}

function hasChild({ value }: Location, step: string | undefined): boolean {
  if (step === undefined || typeof value !== 'object' || value === null) return false;
  return Object.hasOwn(value, step);
}

function childLocation(parent: Location, step: string, prop: string): Location {
  return { path: childPath(parent, step, prop), value: (parent.value as PlainMap)[step] };
}

/** @param prop the library's whole path. If that quotes the step, so does the result. */
function childPath({ path, value }: Location, step: string, prop: string): string {
  if (Array.isArray(value)) return `${path}[${step}]`;
  const quoted = `['${step}']`;
  return prop.includes(quoted) ? path + quoted : appendKey(path, step);
}

/** Rewrites the props in a message: `storage.sizeLimit` becomes `storage.emptyDir.sizeLimit`. */
export function withFilePaths(message: string, factories: Factories): string {
  return message.replaceAll(PROP_AND_FIELD, (mention, prop: string, field: string) => {
    const candidates = listFactoriesWithField(prop, field);
    if (candidates.length === 0) return mention;
    const factoryInFile = candidates.find((candidate) => candidate === factories.get(prop));
    const factory = factoryInFile ?? candidates[0];
    return `${prop}.${factory}.${field}`;
  });
}

/**
 * The factories of a top-level prop that take a field: `emptyDir` for `storage` and `sizeLimit`.
 */
function listFactoriesWithField(prop: string, field: string): string[] {
  if (!Object.hasOwn(STRUCTS.RedisProps, prop)) return [];
  const factories = CLASSES[STRUCTS.RedisProps[prop].name] ?? {};
  return Object.keys(factories).filter((factory) =>
    Object.hasOwn(namedArgumentTypes(factories[factory]), field),
  );
}
