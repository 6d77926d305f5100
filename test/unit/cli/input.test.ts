// Files as people save or type them: each gives the clean file's result, or names its fault.

import { mkdtempSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, parseAllDocuments, stringify } from 'yaml';
import { run } from '../../../cli';
import { formatTypescript } from '../../../cli/import';
import {
  MAX_ALIAS_SIZE,
  MAX_DEPTH,
  MAX_MANIFESTS_LENGTH,
  MAX_SETTINGS_LENGTH,
  MAX_TOKENS,
} from '../../../cli/release-file/limits';
import { repeated } from '../../support/cli/any-input';
import { imported } from '../../support/import';

const folder = mkdtempSync(join(tmpdir(), 'input-'));
let files = 0;

function saved(content: string | Buffer): string {
  const file = join(folder, `${files++}.yaml`);
  writeFileSync(file, content);
  return file;
}

const synth = (content: string | Buffer) => run(['synth', saved(content)]);
const importValues = (content: string | Buffer) =>
  run(['import', saved(content), '--chart', 'bitnami/redis@20.1.0']);
const diff = (content: string | Buffer) => run(['diff', saved(content), saved(content)]);
const COMMANDS = Object.entries({ synth, import: importValues, diff });

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const SAVED_AS: [string, (text: string) => string | Buffer][] = [
  ['UTF-8 with a byte order mark', (text) => `\ufeff${text}`],
  ['UTF-16LE', utf16],
  ['UTF-16BE', (text) => utf16(text).swap16()],
  ['lines that end with CR', (text) => text.replaceAll('\n', '\r')],
];

test.each(SAVED_AS)('a release file in %s is the same release', async (_, save) => {
  const text = 'members: 1\nannotations:\n  owner: Müller\n';
  const { output } = await synth(save(text));
  expect(output).toContain('owner: Müller');
  expect(output).toBe((await synth(text)).output);
});

describe.each(COMMANDS)('%s', (_, command) => {
  test.each<[string, string | Buffer, RegExp]>([
    ['Latin-1', Buffer.from('annotations: { a: Müller }', 'latin1'), /\d\.yaml: .*UTF-8/],
    ['UTF-16 without a mark', Buffer.from('members: 3\n', 'utf16le'), /\d\.yaml: .*UTF-8/],
    ['a no-break space after a key', 'name: a\nmembers:\u00a03\n', /:2:1: .*U\+00A0/],
    ['a no-break space as indentation', 'metrics:\n\u00a0\u00a0enabled: true', /:2:1: .*U\+00A0/],
    ['no space after a colon', 'name: a\nmembers:3\n', /:2:1: .*space/],
    ['no space in the first line', 'members:3\nname: a\n', /:1:1: .*space/],
    ['a Markdown fence', '```yaml\nmembers: 3\n```\n', /:1:1: .*Markdown/],
    ['a comment in JSON', '{\n  // why\n  "members": 3\n}', /:2:3: JSON has no comments/],
    ['a comment before JSON', '/* why */\n{ "members": 3 }', /:1:1: JSON has no comments/],
    ['a comment after a JSON number', '{\n "members": 3 // why\n}', /:2:15: JSON has no comments/],
    ['a comment after a JSON text', '{\n "name": "a" // why\n}', /:2:14: JSON has no comments/],
  ])('names the cause for %s', async (_, content, cause) => {
    expect(await command(content)).toEqual({ stderr: expect.stringMatching(cause), code: 1 });
  });

  test('has one budget for the aliases of all documents', async () => {
    const copies = `a: &a ${'x'.repeat(1000)}\nb: [${'*a, '.repeat(900)}]`;
    const { stderr } = await command(repeated(3, () => `---\n${copies}`));
    expect(stderr).toMatch(/\.yaml:9:\d+: aliases /);
  });

  test.each(['password: *hunter2', 'password: !hunter2 a', 'a: &hunter2 [*hunter2]'])(
    'does not quote %s',
    async (text) => {
      expect(await command(text)).toEqual({
        stderr: expect.not.stringContaining('hunter2'),
        code: 1,
      });
    },
  );
});

test.each([['synth'], ['diff'], ['import']])('%s refuses 3 GB by its limit', async (verb) => {
  const file = saved('');
  truncateSync(file, 3e9);
  expect((await run([verb, file])).stderr).toMatch(/\d\.yaml: .*limit of \d+ characters/);
});

test('a text in JSON may look like a comment', async () => {
  const { output } = await synth('{ "annotations": { "a": "b // c /* d", "e": http://f } }');
  expect(output).toContain('a: b // c /* d');
});

test('a text may contain no-break spaces and code fences', async () => {
  const text = 'annotations:\n  a: Note:\u00a0b\n  c: |\n    ```\n    \u00a0d: e\n';
  expect((await synth(text)).output).toContain('a: Note:\u00a0b');
});

describe('diff reads manifests as', () => {
  const json = (value: unknown) => JSON.stringify(value);
  const list = (items: object[]) => ({ kind: 'List', apiVersion: 'v1', items });
  test.each<[string, (objects: object[]) => string | Buffer]>([
    [
      'a List in UTF-16',
      (objects) => utf16(stringify({ apiVersion: 'v1', kind: 'List', items: objects })),
    ],
    ['one line of JSON', (objects) => json(list(objects))],
    ['JSON Lines', (objects) => objects.map(json).join('\n')],
    [
      'JSON files in a row',
      (objects) => objects.map((each) => JSON.stringify(each, null, 2)).join(''),
    ],
    ['flow style', (objects) => stringify(list(objects), { collectionStyle: 'flow' })],
    ['indented YAML', (objects) => stringify(list(objects)).replaceAll(/^(?=.)/gm, '  ')],
    ['Lists in a List', (objects) => json(list([list(objects)]))],
  ])('%s', async (_, write) => {
    const { output = '' } = await synth('members: 1');
    const objects = parseAllDocuments(output).map((document) => document.toJS());
    expect(await run(['diff', saved(output), saved(write(objects))])).toEqual({
      output: expect.stringMatching(/^No change/),
      code: 0,
    });
  });
});

test.each(['"3"', 'three', '2.5'])('replicas: %s is refused for its type', async (value) => {
  const { output = '' } = await synth('members: 3');
  const edited = saved(output.replace(/^ {2}replicas: 3$/m, `  replicas: ${value}`));
  for (const files of [
    [saved(output), edited],
    [edited, saved(output)],
  ]) {
    const { code, stderr } = await run(['diff', ...files]);
    expect([code, stderr]).toEqual([1, expect.stringContaining(edited)]);
    expect(stderr).toContain('spec.replicas');
  }
});

test('a file mode is octal in release files, values and manifests', async () => {
  const volume = '[{ name: x, secret: { secretName: x, defaultMode: 0400 } }]';
  const { output = '' } = await synth(`pod: { volumes: ${volume} }`);
  expect(output).toContain('defaultMode: 256\n');
  expect(imported(`master: { extraVolumes: ${volume} }`).file).toContain('defaultMode: 256\n');
  const octal = output.replace('defaultMode: 256\n', 'defaultMode: 0400\n');
  expect((await run(['diff', saved(output), saved(octal)])).output).toMatch(/^No change/);
});

test.each([
  ['redisConfig: { maxclients: 0100 }', /:1:28: .*leading zero.*remove the zero/],
  ['redisConfig: { timeout: 0900 }', /:1:25: .*leading zero.*remove the zero/],
  ['labels: { 007: bond }', /:1:11: .*leading zero.*quotes/],
  [
    'pod: { volumes: [{ name: a, secret: { secretName: a, defaultMode: 089 } }] }',
    /:1:67: .*octal/,
  ],
])('a release file has no leading zero outside of a file mode: %s', async (text, message) => {
  expect(await synth(text)).toEqual({ stderr: expect.stringMatching(message), code: 1 });
});

test('a text in quotes keeps its leading zero', async () => {
  expect((await synth("labels: { agent: '007' }")).output).toContain('agent: "007"\n');
});

test('a release file keeps the words of YAML 1.2, and every digit of a directive', async () => {
  const { output } = await synth(
    'labels: { a: no, b: 1_000 }\nredisConfig: { stream-node-max-bytes: 9007199254740993 }',
  );
  expect(output).toMatch(/a: "no"\n[^$]*?b: "1_000"\n/);
  expect(output).toContain('stream-node-max-bytes 9007199254740993\n');
});

describe('import reads values as Helm does', () => {
  const sentinel = 'sentinel: { enabled: true }\n';
  test.each([
    ['auth: { enabled: no }', 'auth: { enabled: false }'],
    ['metrics: { enabled: n }', 'metrics: { enabled: false }'],
    ['USER-SUPPLIED VALUES:\nnull\n', ''],
    [
      'sentinel: { enabled: y, downAfterMilliseconds: 60_000 }',
      'sentinel: { enabled: true, downAfterMilliseconds: 60000 }',
    ],
    [
      `${sentinel}auth: { enabled: true, <<: { enabled: false } }`,
      `${sentinel}auth: { enabled: false }`,
    ],
  ])('%j', async (typed, clean) => {
    expect(await importValues(typed)).toEqual(await importValues(clean));
  });

  test('a quoted "false" is true, and needs a decision', async () => {
    const { output, code } = await importValues('auth: { enabled: "false" }');
    expect({ output, code }).toEqual({ output: (await importValues('')).output, code: 2 });
  });

  test('a directive keeps its yes or no', () => {
    const text = 'redis: { config: { activerehashing: no, lazyfree-lazy-expire: yes } }';
    expect(imported(text, { chart: 'redis-ha' }).release.redisConfig).toMatchObject({
      activerehashing: false,
      'lazyfree-lazy-expire': true,
    });
  });

  test('a List has the HelmRelease that is in it', async () => {
    const release = '{ apiVersion: a/v2, kind: HelmRelease, spec: { releaseName: shop } }';
    const { output } = await importValues(`apiVersion: v1\nkind: List\nitems: [${release}]`);
    expect(output).toContain('name: shop-redis\n');
  });
});

test.each([
  ['development: yes', 'development: true'],
  ['metrics: { enabled: off }', 'metrics: { enabled: false }'],
  ['resources: { redis: { cpuLimit: 0.5 } }', "resources: { redis: { cpuLimit: '0.5' } }"],
  ['redisConfig:\n  # hz: 20\npod:\n  env:\nproxy:\nauth:', 'pod: {}'],
])('the release file %j is the same as %j, also as TypeScript', async (typed, clean) => {
  const { output } = await synth(typed);
  expect(output).toContain('kind: StatefulSet');
  expect(output).toBe((await synth(clean)).output);
  expect(formatTypescript([parse(typed)])).toBe(formatTypescript([parse(clean)]));
});

test.each([
  'namespace:',
  'networkPolicy: { allowFrom: [{ podsIn: { namespace: a, labels: } }] }',
  'pod: { volumes: [{ name: a, secret: { secretName: a, defaultMode: 644 } }] }',
])('the release file %j is refused', async (text) => {
  expect(await synth(text)).toEqual({ stderr: expect.stringMatching(/:1:\d+: /), code: 1 });
});

test('synth quotes a text that kubectl would read as a number', async () => {
  expect((await synth("labels: { build: '0o17' }")).output).toContain('build: "0o17"\n');
});

test('the page of limits has the limits', () => {
  const page = readFileSync(join(__dirname, '../../../docs/reference/input.md'), 'utf8');
  for (const limit of [
    MAX_SETTINGS_LENGTH,
    MAX_MANIFESTS_LENGTH,
    MAX_TOKENS,
    MAX_ALIAS_SIZE,
    MAX_DEPTH,
  ])
    expect(page).toContain(`| ${limit.toLocaleString('en-US')} |`);
});
