// Explains why a text is not the YAML that its author meant, without quoting it.

import * as yaml from 'yaml';
import { YamlFault } from './guard';

/** The parser's errors whose messages are safe to show, because they do not quote the file. */
const SAFE_ERROR_CODES: readonly yaml.ErrorCode[] = [
  'TAB_AS_INDENT',
  'BAD_INDENT',
  'MISSING_CHAR',
  'BLOCK_AS_IMPLICIT_KEY',
  'MULTILINE_IMPLICIT_KEY',
];

/** The message for any other error of the parser. */
const INVALID_YAML =
  'not valid YAML; quote a value that begins with a character such as ! | > @ % or has a backslash';

/** A line such as `members:3`, which YAML reads as one word. A URL is no such line. */
const KEY_WITHOUT_SPACE = /^ *[\w.-]+:[^\s/]/;
const KEY_ERROR_CODES: readonly yaml.ErrorCode[] = [
  'MISSING_CHAR',
  'MULTILINE_IMPLICIT_KEY',
  'BLOCK_AS_IMPLICIT_KEY',
];

/** @param text the file */
export function describeParserError({ code, message, pos }: yaml.YAMLError, text: string): string {
  const lineStart = text.lastIndexOf('\n', pos[0]) + 1;
  if (KEY_ERROR_CODES.includes(code) && KEY_WITHOUT_SPACE.test(text.slice(lineStart)))
    return "add a space after the colon, as in 'key: value'";
  return SAFE_ERROR_CODES.includes(code) ? message : INVALID_YAML;
}

/** What a copy from a web page or a chat leaves in a line. */
const PASTE_MISTAKES: readonly { readonly line: RegExp; readonly message: string }[] = [
  { line: /^ *```/, message: 'a Markdown code fence is not YAML; remove the lines with ```' },
  {
    // In the indentation, after a dash, or after a key.
    line: /^[ -]*([\w./-]+: *)?\u00a0/,
    message: 'this line has a no-break space (U+00A0); replace it with an ordinary space',
  },
];

/**
 * Only unquoted words are checked, because a quoted or a block text may contain anything.
 *
 * @throws YamlFault
 */
export function checkPastedText(document: yaml.Document.Parsed, text: string): void {
  yaml.visit(document, {
    Scalar: (_key, scalar) => {
      if (scalar.type !== 'PLAIN' || !/[`\u00a0]/.test(String(scalar.source))) return;
      const [start, end] = scalar.range ?? [0, 0];
      const lines = text.slice(text.lastIndexOf('\n', start) + 1, end).split('\n');
      for (const { line, message } of PASTE_MISTAKES) {
        const index = lines.findIndex((candidate) => line.test(candidate));
        if (index === -1) continue;
        const lastLines = lines.slice(index).join('\n');
        throw new YamlFault(end - lastLines.length, message);
      }
    },
  });
}

/** Whether a file begins with `{"`, `[{` or a comment of JavaScript, and has no YAML after that. */
export function looksLikeJson(text: string): boolean {
  return /^[\s[{]*(\/[/*]|\{\s*")/.test(text) && !/^---/m.test(text);
}

/**
 * YAML reads a comment in JSON as a part of a key or a value.
 *
 * @param unquoted a text outside of quotes, which begins at `offset` in the file
 * @throws YamlFault
 */
export function checkJsonComment(unquoted: string, offset: number): void {
  const start = unquoted.search(/(?<=^|\s|\d|true|false|null)\/[/*]/);
  if (start === -1) return;
  throw new YamlFault(offset + start, 'JSON has no comments; remove this one');
}

/** The fields of Kubernetes that hold a file mode. */
const MODE_KEYS: readonly unknown[] = ['mode', 'defaultMode'];

/**
 * `0100` is 100 in YAML 1.2, but 64 to kubectl and Helm. Only a file mode leaves no doubt.
 *
 * @throws YamlFault
 */
export function checkLeadingZeros(document: yaml.Document): void {
  yaml.visit(document, {
    Scalar: (role, scalar, ancestors) => {
      const word = String(scalar.source);
      if (typeof scalar.value !== 'number' || !/^[-+]?0\d+$/.test(word)) return;
      const parent = ancestors.at(-1);
      const key = role === 'value' && yaml.isPair(parent) ? String(parent.key) : undefined;
      if (!MODE_KEYS.includes(key))
        throw new YamlFault(
          scalar,
          'only a file mode may have a leading zero, which makes it octal; remove the zero, or ' +
            'put a text in quotes',
        );
      if (/[89]/.test(word))
        throw new YamlFault(scalar, 'a file mode is octal, with digits up to 7, as in 0644');
    },
  });
}
