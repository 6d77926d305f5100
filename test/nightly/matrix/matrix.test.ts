import { spawnSync } from 'node:child_process';

// matrix.ts is a program, because it schedules its cases by their weight, and shrinks one that fails.
test('every pair of options passes its whole lifecycle', () => {
  const program = ['--require=tsx/cjs', require.resolve('./matrix')];
  const { status } = spawnSync(process.execPath, program, { stdio: 'inherit', env: process.env });
  expect(status).toBe(0);
});
