const { projects, ...base } = require('../jest.config');

/** @type {import('jest').Config} */
module.exports = {
  ...base,
  ...Object(projects?.[0]),
  displayName: 'cluster',
  testMatch: ['<rootDir>/test/cluster/**/*.test.ts'],
  globalSetup: '<rootDir>/test/cluster/kubeconfig.ts',
};
