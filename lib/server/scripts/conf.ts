import { fillTemplate, type TemplateValues } from '../../core';
import type { Directive } from '../configuration';

const PLACEHOLDER = /\{\{([a-z-]+)\}\}/g;

/**
 * Fills a server's config file, line by line. A line with an undefined value is omitted, and so is
 * a comment if all lines below it are. Words like `@SELF@` are left for the pod to fill in.
 *
 * @param knows whether the server version supports a directive
 * @param added the user's directives; they come last, because a server uses the last value
 */
export function fillConf(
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
        .map((line) => fillTemplate(line, values)),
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
