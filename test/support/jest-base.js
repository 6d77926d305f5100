// What the Jest configs of all tiers share.

const path = require('node:path');

/**
 * How test files are loaded.
 *
 * @type {import('jest').Config}
 */
const project = {
  rootDir: path.join(__dirname, '../..'),
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  moduleFileExtensions: ['ts', 'js', 'mjs', 'json', 'node'],
  modulePathIgnorePatterns: ['<rootDir>/dist/', '<rootDir>/build/', '<rootDir>/site/'],
  moduleNameMapper: { '^cdk8s-redis-ha$': '<rootDir>/lib' },
  setupFilesAfterEnv: ['<rootDir>/test/support/setup.ts'],
  // In Jest's sandbox, each use of a global is a slow lookup, and cdk8s and yaml make millions.
  sandboxInjectedGlobals: [
    'Array',
    'BigInt',
    'Boolean',
    'JSON',
    'Map',
    'Math',
    'Number',
    'Object',
    'RegExp',
    'Set',
    'String',
    'Symbol',
    'Uint8Array',
  ],
  // These packages are ES modules, which Jest can't require as they are.
  transformIgnorePatterns: [
    '/node_modules/(?!commander/|@commander-js/|fast-check/|pure-rand/|@clack/|@bomb|github-slugger/|sisteransi/|fast-(string|wrap)-)',
  ],
  transform: {
    '\\.ts$|node_modules/.*\\.m?js$': [
      '@swc/jest',
      {
        jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
        module: { type: 'commonjs' },
        // Not inline, where each test file would scan them again with the code.
        sourceMaps: true,
        inlineSourcesContent: false,
      },
    ],
  },
};

/**
 * How a tier runs.
 *
 * @type {import('jest').Config}
 */
const tier = {
  ...project,
  globalSetup: '<rootDir>/test/support/temporary-folder.ts',
  reporters: ['default', '<rootDir>/test/support/not-run-reporter.js'],
  testSequencer: '<rootDir>/test/support/sequencer.js',
  maxWorkers: '100%',
  // On a busy machine, a worker can need more than the default half second to exit.
  workerGracefulExitTimeout: 30_000,
};

/**
 * For tests that use a Kubernetes cluster.
 *
 * @type {import('jest').Config}
 */
const clusterProject = { ...project, globalSetup: '<rootDir>/test/support/e2e/kubeconfig.ts' };

module.exports = { project, clusterProject, tier };
