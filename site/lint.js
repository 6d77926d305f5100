// Checks the style, line width and spelling of the hand-written Markdown.
// Usage: npm --prefix site run lint [-- FILE...], with paths relative to the repository.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pages, read, root } from './repository.js';

const isGenerated = (file) =>
  /^(API|docs\/explanation\/measurements)\.md$/.test(file) ||
  (file.startsWith('docs/reference/') && read(file).slice(0, 1500).includes('`npm run generate`'));

const named = process.argv.slice(2);
const all = [...pages, 'site/README.md', 'site/playground/README.md'];
const files = (named.length > 0 ? named : all).filter((file) => !isGenerated(file));

const run = (program, ...options) =>
  spawnSync(join(import.meta.dirname, 'node_modules/.bin', program), [...options, ...files], {
    cwd: root,
    stdio: 'inherit',
  }).status;

const results = [
  run('markdownlint-cli2', '--config', 'site/.markdownlint.yaml'),
  run('cspell', '--config', 'site/cspell.yaml', '--no-progress'),
];
process.exitCode = results.every((status) => status === 0) ? 0 : 1;
