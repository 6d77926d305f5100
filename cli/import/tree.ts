// Reads and combines parsed YAML of unknown shape, by Helm's rules.

import { isMap as isTree, type PlainMap as Tree } from '../release-file';

export { isTree, type Tree };

/** The keys from the root of a file to a value. */
export type Path = readonly string[];

/** A value without further keys below it: a scalar, a list, or an empty map. */
export interface Leaf {
  readonly path: Path;
  readonly value: unknown;
}

/** The maps in a list; none if the value is not a list. */
export function treesIn(list: unknown): Tree[] {
  return Array.isArray(list) ? list.filter(isTree) : [];
}

/** Wraps a value in a list, unless it is one already. */
export function toList(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [value];
}

/** The leaves of a map, in the order of the file. */
export function leaves(tree: Tree, parentPath: Path = []): Leaf[] {
  return Object.entries(tree).flatMap(([key, value]) => {
    const path = [...parentPath, key];
    const hasChildren = isTree(value) && !isEmpty(value);
    return hasChildren ? leaves(value, path) : [{ path, value }];
  });
}

/** Splits a dotted path such as `tls.enabled` into its keys. */
export function toPath(path: Path | string): Path {
  return typeof path === 'string' ? path.split('.') : path;
}

/** Whether a dotted key is the section itself or lies below it, as `tls.enabled` does for `tls`. */
export function isInSection(key: string, section: string): boolean {
  return key === section || key.startsWith(`${section}.`);
}

/** The value at a path; undefined if there is none. */
export function valueAt(root: unknown, path: Path | string): unknown {
  let value = root;
  for (const key of toPath(path)) {
    if (!isTree(value) || !Object.hasOwn(value, key)) return undefined;
    value = value[key];
  }
  return value;
}

/** Returns the value if it is a map, and an empty map otherwise. */
export function toTree(value: unknown): Tree {
  return isTree(value) ? value : {};
}

/**
 * Merges maps as Helm merges values files: nested maps are merged key by key, and any other value
 * replaces the earlier one. Arguments that are not maps are skipped.
 */
export function merge(...maps: readonly unknown[]): Tree {
  const result = new Map<string, unknown>();
  for (const [key, value] of maps.filter(isTree).flatMap(Object.entries)) {
    if (value === undefined) continue;
    const earlier = result.get(key);
    result.set(key, isTree(earlier) && isTree(value) ? merge(earlier, value) : value);
  }
  return Object.fromEntries(result);
}

/** Wraps a value in maps: `nest(['a', 'b'], 1)` is `{ a: { b: 1 } }`. */
export function nest(path: Path, value: unknown): unknown {
  if (path.length === 0) return value;
  const [key, ...rest] = path;
  return { [key]: nest(rest, value) };
}

/** Whether a value is null or an empty string, map or list. */
export function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return true;
  return typeof value === 'object' && Object.keys(value).length === 0;
}

/** Whether a toggle is on for a Helm template: anything but empty, false or 0. `"false"` is on. */
export function isOn(value: unknown): boolean {
  return !isEmpty(value) && value !== false && value !== 0;
}

/** The same for a toggle whose default is true. Null removes that default, so it is off. */
export function isOnByDefault(value: unknown): boolean {
  return value === undefined || isOn(value);
}

/** Whether a port or a count is set. A chart prints it into a file, so `"0"` is 0 too. */
export function isNonZero(value: unknown): boolean {
  return isOn(value) && value !== '0';
}

/**
 * Modifies `tree` so that it has a value at a path. An undefined value removes only that key: its
 * map stays even if empty, because `serviceMonitor: {}` turns a feature on. The value is copied,
 * because it may belong to the input, and a later call may modify it.
 */
export function setValueAt(tree: { [key: string]: unknown }, path: Path, value: unknown): void {
  if (valueAt(tree, path) === value) return;
  const [key, ...rest] = path;
  if (rest.length > 0) {
    const child = toTree(valueAt(tree, [key]));
    setValueAt(child, rest, value);
    tree[key] = child;
  } else if (value === undefined) {
    delete tree[key];
  } else {
    tree[key] = copyMaps(value);
  }
}

function copyMaps(value: unknown): unknown {
  if (!isTree(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, copyMaps(field)]));
}
