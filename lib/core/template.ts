// The texts and lists that the library shares with the Helm chart. chart/templates/_texts.tpl has
// the same functions.

/** The named values of a template. As a condition, 0, '' and an empty list are false. */
export interface TemplateValues {
  readonly [name: string]: string | number | boolean | TemplateValues[] | undefined;
}

/** An entry of a list that only some releases have. */
export interface Conditional {
  /** The names of the values that must all be true. */
  readonly when?: string[];
  /** The names of the values that must all be false. */
  readonly unless?: string[];
}

const COMMENT_OR_LINE_BREAK = /\{\{![\s\S]*?\}\}\n|\\\n/g;
const TAG_ON_OWN_LINE = /^(\{\{[#^/][a-z0-9-]+\}\})\n/gm;
const SECTION_OR_VALUE = /\{\{([#^])([a-z0-9-]+)\}\}([\s\S]*?)\{\{\/\2\}\}|\{\{([^ {}][^{}]*)\}\}/g;

/**
 * Fills a template, which is a subset of Mustache with arithmetic:
 *
 * - `{{name}}` is a value, inserted as it is. With a space, as in `{{ $value }}`, it is plain text.
 * - `{{2 * name + 100}}` is a whole number. The operators are `+`, `*` and `/`, which rounds down.
 * - `{{#name}}...{{/name}}` appears if the value is true, or once for each entry of a list.
 * - `{{^name}}...{{/name}}` appears if the value is false.
 * - `{{! ... }}` is a comment on lines of its own, and a backslash at the end joins two lines.
 *
 * @throws if the template has a name that the values lack
 */
export function fillTemplate(template: string, values: TemplateValues): string {
  const text = template.replaceAll(COMMENT_OR_LINE_BREAK, '').replaceAll(TAG_ON_OWN_LINE, '$1');
  return expand(text, values);
}

/** The entries whose conditions hold. */
export function selectEntries<T extends Conditional>(entries: T[], values: TemplateValues): T[] {
  const isTrue = (name: string) => listScopes(name, values).length > 0;
  return entries.filter(({ when = [], unless = [] }) => when.every(isTrue) && !unless.some(isTrue));
}

function expand(text: string, values: TemplateValues): string {
  return text.replaceAll(SECTION_OR_VALUE, (_, sign, name, body, formula) => {
    if (formula)
      return String(formula.includes(' ') ? calculate(formula, values) : lookUp(formula, values));
    const scopes = listScopes(name, values);
    if (sign === '^') return scopes.length === 0 ? expand(body, values) : '';
    return scopes.map((scope) => expand(body, scope)).join('');
  });
}

/** The values for each time that a section appears. */
function listScopes(name: string, values: TemplateValues): TemplateValues[] {
  const value = lookUp(name, values);
  if (Array.isArray(value)) return value.map((entry) => ({ ...values, ...entry }));
  return value ? [values] : [];
}

function calculate(formula: string, values: TemplateValues): number {
  const read = (word: string) => Number(/^\d+$/.test(word) ? word : lookUp(word, values));
  const terms = formula.split(' + ').map((term) => {
    const [factors, ...divisors] = term.split(' / ');
    const product = factors.split(' * ').reduce((result, word) => result * read(word), 1);
    return divisors.reduce((result, word) => Math.floor(result / read(word)), product);
  });
  return terms.reduce((sum, term) => sum + term);
}

function lookUp(name: string, values: TemplateValues): TemplateValues[string] {
  if (!(name in values)) throw new Error(`a template has no value named "${name}"`);
  return values[name];
}
