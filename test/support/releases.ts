import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { importFixtures } from '../unit/cli/import/support';

export const root = join(__dirname, '..', '..');

/** One object of a synthesized app, as `kubectl apply` reads it. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Record<string, string>;
  };
  // biome-ignore lint/suspicious/noExplicitAny: the schema test checks the fields
  [field: string]: any;
}

/** A synthesized app: its name, the bytes of its files, its objects. */
export interface Synthesized {
  readonly name: string;
  readonly files: ReadonlyMap<string, string>;
  readonly objects: readonly Manifest[];
}

/** The names of the examples. */
export const examples = readdirSync(join(root, 'examples')).filter((name) =>
  existsSync(join(root, 'examples', name, 'main.ts')),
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
  const files = new Map(
    readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );
  const objects = [...files.values()].flatMap((text) =>
    parseAllDocuments(text).map((document) => document.toJS() as Manifest),
  );
  return { name, files, objects };
}

/** The app of the repository and every example. */
export function all(environment?: NodeJS.ProcessEnv): Synthesized[] {
  return synthesizeAll(
    [['main', 'main'], ...examples.map((name) => [name, join('examples', name, 'main')] as const)],
    environment,
  );
}

/** Every object of every app with a title for the test's name. */
export function titled(apps: readonly Synthesized[]): [string, Manifest][] {
  return apps.flatMap((app) =>
    app.objects.map((object): [string, Manifest] => [
      `${app.name}: ${object.kind} ${object.metadata.name}`,
      object,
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

/** The releases that import makes of the fixtures, except those that synth refuses. */
export const imported = () => importFixtures().filter(({ result }) => result.refusals.length === 0);
