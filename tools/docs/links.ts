// Turns the paths of pages in docstrings and messages into links, for a page in docs/reference/.

import fs from 'node:fs';
import path from 'node:path';
import { readPages } from '../package/embed';

/** @param {string} title */
export const anchor = (title) =>
  title
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');

/**
 * The heading that has this anchor, or the title of the page.
 *
 * @param {string} page
 * @param {string} [id]
 */
function findHeading(page, id) {
  const text = fs.readFileSync(path.join(__dirname, '../..', 'docs', page), 'utf8');
  const headings = [...text.matchAll(/^#+ (.*)/gm)].map(([, heading]) => heading);
  return headings.find((heading) => anchor(heading) === id) ?? headings[0];
}

/** @param {string} text */
export const linked = (text) =>
  text.replaceAll(
    /docs\/(([\w/-]+\.md)(?:#([\w-]+))?)/g,
    (_, target, page, id) => `[${findHeading(page, id)}](../${target})`,
  );

const PAGES = readPages();

/** Replaces each command that prints a page with the page's path. @param {string} text */
export const withPaths = (text) =>
  text.replaceAll(
    /`npx \S+ docs ([\w-]+)\/?([\w-]*)`/g,
    (_, name, id) => `docs/${PAGES[name].path}${id && `#${id}`}`,
  );
