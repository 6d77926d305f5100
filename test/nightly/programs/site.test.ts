import { spawnSync } from 'node:child_process';
import { root } from '../../../tools/repository';

// The site has dependencies and tests of its own.
test('the site and its playground work in a browser', () => {
  const { status } = spawnSync('npm', ['--prefix', 'site', 'run', 'ci'], {
    cwd: root,
    stdio: 'inherit',
  });
  expect(status).toBe(0);
});
