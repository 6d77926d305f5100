// One Jest project for each folder of tests, so that each can run alone:
// `jest --selectProjects unit`.
//
// - unit/ mirrors the source: unit/lib tests lib/, unit/cli tests cli/, and unit/harness tests the
//   code in test/ itself.
// - The tiers below test whole releases, each with the programs that it needs.
// - The other folders have no tests: support/ is shared code, and run/, matrix/ and faults/ are
//   programs. run/parts.ts says which tests belong to `npm test`, the gate and the soak.

const path = require('node:path');

const rootDir = path.dirname(__dirname);

require('../tools/run'); // writes the embedded files

const tiers = [
  'manifests',
  'failover',
  'shell',
  'chart',
  'alerts',
  'package',
  'languages',
  'servers',
  'clients',
];

const common = {
  rootDir,
  cacheDirectory: '<rootDir>/node_modules/.cache/jest',
  testEnvironment: 'node',
  moduleFileExtensions: ['ts', 'js', 'mjs', 'json', 'node'],
  modulePathIgnorePatterns: ['<rootDir>/dist/', '<rootDir>/build/', '<rootDir>/site/'],
  setupFilesAfterEnv: ['<rootDir>/test/support/setup.ts'],
  moduleNameMapper: { '^cdk8s-redis-ha$': '<rootDir>/lib' },
  // These packages are ES modules, which Jest can't require as they are.
  transformIgnorePatterns: [
    '/node_modules/(?!commander/|@clack/|@bomb|sisteransi/|fast-(string|wrap)-)',
  ],
  transform: {
    '\\.ts$|node_modules/.*\\.m?js$': /** @type {[string, any]} */ ([
      '@swc/jest',
      { jsc: { parser: { syntax: 'typescript' }, target: 'es2022' }, module: { type: 'commonjs' } },
    ]),
  },
};

/** @type {import('jest').Config} */
module.exports = {
  rootDir,
  // On a busy machine, a worker can need more than the default half second to exit.
  workerGracefulExitTimeout: 30_000,
  projects: [
    {
      ...common,
      displayName: 'unit',
      testMatch: ['<rootDir>/main.test.ts', '<rootDir>/test/unit/**/*.test.ts'],
    },
    ...tiers.map((tier) => ({
      ...common,
      displayName: tier,
      testMatch: [`<rootDir>/test/${tier}/**/*.test.ts`],
    })),
  ],
};
