// `npm run build:lib`: compiles the library into build/, as it is published, and writes the jsii
// assembly.

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { read, root, runOrExit, write } from '../repository';
import { embeddedModule } from './embed';

/** A tag with its continuation lines, up to the next tag or the end of the docstring. */
const LIMIT_TAG = /^ *\* @limit\b.*\n(?: *\* +[^@\s].*\n)*/gm;

/** The tags are input for our generators. In a user's editor, they would bury the description. */
function removeLimitTags(): void {
  const files = readdirSync(join(root, 'build/lib'), { recursive: true, encoding: 'utf8' });
  for (const file of files.filter((name) => name.endsWith('.d.ts'))) {
    const path = join('build/lib', file);
    write(path, read(path).replaceAll(LIMIT_TAG, ''));
  }
}

// A file whose source is gone would be published with the package.
for (const folder of ['lib', 'data', 'imports'])
  rmSync(join(root, 'build', folder), { recursive: true, force: true });

runOrExit(
  'jsii/bin/jsii',
  '--silence-warnings=reserved-word',
  '--silence-warnings=JSII5019',
  '--tsconfig=tsconfig.lib.json',
  '--validate-tsconfig=minimal',
  '--compress-assembly',
);
write('build/data/files.js', embeddedModule('files.ts'));
removeLimitTags();
