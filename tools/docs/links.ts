// Turns the paths of pages in docstrings and messages into links, for a page in docs/reference/.

import { PAGES } from '../../data/pages';
import { read } from '../repository';

export const anchor = (title: string) =>
  title
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');

/** The heading that has this anchor, or the title of the page. */
function findHeading(page: string, id?: string) {
  const text = read(`docs/${page}`);
  const headings = [...text.matchAll(/^#+ (.*)/gm)].map(([, heading]) => heading);
  return headings.find((heading) => anchor(heading) === id) ?? headings[0];
}

export const linked = (text: string) =>
  text.replaceAll(
    /docs\/(([\w/-]+\.md)(?:#([\w-]+))?)/g,
    (_, target, page, id) => `[${findHeading(page, id)}](../${target})`,
  );

/** Replaces each command that prints a page with the page's path. */
export const withPaths = (text: string) =>
  text.replaceAll(
    /`npx \S+ docs ([\w-]+)\/?([\w-]*)`/g,
    (_, name, id) => `docs/${PAGES[name].path}${id && `#${id}`}`,
  );
