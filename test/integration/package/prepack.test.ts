import { cpSync, existsSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { name, version } from '../../../package.json';
import { root } from '../../support/releases';
import { runWith } from '../../support/run';

// In a copy, because the other tests use the repository's build/ meanwhile.
const copy = mkdtempSync(join(tmpdir(), 'prepack-'));
const run = (program: string, ...args: string[]) => runWith(copy, {}, program, ...args);

test('npm pack builds the missing library, and the outdated command line', () => {
  const files = run('git', '-C', root, 'ls-files', '-zco', '--exclude-standard').split('\0');
  for (const file of files)
    if (file && existsSync(join(root, file))) cpSync(join(root, file), join(copy, file));
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  mkdirSync(join(copy, 'build/cli'), { recursive: true });
  writeFileSync(join(copy, 'build/cli/main.js'), "console.log('outdated');");

  run('npm', 'pack');
  run('tar', '-xzf', `${name}-${version}.tgz`);

  expect(run(process.execPath, 'package/build/cli/main.js', '--version')).toContain(version);
  expect(run(process.execPath, '-p', "require('./package/').Redis.name")).toBe('Redis\n');
}, 600_000);
