import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const root = dirname(import.meta.dirname);

/** Reads a file by its path in the repository. */
export const read = (file) => readFileSync(join(root, file), 'utf8');

/** The Markdown files that become pages of the site, by their path in the repository. */
export const pages = [
  ...['README', 'API', 'CHANGELOG', 'CONTRIBUTING', 'SECURITY', 'examples/README'].map(
    (name) => `${name}.md`,
  ),
  ...readdirSync(join(root, 'docs'), { recursive: true })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `docs/${file}`),
];

/** The names of the examples that have a release file. */
export const examples = readdirSync(join(root, 'examples')).filter((name) =>
  existsSync(join(root, 'examples', name, 'release.yaml')),
);
