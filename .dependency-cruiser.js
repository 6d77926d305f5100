// The layout that CONTRIBUTING.md describes. `npm run lint` checks it.

const { readdirSync } = require('node:fs');
const { basename, dirname, join } = require('node:path');

/** The folders that have an index.ts. */
const modules = ['lib', 'cli'].flatMap((top) =>
  readdirSync(join(__dirname, top), { recursive: true })
    .filter((file) => basename(file) === 'index.ts')
    .map((file) => dirname(`${top}/${file}`).replaceAll('\\', '/')),
);

const rules = [
  { name: 'no-unresolved-import', from: {}, to: { path: '^\\.', couldNotResolve: true } },
  { name: 'no-cycle-between-files', from: {}, to: { circular: true } },
  { name: 'no-cycle-between-folders', scope: 'folder', from: {}, to: { circular: true } },
  ...modules.map((folder) => ({
    name: 'enter-a-folder-through-its-index',
    from: { pathNot: `^${folder}/` },
    to: { path: `^${folder}/`, pathNot: [`^${folder}/index\\.ts$`, '^lib/internal\\.ts$'] },
  })),
  { name: 'lib-does-not-import-cli', from: { path: '^lib/' }, to: { path: '^cli/' } },
  {
    name: 'only-the-program-uses-commands',
    from: { pathNot: '^cli/(commands/|program\\.ts$)' },
    to: { path: '^cli/commands/' },
  },
  {
    name: 'only-commands-use-operations',
    from: { pathNot: '^cli/(commands|operations)/' },
    to: { path: '^cli/operations/' },
  },
  {
    name: 'no-operation-uses-the-verb-diff',
    from: { pathNot: '^cli/(operations/diff/|commands/diff\\.ts$)' },
    to: { path: '^cli/operations/diff/' },
  },
  {
    name: 'only-its-command-uses-the-importer',
    from: { pathNot: '^cli/(import/|commands/import\\.ts$)' },
    to: { path: '^cli/import/' },
  },
];

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
  forbidden: rules.map((rule) => ({ ...rule, severity: 'error' })),
  options: {
    doNotFollow: { path: '^(?!lib/|cli/)' },
    parser: 'swc', // TypeScript 7 has no parser to import. Type-only imports count too.
    skipAnalysisNotInRules: true,
  },
};
