import { set } from 'es-toolkit/compat';
import * as fc from 'fast-check';
import { expectNoMore, synth } from '../../support/chart/helm';
import { listRuns, sampleValues } from '../../support/chart/values';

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

test('valid values, except for one', async () => {
  const sample = await sampleValues(listRuns(100).length);
  const usable = sample.filter((values) => Object.keys(values).length > 0 && synth(values).objects);
  const mutations = fc
    .constantFrom(...usable)
    .chain((valid) =>
      fc.tuple(
        fc.constant(valid),
        fc.constantFrom(...listPaths(valid)),
        fc.constantFrom<unknown>(...ODD),
      ),
    );
  await fc.assert(
    fc.property(fc.noBias(mutations), async ([valid, path, odd]) => {
      await expectNoMore(set(structuredClone(valid), path, odd));
    }),
    { numRuns: usable.length, endOnFailure: true },
  );
}, 1_800_000);
