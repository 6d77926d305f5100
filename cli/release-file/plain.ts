// Converts the YAML parser's syntax tree to plain objects, lists and scalars. The parser's own
// conversion takes quadratic time, allows cycles, and quotes the text in its errors.

import type { Alias, ParsedNode, YAMLMap } from 'yaml';
import * as yaml from 'yaml';

/** A YAML map. */
export interface PlainMap {
  readonly [key: string]: unknown;
}

export function isMap(value: unknown): value is PlainMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** An error at an offset in the text. It never quotes a value, which may be a password. */
export class YamlFault extends Error {
  public constructor(
    public readonly offset: number,
    message: string,
  ) {
    super(message);
  }
}

const MAX_DEPTH = 64;
/** How many characters aliases may add. A few nested aliases can otherwise fill the memory. */
const MAX_COPIED_SIZE = 2_000_000;
/** What each copied node adds to the copied size, in addition to the text of a scalar. */
const NODE_SIZE = 10;

/**
 * Returns the content of a document, with aliases and merge keys expanded.
 *
 * @param templateMessage the message for `{{ }}`, which YAML reads as a map whose key is a map
 * @throws YamlFault
 */
export function toPlainContent(root: ParsedNode | null, templateMessage: string): unknown {
  return new Converter(templateMessage).convert(root, { depth: 0, isCopy: false });
}

/** How a node was reached. */
interface Context {
  readonly depth: number;
  /** Whether the node is being copied, because an alias refers to it or to one of its parents. */
  readonly isCopy: boolean;
}

class Converter {
  /** The latest node with each anchor. A document may define an anchor again. */
  private readonly anchors = new Map<string, ParsedNode>();
  /**
   * The node that each alias first resolved to. Take `x: &a 1`, `y: &b [*a]`, `z: &a 2`. A later
   * `*b` copies the `*a` within it, which must still resolve to 1.
   */
  private readonly aliasTargets = new Map<Alias, ParsedNode>();
  private copiedSize = 0;

  public constructor(private readonly templateMessage: string) {}

  public convert(node: ParsedNode | null, context: Context): unknown {
    if (node === null) return null;
    this.countAgainstLimits(node, context);
    if (yaml.isAlias(node)) return this.convert(this.resolve(node), { ...context, isCopy: true });
    if (node.anchor !== undefined && !context.isCopy) this.anchors.set(node.anchor, node);
    if (yaml.isScalar(node)) return node.value;
    const childContext = { ...context, depth: context.depth + 1 };
    if (yaml.isSeq(node)) return node.items.map((item) => this.convert(item, childContext));
    return this.convertMap(node, childContext);
  }

  /** Adds a copied node to the copied size, and throws if the size or the depth is too great. */
  private countAgainstLimits(node: ParsedNode, { depth, isCopy }: Context): void {
    const [start, end] = rangeOf(node);
    const textSize = yaml.isScalar(node) ? end - start : 0;
    if (isCopy) this.copiedSize += NODE_SIZE + textSize;
    if (this.copiedSize > MAX_COPIED_SIZE)
      throw new YamlFault(start, 'aliases expand to too much content');
    if (depth > MAX_DEPTH)
      throw new YamlFault(start, 'the YAML is nested too deeply, or an anchor contains itself');
  }

  private resolve(alias: Alias.Parsed): ParsedNode {
    const target = this.aliasTargets.get(alias) ?? this.anchors.get(alias.source);
    if (target === undefined) {
      const [offset] = rangeOf(alias);
      throw new YamlFault(offset, 'an alias without an anchor; quote a value that begins with *');
    }
    this.aliasTargets.set(alias, target);
    return target;
  }

  private convertMap(map: YAMLMap.Parsed, childContext: Context): PlainMap {
    const entries = new Map<string, unknown>();
    // A key may override one that `<<` brought in, but not one that the map itself has.
    const explicitKeys = new Set<string>();
    for (const pair of map.items) {
      const [offset] = rangeOf(pair.key);
      const key = this.convert(pair.key, childContext);
      const value = this.convert(pair.value, childContext);
      // YAML reads the template `{{ name }}` as a map whose key is a map.
      const isCollectionKey = typeof key === 'object' && key !== null;
      if (isCollectionKey) throw new YamlFault(offset, this.templateMessage);
      const name = String(key ?? '');
      if (name === '<<') {
        mergeInto(entries, value, offset);
        continue;
      }
      if (explicitKeys.has(name)) throw repeatedKeyFault(name, offset);
      explicitKeys.add(name);
      entries.set(name, value);
    }
    return Object.fromEntries(entries);
  }
}

/** Some nodes have no range, such as the map in `[a: b]`. */
function rangeOf(node: ParsedNode | null): readonly number[] {
  return node?.range ?? [0, 0];
}

/** Applies the value of a merge key, `<<`. It adds only the keys that the map does not have yet. */
function mergeInto(entries: Map<string, unknown>, merged: unknown, offset: number): void {
  const maps = Array.isArray(merged) ? merged : [merged];
  for (const map of maps) {
    if (!isMap(map)) throw new YamlFault(offset, '<< merges a map, or a list of maps');
    for (const [key, value] of Object.entries(map)) {
      if (!entries.has(key)) entries.set(key, value);
    }
  }
}

function repeatedKeyFault(key: string, offset: number): YamlFault {
  // The rest of a key such as `requirepass hunter2` may be a password.
  const [firstWord] = key.slice(0, 100).split(/\s/);
  return new YamlFault(offset, `the key ${firstWord} appears twice; keep one of them`);
}
