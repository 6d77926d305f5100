// Runs faults.ts, and the files of test/ that it needs, without compiling them first. lib/ is compiled by `npm run build`.

const { transformFileSync } = require('@swc/core');

const options = {
  jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
  module: { type: 'commonjs' },
};
require.extensions['.ts'] = (/** @type {any} */ module, file) =>
  module._compile(transformFileSync(file, /** @type {any} */ (options)).code, file);
require('./faults.ts');
