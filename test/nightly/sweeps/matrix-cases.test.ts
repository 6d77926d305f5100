import {
  caseTitle,
  contains,
  coveringCases,
  pairs,
  refusedPairs,
  SIMPLEST,
  shrink,
  synthesize,
} from '../../support/matrix/cases';

// The synth side of the matrix. test/nightly/matrix runs the cases on real servers.

const refused = refusedPairs();

test('the cases of a seed can run, and contain every other pair', () => {
  // As on a machine whose default engine is built without TLS.
  const unavailable = { engine: 'redis-8.2', tls: 'on' } as const;
  const excluded = [...refused.map(({ pair }) => pair), unavailable];
  const cases = coveringCases(4, excluded);
  expect(cases.filter((choices) => typeof synthesize(choices) === 'string')).toEqual([]);
  expect(cases.filter((choices) => contains(choices, unavailable))).toEqual([]);
  const missing = pairs().filter(
    (pair) => ![...excluded, ...cases].some((each) => contains(each, pair)),
  );
  expect(missing).toEqual([]);
  expect(cases).not.toEqual(coveringCases(2, excluded));
});

test('synth refuses only these pairs of options, each with the fix', () => {
  for (const { message } of refused)
    expect(message).toMatch(/\(got .*(, allowed: .+\); \S|\); .+ \(allowed: .+\))/s);
  const titles = refused.flatMap(({ pair }) =>
    pair.topology?.startsWith('shards') ? [] : caseTitle(pair),
  );
  const alone = titles.filter((title) => !title.includes(', '));
  const together = titles.filter(
    (title) => !title.split(', ').some((choice) => alone.includes(choice)),
  );
  expect([...new Set([...alone, ...together])]).toEqual([
    'renamed config',
    'neighbour colliding name',
    'members 1, auth discovery',
    'members 1, proxy on',
    'members 1, metrics sentinel',
  ]);
});

test.each(['shards', 'shards of 1', 'shards of 3'])('%s refuse only these options', (name) => {
  const choices = refused.flatMap(({ pair: { topology, ...other } }) =>
    topology === name ? Object.entries(other).map((choice) => choice.join(' ')) : [],
  );
  expect(choices).toEqual([
    ...['engine redis-8.2', 'engine redis-7.0', 'engine redis-8.0', 'engine valkey-8.1'],
    ...['members 1', 'members 5', 'storage emptyDir', 'persistence snapshots', 'persistence none'],
    ...['auth discovery', 'proxy on', 'metrics sentinel', 'restore on'],
    ...['renamed config', 'neighbour colliding name'],
  ]);
});

test('a failing case shrinks to the choices that cause the failure', async () => {
  const failing = { ...SIMPLEST, members: '5', tls: 'on', proxy: 'on', backup: 'on' } as const;
  const smallest = await shrink(
    failing,
    async ({ tls, backup }) => tls === 'on' && backup === 'on',
  );
  expect(caseTitle(smallest)).toBe('tls on, backup on');
});
