import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { devDependencies, name } from '../../../package.json';
import { expected, folder, install, packed, run, testApp } from '../../support/package';
import { root } from '../../support/releases';

const app = join(folder, 'app');
beforeAll(() => install(app, devDependencies, '--prefer-offline'));

test('the tarball has every module, the examples, and nothing else', () => {
  const sources = ['lib', 'tables', 'imports'].flatMap((from) =>
    readdirSync(join(root, from), { recursive: true, encoding: 'utf8' }).map(
      (file) => `${from}/${file}`,
    ),
  );
  const modules = sources
    .filter((file) => /(?<!\.d)\.ts$/.test(file))
    // These are bundled with the command line.
    .filter((file) => !['tables/cli-scripts.ts', 'tables/pages.ts'].includes(file))
    .flatMap((file) => ['.js', '.d.ts'].map((end) => `build/${file.replace(/\.ts$/, end)}`));
  const files = sources
    .filter((file) => /(?<!\.schema)\.json$/.test(file))
    .map((file) => `build/${file}`);
  const examples = readdirSync(join(root, 'examples'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)));
  const others = [
    ...examples,
    'build/cli/main.js',
    'API.md',
    'CHANGELOG.md',
    'SECURITY.md',
    'LICENSE',
    'README.md',
    'package.json',
    'release.schema.json',
  ];
  // The assembly is there after `npm run prepack`, which `npm pack` runs and this test skips.
  const paths = packed.files.map(({ path }) => path).filter((path) => !path.startsWith('.jsii'));
  expect(paths.sort()).toEqual([...modules, ...files, ...others].sort());
  expect(packed.unpackedSize).toBeLessThan(4_800_000);
});

test('it brings only its peers', () => {
  const { packages } = JSON.parse(readFileSync(join(app, 'package-lock.json'), 'utf8'));
  expect(packages[`node_modules/${name}`].dependencies).toBeUndefined();
  const { 'node_modules/backport': _emptyOverride, ...real } = packages;
  expect(Object.keys(real).length).toBeLessThanOrEqual(8);
});

test('its type declarations have no @limit tags, and keep their other tags', () => {
  const library = join(app, 'node_modules', name, 'build');
  const declarations = readdirSync(library, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => readFileSync(join(library, file), 'utf8'))
    .join('');
  expect(declarations).not.toMatch(/@limit|\* +\{? *(reason|fix|allowed): /);
  expect(declarations).toContain('@default 3');
});

describe('a ten-line app with the pinned peers', () => testApp(app));

test('its command has our license, and that of a bundled package', () => {
  const code = readFileSync(join(app, 'node_modules', '.bin', name), 'utf8');
  expect(
    code.includes(`${name}, cdk8s, constructs\n\n${readFileSync(join(root, 'LICENSE'))}`),
  ).toBe(true);
  const bundled = readFileSync(join(root, 'node_modules/commander/LICENSE'));
  expect(code.includes(`commander\n\n${bundled}`)).toBe(true);
});

test('its command has the guides', () => {
  const command = join(app, 'node_modules', '.bin', name);
  expect(run(app, command, 'docs', 'operate/roll-back')).toMatch(/^## Roll back/);
});

test('its command writes the same YAML of a release file, and can end early', () => {
  writeFileSync(join(app, 'release.yaml'), 'name: redis\n');
  const command = join(app, 'node_modules', '.bin', name);
  expect(run(app, command, 'synth', 'release.yaml')).toBe(expected);
  expect(run(app, 'sh', '-c', `${command} synth release.yaml | head -n 1`)).toBe(
    'apiVersion: v1\n',
  );
});
