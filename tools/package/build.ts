// `npm run build`: compiles the library, the command line and the app into build/.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { root, runOrExit } from '../repository';
import { bundle } from './bundle';

// A file whose source is gone would be published with the package.
rmSync(join(root, 'build'), { recursive: true, force: true });
runOrExit('typescript7/bin/tsc');
// Only this file of build/cli is published.
bundle(join(root, 'build/cli/main.js'));
