// Runs the script of `diff --script` in a real shell, with a kubectl that only records its calls.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Manifest } from '../manifests';

/**
 * @param answers the branches of a `case` over kubectl's arguments
 * @param steps the numbers of the steps that the user has done
 */
export function runWithStub(
  script: string,
  shell: string,
  answers = '',
  steps: readonly string[] = [],
) {
  const folder = mkdtempSync(join(tmpdir(), 'script-'));
  const kubectl = `#!/bin/sh
echo "$*" >> calls
case $* in *'create -f -') { cat; echo; } >> created ;; ${answers} esac
`;
  const files = { 'steps.sh': script, kubectl, calls: '', created: '' };
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  const [program, ...args] = [...shell.split(' '), 'steps.sh', ...steps];
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: folder,
    env: { PATH: `${folder}:${process.env.PATH}` },
    encoding: 'utf8',
    timeout: 8000,
  });
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const calls = read('calls');
  const changes: string[] = calls.match(/\b(apply|delete|scale|patch|create) .*/g) ?? [];
  const lines: string[] = read('created').match(/.+/g) ?? [];
  const created = lines.map((line): Manifest => JSON.parse(line));
  return { status, stdout, stderr, calls, changes, created, folder };
}
