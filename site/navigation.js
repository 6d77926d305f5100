import { resolve } from './links.js';

/**
 * The sidebar, from the text of docs/README.md. A heading, or bold text at the start of a
 * paragraph, begins a group. Each page is listed once, in the first group that links to it.
 */
export function sidebar(index) {
  const groups = [{ items: [] }];
  const listed = new Set();
  const parts = /^##+ (.+)$|^\*\*([^*[]+)\*\*|(?<!!)\[([^\]]+)\]\(([^)]+)\)/gm;
  for (const [, heading, bold, label, href] of index.matchAll(parts)) {
    if (href === undefined) {
      groups.push({ text: heading ?? bold, collapsed: false, items: [] });
      continue;
    }
    const link = resolve('docs/README.md', href).page?.replace(/#.*/, '');
    if (link === undefined || listed.has(link)) continue;
    listed.add(link);
    const text = label.replaceAll('`', '').replace(/^\w/, (first) => first.toUpperCase());
    groups.at(-1).items.push({ text, link });
  }
  return groups.filter(({ items }) => items.length > 0);
}
