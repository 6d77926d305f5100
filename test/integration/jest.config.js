// `npm run test:integration`: tests that need other programs or real servers, but no cluster.

const { tier } = require('../support/jest-base');

/** @type {import('jest').Config} */
module.exports = { ...tier, testMatch: ['<rootDir>/test/integration/**/*.test.ts'] };
