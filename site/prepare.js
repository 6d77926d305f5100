// Collects what VitePress builds the site from in .pages/: the repository's Markdown and pictures,
// the front page, and the playground's bundle of the library.

import { cpSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pagePath, repository, resolve, sourceCopyPath } from './links.js';
import { bundle } from './playground/bundle.js';
import { pages, read, root } from './repository.js';

const folder = join(import.meta.dirname, '.pages');

function write(file, text) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

const withSettings = (settings, text) => `---\n${JSON.stringify(settings)}\n---\n\n${text}`;

/** The README, with its title, first paragraph and row of links as the hero. */
function frontPage(readme) {
  const [title, summary, _links, ...rest] = readme.split('\n\n');
  const tutorial = pages.find((page) => page.startsWith('docs/tutorial/'));
  const hero = {
    name: title.replace('# ', ''),
    tagline: summary.replaceAll(/\]\([^)]*\)|[[*`]/g, '').replaceAll('\n', ' '),
    actions: [
      { text: 'Get started', link: `/${tutorial}` },
      { text: 'Try it in your browser', link: '/playground', theme: 'alt' },
      { text: 'Documentation', link: '/docs/', theme: 'alt' },
      { text: 'Troubleshooting', link: '/docs/runbooks/', theme: 'alt' },
    ],
  };
  return withSettings({ layout: 'home', hero }, rest.join('\n\n'));
}

/** @throws if the file or directory does not exist */
function copySource(source) {
  const path = join(root, source);
  const text = statSync(path).isDirectory() ? readdirSync(path).join('\n') : read(source);
  // The byte order mark tells browsers the encoding.
  if (!repository) write(`public/${sourceCopyPath(source)}`, `\uFEFF${text}`);
}

rmSync(folder, { recursive: true, force: true });
for (const file of pages) {
  const text = read(file);
  write(pagePath(file), file === 'README.md' ? frontPage(text) : text);
  for (const [, href] of text.matchAll(/(?:\]\(|^\[[^\]]+\]: )([^)\s]+)/gm)) {
    const { source } = resolve(file, href);
    if (source !== undefined) copySource(source);
  }
}
write(
  'playground.md',
  withSettings({ title: 'Playground', layout: 'Playground', sidebar: false }, ''),
);
write('engine.js', await bundle());
cpSync(join(root, 'docs/pictures'), join(folder, 'docs/pictures'), { recursive: true });
