// Bundles the command line, with the library and cdk8s, into one file that needs only Node.

import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from '../repository';
import { embedFiles } from './embed';

/** Matches `node_modules/@scope/name` in `node_modules/@scope/name/lib/index.js`. */
const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;

export async function bundle(outfile: string) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: ['cli/main.ts'],
    bundle: true,
    plugins: [embedFiles],
    // An alias resolves from the root, so cdk8s gets our version of yaml, and not a second copy.
    alias: { yaml: 'yaml' },
    platform: 'node',
    target: 'node26',
    minify: true,
    keepNames: true, // messages name classes
    metafile: true,
    write: false,
  });
  fs.mkdirSync(path.dirname(outfile), { recursive: true });
  fs.writeFileSync(outfile, outputFiles[0].text + notices(Object.keys(metafile.inputs)));
  fs.chmodSync(outfile, 0o755);
}

/**
 * Our license and those of the bundled packages, as comments. Packages with the same text share one.
 *
 * @public for the playground, which loads it in a way that Knip cannot follow
 */
export function notices(inputs: string[]): string {
  const folders = inputs.flatMap((file) => PACKAGE_FOLDER.exec(file) ?? []);
  const all = ['.', ...new Set(folders)].sort().flatMap(readNotices);
  const comments = [...Map.groupBy(all, ({ text }) => text)].map(([text, packages]) => {
    const names = packages.map(({ name }) => name).join(', ');
    return `\n/* ${names}\n\n${text.replaceAll('*/', '* /')}*/\n`;
  });
  return comments.join('');
}

function readNotices(folder: string): { name: string; text: string }[] {
  const read = (file: string) => fs.readFileSync(path.join(root, folder, file), 'utf8');
  const { name } = JSON.parse(read('package.json'));
  const texts = fs
    .readdirSync(path.join(root, folder))
    .filter((file) => /^(licen[cs]e|notice)/i.test(file))
    .map(read);
  if (texts.length === 0) throw new Error(`${name} has no license file to bundle with its code`);
  return texts.map((text) => ({ name, text }));
}
