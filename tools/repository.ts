// The files and the programs of this repository. Paths are relative to its root.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const root = dirname(__dirname);

export const read = (file: string) => readFileSync(join(root, file), 'utf8');

/** Leaves an unchanged file alone, because another process may be reading it. */
export function write(file: string, text: string) {
  const target = join(root, file);
  if (existsSync(target) && read(file) === text) return;
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, text);
}

/** Runs a program of node_modules, and exits if it fails. */
export function runOrExit(program: string, ...args: string[]) {
  const { status } = spawnSync(process.execPath, [join('node_modules', program), ...args], {
    cwd: root,
    stdio: ['ignore', 2, 2], // compilers print errors to stdout, which `cdk8s synth` discards
  });
  if (status !== 0) process.exit(1);
}

export function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
