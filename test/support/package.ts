// The published package: packed, installed in an empty project, compiled and run there.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { name, overrides, type peerDependencies } from '../../package.json';
import { root, synthesize } from './releases';
import { runWith } from './run';

export const folder = mkdtempSync(join(tmpdir(), 'package-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs a program, and throws its output if it fails. */
export function run(cwd: string, program: string, ...args: string[]): string {
  return runWith(cwd, {}, program, ...args);
}

export const [packed] = JSON.parse(
  run(root, 'npm', 'pack', '--json', '--ignore-scripts', '--pack-destination', folder),
) as [{ filename: string; files: { path: string }[]; unpackedSize: number }];
export const expected = synthesize('minimal', join('examples', 'minimal', 'main')).files[
  'redis.k8s.yaml'
];

/** Creates a project that has the package and these versions of its peers. */
export function install(
  project: string,
  { cdk8s, constructs }: typeof peerDependencies,
  cache: string,
) {
  mkdirSync(project);
  const dependencies = { cdk8s, constructs, [name]: `file:../${packed.filename}` };
  writeFileSync(
    join(project, 'package.json'),
    // Without the overrides, the oldest cdk8s brings a release tool and its unpinned dependencies.
    JSON.stringify({ name: 'app', private: true, dependencies, overrides }),
  );
  run(project, 'npm', 'install', cache, '--no-audit', '--no-fund', '--ignore-scripts');
}

/** Defines the tests of an app in a project that has the package. */
export function testApp(project: string): void {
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
}
