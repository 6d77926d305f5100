import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Gives each run an empty temporary directory, also with `jest --watch`. So even a failed test
 * leaves nothing behind, and no run sees the files of another.
 */
export default function useTemporaryFolder(): void {
  process.env.TEST_TMPDIR ??= createFolderUntilExit();
  process.env.TMPDIR = mkdtempSync(join(process.env.TEST_TMPDIR, 'run-'));
}

function createFolderUntilExit(): string {
  const folder = mkdtempSync(join(tmpdir(), 'test-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
