// Runs after the dependencies of this repository were installed.
//
// `npm ci` builds only the command line, because jsii would add 17 seconds to the README's first
// command. `npm install` builds the library too: that is what npm runs in the clone of a Git
// dependency, which it then packs without running `prepack`.

import { runOrExit } from '../repository';

runOrExit('tsx/dist/cli.mjs', 'tools/package/build-cli.ts');
if (process.env.npm_command !== 'ci') runOrExit('tsx/dist/cli.mjs', 'tools/package/build-lib.ts');
