/** A YAML map: a chart's values, or part of them. */
export interface Tree {
  readonly [key: string]: unknown;
}

/** The keys from the root of a file to a value. */
export type Path = readonly string[];

/** A value without further keys below it: a scalar, a list, or an empty map. */
export interface Leaf {
  readonly path: Path;
  readonly value: unknown;
}

export function isTree(value: unknown): value is Tree {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The maps in a list. */
export function trees(list: unknown): Tree[] {
  return Array.isArray(list) ? list.filter(isTree) : [];
}

/** The leaves of a map, in the order of the file. */
export function leaves(tree: Tree, above: Path = []): Leaf[] {
  return Object.entries(tree).flatMap(([key, value]) => {
    const path = [...above, key];
    return isTree(value) && Object.keys(value).length > 0 ? leaves(value, path) : { path, value };
  });
}

export function toPath(path: Path | string): Path {
  return typeof path === 'string' ? path.split('.') : path;
}

/** The value at a path; undefined if there is none. */
export function valueAt(value: unknown, path: Path | string): unknown {
  return toPath(path).reduce(
    (found, key) => (isTree(found) && Object.hasOwn(found, key) ? found[key] : undefined),
    value,
  );
}

/** Merges values as Helm does: a later map key by key, and anything else replaces. */
export function merge(...all: readonly unknown[]): Tree {
  const result = new Map<string, unknown>();
  for (const [key, value] of all.filter(isTree).flatMap(Object.entries)) {
    if (value === undefined) continue;
    const earlier = result.get(key);
    result.set(key, isTree(earlier) && isTree(value) ? merge(earlier, value) : value);
  }
  return Object.fromEntries(result);
}

/** A map that has only this value. */
export function nest(path: Path, value: unknown): unknown {
  return path.reduceRight((below, key) => ({ [key]: below }), value);
}

/** Whether a value is null or an empty string, map or list, so that a chart uses its default. */
export function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return true;
  return typeof value === 'object' && Object.keys(value).length === 0;
}

/** Whether a toggle is on. As in Helm, a placeholder such as `$AUTH` is. */
export function isOn(value: unknown): boolean {
  return !isEmpty(value) && !/^(false|no|off|0)$/i.test(String(value));
}

/** Sets the value at a path. Undefined removes it, along with any maps left empty. */
export function put(tree: { [key: string]: unknown }, [key, ...below]: Path, value: unknown): void {
  const child = isTree(tree[key]) ? { ...tree[key] } : {};
  if (below.length > 0) put(child, below, value);
  if (value === undefined && (below.length === 0 || isEmpty(child))) delete tree[key];
  else tree[key] = below.length > 0 ? child : value;
}
