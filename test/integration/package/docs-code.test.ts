import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatTypescript } from '../../../cli/import';
import * as library from '../../../lib';
import { FIRST_MISTAKES } from '../../support/first-mistakes';
import { importAcceptedFixtures } from '../../support/import';
import { findCode, readBlocks } from '../../support/markdown';
import { markdown, root } from '../../support/releases';
import { complaints } from './compiler';

// The TypeScript of the documentation, of the docstrings and of imports compiles with the current
// types, each block as a separate file: a reader may copy it. One program for all of them, because
// the types of Kubernetes take seconds to load.

interface Block {
  readonly page: string;
  /** Of its first line, as an editor counts. */
  readonly line: number;
  readonly code: string;
}

function codeBlocks(page: string): Block[] {
  return readBlocks(page)
    .filter(({ language }) => language === 'ts')
    .map(({ line, code }) => ({
      page,
      line: line + 1,
      code: code.replace(/^(new \w+)\(this,/, '$1(chart,'), // an excerpt from a chart's constructor
    }));
}

/** The sources of the library. */
const sources = readdirSync(join(root, 'lib'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts') && !file.endsWith('.d.ts'))
  .map((file) => join('lib', file));

/** The examples in the docstrings of a source. */
function codeExamples(page: string): Block[] {
  const text = readFileSync(join(root, page), 'utf8');
  return [...text.matchAll(/^ *\* @example\n((?: *\* (?!@).*\n)+)/gm)].map(
    ({ index, 1: lines }) => ({
      page,
      line: text.slice(0, index).split('\n').length + 1,
      code: lines.replaceAll(/^ *\* /gm, ''),
    }),
  );
}

/** Variables that the blocks of a page use without a declaration. */
const variables: Readonly<Record<string, string>> = {
  app: 'App',
  chart: 'Chart',
  redis: 'Redis',
  deployment: "import('cdk8s-plus-27').Deployment",
};

/** The names of a reader's settings where a block makes a client. */
const settings = ['name', 'username', 'password', 'sentinelUsername', 'sentinelPassword'].map(
  (name) => `declare const ${name}: string;`,
);
const addresses = ['sentinels', 'sentinelRootNodes'].map(
  (name) => `declare const ${name}: { host: string; port: number }[];`,
);
/** Classes of cdk8s-plus that a reader imports. */
const plus = ['Deployment'];

const clients: Readonly<Record<string, string>> = {
  '// ioredis': "import { Redis } from 'ioredis';",
  '// node-redis': "import { createSentinel } from '@redis/client';",
};

/** In one line, so that the line numbers in the compiler's messages are those of the page. */
function preamble({ code }: Block): string {
  const client = clients[code.slice(0, code.indexOf('\n'))];
  if (client !== undefined) return [client, ...settings, ...addresses].join(' ');
  const imported = new Set(
    [...code.matchAll(/^import \{(.*?)\}/gm)].flatMap(([, names]) =>
      names.split(',').map((name) => name.trim().replace(/^type /, '')),
    ),
  );
  const from = (module: string, names: readonly string[]) =>
    `import { ${names.filter((name) => !imported.has(name)).join(', ')} } from '${module}';`;
  const declared = Object.entries(variables).filter(
    ([name]) => !new RegExp(`\\bconst ${name}\\b`).test(code),
  );
  return [
    from('cdk8s', ['App', 'Chart']),
    // The objects of applications are not in this library; cdk8s-plus has all of them.
    ...(/\bk8s\.KubeDeployment\b/.test(code) ? [from('cdk8s-plus-27', ['k8s'])] : []),
    from(
      'cdk8s-redis-ha',
      Object.keys(library).filter(
        (name) => name !== 'k8s' || !/\bk8s\.KubeDeployment\b/.test(code),
      ),
    ),
    from(
      'cdk8s-plus-27',
      plus.filter((name) => new RegExp(`new ${name}\\b`).test(code)),
    ),
    ...declared.map(([name, type]) => `declare const ${name}: ${type};`),
  ].join(' ');
}

test('both constructs and every factory have an example', () => {
  const without = sources.flatMap((file) => {
    const text = readFileSync(join(root, file), 'utf8');
    const members = [
      ...text.matchAll(
        / \*\/\n(?: {2}public static ([a-z]\w*)\(|export class (Redis|RedisCluster) )/g,
      ),
    ];
    return members
      .filter(
        ({ index }) => !text.slice(text.lastIndexOf('/**', index), index).includes('@example'),
      )
      .map(([, factory, name]) => `${file} ${factory ?? name}`);
  });
  expect(without).toEqual([]);
});

test('the TypeScript in the documentation, in the docstrings and of imports compiles', () => {
  const examples = sources.flatMap(codeExamples);
  expect(examples.length).toBeGreaterThan(20);
  const blocks = [...markdown.flatMap(codeBlocks), ...examples];
  expect(blocks.length).toBeGreaterThan(examples.length + 10);
  const files = blocks.map((block): [string, string] => [
    `${block.page}.${block.line}.ts`,
    `${preamble(block)}${'\n'.repeat(block.line - 1)}${block.code}`,
  ]);
  const apps = importAcceptedFixtures().map(({ file, result }): [string, string] => [
    `${file}.0.ts`,
    formatTypescript([result.release]),
  ]);
  // The tutorial's test imports its app.
  const main = findCode('docs/tutorial/first-release.md', 'ts', 'class MyChart');
  expect(complaints(new Map([...files, ...apps, ['docs/tutorial/main.ts', main]]))).toEqual([]);
});

test('the compiler, which speaks first, gives the hints of synth', () => {
  const lines = FIRST_MISTAKES.map(({ kind, props }) => `new ${kind}(chart, 'redis', ${props});`);
  const source = [
    "import { Redis, RedisCluster } from 'cdk8s-redis-ha';",
    "declare const chart: import('cdk8s').Chart;",
    ...lines,
  ].join('\n');
  expect(complaints(new Map([['main.ts', source]]))).toEqual(
    FIRST_MISTAKES.map(({ hint }) => expect.stringContaining(`write ${hint}`)),
  );
});
