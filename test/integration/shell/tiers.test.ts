// What keeps CI honest, and a developer's cluster safe.

import { execFileSync, spawnSync } from 'node:child_process';
import { relative } from 'node:path';
import { root } from '../../../tools/repository';

const JEST = require.resolve('jest/bin/jest');
const CONFIGS = ['.', 'test/integration', 'test/e2e', 'test/nightly'].map(
  (folder) => `${folder}/jest.config.js`,
);

function printedLines(program: string, ...args: string[]): string[] {
  return execFileSync(program, args, { cwd: root, encoding: 'utf8' }).trim().split('\n');
}

function listTests(config: string): string[] {
  const files = printedLines(process.execPath, JEST, '--config', config, '--listTests');
  return files.map((file) => relative(root, file));
}

function runJest(args: string[], variables: NodeJS.ProcessEnv) {
  const env = { ...process.env, ...variables };
  return spawnSync(process.execPath, [JEST, ...args], { cwd: root, env, encoding: 'utf8' });
}

const testFiles = printedLines('git', 'ls-files', '*.test.ts');

test('every test file belongs to one tier, or to two if it selects scenarios by tier', () => {
  const selecting = printedLines('git', 'grep', '-l', "/support/tier';$", '--', '*.test.ts');
  expect(CONFIGS.flatMap(listTests).sort()).toEqual([...testFiles, ...selecting].sort());
});

test('CI has a job for every named project of the nightly tier', () => {
  const { projects } = require('../../nightly/jest.config.js');
  const names: string[] = projects.flatMap(({ displayName = [] }) => displayName);
  const jobs = printedLines('tools/testing/jobs.sh', 'list', 'nightly');
  expect(jobs.filter((job) => job.startsWith('nightly:'))).toEqual(
    names.map((name) => `nightly:${name} ${name === 'chart-sweeps' ? 'nothing' : 'servers'}`),
  );
});

test('CI has a job for every test file that npm test leaves out', () => {
  const folders = ['commit', 'nightly']
    .flatMap((schedule) => printedLines('tools/testing/jobs.sh', 'list', schedule))
    .map((line) => line.split(' ')[0]);
  const hasJob = (file: string) => folders.some((folder) => file.startsWith(`${folder}/`));
  expect(testFiles.filter((file) => !hasJob(file))).toEqual(['main.test.ts']);
});

test.each([
  { TEST_STRICT: '1', status: 1 },
  { TEST_STRICT: '', status: 0 },
])('tests that cannot run give each reason once: %j', ({ TEST_STRICT, status }) => {
  const files = ['unit/failover', 'unit/scripts/guards-members', 'unit/harness/stage'];
  const result = runJest(['--runInBand', ...files], {
    PATH: '/nonexistent',
    CI: 'true',
    TEST_STRICT,
  });
  expect(result.stderr.match(/^Not run: .*/gm)?.sort()).toEqual([
    expect.stringContaining('failover'),
    expect.stringContaining('scripts'),
  ]);
  expect(result.status).toBe(status);
});

test('a test of real servers fails on a machine without them', () => {
  const args = ['--config', 'test/integration/jest.config.js', 'sentinel/credentials'];
  expect(runJest(args, { TEST_ENGINES: '' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('TEST_ENGINES'),
  });
});

const clusterTests = printedLines('git', 'grep', '-l', 'support/e2e/', '--', '*.test.ts').filter(
  (file) => file !== relative(root, __filename),
);

test('only the e2e folders use the helpers that reach a cluster', () => {
  const isE2e = (file: string) => /^test\/(e2e|nightly\/e2e-[\w-]+)\//.test(file);
  expect(clusterTests.filter((file) => !isE2e(file))).toEqual([]);
});

test.each([
  { config: 'test/e2e/jest.config.js', kubeconfig: '' },
  { config: 'test/e2e/jest.config.js', kubeconfig: '/nonexistent' },
  { config: 'test/nightly/jest.config.js', kubeconfig: '' },
])('$config runs no e2e test with TEST_KUBECONFIG=$kubeconfig', ({ config, kubeconfig }) => {
  // Without a PATH, a test that started all the same would find no kubectl.
  const variables = { TEST_KUBECONFIG: kubeconfig, PATH: '/nonexistent' };
  const { status, stderr } = runJest(['--config', config, 'e2e'], variables);
  expect(stderr).toContain('TEST_KUBECONFIG must name');
  expect(stderr).not.toContain('Tests:');
  expect(status).toBe(1);
});
