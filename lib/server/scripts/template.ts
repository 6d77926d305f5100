import { type Directive, directiveKey, line, parseLine } from '../configuration';

/** Template values by name. A line with an undefined value is omitted. */
export interface TemplateValues {
  readonly [name: string]: string | number | undefined;
}

/**
 * Renders a config file template. Placeholders like `{{maxmemory}}` are replaced; those like
 * `@SELF@` are left for the pod to fill in. A comment is omitted if all lines below it are.
 *
 * @param knows whether the server version supports a directive
 * @param added the user's directives; each replaces the line for the same setting, or is appended
 */
export function fillTemplate(
  template: string,
  values: TemplateValues,
  {
    knows = () => true,
    added = [],
  }: { knows?: (directive: string) => boolean; added?: Directive[] } = {},
): string {
  const unused = new Map(added.map((directive) => [directiveKey(directive), directive]));
  const filled = (text: string): string[] => {
    const missing = [...text.matchAll(PLACEHOLDER)].some(([, name]) => values[name] === undefined);
    if (missing || !knows(text.split(' ')[0])) return [];
    const directive = parseLine(text);
    const replacement = directive && unused.get(directiveKey(directive));
    if (replacement === undefined)
      return [text.replaceAll(PLACEHOLDER, (_, name) => String(values[name]))];
    unused.delete(directiveKey(replacement));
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
