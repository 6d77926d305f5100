import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** An archive of these files, made by tar itself. */
export function createTar(files: Record<string, string>): Buffer {
  const cwd = mkdtempSync(join(tmpdir(), 'tar-'));
  try {
    for (const [name, text] of Object.entries(files))
      writeFileSync(join(cwd, name), text, 'latin1');
    return execFileSync('tar', ['-cf', '-', ...Object.keys(files)], { cwd });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
