// What an unquoted word means. Helm and kubectl share a parser, go-yaml 2, whose rules are neither
// YAML 1.1 nor 1.2: `y` is true and `0o17` is 15, but `1:30` and `2027-01-05` are text.

import { Scalar, type ScalarTag, type SchemaOptions } from 'yaml';
import { isMap } from './plain';

const TRUE = /^(y|Y|yes|Yes|YES|on|On|ON|true|True|TRUE)$/;
const FALSE = /^(n|N|no|No|NO|off|Off|OFF|false|False|FALSE)$/;

/** The boolean that a word stands for in a manifest; undefined for any other word. */
export function parseBoolean(word: string): boolean | undefined {
  if (TRUE.test(word)) return true;
  return FALSE.test(word) ? false : undefined;
}

/** An integer in another base than ten: `0x1F`, `0b11`, `0o17` or `017`, after an optional sign. */
const PREFIXED_INTEGER = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+)$/i;
/** `15`, `1.5`, `.5` or `1e3`. `08` is here too, because it is not octal. */
const DECIMAL = /^[-+]?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?$/i;
/** An underscore that is not between two digits, in a word that begins with a dot. */
const STRAY_UNDERSCORE = /^(?=\.).*(\D_|_\D|_$)/;

/** The number that a word stands for in a manifest, or else the word. */
function parseNumber(word: string): number | string {
  if (STRAY_UNDERSCORE.test(word)) return word;
  const bare = word.replaceAll('_', '');
  const [, sign, digits] = PREFIXED_INTEGER.exec(bare) ?? [];
  if (digits !== undefined) {
    const size = Number(digits.replace(/^0(?=\d)/, '0o'));
    const fitsIn64Bits = size < (sign === '' ? 2 ** 64 : 2 ** 63);
    if (fitsIn64Bits) return sign === '-' ? -size : size;
  }
  return DECIMAL.test(bare) && Number.isFinite(Number(bare)) ? Number(bare) : word;
}

function scalarTag(name: string, test: RegExp, resolve: (word: string) => unknown): ScalarTag {
  return { tag: `tag:yaml.org,2002:${name}`, default: true, test, resolve };
}

/** The words that may be a number. `parseNumber` decides. */
const NUMERIC = /^[-+.\d][-+.\w]*$/;

const SCALAR_TAGS: readonly ScalarTag[] = [
  scalarTag('null', /^(~|null|Null|NULL)?$/, () => null),
  scalarTag('bool', TRUE, () => true),
  scalarTag('bool', FALSE, () => false),
  scalarTag('float', /^[-+]?\.(inf|Inf|INF)$/, (word) => (word[0] === '-' ? -Infinity : Infinity)),
  scalarTag('float', /^\.(nan|NaN|NAN)$/, () => Number.NaN),
  scalarTag('int', NUMERIC, parseNumber),
  scalarTag('float', NUMERIC, parseNumber),
];

/** Whether kubectl and Helm would read a text as something else, unless it is in quotes. */
export function needsQuotes(text: string): boolean {
  // Their parser takes a tab at the start of a block for indentation.
  if (/^\s*\t/.test(text)) return true;
  const tag = SCALAR_TAGS.find(({ test }) => test?.test(text));
  return tag !== undefined && tag.resolve(text, () => {}, {}) !== text;
}

/** Unlike the standard's merge key, theirs also replaces the keys above it. */
const addMergedKeys: Scalar['addToJSMap'] = (context, target, value) => {
  const sources: unknown[] = [Object(value).toJSON?.(null, context)].flat();
  for (const source of sources.reverse()) {
    if (!isMap(source)) throw new TypeError('only maps can be merged');
    // An assignment would take a key named `__proto__` for the prototype.
    Object.defineProperties(target, Object.getOwnPropertyDescriptors(source));
  }
};

const MERGE_TAG: ScalarTag = {
  ...scalarTag('merge', /^<<$/, (key) =>
    Object.assign(new Scalar(key), { addToJSMap: addMergedKeys }),
  ),
  default: 'key',
};

/** Manifests and Helm values. */
export const KUBERNETES_DIALECT: SchemaOptions = {
  schema: 'failsafe',
  customTags: [...SCALAR_TAGS, MERGE_TAG],
  merge: false,
};

/** An integer that a JavaScript number would round stays text, which a directive takes as it is. */
const keepDigits = (word: string) => (Number.isSafeInteger(Number(word)) ? Number(word) : word);

/**
 * Release files are YAML 1.2, so that a name or a label may be `no`. Only the file modes of
 * manifests, such as `0400`, are added. `checkLeadingZeros` refuses that form elsewhere.
 */
export const RELEASE_DIALECT: SchemaOptions = {
  schema: 'core',
  customTags: (tags) => [
    scalarTag('int', /^[-+]?0[0-7]+$/, parseNumber),
    scalarTag('int', /^-?[1-9]\d{15,}$/, keepDigits),
    ...tags,
  ],
  merge: true,
};
