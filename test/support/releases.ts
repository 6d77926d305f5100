import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { Kind, Manifest } from './manifests';

export const root = join(__dirname, '..', '..');

/** A synthesized app: its name, the bytes of its files, its objects. */
export interface Synthesized {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly objects: readonly Manifest[];
}

/** The names of the examples that have one release, as an app and as a release file. */
export const examples = readdirSync(join(root, 'examples')).filter((name) =>
  existsSync(join(root, 'examples', name, 'release.yaml')),
);

/** Runs an app in a separate process, as users do. `main` is its path without `.ts`. */
export function synthesize(name: string, main: string): Synthesized {
  return synthesizeAll([[name, main]])[0];
}

// One process for all apps, because it takes longer to load the library than to synthesize a
// release.
const PROGRAM = `require('tsx/cjs');
const { runMain } = require('node:module');
const [folder, ...programs] = process.argv.slice(1);
for (const [index, main] of programs.entries()) {
  process.env.CDK8S_OUTDIR = folder + '/' + index;
  process.argv[1] = main;
  runMain();
}`;

function synthesizeAll(
  apps: readonly (readonly [name: string, main: string])[],
  environment: NodeJS.ProcessEnv = {},
): Synthesized[] {
  const folder = mkdtempSync(join(tmpdir(), 'synth-'));
  try {
    execFileSync(
      process.execPath,
      ['-e', PROGRAM, folder, ...apps.map(([, main]) => join(root, `${main}.ts`))],
      {
        cwd: root,
        env: { ...process.env, ...environment },
      },
    );
    return apps.map(([name], at) => read(name, join(folder, String(at))));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** A folder of YAML files. */
export function read(name: string, folder: string): Synthesized {
  const files = Object.fromEntries(
    readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );
  const objects = Object.values(files).flatMap((text) =>
    parseAllDocuments(text).map((document) => document.toJS() as Manifest),
  );
  return { name, files, objects };
}

/** The app of the repository and every example, with these environment variables. */
export function synthesizeExamples(environment?: NodeJS.ProcessEnv): Synthesized[] {
  return synthesizeAll(
    [['main', 'main'], ...examples.map((name) => [name, join('examples', name, 'main')] as const)],
    environment,
  );
}

/** The same, synthesized once for all test files: each run has its own temporary directory. */
export function all(): Synthesized[] {
  const shared = join(tmpdir(), 'examples.json');
  if (!existsSync(shared)) {
    // Another worker must not read half of the file.
    const draft = `${shared}.${process.pid}`;
    writeFileSync(draft, JSON.stringify(synthesizeExamples()));
    renameSync(draft, shared);
  }
  return JSON.parse(readFileSync(shared, 'utf8'));
}

/** The objects of every app, or those of some kinds, with a title for the test's name. */
export function titled<K extends Kind>(
  apps: readonly Synthesized[],
  kinds?: K[],
): [string, Manifest<K>][] {
  return apps.flatMap((app) =>
    app.objects
      .filter((object) => kinds?.includes(object.kind as K) ?? true)
      .map((object): [string, Manifest<K>] => [
        `${app.name}: ${object.kind} ${object.metadata.name}`,
        object as Manifest<K>,
      ]),
  );
}

/** Every page of the documentation, by its path in the repository. */
export const markdown = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'examples/README.md',
].concat(
  readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => join('docs', file)),
);
