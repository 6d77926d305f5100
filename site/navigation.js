import { resolve } from './links.js';
import { read } from './repository.js';

const INDEX = 'docs/README.md';

/**
 * The sidebar, from the text of docs/README.md. A heading begins a group. Each page is listed once,
 * in the first group that links to it.
 */
export function sidebar() {
  const groups = [];
  const listed = new Set();
  const parts = /^##+ (.+)$|(?<!!)\[([^\]]+)\]\(([^)]+)\)/gm;
  for (const [, heading, label, href] of read(INDEX).matchAll(parts)) {
    if (href === undefined) {
      groups.push({ text: heading, collapsed: false, items: [] });
      continue;
    }
    const link = resolve(INDEX, href).page?.replace(/#.*/, '');
    if (link === undefined || listed.has(link)) continue;
    listed.add(link);
    const text = label.replaceAll('`', '').replace(/^\w/, (first) => first.toUpperCase());
    groups.at(-1).items.push({ text, link });
  }
  return groups;
}
