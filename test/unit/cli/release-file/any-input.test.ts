import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { run } from '../../../../cli';
import { PLACES } from '../../../support/cli/release-files';

const folder = mkdtempSync(join(tmpdir(), 'any-input-'));
const file = join(folder, 'input.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

const COMMANDS = {
  synth: ['synth', file],
  import: ['import', file, '--chart', 'bitnami/redis@20.1.0'],
  diff: ['diff', file, file],
};

/** Runs a command, which may fail, but only with a message of its own. */
async function outcome(args: readonly string[], text: string) {
  writeFileSync(file, text);
  const { stderr = '', code = 0 } = await run(args);
  expect(stderr).not.toMatch(/internal error|Unknown option|\n\s+at /);
  return { stderr, code };
}

const repeated = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');

const BROKEN = {
  'a merge of a number': '<<: 5',
  'a list that contains itself': 'pod: { sidecars: &a [*a] }',
  'a map that contains itself': 'labels: &a { x: *a }',
  'a merge of itself': '&a { <<: *a }',
  'an alias without an anchor': 'name: *nope',
  'an alias bomb': `l0: &l0 [x]\n${repeated(30, (n) => `l${n + 1}: &l${n + 1} [*l${n}, *l${n}]`)}`,
  'a binary tag': 'labels: !!binary aGk=',
  'thousands of levels': '['.repeat(20_000),
};

describe.each(Object.entries(COMMANDS))('%s', (_, args) => {
  test.each(Object.entries(BROKEN))('refuses %s at its position', async (_, text) => {
    expect(await outcome(args, text)).toEqual({
      stderr: expect.stringMatching(/:\d+:\d+: /),
      code: 1,
    });
  });

  test('answers any sequence of YAML tokens @gate', async () => {
    const token = fc.constantFrom(
      ...'name|labels|pod|__proto__|<<|&a |*a|!!set |!x |? |: |- |, |{|}|[|]|"|#|~|.nan|1'.split(
        '|',
      ),
      ...['\n', '\n  ', '\n---\n', '%YAML 1.1\n---\n', '2001-01-01', '|', '\t', '\0', '\uFEFF'],
    );
    const texts = fc.array(token, { maxLength: 14 }).map((tokens) => tokens.join(''));
    await fc.assert(
      fc.asyncProperty(texts, async (text) => {
        await outcome(args, text);
      }),
      { numRuns: 300 },
    );
  });
});

test('synth answers any value at any place @gate', async () => {
  const word = fc.constantFrom(
    'constructor',
    '__proto__',
    'toString',
    'name',
    '',
    'a.b',
    "']",
    '\n',
  );
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 2 },
      fc.oneof(word, fc.string(), fc.integer(), fc.double(), fc.constantFrom(null, true)),
      fc.array(tie('value'), { maxLength: 2 }),
      fc.dictionary(word, tie('value'), { maxKeys: 2 }),
    ),
  }));
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...PLACES), value, async (place, given) => {
      await outcome(COMMANDS.synth, JSON.stringify(place.with(given)));
    }),
    { numRuns: 400 },
  );
});

test("synth takes the names of JavaScript's own properties for ordinary words @gate", async () => {
  const values = ['constructor', { constructor: 'a' }, JSON.parse('{ "__proto__": "a" }')];
  for (const place of PLACES)
    for (const value of values) await outcome(COMMANDS.synth, JSON.stringify(place.with(value)));
  expect((await outcome(COMMANDS.synth, 'name: constructor')).code).toBe(0);
});

test('synth refuses two releases that have an object of one name', async () => {
  expect(await outcome(COMMANDS.synth, 'proxy: {}\n---\nname: redis-master')).toEqual({
    stderr: expect.stringMatching(/:3:1: name: the release redis also has a Service redis-master/),
    code: 1,
  });
});

test.each(
  Object.entries({
    'unknown keys': repeated(20_000, (n) => `key${n}: 1`),
    'refused directives': `redisConfig:\n${repeated(5000, (n) => `  key${n}: 1`)}`,
    aliases: `a: &a 1\nb:\n${repeated(20_000, () => '  - *a')}`,
    'documents with mistakes': repeated(10_000, () => '---\nmembers: 2'),
    'wildcards in a channel':
      'auth: { acl: { users: [{ name: a, keys: [a], ' +
      `channels: ['${'*?'.repeat(18)}${'a'.repeat(3000)}'] }] } }`,
    'letters in a value': `masterName: ${'a:'.repeat(200_000)}!`,
  }),
)('synth is not slowed down by thousands of %s @soak', async (_, text) => {
  // CPU time, because other tests run beside this one. Each took over 25 seconds, or could.
  const before = process.cpuUsage();
  const { stderr } = await outcome(COMMANDS.synth, text);
  expect(process.cpuUsage(before).user / 1e6).toBeLessThan(8);
  expect(stderr.length).toBeLessThan(100_000);
});
