import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../../support/releases';

/**
 * What the compiler says of these files, each by its path in the checkout. They are written below
 * node_modules, where they find the same packages, and where nothing else looks at them.
 */
export function complaints(files: ReadonlyMap<string, string>): string[] {
  const folder = mkdtempSync(join(root, 'node_modules', '.compiled-'));
  try {
    for (const [name, text] of files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
    const config = {
      extends: join(root, 'tsconfig.json'),
      compilerOptions: {
        noUnusedLocals: false,
        paths: { 'cdk8s-redis-ha': [join(root, 'build/lib/index.d.ts')] },
      },
      include: [],
      files: [...files.keys()],
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    const tsc = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
    const { stdout, status } = spawnSync(process.execPath, [tsc, '-p', '.', '--pretty', 'false'], {
      cwd: folder,
      encoding: 'utf8',
    });
    const lines = stdout.split('\n').filter((line) => line !== '');
    if (status !== 0 && lines.length === 0)
      throw new Error(`the compiler ended with ${status}, and said nothing`);
    return lines;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
