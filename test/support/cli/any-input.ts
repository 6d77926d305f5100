import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../../../cli';

const folder = mkdtempSync(join(tmpdir(), 'any-input-'));
const file = join(folder, 'input.yaml');

export const COMMANDS = {
  synth: ['synth', file],
  import: ['import', file, '--chart', 'bitnami/redis@20.1.0'],
  diff: ['diff', file, file],
};

/** Runs a command, which may fail, but only with a message of its own. */
export async function outcome(args: readonly string[], text: string) {
  writeFileSync(file, text);
  const { stderr = '', code = 0 } = await run(args);
  expect(stderr).not.toMatch(/internal error|Unknown option|\n\s+at /);
  return { stderr, code };
}

export const repeated = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');
