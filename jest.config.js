// The unit tests: `npm test`. They need only Node.js, and never reach a cluster.
// Each other tier has a config in its folder under test/.

const { tier } = require('./test/support/jest-base');

/** @type {import('jest').Config} */
module.exports = {
  ...tier,
  testMatch: ['<rootDir>/main.test.ts', '<rootDir>/test/unit/**/*.test.ts'],
  collectCoverageFrom: ['main.ts', '{lib,cli}/**/*.ts'],
  coverageProvider: 'v8',
};
