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

  it('does not ask which topology it serves', () => {
    const asks = /\btopology(\.name)? [!=]== ['"`]|switch \([\w.]*\btopology\)/;
    expect(shared.filter((file) => asks.test(read(file)))).toEqual([]);
  });

  it('does not tell the topology by the number of groups, in the command line', () => {
    const counts = (file: string) => /\bgroups\.length (>|[!=]==) 1\b/.test(read(file));
    expect(shared.filter((file) => file.startsWith('cli/') && counts(file))).toEqual([]);
  });

  it('knows of shards and slots only in comments, help texts and the option --shard', () => {
    const COMMENT = /\/\*\*[\s\S]*?\*\/|(^|\s)(\/\/|#) .*/g;
    const HELP = /^ {2}(description|options|examples):[\s\S]*?(?=^ {2}\w+:)/gm;
    /** The option, and the variables that pass its value on. A word in a sentence is neither. */
    const OPTION = /--shard\b|\bselectShard\b|(?<![a-z] )\bshards?\b(?![.-]txt| (?!as )[a-z])/g;
    /** Data that only a topology reads. */
    const DATA = /readonly (slots|shards\?): string;/g;
    const found = shared.flatMap((file) =>
      [COMMENT, HELP, DATA, OPTION]
        .reduce((text, allowed) => text.replaceAll(allowed, ''), read(file))
        .split('\n')
        .filter((line) => /shard|slot/i.test(line))
        .map((line) => `${file}: ${line.trim()}`),
    );
    expect(found).toEqual([]);
  });
});
