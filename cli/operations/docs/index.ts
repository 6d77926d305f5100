// The documentation that is bundled with the command line, as text for a terminal.

import { posix } from 'node:path';
import { slug } from 'github-slugger';
import { PAGES } from '../../../tables/pages';
import { guide } from '../../command-lines';
import { CommandError } from '../../errors';

/** A line with an anchor or an image, and a blank line after it: `![A failover](failover.svg)`. */
const ANCHOR_OR_IMAGE_LINE = /^(<a id=|!\[).*\n\n?/gm;

/** A relative link, `[Roll back](operate.md#roll-back)`. Captures the label, file and anchor. */
const RELATIVE_LINK = /\[([^\]]+)\]\(([^):#]*)(?:#([^)]*))?\)/g;

/** A heading such as `## Roll back`, which may have `<a id="undo"></a>` above it. */
const HEADING = /^(?:<a id="(.*)"><\/a>\n\n)?(##+) (.*)$/gm;

/** The name and the title of each page. */
export function listTopics(): string[][] {
  return Object.entries(PAGES).map(([name, { text }]) => {
    const [firstLine] = text.split('\n');
    return [name, firstLine.slice('# '.length)];
  });
}

/**
 * A page such as `operate`, or a section such as `operate/roll-back`. Its links become commands.
 *
 * @throws CommandError if there is no such topic
 */
export function readTopic(topic: string): string {
  const [name, anchor] = topic.toLowerCase().split('/');
  const notFound = new CommandError(
    `there is no topic ${topic}; run docs without one to list the runbooks and how-to guides. ` +
      "The tutorial and the reference are in the repository's docs folder",
  );
  if (!Object.hasOwn(PAGES, name)) throw notFound;
  const page = PAGES[name];
  const text = anchor === undefined ? page.text : findSection(page.text, anchor);
  if (text === undefined) throw notFound;
  const plainText = replaceDetailsTags(text).replaceAll(ANCHOR_OR_IMAGE_LINE, '');
  return replaceLinks(plainText, page.path).trimEnd();
}

/** A terminal cannot fold a section, so `<details><summary>Title</summary>` becomes `Title:`. */
function replaceDetailsTags(text: string): string {
  return text
    .replaceAll(/<details>\s*<summary>(.*)<\/summary>/g, '$1:')
    .replaceAll(/\n\n *<\/details>/g, '');
}

/**
 * Replaces each relative link with its label. A link to a bundled page is followed by the command
 * that shows it: `[Roll back](operate.md#roll-back)` gets the command `docs operate/roll-back`.
 */
function replaceLinks(text: string, pagePath: string): string {
  return text.replaceAll(RELATIVE_LINK, (_link, label: string, file: string, anchor?: string) => {
    const isSamePage = file === '';
    const path = isSamePage ? pagePath : posix.join(posix.dirname(pagePath), file);
    const page = Object.keys(PAGES).find((name) => PAGES[name].path === path);
    if (page === undefined) return label;
    const topic = anchor ? `${page}/${anchor}` : page;
    return `${label} (${guide(topic)})`;
  });
}

/** A heading and everything below it, up to the next heading of the same or a higher level. */
function findSection(text: string, anchor: string): string | undefined {
  const headings = [...text.matchAll(HEADING)].map((match) => {
    const [, explicitAnchor, hashes, title] = match;
    const anchors = [explicitAnchor, slug(title)];
    return { offset: match.index, depth: hashes.length, anchors };
  });
  const start = headings.find(({ anchors }) => anchors.includes(anchor));
  if (start === undefined) return undefined;
  const end = headings.find(({ offset, depth }) => offset > start.offset && depth <= start.depth);
  return text.slice(start.offset, end?.offset);
}
