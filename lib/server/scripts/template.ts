import type { Directive } from '../configuration';

/** Template values by name. A line with an undefined value is omitted. */
export interface TemplateValues {
  readonly [name: string]: string | number | undefined;
}

const PLACEHOLDER = /\{\{([a-z-]+)\}\}/g;

/**
 * Renders a config file template. Placeholders like `{{maxmemory}}` are replaced; those like
 * `@SELF@` are left for the pod to fill in. A comment is omitted if all lines below it are.
 *
 * @param knows whether the server version supports a directive
 * @param added the user's directives; they come last, because a server uses the last value
 */
export function fillTemplate(
  template: string,
  values: TemplateValues,
  {
    knows = () => true,
    added = [],
  }: { knows?: (directive: string) => boolean; added?: Directive[] } = {},
): string {
  const applies = (line: string) =>
    knows(line.split(' ')[0]) &&
    [...line.matchAll(PLACEHOLDER)].every(([, name]) => values[name] !== undefined);
  const blocks = template
    .trimEnd()
    .split('\n\n')
    .map((block) =>
      block
        .split('\n')
        .filter(applies)
        .map((line) => line.replaceAll(PLACEHOLDER, (_, name) => String(values[name]))),
    );
  blocks.push([
    '# Added by the settings of this release. These override the lines above.',
    ...added.map(({ name, text }) => `${name} ${text}`),
  ]);
  return `${blocks
    .filter((lines) => lines.some((line) => !line.startsWith('#')))
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}
