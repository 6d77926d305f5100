// `npm run test:e2e`: a short run on the Kubernetes cluster that TEST_KUBECONFIG names.

const { clusterProject, tier } = require('../support/jest-base');

/** @type {import('jest').Config} */
module.exports = {
  ...tier,
  projects: [{ ...clusterProject, testMatch: ['<rootDir>/test/e2e/**/*.test.ts'] }],
};
