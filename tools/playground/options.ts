// The options with which esbuild bundles the library and cdk8s for a browser. There, call
// app.synthYaml() instead of app.synth(), which writes files.

import type { BuildOptions } from 'esbuild';

const empty = require.resolve('./empty');
const modules = {
  crypto: require.resolve('./crypto'),
  path: require.resolve('path-browserify'),
  fs: empty,
  os: empty,
  child_process: empty,
};

export const BROWSER_OPTIONS: BuildOptions = {
  bundle: true,
  platform: 'browser',
  alias: Object.fromEntries(
    Object.entries(modules).flatMap(([name, file]) => [
      [name, file],
      [`node:${name}`, file],
    ]),
  ),
  banner: { js: "globalThis.process ??= { env: {}, cwd: () => '/' };" },
};
