// The README's two ways to get the package, each with the scripts that npm runs for it.

import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { devDependencies, name, overrides, version } from '../../../package.json';
import { root } from '../../support/releases';
import { runWith } from '../../support/run';

const folder = mkdtempSync(join(tmpdir(), 'install-'));
const run = (cwd: string, program: string, ...args: string[]) =>
  runWith(cwd, { npm_config_prefer_offline: 'true', npm_config_audit: 'false' }, program, ...args);

// A copy, because the other tests use the repository's build/ meanwhile.
const repository = join(folder, 'repository');
beforeAll(() => {
  const files = run(root, 'git', 'ls-files', '-zco', '--exclude-standard').split('\0');
  for (const file of files)
    if (file && existsSync(join(root, file))) cpSync(join(root, file), join(repository, file));
  run(repository, 'git', 'init');
  run(repository, 'git', 'add', '.');
  run(repository, 'git', '-c', 'user.name=a', '-c', 'user.email=a', 'commit', '--message=a');
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Packs a clone whose library is missing, and whose command line is outdated. */
function packTarball(): string {
  symlinkSync(join(root, 'node_modules'), join(repository, 'node_modules'));
  mkdirSync(join(repository, 'build/cli'), { recursive: true });
  writeFileSync(join(repository, 'build/cli/main.js'), "console.log('outdated');");
  run(repository, 'npm', 'pack');
  return join(repository, `${name}-${version}.tgz`);
}

test.each([
  { source: 'a Git URL', address: () => `git+file://${repository}` },
  { source: 'the tarball', address: packTarball },
])(
  "from $source, an app has the library, its types and the command, and writes the README's YAML",
  ({ address }) => {
    const app = mkdtempSync(join(folder, 'app-'));
    const { cdk8s, constructs } = devDependencies;
    const dependencies = { cdk8s, constructs, '@types/node': devDependencies['@types/node'] };
    writeFileSync(join(app, 'package.json'), JSON.stringify({ dependencies, overrides }));
    const program = readFileSync(join(root, 'main.ts'), 'utf8').replace("'./lib'", `'${name}'`);
    writeFileSync(join(app, 'main.ts'), program);

    run(app, 'npm', 'install', address());

    const tsc = join(root, 'node_modules/.bin/tsc');
    run(app, tsc, ...'--skipLibCheck --types node --module node20 main.ts'.split(' '));
    run(app, process.execPath, 'main.js');
    const readYaml = (project: string) =>
      readFileSync(join(project, 'dist/redis.k8s.yaml'), 'utf8');
    expect(readYaml(app)).toBe(readYaml(root));
    expect(run(app, 'npx', '--no', '--', name, '--version')).toContain(version);
  },
  600_000,
);
