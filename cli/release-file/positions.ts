import type { Document, Node, ParsedNode } from 'yaml';
import * as yaml from 'yaml';
import { splitPath } from './paths';

/** The key or list element that one step of a path selects. */
interface Child {
  readonly offset?: number;
  readonly node: Node | null;
}

/**
 * Finds where in the text the key or list element at `path` begins. If the document lacks it,
 * returns the offset of its nearest parent; undefined if not even the first key exists.
 */
export function findOffset(document: Document.Parsed, path: string): number | undefined {
  let current: Child = { node: document.contents };
  for (const step of splitPath(path)) {
    const child = findChild(document, current.node, step);
    if (child === undefined) break;
    current = child;
  }
  return current.offset;
}

function findChild(
  document: Document.Parsed,
  parent: Node | null | undefined,
  step: string,
): Child | undefined {
  const node = yaml.isAlias(parent) ? parent.resolve(document) : parent;
  if (yaml.isSeq<ParsedNode>(node)) {
    const element = node.items[Number(step)];
    if (!element) return undefined;
    return { offset: element.range?.[0], node: element };
  }
  if (!yaml.isMap<ParsedNode, ParsedNode | null>(node)) return undefined;
  const pair = node.items.find(({ key }) => key !== null && String(key) === step);
  if (!pair) return undefined;
  return { offset: pair.key.range?.[0], node: pair.value };
}
