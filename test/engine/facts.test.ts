import { LINES } from '../../lib/engine/facts';

it('the lines are in order, each once, and their end of support is a date or has passed', () => {
  for (const family of ['redis', 'valkey']) {
    const versions = LINES.filter((each) => each.family === family).map(
      ({ major, minor }) => major * 1000 + minor,
    );
    expect(versions).toEqual([...new Set(versions)].sort((a, b) => a - b));
  }
  for (const { support } of LINES) expect(support ?? 'ended').toMatch(/^(ended|20\d\d-\d\d-\d\d)$/);
});

// The formats a second time, independent of the table: by major and minor version, from the sources of each server.
it.each([
  [
    'redis',
    {
      '7.0': 10,
      '7.2': 11,
      '7.4': 12,
      '8.0': 12,
      '8.2': 12,
      '8.4': 12,
      '8.6': 13,
      '8.8': 14,
      '8.10': 15,
    },
  ],
  ['valkey', { '7.2': 11, '8.0': 11, '8.1': 11, '9.0': 80, '9.1': 80, '9.2': 81 }],
])('the lines of %s write the formats of their sources', (name, formats) => {
  const written = LINES.filter((each) => each.family === name).map(({ major, minor, writes }) => [
    `${major}.${minor}`,
    Number(writes.replace(/^\D+/, '')),
  ]);
  expect(Object.fromEntries(written)).toEqual(formats);
});
