import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

// Only a topology's own folder knows that topology. .dependency-cruiser.js checks the imports.

const root = join(__dirname, '..', '..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');

const files = ['lib', 'cli'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.\w+$/.test(file))
    .map((file) => `${folder}/${file}`),
);

describe('a shared file', () => {
  /** The topologies, the files that list them, and the importer, which reads other charts. */
  const NOT_SHARED = [
    /^(lib|cli\/topology)\/(sentinel|cluster)\//,
    /^(lib\/index|lib\/internal|cli\/topology\/index|cli\/release-file\/kinds)\.ts$/,
    /^cli\/import\//,
  ];
  const shared = files.filter((file) => !NOT_SHARED.some((pattern) => pattern.test(file)));

  it('does not name Sentinel, and so does not import it', () => {
    expect(shared.length).toBeGreaterThan(100);
    expect(shared.filter((file) => /sentinel|26379/i.test(read(file)))).toEqual([]);
  });
});
