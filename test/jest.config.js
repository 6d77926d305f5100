// One jest project per tier, so that each can run alone: `jest --selectProjects unit`.

const path = require('node:path');

const rootDir = path.dirname(__dirname);

require('../tools/embed')();

/** Folders of test/ that are tiers of their own; everything else under test/ mirrors lib/ and is the unit tier. */
const tiers = ['manifests', 'alerts', 'package', 'languages', 'servers', 'cluster', 'clients'];

const common = {
  rootDir,
  testEnvironment: 'node',
  moduleFileExtensions: ['ts', 'js', 'mjs', 'json', 'node'],
  modulePathIgnorePatterns: ['<rootDir>/dist/', '<rootDir>/build/', '<rootDir>/site/'],
  moduleNameMapper: { '^cdk8s-redis-ha$': '<rootDir>/lib' },
  // These packages are ES modules, which Jest can't require as they are.
  transformIgnorePatterns: ['/node_modules/(?!commander/|@clack/|sisteransi/|fast-(string|wrap)-)'],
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
  projects: [
    {
      ...common,
      displayName: 'unit',
      testMatch: ['<rootDir>/main.test.ts', '<rootDir>/test/**/*.test.ts'],
      testPathIgnorePatterns: tiers.map((tier) => `<rootDir>/test/${tier}/`),
    },
    ...tiers.map((tier) => ({
      ...common,
      displayName: tier,
      testMatch: [`<rootDir>/test/${tier}/**/*.test.ts`],
      testPathIgnorePatterns: process.env.CLUSTER_TESTS === 'all' ? [] : ['/test/cluster/slow/'],
    })),
  ],
};
