import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Gives the run its own temporary directory, so that even a failed test leaves nothing behind. */
export default function useTemporaryFolder(): void {
  // `jest --watch` calls this again for each run.
  if (process.env.TEST_TMPDIR) return;
  const folder = mkdtempSync(join(tmpdir(), 'test-'));
  process.env.TEST_TMPDIR = folder;
  process.env.TMPDIR = folder;
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
}
