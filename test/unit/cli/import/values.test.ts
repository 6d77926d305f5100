import { formatReport } from '../../../../cli/import';
import { importFixtures } from '../../../support/import';

// A snapshot has the reports and the release files of the fixtures. After a change, run
// `npx jest cli/import/values -u`, and read the diff.

const fixtures = importFixtures();

test('the median report fits a screen of 24 lines', () => {
  const lengths = fixtures.map(({ result }) => formatReport(result).trimEnd().split('\n').length);
  expect(lengths.sort((one, other) => one - other)[lengths.length >> 1]).toBeLessThanOrEqual(24);
});

describe.each(fixtures)('$file', ({ text, result }) => {
  const report = formatReport(result, { isVerbose: true });

  test('the report and the release file are as committed', () => {
    expect(report).toMatchSnapshot('report');
    expect(result.file).toMatchSnapshot('release');
  });

  test('the prose of the report fits 80 columns', () => {
    // Commands, and a key with its prop, are not wrapped.
    const prose = report.split('\n').filter((line) => !/kubectl |^ {2}\S.* -> /.test(line));
    expect(prose.filter((line) => line.length > 80)).toEqual([]);
  });

  test('no password of the file is in the release or the report', () => {
    const passwords = [...text.matchAll(/password: ["']?([^\s"'{}[\],]{6,})/gi)];
    expect(passwords.filter(([, each]) => (result.file + report).includes(each))).toEqual([]);
  });
});
