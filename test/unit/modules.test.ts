import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';

// The layout that CONTRIBUTING.md describes: each folder is a module, without cycles, and only a
// topology's own folder knows that topology.

const root = join(__dirname, '..', '..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');

const files = ['lib', 'cli'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.\w+$/.test(file))
    .map((file) => `${folder}/${file}`),
);

/** Each relative import: the file that has it, and the file that it leads to. */
const imports = files
  .filter((file) => file.endsWith('.ts'))
  .flatMap((from) =>
    [...read(from).matchAll(/^(?:import|export|\}).* from '(\.[^']*)';/gm)].map(([, path]) => {
      const target = normalize(join(dirname(from), path));
      return { from, to: files.includes(`${target}.ts`) ? `${target}.ts` : `${target}/index.ts` };
    }),
  )
  .filter(({ to }) => !/^(data|imports)\//.test(to));

/** The two siblings that an import connects, such as `lib/network` and `lib/server`. */
function findSiblings({ from, to }: (typeof imports)[number]): [string, string] {
  const [source, target] = [from.split('/'), to.split('/')];
  const depth = source.findIndex((name, index) => name !== target[index]) + 1;
  return [source.slice(0, depth).join('/'), target.slice(0, depth).join('/')];
}

test('a folder is entered through its index.ts', () => {
  const bypasses = imports.filter((each) => {
    const [, target] = findSiblings(each);
    const doors = [target, `${target}/index.ts`, 'lib/internal.ts'];
    return files.includes(`${target}/index.ts`) && !doors.includes(each.to);
  });
  expect(bypasses).toEqual([]);
});

test('no folder is part of an import cycle', () => {
  const edges = imports.map(findSiblings);
  const leadsBack = (start: string) => {
    const reached = new Set(edges.filter(([from]) => from === start).map(([, to]) => to));
    for (const each of reached) for (const [from, to] of edges) if (from === each) reached.add(to);
    return reached.has(start);
  };
  const folders = new Set(edges.flat().filter((name) => !name.endsWith('.ts')));
  expect([...folders].filter(leadsBack)).toEqual([]);
});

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
    /** Data that only a topology reads, and the engines' features. */
    const DATA = /readonly (slots|shards\?): string;|_migratesSlotsAtomically/g;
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

test('the library does not import the command line', () => {
  expect(imports.filter(({ from, to }) => from.startsWith('lib') && to.startsWith('cli'))).toEqual(
    [],
  );
});

test('only its command uses the importer', () => {
  const users = imports.filter((each) => findSiblings(each)[1] === 'cli/import');
  expect([...new Set(users.map(({ from }) => from))]).toEqual(['cli/commands/import.ts']);
});
