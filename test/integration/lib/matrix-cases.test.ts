import {
  contains,
  coveringCases,
  pairs,
  refusedPairs,
  synthesize,
} from '../../support/matrix/cases';

// The synth side of the matrix. Other tiers run the cases on real servers.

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
