// `npm run build:lib`: compiles the library into build/, as it is published, and writes the jsii
// assembly.

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from '@swc/core';
import { read, root, runOrExit, write } from '../repository';
import { embeddedModule } from './embed';

/** A tag with its continuation lines, up to the next tag or the end of the docstring. */
const LIMIT_TAG = /^ *\* @limit\b.*\n(?: *\* +[^@\s].*\n)*/gm;

/** The paths of the compiled files in a folder of build/ whose names end in this way. */
function listCompiled(folder: string, ending: string): string[] {
  const names = readdirSync(join(root, 'build', folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith(ending)).map((name) => join('build', folder, name));
}

/** The tags are input for our generators. In a user's editor, they would bury the description. */
function removeLimitTags(): void {
  for (const path of listCompiled('lib', '.d.ts')) {
    write(path, read(path).replaceAll(LIMIT_TAG, ''));
  }
}

/**
 * Editors read the docstrings from the `.d.ts` files, so the JavaScript need not repeat them. This is
 * a second pass, because `removeComments` in tsconfig.lib.json would remove them from both.
 */
function removeCommentsFromJavaScript(): void {
  const jsc = {
    target: 'esnext',
    minify: { compress: false, format: { comments: false } },
  } as const;
  for (const path of [...listCompiled('lib', '.js'), ...listCompiled('imports', '.js')]) {
    write(path, transformSync(read(path), { jsc, isModule: false }).code);
  }
}

// A file whose source is gone would be published with the package.
for (const folder of ['lib', 'tables', 'imports'])
  rmSync(join(root, 'build', folder), { recursive: true, force: true });

runOrExit(
  'jsii/bin/jsii',
  '--silence-warnings=reserved-word',
  '--silence-warnings=JSII5019',
  '--tsconfig=tsconfig.lib.json',
  '--validate-tsconfig=minimal',
  '--compress-assembly',
);
write('build/tables/files.js', embeddedModule('files.ts'));
removeLimitTags();
removeCommentsFromJavaScript();
