// Copies the scripts and templates of lib/, the version, and the pages that the command `docs` prints
// into JSON files, which Git ignores. tools/run.js does this before it runs anything.

import { readdirSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { repository, version } from '../../package.json';
import { read, root, write } from '../repository';

export function embed() {
  const entries = readdirSync(join(root, 'lib'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(sh|awk|conf|cfg|acl|env|lua|txt)$/.test(name))
    .map((name) => name.replaceAll(sep, '/'))
    .sort()
    .map((name) => [name, read(`lib/${name}`)]);
  const files = { PACKAGE: { version, repository }, FILES: Object.fromEntries(entries) };
  write('data/generated/files.json', JSON.stringify(files));
  write('data/generated/docs.json', JSON.stringify(readPages()));
}

export function readPages() {
  const guides = readdirSync(join(root, 'docs/how-to')).map((name) => `how-to/${name}`);
  const pages = ['runbooks/README.md', 'runbooks/alerts.md', ...guides, 'reference/engines.md'];
  return Object.fromEntries(
    pages.map((path) => [
      basename(path, '.md').replace('README', 'troubleshooting'),
      { path, text: read(`docs/${path}`) },
    ]),
  );
}
