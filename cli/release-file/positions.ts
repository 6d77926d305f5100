import type { Document, Node, ParsedNode } from 'yaml';
import * as yaml from 'yaml';

/** The key or list element that one path segment selects. */
interface Child {
  readonly offset?: number;
  readonly node: Node | null;
}

/**
 * Finds where in the text the key or list element at `path` begins. If it does not exist, the
 * nearest parent counts.
 */
export function findOffset(document: Document.Parsed, path: string): number | undefined {
  let found: Child | undefined;
  for (const step of splitPath(path)) {
    const parent = found === undefined ? document.contents : found.node;
    const child = findChild(document, parent, step);
    if (child === undefined) break;
    found = child;
  }
  return found?.offset;
}

/** `networkPolicy.allowFrom[0].labels['app']` has five steps. */
export function splitPath(path: string): string[] {
  return [...path.matchAll(/\['(.*?)'\](?=[.[]|$)|([^.[\]]+)/gs)].map(
    ([, quoted, plain]) => quoted ?? plain,
  );
}

function findChild(
  document: Document.Parsed,
  parent: Node | null | undefined,
  step: string,
): Child | undefined {
  const node = yaml.isAlias(parent) ? parent.resolve(document) : parent;
  if (yaml.isSeq<ParsedNode>(node)) {
    const element = node.items[Number(step)];
    return element && { offset: element.range?.[0], node: element };
  }
  if (!yaml.isMap<ParsedNode, ParsedNode | null>(node)) return undefined;
  const pair = node.items.find(({ key }) => key !== null && String(key) === step);
  return pair && { offset: pair.key.range?.[0], node: pair.value };
}
