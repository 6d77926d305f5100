// Some modules of tables/ read files of the repository. What we publish has their values instead.

import { basename } from 'node:path';
import type { Plugin } from 'esbuild';
import * as cliScripts from '../../tables/cli-scripts';
import * as files from '../../tables/files';
import * as pages from '../../tables/pages';

const MODULES: Record<string, object> = {
  'cli-scripts.ts': cliScripts,
  'files.ts': files,
  'pages.ts': pages,
};

/** JavaScript with the same exports as a module of tables/, such as `files.ts`. */
export function embeddedModule(name: string): string {
  return `module.exports = ${JSON.stringify({ ...MODULES[name] })};\n`;
}

/** Makes esbuild bundle those values. */
export const embedFiles: Plugin = {
  name: 'embed-files',
  setup(build) {
    build.onLoad({ filter: /[\\/]tables[\\/](cli-scripts|files|pages)\.ts$/ }, ({ path }) => ({
      contents: embeddedModule(basename(path)),
    }));
  },
};
