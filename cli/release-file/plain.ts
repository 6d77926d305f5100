import type { Alias, ParsedNode, YAMLMap } from 'yaml';
import * as yaml from 'yaml';

/** An error at an offset in the text. It never quotes a value, which may be a password. */
export class YamlFault extends Error {
  public constructor(
    public readonly offset: number,
    message: string,
  ) {
    super(message);
  }
}

const MOST_LEVELS = 64;
/** How many characters aliases may add. */
const MOST_COPIED = 2_000_000;

/**
 * The objects, lists and scalars of a document, with aliases and merge keys expanded. The parser's
 * own conversion takes quadratic time, allows cycles, and quotes the text in its errors.
 *
 * @param template the message for `{{ }}`, which YAML reads as a map whose key is a map
 * @throws YamlFault
 */
export function plainContent(root: ParsedNode | null, template: string): unknown {
  const anchors = new Map<string, ParsedNode>();
  const targets = new Map<Alias, ParsedNode>();
  let size = 0;

  function plain(node: ParsedNode | null, level: number, isCopy: boolean): unknown {
    if (node === null) return null;
    // The map of `[a: b]` has no range.
    const [offset, end] = node.range ?? [0, 0];
    if (isCopy) size += 10 + (yaml.isScalar(node) ? end - offset : 0);
    if (size > MOST_COPIED) throw new YamlFault(offset, 'aliases expand to too much content');
    if (level > MOST_LEVELS)
      throw new YamlFault(offset, 'the YAML is nested too deeply, or an anchor contains itself');
    if (yaml.isAlias(node)) {
      const target = targets.get(node) ?? anchors.get(node.source);
      if (target === undefined)
        throw new YamlFault(offset, 'an alias without an anchor; quote a value that begins with *');
      targets.set(node, target);
      return plain(target, level, true);
    }
    if (node.anchor !== undefined && !isCopy) anchors.set(node.anchor, node);
    const child = (each: ParsedNode | null) => plain(each, level + 1, isCopy);
    if (yaml.isScalar(node)) return node.value;
    return yaml.isSeq(node) ? node.items.map(child) : plainMap(node, child, template);
  }

  return plain(root, 0, false);
}

function plainMap(
  { items }: YAMLMap.Parsed,
  plain: (node: ParsedNode | null) => unknown,
  template: string,
): object {
  const written = new Set<string>();
  const entries = new Map<string, unknown>();
  for (const pair of items) {
    const [offset] = pair.key?.range ?? [0];
    const [key, value] = [plain(pair.key), plain(pair.value)];
    if (typeof key === 'object' && key !== null) throw new YamlFault(offset, template);
    const name = String(key ?? '');
    if (name === '<<') {
      for (const map of Array.isArray(value) ? value : [value]) {
        if (!isMap(map)) throw new YamlFault(offset, '<< merges a map, or a list of maps');
        for (const [other, each] of Object.entries(map))
          if (!entries.has(other)) entries.set(other, each);
      }
    } else if (written.has(name)) {
      const [word] = name.slice(0, 100).split(/\s/);
      throw new YamlFault(offset, `the key ${word} appears twice; keep one of them`);
    } else {
      written.add(name);
      entries.set(name, value);
    }
  }
  return Object.fromEntries(entries);
}

/** A YAML map. */
export interface PlainMap {
  readonly [key: string]: unknown;
}

export const isMap = (value: unknown): value is PlainMap =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
