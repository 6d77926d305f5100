import * as fc from 'fast-check';
import { COMMANDS, outcome } from '../../support/cli/any-input';
import { PLACES } from '../../support/cli/release-files';

describe.each(Object.entries(COMMANDS))('%s', (_, args) => {
  test('answers any sequence of YAML tokens', async () => {
    const token = fc.constantFrom(
      ...'name|labels|pod|__proto__|<<|&a |*a|!!set |!x |? |: |- |, |{|}|[|]|"|#|~|.nan|1'.split(
        '|',
      ),
      ...['\n', '\n  ', '\n---\n', '%YAML 1.1\n---\n', '2001-01-01', '|', '\t', '\0', '\uFEFF'],
    );
    const texts = fc.array(token, { maxLength: 14 }).map((tokens) => tokens.join(''));
    await fc.assert(
      fc.property(texts, async (text) => {
        await outcome(args, text);
      }),
      { numRuns: 300 },
    );
  });
});

test('synth answers any value at any place', async () => {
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
    fc.property(fc.constantFrom(...PLACES), value, async (place, given) => {
      await outcome(COMMANDS.synth, JSON.stringify(place.with(given)));
    }),
    { numRuns: 400 },
  );
});

test("synth takes the names of JavaScript's own properties for ordinary words", async () => {
  const values = ['constructor', { constructor: 'a' }, JSON.parse('{ "__proto__": "a" }')];
  for (const place of PLACES)
    for (const value of values) await outcome(COMMANDS.synth, JSON.stringify(place.with(value)));
  expect((await outcome(COMMANDS.synth, 'name: constructor')).code).toBe(0);
});
