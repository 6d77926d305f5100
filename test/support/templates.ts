import type { TemplateValues } from '../../lib/core';

// What both the library and the chart must make of a template.

export const VALUES: TemplateValues = {
  n: 7,
  zero: 0,
  on: true,
  none: [],
  list: [{ n: 1 }, { n: 2, on: false }],
  odd: '{{n}} {{#on}}$& $1\\\n',
};

/** The title, the template and the result. */
export const FILLED = [
  ['values', '{{n}} {{zero}} {{{n}}}', '7 0 {7}'],
  ['a value is not a template', '{{#on}}{{odd}}{{/on}}{{n}}', `${VALUES.odd}7`],
  ["Prometheus's templates stay", '{{ $value }}', '{{ $value }}'],
  ['arithmetic', '{{100 + 2 * n}} {{3 * n / 2 + 1}} {{n * 1000000}}', '114 11 7000000'],
  ['conditions', '{{#on}}a{{/on}}{{^on}}b{{/on}}{{#zero}}c{{/zero}}{{^none}}d{{/none}}', 'ad'],
  ['lists', '{{#list}}{{n}}{{#on}}!{{/on}} {{/list}}{{n}}', '1! 2 7'],
  ['tags on their own lines', 'a\n{{#on}}\nb\n{{/on}}\n{{^on}}\nc\n{{/on}}\n\nd', 'a\nb\n\nd'],
  ['comments and joined lines', '{{! one\ntwo }}\na \\\nb', 'a b'],
];

export const MISTAKES = [
  '{{m}}',
  '{{m + 1}}',
  '{{n - 1}}',
  '{{^m}}a{{/m}}',
  '{{#on}}a',
  'a{{/on}}',
];
