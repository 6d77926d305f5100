import { spawnSync } from 'node:child_process';
import { root } from '../run/jest';

test.each([
  ['sentinel', { TEST_ENGINES: '' }, 'TEST_ENGINES'],
  ['failover', { PATH: '/nonexistent' }, 'no failover was tested'],
])('the part %s fails on a machine that cannot run it', (part, variables, reason) => {
  const args = ['tools/run.js', 'test/run/main.ts', '--built', part];
  const env = { ...process.env, ...variables };
  const { status, stdout } = spawnSync(process.execPath, args, {
    cwd: root,
    env,
    encoding: 'utf8',
  });
  expect(stdout).toContain(reason);
  expect(stdout).toMatch(/\n0 passed, 1 failed\n$/);
  expect(status).toBe(1);
});
