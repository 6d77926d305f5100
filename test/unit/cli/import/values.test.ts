import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { importValues, releaseFile, reportOf } from '../../../../cli/import';
import { readReleases } from '../../../../cli/release/file';

// Every file of a folder, by default of the fixtures: TEST_VALUES names a folder with more values, for example of real releases.
// A snapshot has the reports and the release files of the fixtures. After a change: `npx jest cli/import/values -u`, then read the diff.

/** CPU time, which a busy machine does not stretch. */
const cpuMilliseconds = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

const fixtures = join(__dirname, 'fixtures');
const folder = process.env.TEST_VALUES ?? fixtures;
const guide = join(__dirname, '..', '..', '..', '..', 'docs', 'how-to', 'move-from-a-chart.md');
const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
const read = (file: string) => readFileSync(join(folder, file), 'utf8');

/** The import, or undefined if the keys do not tell the chart, and the user must. */
const imported = new Map(
  files.map((file) => {
    const begin = cpuMilliseconds();
    try {
      return [
        file,
        {
          ...importValues([{ name: file, text: read(file) }]),
          milliseconds: cpuMilliseconds() - begin,
        },
      ];
    } catch (error) {
      expect((error as Error).message).toMatch(
        / match several charts .*; specify the chart: --chart /,
      );
      return [file, undefined];
    }
  }),
);
const known = [...imported].flatMap(([file, found]) => (found ? [{ file, found }] : []));

/** The keys that lead to a scalar, a list or an empty map: counted here without the code that is tested. */
function leaves(value: unknown, above: string[] = []): string[] {
  if (
    typeof value !== 'object' ||
    value === null ||
    Array.isArray(value) ||
    Object.keys(value).length === 0
  )
    return [above.join('.')];
  return Object.entries(value).flatMap(([key, below]) => leaves(below, [...above, key]));
}

test('nine of ten files tell their chart', () => {
  expect(known.length).toBeGreaterThanOrEqual(0.9 * files.length);
});

test('an import takes less than a second of CPU time', () => {
  const total = known.reduce((sum, { found }) => sum + found.milliseconds, 0);
  expect(total / known.length).toBeLessThan(1000);
});

test('the report in the documentation is that of the values above it', () => {
  const [, text, report] =
    /```yaml\n(.*?)```.*?\n```text\n(.*?)```/s.exec(readFileSync(guide, 'utf8')) ?? [];
  expect(reportOf(importValues([{ name: 'values.yaml', text }]))).toContain(`\n${report}`);
});

describe.each(known)('$file', ({ file, found }) => {
  if (folder === fixtures)
    test('the report and the release file are as committed', () => {
      expect(reportOf(found)).toMatchSnapshot('report');
      expect(releaseFile(found)).toMatchSnapshot('release');
    });

  test('the prose of the report fits 80 columns', () => {
    // Commands, and a key or prop that is too long by itself, are not wrapped.
    const prose = reportOf(found)
      .split('\n')
      .filter((line) => !/kubectl |^ *(-> )?\S+( \S+){0,2}$/.test(line));
    expect(prose.filter((line) => line.length > 80)).toEqual([]);
  });

  test('the release can be made as it is', () => {
    expect(readReleases(releaseFile(found), file)).toHaveLength(1);
  });

  test('the report names every key', () => {
    const report = reportOf(found);
    const reported = new Set(
      found.entries.filter(({ isChartDefault }) => !isChartDefault).map(({ key }) => key),
    );
    const keys = parseAllDocuments(read(file), { merge: true }).flatMap((document) =>
      leaves(document.toJS()),
    );
    expect(keys.length).toBeGreaterThan(0);
    expect(keys.filter((key) => !reported.has(key) || !report.includes(key))).toEqual([]);
  });

  test('no password of the file is in the release or the report', () => {
    const passwords = [...read(file).matchAll(/password: ["']?([^\s"'{}[\],]{6,})/gi)].map(
      ([, password]) => password,
    );
    const texts = releaseFile(found) + reportOf(found);
    expect(passwords.filter((password) => texts.includes(password))).toEqual([]);
  });
});
