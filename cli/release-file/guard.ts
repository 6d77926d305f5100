// What the `yaml` package lets through, or reports by quoting the file, which may hold a password:
// aliases that never end or fill the memory, repeated keys, and templates.

import * as yaml from 'yaml';
import { indexOfDuplicate } from '../../lib/internal';
import { MAX_ALIAS_SIZE, MAX_DEPTH } from './limits';

/** An error at a node, or at an offset in the text. It never quotes a value. */
export class YamlFault extends Error {
  public readonly offset: number;

  public constructor(place: yaml.Node | number, message: string) {
    super(message);
    // Some nodes have no range, such as the map in `[a: b]`.
    this.offset = typeof place === 'number' ? place : (place.range?.[0] ?? 0);
  }
}

export const TOO_DEEP = 'the YAML is nested too deeply';

/** What each copied node counts, in addition to the text of a scalar. */
const NODE_SIZE = 10;

/** Checks the documents of one file, which share one budget for aliases. */
export class Guard {
  private aliasSize = 0;

  /** @param templateMessage the message for `{{ }}`, which YAML reads as a map whose key is a map */
  public constructor(private readonly templateMessage: string) {}

  public get isOverBudget(): boolean {
    return this.aliasSize > MAX_ALIAS_SIZE;
  }

  /**
   * Checks a document, and replaces each alias with the node that it names. The package's own
   * searches for an anchor and for a repeated key take quadratic time.
   *
   * @throws YamlFault
   */
  public check(document: yaml.Document): void {
    const anchors = new Map<string, yaml.Node>();
    yaml.visit(document, {
      Alias: (_key, alias, ancestors) => this.resolve(alias, anchors.get(alias.source), ancestors),
      Value: (_key, node, ancestors) => {
        if (ancestors.filter(yaml.isCollection).length > MAX_DEPTH)
          throw new YamlFault(node, TOO_DEEP);
        if (node.anchor !== undefined) anchors.set(node.anchor, node);
        // Each alias visits the node again, which must not undo a later anchor of the same name.
        node.anchor = undefined;
        if (yaml.isMap(node)) this.checkKeys(node);
      },
    });
  }

  private resolve(alias: yaml.Alias, target: yaml.Node | undefined, ancestors: readonly unknown[]) {
    if (target === undefined)
      throw new YamlFault(alias, 'an alias without an anchor; quote a value that begins with *');
    if (ancestors.includes(target))
      throw new YamlFault(alias, 'an anchor contains itself; remove this alias');
    yaml.visit(target, (_key, node) => {
      this.aliasSize += yaml.isScalar(node) ? String(node.source).length : 0;
      this.aliasSize += yaml.isNode(node) ? NODE_SIZE : 0;
    });
    if (this.isOverBudget)
      throw new YamlFault(
        alias,
        `aliases expand to too much content: a file's limit is ${MAX_ALIAS_SIZE} characters`,
      );
    return target;
  }

  private checkKeys(map: yaml.YAMLMap): void {
    const keys = map.items.map(({ key }) => key);
    const collection = keys.find(yaml.isCollection);
    if (collection !== undefined) throw new YamlFault(collection, this.templateMessage);
    const ownKeys = keys.filter(yaml.isScalar).filter(({ source }) => source !== '<<');
    const repeated = ownKeys[indexOfDuplicate(ownKeys.map(({ value }) => String(value)))];
    if (repeated === undefined) return;
    // The rest of a key such as `requirepass hunter2` may be a password.
    const [firstWord] = String(repeated.source).slice(0, 100).split(/\s/);
    throw new YamlFault(repeated, `the key ${firstWord} appears twice; keep one of them`);
  }
}
