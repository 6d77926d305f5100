// `npm run build`: compiles the library, the command line and the app into build/.

import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { bundle } from './bundle';

const root = path.join(__dirname, '../..');
const compiler = path.join(root, 'node_modules', 'typescript7', 'bin', 'tsc');

// A file whose source is gone would be published with the package.
fs.rmSync(path.join(root, 'build'), { recursive: true, force: true });
try {
  // The compiler prints errors to stdout, which `cdk8s synth` discards.
  execFileSync(process.execPath, [compiler], { cwd: root, stdio: ['ignore', 2, 2] });
} catch {
  process.exit(1); // the compiler has printed the errors
}
// Only this file of build/cli is published.
bundle(path.join(root, 'build', 'cli', 'main.js'));
