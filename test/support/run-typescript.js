// Runs a TypeScript program of test/ without compiling it first. Arguments: FILE OPTION...

const path = require('node:path');
const { transformFileSync } = require('@swc/core');

const options = {
  jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
  module: { type: 'commonjs' },
};
require.extensions['.ts'] = (/** @type {any} */ module, file) =>
  module._compile(transformFileSync(file, /** @type {any} */ (options)).code, file);

require('../../tools/embed')();
const [program] = process.argv.splice(2, 1);
require(path.resolve(program));
