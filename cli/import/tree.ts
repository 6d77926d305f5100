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

/** The leaves of a value, in the order of the file. */
export function leavesOf(value: unknown, path: Path = []): Leaf[] {
  const keys = isTree(value) ? Object.keys(value) : [];
  if (keys.length === 0) return [{ path, value }];
  return keys.flatMap((key) => leavesOf((value as Tree)[key], [...path, key]));
}

/** The value at a path; undefined if there is none. */
export function valueAt(value: unknown, path: Path): unknown {
  return path.reduce(
    (found, key) => (isTree(found) && Object.hasOwn(found, key) ? found[key] : undefined),
    value,
  );
}

/** Merges a later value over an earlier one as Helm does: maps by key, anything else replaced. */
export function merged(earlier: unknown, later: unknown): unknown {
  if (!isTree(earlier) || !isTree(later)) return later;
  const keys = new Set([...Object.keys(earlier), ...Object.keys(later)]);
  return Object.fromEntries(
    [...keys].map((key) => [
      key,
      Object.hasOwn(later, key) ? merged(earlier[key], later[key]) : earlier[key],
    ]),
  );
}

/** The values of several files: a later file overrides earlier ones. */
export function allMerged(values: readonly unknown[]): Tree {
  return values.filter(isTree).reduce<Tree>((earlier, later) => merged(earlier, later) as Tree, {});
}

/** Whether a value is null or an empty string, map or list, so that a chart uses its default. */
export function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return true;
  if (Array.isArray(value)) return value.length === 0;
  return isTree(value) && Object.values(value).every(isEmpty);
}

/** Sets the value at a path. Undefined removes it, along with any maps left empty. */
export function put(tree: { [key: string]: unknown }, [key, ...below]: Path, value: unknown): void {
  if (below.length === 0 && value === undefined) delete tree[key];
  else if (below.length === 0) tree[key] = value;
  else if (value === undefined) {
    const child = tree[key];
    if (!isTree(child) || Object.keys(child).length === 0) return;
    put(child, below, undefined);
    if (Object.keys(child).length === 0) delete tree[key];
  } else {
    if (!isTree(tree[key])) tree[key] = {};
    put(tree[key] as { [key: string]: unknown }, below, value);
  }
}
