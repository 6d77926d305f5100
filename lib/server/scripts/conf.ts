import { fillTemplate, type TemplateValues } from '../../core';
import type { Directive } from '../configuration';

/** A template value such as `{{maxmemory-policy}}`. Captures its name. */
const PLACEHOLDER = /\{\{([a-z-]+)\}\}/g;

const ADDED_COMMENT = '# Added by the settings of this release. These override the lines above.';

interface ConfOptions {
  /**
   * Whether the server version supports a directive.
   *
   * @default - every directive is supported
   */
  readonly isSupported?: (directive: string) => boolean;
  /** The user's directives. They come last, because a server uses the last value. */
  readonly added?: Directive[];
}

/**
 * Fills a server's config file, line by line. A line with an undefined value is omitted: without a
 * `tls` value, there is no line for `tls-cluster {{tls}}`. A paragraph that has only
 * comments left is omitted too. Words like `@SELF@` are left for the pod to fill in.
 */
export function fillConf(
  template: string,
  values: TemplateValues,
  { isSupported = () => true, added = [] }: ConfOptions = {},
): string {
  const filledParagraphs = template
    .trimEnd()
    .split('\n\n')
    .map((paragraph) => fillParagraph(paragraph, values, isSupported));
  const addedParagraph = [ADDED_COMMENT, ...added.map(({ name, text }) => `${name} ${text}`)];
  const paragraphs = [...filledParagraphs, addedParagraph]
    .filter(hasDirective)
    .map((lines) => lines.join('\n'));
  return `${paragraphs.join('\n\n')}\n`;
}

/** Fills each line, and omits those that lack a value or that the server does not support. */
function fillParagraph(
  paragraph: string,
  values: TemplateValues,
  isSupported: (directive: string) => boolean,
): string[] {
  return paragraph
    .split('\n')
    .filter((line) => isSupported(directiveName(line)) && hasAllValues(line, values))
    .map((line) => fillTemplate(line, values));
}

function directiveName(line: string): string {
  return line.split(' ')[0];
}

function hasAllValues(line: string, values: TemplateValues): boolean {
  const names = [...line.matchAll(PLACEHOLDER)].map(([, name]) => name);
  return names.every((name) => values[name] !== undefined);
}

function hasDirective(lines: string[]): boolean {
  return lines.some((line) => !line.startsWith('#'));
}
