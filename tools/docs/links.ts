// Turns the paths of pages in docstrings and messages into links, for a page in docs/reference/.

import { slug } from 'github-slugger';
import { PAGES } from '../../tables/pages';
import { read } from '../repository';

/** The heading that has this anchor, or the title of the page. */
function findHeading(page: string, id?: string) {
  const text = read(`docs/${page}`);
  const headings = [...text.matchAll(/^#+ (.*)/gm)].map(([, heading]) => heading);
  return headings.find((heading) => slug(heading) === id) ?? headings[0];
}

/** Matches `docs/how-to/operate.md#roll-back`, with or without the anchor. */
const PAGE_PATH = /docs\/(([\w/-]+\.md)(?:#([\w-]+))?)/g;

/** Matches "`npx cdk8s-redis-ha docs operate/roll-back`", with or without the section. */
const DOCS_COMMAND = /`npx \S+ docs ([\w-]+)\/?([\w-]*)`/g;

/** Replaces each path of a page with a link. */
export function linkPaths(text: string): string {
  return text.replaceAll(
    PAGE_PATH,
    (_, target, page, id) => `[${findHeading(page, id)}](../${target})`,
  );
}

/** Replaces each command that prints a page with the page's path. */
export function withPaths(text: string): string {
  return text.replaceAll(DOCS_COMMAND, (_, name, id) => {
    const path = `docs/${PAGES[name].path}`;
    return id ? `${path}#${id}` : path;
  });
}
