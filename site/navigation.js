import { posix } from 'node:path';
import { linkTo, resolve } from './links.js';
import { pages, read } from './repository.js';

const INDEX = 'docs/README.md';

/**
 * The sidebar, from the text of docs/README.md. A heading, or bold text at the start of a
 * paragraph, begins a group. Each page is listed once, in the first group that links to it. A page
 * that the index leaves out joins the first group with a page of its directory.
 */
export function sidebar() {
  const groups = [{ items: [] }];
  const listed = new Set();
  const parts = /^##+ (.+)$|^\*\*([^*[]+)\*\*|(?<!!)\[([^\]]+)\]\(([^)]+)\)/gm;
  for (const [, heading, bold, label, href] of read(INDEX).matchAll(parts)) {
    if (href === undefined) {
      groups.push({ text: heading ?? bold, collapsed: false, items: [] });
      continue;
    }
    const link = resolve(INDEX, href).page?.replace(/#.*/, '');
    if (link === undefined || listed.has(link)) continue;
    listed.add(link);
    const text = label.replaceAll('`', '').replace(/^\w/, (first) => first.toUpperCase());
    groups.at(-1).items.push({ text, link });
  }
  for (const page of pages.filter((it) => it.startsWith('docs/') && it !== INDEX)) {
    if (listed.has(linkTo(page))) continue;
    const isSibling = ({ link }) => link.startsWith(`/${posix.dirname(page)}/`);
    const group = groups.find(({ items }) => items.some(isSibling)) ?? groups.at(-1);
    group.items.push({ text: /^# (.*)/m.exec(read(page))?.[1] ?? page, link: linkTo(page) });
  }
  return groups.filter(({ items }) => items.length > 0);
}
