// Fills the text templates, such as redis.conf, that the library shares with the Helm chart.
// chart/templates/_texts.tpl implements the same functions for Helm, so change both together.

/** The named values of a template. As a condition, 0, '' and an empty list are false. */
export interface TemplateValues {
  readonly [name: string]: string | number | boolean | TemplateValues[] | undefined;
}

/** A list entry, such as an alert, that is included or not depending on the template values. */
export interface Conditional {
  /** The names of the values that must all be true. */
  readonly when?: string[];
  /** The names of the values that must all be false. */
  readonly unless?: string[];
}

/** A comment such as `{{! why }}` with its line break, or a backslash at the end of a line. */
const COMMENT_OR_LINE_BREAK = /\{\{![\s\S]*?\}\}\n|\\\n/g;
/** `{{#tls}}`, `{{^tls}}` or `{{/tls}}` on a line of its own. Captures all but the line break. */
const TAG_ON_OWN_LINE = /^(\{\{[#^/][a-z0-9-]+\}\})\n/gm;
/** `{{#tls}}text{{/tls}}`. Captures the sign (`#` or `^`), the name and the body. */
const SECTION = /\{\{([#^])([a-z0-9-]+)\}\}([\s\S]*?)\{\{\/\2\}\}/;
/** `{{port}}` or `{{2 * timeout}}`. Captures the expression. */
const VALUE = /\{\{([^ {}][^{}]*)\}\}/;
const SECTION_OR_VALUE = new RegExp(`${SECTION.source}|${VALUE.source}`, 'g');

/**
 * Fills a template, which is a subset of Mustache with arithmetic:
 *
 * - `{{name}}` is a value, inserted as it is.
 * - `{{ $value }}`, with a space after the opening braces, stays as it is, for Prometheus to fill.
 * - `{{2 * name + 100}}` is a whole number. The operators are `+`, `*` and `/`, which rounds down.
 * - `{{#name}}...{{/name}}` appears if the value is true, or once for each entry of a list.
 * - `{{^name}}...{{/name}}` appears if the value is false.
 * - `{{! ... }}` is a comment, on lines of its own.
 * - A backslash at the end of a line joins it with the next line.
 *
 * For example, `{{#tls}}tls-{{/tls}}port {{port + 1}}` with `{ tls: true, port: 6379 }` becomes
 * `tls-port 6380`.
 *
 * @throws if the template has a name that the values lack
 */
export function fillTemplate(template: string, values: TemplateValues): string {
  const withoutComments = template.replaceAll(COMMENT_OR_LINE_BREAK, '');
  // A tag on a line of its own must not leave an empty line in the result.
  const text = withoutComments.replaceAll(TAG_ON_OWN_LINE, '$1');
  return expand(text, values);
}

/**
 * The entries whose conditions hold. For example, `{ when: ['tls'], unless: ['valkey'] }` is
 * selected with the values `{ tls: true, valkey: false }`.
 */
export function selectEntries<T extends Conditional>(entries: T[], values: TemplateValues): T[] {
  const holds = (name: string) => isTrue(lookUp(name, values));
  return entries.filter(({ when = [], unless = [] }) => when.every(holds) && !unless.some(holds));
}

function expand(text: string, values: TemplateValues): string {
  return text.replaceAll(SECTION_OR_VALUE, (_, sign, name, body, expression) => {
    if (expression !== undefined) return expandValue(expression, values);
    const value = lookUp(name, values);
    if (sign === '^') return isTrue(value) ? '' : expand(body, values);
    if (!Array.isArray(value)) return isTrue(value) ? expand(body, values) : '';
    return value.map((entry) => expand(body, { ...values, ...entry })).join('');
  });
}

function expandValue(expression: string, values: TemplateValues): string {
  const isFormula = expression.includes(' ');
  if (isFormula) return String(calculateSum(expression, values));
  return String(lookUp(expression, values));
}

function isTrue(value: TemplateValues[string]): boolean {
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}

/** Calculates a formula such as `2 * timeout + 100`. */
function calculateSum(formula: string, values: TemplateValues): number {
  let sum = 0;
  for (const term of formula.split(' + ')) sum += calculateTerm(term, values);
  return sum;
}

/** Calculates a term such as `3 * timeout / 1000`. All `*` must come before the first `/`. */
function calculateTerm(term: string, values: TemplateValues): number {
  const [product, ...divisors] = term.split(' / ');
  let result = 1;
  for (const factor of product.split(' * ')) result *= readOperand(factor, values);
  for (const divisor of divisors) result = Math.floor(result / readOperand(divisor, values));
  return result;
}

function readOperand(operand: string, values: TemplateValues): number {
  const isLiteral = /^\d+$/.test(operand);
  return Number(isLiteral ? operand : lookUp(operand, values));
}

function lookUp(name: string, values: TemplateValues): TemplateValues[string] {
  if (!(name in values)) throw new Error(`a template has no value named "${name}"`);
  return values[name];
}
