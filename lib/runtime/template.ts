import { type Directive, identity, line, parseLine } from '../configuration';

/** The values of a template, by their names; a line whose value is undefined is left out. */
export interface TemplateValues {
  readonly [name: string]: string | number | undefined;
}

/**
 * Fills a template of a config file. Texts like `{{maxmemory}}` become values. Texts like `@SELF@`
 * stay: only the pod knows them. A comment is left out if all lines below it are.
 *
 * @param knows whether the version of the server has a directive
 * @param added the directives of the user: each replaces the line with the same setting, or is
 * added at the end
 */
export function fillTemplate(
  template: string,
  values: TemplateValues,
  {
    knows = () => true,
    added = [],
  }: { knows?: (directive: string) => boolean; added?: Directive[] } = {},
): string {
  const unused = new Map(added.map((directive) => [identity(directive), directive]));
  const filled = (text: string): string[] => {
    const missing = [...text.matchAll(PLACEHOLDER)].some(([, name]) => values[name] === undefined);
    if (missing || !knows(text.split(' ')[0])) return [];
    const directive = parseLine(text);
    const replacement = directive && unused.get(identity(directive));
    if (replacement === undefined)
      return [text.replaceAll(PLACEHOLDER, (_, name) => String(values[name]))];
    unused.delete(identity(replacement));
    return [line(replacement)];
  };
  const blocks = template
    .trimEnd()
    .split('\n\n')
    .map((block) =>
      block.split('\n').flatMap((text) => (text.startsWith('#') ? [text] : filled(text))),
    )
    .filter((block) => block.some((text) => !text.startsWith('#')));
  const rest = [...unused.values()].map(line);
  const all =
    rest.length > 0 ? [...blocks, ['# Added by the settings of this release.', ...rest]] : blocks;
  return `${all.map((block) => block.join('\n')).join('\n\n')}\n`;
}

const PLACEHOLDER = /\{\{([a-z-]+)\}\}/g;
