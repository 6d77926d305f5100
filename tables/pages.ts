// Read from the repository. The bundled command line contains the values instead
// (tools/package/embed.ts), and the library does not use them.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const docs = join(__dirname, '..', 'docs');

interface Page {
  /** Relative to docs/. */
  readonly path: string;
  /** Markdown. */
  readonly text: string;
}

function readPages(): Record<string, Page> {
  const guides = readdirSync(join(docs, 'how-to')).map((name) => `how-to/${name}`);
  const references = ['clients', 'engines', 'platform-notes'].map((name) => `reference/${name}.md`);
  const paths = ['runbooks/README.md', 'runbooks/alerts.md', ...guides, ...references];
  const pages: Record<string, Page> = {};
  for (const path of paths) {
    const topic = basename(path, '.md').replace('README', 'troubleshooting');
    pages[topic] = { path, text: readFileSync(join(docs, path), 'utf8') };
  }
  return pages;
}

/** The pages that the command `docs` prints, by their name in a topic. */
export const PAGES: { readonly [name: string]: Page } = readPages();
