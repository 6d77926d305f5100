import fc from 'fast-check';
import { expectNoMore, synth } from '../../support/chart/helm';
import { sampleValues } from '../../support/chart/values';

// With one odd value among valid ones, the chart accepts no more than synth.

const ODD = [
  ...['', ' ', 'a b', 'A', 'a..b', '-a', 'a\nb: c', '{{ .x }}', '"', '*', 'x'.repeat(70)],
  ...['0', '1', '0s', '1ms', '1Ki', '0.5m', '1000', '9999Gi', 0, -1, 1.5, 70_000, false, {}, []],
];

/** The paths of everything in a value. */
const listPaths = (value: unknown, parent: string[] = []): string[][] =>
  Object.entries(typeof value === 'object' ? { ...value } : {}).flatMap(([key, child]) => [
    [...parent, key],
    ...listPaths(child, [...parent, key]),
  ]);

const mutants = sampleValues(100)
  .filter((values) => Object.keys(values).length > 0 && synth(values).objects)
  .map((valid, seed) => {
    const choice = fc.tuple(fc.constantFrom(...listPaths(valid)), fc.constantFrom<unknown>(...ODD));
    const [[path, odd]] = fc.sample(fc.noBias(choice), { seed, numRuns: 1 });
    const values = JSON.parse(JSON.stringify(valid));
    path.slice(0, -1).reduce((parent, key) => parent[key], values)[path[path.length - 1]] = odd;
    return { values, title: `${path.join('.')} is ${JSON.stringify(odd)}` };
  });

test.concurrent.each(mutants)('valid values, except that $title', ({ values }) =>
  expectNoMore(values),
);
