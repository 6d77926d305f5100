// `npm run test:nightly`: the slow tests. Those in e2e-*/ use the cluster that TEST_KUBECONFIG names.

const { clusterProject, project, tier } = require('../support/jest-base');

/**
 * Runs the scenarios that the integration tier leaves out of its files: see support/tier.ts.
 *
 * @param {string} displayName also names a job in tools/testing/jobs.sh
 * @param {string} files a glob in test/integration/
 * @param {string} [engine]
 * @param {boolean} [hasTls]
 */
const restOf = (displayName, files, engine, hasTls) => ({
  ...project,
  displayName,
  testMatch: [`<rootDir>/test/integration/${files}.test.ts`],
  globals: { IS_NIGHTLY: true, NIGHTLY_ENGINE: engine, NIGHTLY_TLS: hasTls },
});

/** The files that call `enginesForTier()`. */
const WITH_SECOND_ENGINES = [
  'sentinel/{backup,configuration,credentials,elections,limits,links,proxy,refusals}',
  'sentinel/{last-copy,shortcut,shutdown,single-server,stale-reads,tls}',
  'shards/{bus,guards,shards-backup}',
];

/** @type {import('jest').Config} */
module.exports = {
  ...tier,
  projects: [
    { ...project, testMatch: ['<rootDir>/test/nightly/!(e2e-*)/**/*.test.ts'] },
    restOf('chart-sweeps', 'chart/{differential,effects,limits,refusals}'),
    restOf('changes-and-faults', '*/{changes-under-writes,faults}'),
    restOf('second-engines', `{${WITH_SECOND_ENGINES}}`),
    restOf('triggers-redis', 'sentinel/triggers', 'redis-8.2'),
    restOf('triggers-valkey', 'sentinel/triggers', 'valkey-9.1'),
    restOf('gray-redis', 'sentinel/gray-failures', 'redis-8.2'),
    restOf('gray-valkey', 'sentinel/gray-failures', 'valkey-9.1'),
    restOf('gray-redis-tls', 'sentinel/gray-failures', 'redis-8.8', true),
    restOf('gray-valkey-tls', 'sentinel/gray-failures', 'valkey-9.1', true),
    restOf('shards-redis', 'shards/shards', 'redis-8.8'),
    restOf('shards-valkey', 'shards/shards', 'valkey-9.1'),
    restOf('shapes-redis', 'data-shapes/*', 'redis-8.8'),
    restOf('shapes-valkey', 'data-shapes/*', 'valkey-9.1'),
    { ...clusterProject, testMatch: ['<rootDir>/test/nightly/e2e-*/**/*.test.ts'] },
  ],
};
