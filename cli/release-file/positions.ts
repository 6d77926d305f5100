import type { Document, ParsedNode } from 'yaml';
import * as yaml from 'yaml';
import { splitPath } from './paths';

/**
 * Finds where in the text the key or list element at `path` begins. If the document lacks it,
 * returns the offset of its nearest parent; undefined if not even the first key exists.
 */
export function findOffset(document: Document.Parsed, path: string): number | undefined {
  let node = document.contents;
  let offset: number | undefined;
  for (const step of splitPath(path)) {
    const child = findChild(node, step);
    if (child === undefined) break;
    offset = child.key.range?.[0];
    node = child.value;
  }
  return offset;
}

/** What one step of a path selects. A list element has no key, so it stands for its own. */
function findChild(parent: unknown, step: string) {
  if (yaml.isMap<ParsedNode, ParsedNode | null>(parent))
    return parent.items.find(({ key }) => key !== null && String(key) === step);
  const element = yaml.isSeq<ParsedNode>(parent) ? parent.items[Number(step)] : undefined;
  return element && { key: element, value: element };
}
