import { posix } from 'node:path';
import { PAGES } from '../../../data/pages';
import { guide } from '../../command';
import { CommandError } from '../../errors';

export const listTopics = () =>
  Object.entries(PAGES).map(([name, { text }]) => [name, text.slice(2, text.indexOf('\n'))]);

/** As GitHub makes it. */
const toAnchor = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .trim()
    .replaceAll(' ', '-');

/**
 * A page such as `operate`, or a section such as `operate/roll-back`. Its links become commands.
 *
 * @throws CommandError if there is no such topic
 */
export function readTopic(topic: string): string {
  const [name, anchor] = topic.toLowerCase().split('/');
  const page = Object.hasOwn(PAGES, name) ? PAGES[name] : undefined;
  const text = page && (anchor === undefined ? page.text : findSection(page.text, anchor));
  if (page === undefined || text === undefined)
    throw new CommandError(`there is no topic ${topic}; run docs without one for a list`);
  const replaceLink = (_: string, label: string, file: string, id?: string) => {
    const path = file ? posix.join(posix.dirname(page.path), file) : page.path;
    const target = Object.keys(PAGES).find((each) => PAGES[each].path === path);
    return target ? `${label} (${guide(id ? `${target}/${id}` : target)})` : label;
  };
  return unfold(text)
    .replaceAll(/^(<a id=|!\[).*\n\n?/gm, '')
    .replaceAll(/\[([^\]]+)\]\(([^):#]*)(?:#([^)]*))?\)/g, replaceLink)
    .trimEnd();
}

/** A terminal cannot fold a section, so `<details><summary>Title</summary>` becomes `Title:`. */
function unfold(text: string): string {
  return text
    .replaceAll(/<details>\s*<summary>(.*)<\/summary>/g, '$1:')
    .replaceAll(/\n\n *<\/details>/g, '');
}

/** A heading, which may have a second anchor above it, and all below it up to the next such one. */
function findSection(text: string, anchor: string): string | undefined {
  const headings = [...text.matchAll(/^(?:<a id="(.*)"><\/a>\n\n)?(##+) (.*)$/gm)];
  const start = headings.find(([, id, , title]) => [id, toAnchor(title)].includes(anchor));
  const end = headings.find((each) => start && each.index > start.index && each[2] <= start[2]);
  return start && text.slice(start.index, end?.index);
}
