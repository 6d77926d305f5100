// Finds and describes the fields in which two versions of an object differ.

import { isDeepStrictEqual } from 'node:util';

/** A value that differs. */
export interface Difference {
  /** Its path, using names for list elements: `containers.redis.image`. */
  readonly path: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** The innermost values that differ. A list of unnamed elements is compared as a whole. */
export function differences(before: unknown, after: unknown, path = ''): Difference[] {
  // The API server returns null for some fields that are not set.
  if (isDeepStrictEqual(before ?? undefined, after ?? undefined)) return [];
  const oldParts = namedParts(before);
  const newParts = namedParts(after);
  if (oldParts === undefined || newParts === undefined) return [{ path, before, after }];
  const names = new Set([...oldParts.keys(), ...newParts.keys()]);
  return [...names].flatMap((name) => {
    const partPath = path === '' ? name : `${path}.${name}`;
    return differences(oldParts.get(name), newParts.get(name), partPath);
  });
}

/**
 * The fields of an object, or the elements of a list by their names. Undefined for a scalar, and
 * for a list whose elements have no unique names.
 */
function namedParts(value: unknown): Map<string, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const elements = new Map<string, unknown>();
  for (const element of value) {
    // A volume mount goes by its path, because one volume can be mounted twice. A container or a
    // variable has a `name`, a PVC template has a `metadata.name`, and an alerting rule an `alert`.
    const name = element?.mountPath ?? element?.name ?? element?.metadata?.name ?? element?.alert;
    if (name === undefined || elements.has(name)) return undefined;
    elements.set(name, element);
  }
  return elements;
}

/** The start of a path, which the output omits for brevity: `spec.template.spec.containers.` */
const PATH_PREFIX =
  /^((spec|jobTemplate|template|metadata|containers|initContainers|groups\..+?\.rules)\.)+/;

/** The value of an environment variable, `env.TZ.value`. Captures `env.TZ`. */
const ENV_VALUE = /(\benv\.\w+)\.value$/;

/** One line of at most 80 characters. */
const SHORT_LINE = /^.{0,80}$/;

const isShortScalar = (value: unknown) =>
  typeof value !== 'object' && SHORT_LINE.test(String(value));

/** A change in words. It is shown as `redis.image: redis:8.4 -> redis:8.6`. */
export interface Detail {
  /** A field, or a file of a ConfigMap. */
  readonly field: string;
  readonly change: string;
}

export function describeDifference({ path, before, after }: Difference): Detail {
  const field = path.replace(PATH_PREFIX, '').replace(ENV_VALUE, '$1');
  return { field, change: describeValues(before ?? 'unset', after ?? 'unset') };
}

/** Long values are left out. */
function describeValues(before: unknown, after: unknown): string {
  if (isShortScalar(before) && isShortScalar(after)) return `${before} -> ${after}`;
  if (before === 'unset') return 'added';
  return after === 'unset' ? 'removed' : 'changed';
}
