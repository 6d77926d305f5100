// nightly/sweeps/import-real-charts.test.ts has recorded these cases from the real charts.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ChartCase, listUnreported } from '../../../support/import/behavior';

const folder = join(__dirname, '../../../support/import/recorded');

describe.each(readdirSync(folder))('%s: the report mentions each difference', (file) => {
  const lines = readFileSync(join(folder, file), 'utf8').trimEnd().split('\n');
  const cases: ChartCase[] = lines.map((line) => JSON.parse(line));
  test.each(cases.map((each) => [JSON.stringify(each.values), each] as const))('%s', (_, each) => {
    expect(listUnreported(each)).toEqual([]);
  });
});
