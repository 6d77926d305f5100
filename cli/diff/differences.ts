import { isDeepStrictEqual } from 'node:util';

/** A value that differs. */
export interface Difference {
  /** The fields that lead to it, with the names of list elements: `containers.redis.image`. */
  readonly path: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** The innermost values that differ. A list whose elements have no names counts as one value. */
export function differences(before: unknown, after: unknown, path = ''): Difference[] {
  if (isDeepStrictEqual(before, after)) return [];
  const [fields, others] = [fieldsOf(before), fieldsOf(after)];
  if (fields === undefined || others === undefined) return [{ path, before, after }];
  const names = new Set([...fields.keys(), ...others.keys()]);
  return [...names].flatMap((name) =>
    differences(fields.get(name), others.get(name), path === '' ? name : `${path}.${name}`),
  );
}

/** The fields of an object, or the elements of a list by their names. */
function fieldsOf(value: unknown): Map<string, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const named = new Map(value.map((element) => [nameOf(element), element]));
  return named.has(undefined) || named.size < value.length
    ? undefined
    : (named as Map<string, unknown>);
}

function nameOf(
  element: { mountPath?: string; name?: string; metadata?: { name?: string } } | null,
): string | undefined {
  return element?.mountPath ?? element?.name ?? element?.metadata?.name;
}

/** `containers.redis.image: redis:8.4 -> redis:8.6`. Long values are left out. */
export function describe({ path, before, after }: Difference): string {
  const values = [before, after].map((value) =>
    typeof value === 'object' ? undefined : String(value ?? 'nothing'),
  );
  const isShort = values.every(
    (value) => value !== undefined && value.length <= 80 && !value.includes('\n'),
  );
  return isShort ? `${path}: ${values.join(' -> ')}` : path;
}
