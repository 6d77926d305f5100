// Runs a TypeScript program against the source, without a build: node tools/run.js FILE [OPTION...]
// Without a file, or through require(), it only makes the source loadable.
//
// Node 20 cannot run TypeScript itself, and tsx leaves a cache in the temporary directory.

const path = require('node:path');
const { transformFileSync } = require('@swc/core');

require.extensions['.ts'] = (module, file) => {
  const { code } = transformFileSync(file, {
    jsc: { parser: { syntax: 'typescript' }, target: 'es2022' },
    module: { type: 'commonjs' },
  });
  // @ts-expect-error: Node's types leave this method out
  module._compile(code, file);
};

require('./package/embed').embed();

const [program] = require.main === module ? process.argv.splice(2, 1) : [];
if (program) require(path.resolve(program));
