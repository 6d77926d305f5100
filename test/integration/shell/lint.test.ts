import { execFileSync, spawnSync } from 'node:child_process';
import { root } from '../../../tools/repository';
import { notRun } from '../../support/not-run';
import { programFolder } from '../../support/servers/engines';

const options = { cwd: root, encoding: 'utf8' } as const;
const list = (...patterns: string[]) =>
  execFileSync(
    'git',
    ['ls-files', '--cached', '--others', '--exclude-standard', ...patterns],
    options,
  )
    .trim()
    .split('\n');
const scripts = list('*.sh', '.ci', ':!chart/files');

for (const [program, ...args] of [
  ['shellcheck', ...scripts],
  ['shfmt', '-i', '2', '-ci', '-sr', '-d', ...scripts],
  ['actionlint', ...list('.github/workflows')],
]) {
  if (programFolder(program) === undefined) notRun(`${program} is not in PATH`);
  else
    test(`${program} finds nothing`, () => {
      const { status, stdout, stderr } = spawnSync(program, args, options);
      expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: '' });
    });
}
