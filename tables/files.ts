// Read from the repository, so that an edited script takes effect without a build. The package and
// the bundles contain the values instead (tools/package/embed.ts), and read no files.

import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

const root = join(__dirname, '..');

const read = (path: string) => readFileSync(join(root, path), 'utf8');

const SCRIPT_OR_TEMPLATE = /\.(sh|awk|conf|cfg|acl|env|lua|txt)$/;

function readScriptsAndTemplates(): Record<string, string> {
  const paths = readdirSync(join(root, 'lib'), { recursive: true, encoding: 'utf8' })
    .filter((path) => SCRIPT_OR_TEMPLATE.test(path))
    .map((path) => path.replaceAll(sep, '/'))
    .sort();
  return Object.fromEntries(paths.map((path) => [path, read(`lib/${path}`)]));
}

const { version, repository } = JSON.parse(read('package.json'));

/** Fields of package.json. */
export const PACKAGE: { version: string; repository: { url: string } } = { version, repository };

/** The scripts and templates, by their path in lib/. */
export const FILES: { readonly [path: string]: string | undefined } = readScriptsAndTemplates();
