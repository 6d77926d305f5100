import { createRequire } from 'node:module';
import type { Document, Node, ParsedNode } from 'yaml';

/**
 * The YAML parser of cdk8s, which writes the manifests: it is in memory already, and users install no further package.
 * It knows the positions of keys and values.
 */
export const yaml = createRequire(require.resolve('cdk8s'))('yaml') as typeof import('yaml');

/** A key or a list element that a step of a path leads to. */
interface Child {
  readonly offset: number;
  readonly node: Node | null;
}

/**
 * Finds where in the text the key or list element at `path` begins. If it does not exist, the nearest parent counts.
 * The path may leave out names of factories: `storage.size` leads to `storage: { persistentVolumeClaim: { size: 8Gi }
 * }`.
 */
export function offsetOf(document: Document.Parsed, path: string): number | undefined {
  let found: Child | undefined;
  for (const step of stepsOf(path)) {
    const parent = found === undefined ? document.contents : found.node;
    found =
      childOf(document, parent, step) ??
      childOf(document, onlyValueOf(document, parent), step) ??
      found;
  }
  return found?.offset;
}

/** `networkPolicy.allowFrom[0].labels['app']` has five steps. */
export function stepsOf(path: string): string[] {
  return [...path.matchAll(/\['(.*?)'\](?=[.[]|$)|([^.[\]]+)/gs)].map(
    ([, quoted, plain]) => quoted ?? plain,
  );
}

function childOf(
  document: Document.Parsed,
  parent: Node | null | undefined,
  step: string,
): Child | undefined {
  const node = yaml.isAlias(parent) ? parent.resolve(document) : parent;
  if (yaml.isSeq<ParsedNode>(node)) {
    const element = node.items[Number(step)];
    return element && { offset: element.range[0], node: element };
  }
  if (!yaml.isMap<ParsedNode, ParsedNode | null>(node)) return undefined;
  const pair = node.items.find(({ key }) => String(key) === step);
  return pair && { offset: pair.key.range[0], node: pair.value };
}

/** The value of a map with a single key, such as `persistentVolumeClaim`. */
function onlyValueOf(
  document: Document.Parsed,
  parent: Node | null | undefined,
): Node | null | undefined {
  const node = yaml.isAlias(parent) ? parent.resolve(document) : parent;
  return yaml.isMap<ParsedNode, ParsedNode | null>(node) && node.items.length === 1
    ? node.items[0].value
    : undefined;
}
