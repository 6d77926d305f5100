/** A YAML map. */
export interface PlainMap {
  readonly [key: string]: unknown;
}

export function isMap(value: unknown): value is PlainMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Replaces each Kubernetes List, as `kubectl get` prints one, with its items. */
export function expandLists(contents: readonly unknown[]): unknown[] {
  return contents.flatMap((content) => {
    const isList = isMap(content) && String(content.kind).endsWith('List');
    return isList && Array.isArray(content.items) ? expandLists(content.items) : [content];
  });
}
