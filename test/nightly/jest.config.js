// `npm run test:nightly`: the slow tests. Those in e2e-*/ use the cluster that TEST_KUBECONFIG names.

const { clusterProject, project, tier } = require('../support/jest-base');

/** @type {import('jest').Config} */
module.exports = {
  ...tier,
  projects: [
    { ...project, testMatch: ['<rootDir>/test/nightly/!(e2e-*)/**/*.test.ts'] },
    { ...clusterProject, testMatch: ['<rootDir>/test/nightly/e2e-*/**/*.test.ts'] },
  ],
};
