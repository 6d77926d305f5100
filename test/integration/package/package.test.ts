import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { devDependencies, name, overrides, peerDependencies } from '../../../package.json';
import { root, synthesize } from '../../support/releases';

// The published package: packed, installed in an empty project, compiled and run there.

const folder = mkdtempSync(join(tmpdir(), 'package-'));
const app = join(folder, 'app');
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs a program, and throws its output if it fails. */
function run(cwd: string, program: string, ...args: string[]): string {
  try {
    return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' });
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string };
    throw new Error(`${program} ${args.join(' ')}\n${stdout}${stderr}`);
  }
}

const [packed] = JSON.parse(
  run(root, 'npm', 'pack', '--json', '--ignore-scripts', '--pack-destination', folder),
) as [{ filename: string; files: { path: string }[]; unpackedSize: number }];
const expected = synthesize('minimal', join('examples', 'minimal', 'main')).files.get(
  'redis.k8s.yaml',
);

/** Creates a project that has the package and these versions of its peers. */
function install(project: string, { cdk8s, constructs }: typeof peerDependencies, cache: string) {
  mkdirSync(project);
  const dependencies = { cdk8s, constructs, [name]: `file:../${packed.filename}` };
  writeFileSync(
    join(project, 'package.json'),
    // Without the overrides, the oldest cdk8s brings a release tool and its unpinned dependencies.
    JSON.stringify({ name: 'app', private: true, dependencies, overrides }),
  );
  run(project, 'npm', 'install', cache, '--no-audit', '--no-fund', '--ignore-scripts');
}

beforeAll(() => install(app, devDependencies, '--prefer-offline'));

test('the tarball has every module, the docs, and nothing else', () => {
  const sources = ['lib', 'data', 'imports'].flatMap((from) =>
    readdirSync(join(root, from), { recursive: true, encoding: 'utf8' }).map(
      (file) => `${from}/${file}`,
    ),
  );
  const modules = sources
    .filter((file) => /(?<!\.d)\.ts$/.test(file))
    .filter((file) => file !== 'data/pages.ts') // bundled with the command line
    .flatMap((file) => ['.js', '.d.ts'].map((end) => `build/${file.replace(/\.ts$/, end)}`));
  const files = sources
    .filter((file) => /(?<!\.schema)\.json$/.test(file))
    .map((file) => `build/${file}`);
  const pages = ['docs', 'examples'].flatMap((from) =>
    readdirSync(join(root, from), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(root, join(entry.parentPath, entry.name))),
  );
  const others = [
    ...pages,
    'build/cli/main.js',
    'API.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'SECURITY.md',
    'LICENSE',
    'README.md',
    'package.json',
    'release.schema.json',
  ];
  // The assembly is there after `npm run prepack`, which `npm pack` runs and this test skips.
  const paths = packed.files.map(({ path }) => path).filter((path) => !path.startsWith('.jsii'));
  expect(paths.sort()).toEqual([...modules, ...files, ...others].sort());
  expect(packed.unpackedSize).toBeLessThan(5_000_000);
});

test('it brings only its peers', () => {
  const { packages } = JSON.parse(readFileSync(join(app, 'package-lock.json'), 'utf8'));
  expect(packages[`node_modules/${name}`].dependencies).toBeUndefined();
  const { 'node_modules/backport': _emptyOverride, ...real } = packages;
  expect(Object.keys(real).length).toBeLessThanOrEqual(8);
});

describe.each([
  ['the pinned peers', app],
  ['the latest peers @soak', join(folder, 'latest')],
])('a ten-line app with %s', (_, project) => {
  beforeAll(() => {
    if (project !== app) install(project, peerDependencies, '--prefer-online');
  });

  test.each(['commonjs', 'module'])('compiles as %s, and writes the same YAML', (type) => {
    const home = join(project, type);
    const compilerOptions = {
      target: 'ES2022',
      lib: ['ES2022', 'DOM'],
      module: 'node16',
      strict: true,
      skipLibCheck: true,
      types: [],
    };
    const program = `
import { App, Chart } from 'cdk8s';
import { Redis } from 'cdk8s-redis-ha';
const app = new App({ outdir: 'out' });
const redis = new Redis(new Chart(app, 'redis'), 'redis');
const name: string = redis.statefulSet.name;
app.synth();
`;
    mkdirSync(home);
    writeFileSync(join(home, 'package.json'), JSON.stringify({ type }));
    writeFileSync(join(home, 'main.ts'), program);
    writeFileSync(
      join(home, 'tsconfig.json'),
      JSON.stringify({ compilerOptions, files: ['main.ts'] }),
    );
    run(home, process.execPath, join(root, 'node_modules', 'typescript', 'bin', 'tsc'));
    run(home, process.execPath, 'main.js');
    expect(readFileSync(join(home, 'out', 'redis.k8s.yaml'), 'utf8')).toBe(expected);
  });
});

test('its command writes the same YAML of a release file, and can end early', () => {
  writeFileSync(join(app, 'release.yaml'), 'name: redis\n');
  const command = join(app, 'node_modules', '.bin', name);
  expect(run(app, command, 'synth', 'release.yaml')).toBe(expected);
  expect(run(app, 'sh', '-c', `${command} synth release.yaml | head -n 1`)).toBe(
    'apiVersion: v1\n',
  );
});
