import type { Document, Node, ParsedNode } from 'yaml';
import * as yaml from 'yaml';
import { splitPath } from './paths';

/** The key or list element that one step of a path selects. */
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
