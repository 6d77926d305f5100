import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import type { Json } from '../support';
import { notRun } from '../support/not-run';
import { imported, importFixtures } from '../unit/cli/import/support';
import { expectSame, HELMS, synth, template } from './helm';
import { sampleValues } from './values';

// `helm template` and `synth` render the same objects, or both refuse.

const sample = sampleValues(120);

test.concurrent.each(sample)('generated values %#', async (values) => {
  await expectSame(values, HELMS[sample.indexOf(values) % HELMS.length]);
});

test('most of the generated values are valid', () => {
  const valid = sample.filter((values) => synth(values).objects);
  expect(valid.length).toBeGreaterThan(sample.length / 2);
});

test.concurrent.each(HELMS)('%s: no values', async (program) => {
  expect(await expectSame({}, program)).toBe('equal');
});

/**
 * The imports that compare no objects: both renderers refuse them until the user edits them, or
 * they have a setting that the chart leaves out. Real files go by their numbers.
 */
const UNCOMPARED = {
  refused: 'redis-ha-2 03 06 07 08 10 16 19 25 30 36 37 48 51 52 62 65 69',
  'left out': 'bitnami-redis-cluster valkey-0',
};

async function expectOutcome(id: string, file: string): Promise<void> {
  const values: Json = { name: 'redis', ...parse(file) };
  const [expected = 'equal'] =
    Object.entries(UNCOMPARED).find(([, ids]) => ids.split(' ').includes(id)) ?? [];
  if (expected === 'left out')
    expect((await template(values)).refusal).toMatch(
      /the chart (does not|has only).*`cdk8s-redis-ha apply`/,
    );
  else expect(await expectSame(values)).toBe(expected);
}

test.concurrent.each(importFixtures())('the import of $file', ({ file, result }) =>
  expectOutcome(basename(file, '.yaml'), result.file),
);

// Values files from public repositories, which this one can't include. Their names tell the chart.
const folder = process.env.TEST_VALUES;
const CHARTS = {
  'redis-ha': /redis-ha/,
  'cloudpirates/valkey': /cp-valkey/,
  'cloudpirates/redis': /-cp-/,
  'bitnami/valkey': /valkey/,
  'bitnami/redis': /./,
};

if (folder === undefined) notRun('real values files: set TEST_VALUES to their folder');
else
  test.concurrent.each(readdirSync(folder).filter((name) => name.endsWith('.yaml')))(
    'the import of the real file %s',
    (name) => {
      const text = readFileSync(join(folder, name), 'utf8');
      const [chart] = Object.entries(CHARTS).find(([, pattern]) => pattern.test(name)) ?? [];
      const [, at] = /^(redis|valkey|redis-ha):$/m.exec(text) ?? [];
      const isOwnKey = chart === 'redis-ha' && at === 'redis';
      const { file } = imported(text, { chart, at: isOwnKey ? undefined : at });
      return expectOutcome(name.split('-')[0], file);
    },
  );
