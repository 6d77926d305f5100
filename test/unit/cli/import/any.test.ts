import fc from 'fast-check';
import { CHARTS, releaseFile, reportOf } from '../../../../cli/import';
import { readReleases } from '../../../../cli/release/file';
import { imported } from './support';

// Values of any type under any keys of a chart, as users make mistakes. ANY_RUNS=200 plays more than the one set for each chart, in some minutes.

const runs = Number(process.env.ANY_RUNS ?? 1);
const scalar = fc.oneof(
  fc.constantFrom<unknown>(
    null,
    true,
    false,
    'true',
    'false',
    '',
    '-',
    0,
    1,
    2,
    3,
    4,
    99,
    -1,
    0.5,
    '3',
    '10Gi',
    '100Mi',
    '1G',
    '500m',
  ),
  fc.constantFrom<unknown>(
    'hard',
    'soft',
    'nano',
    'ClusterIP',
    'LoadBalancer',
    'appendonly no\nsave 1 1',
    'maxmemory 1gb',
    '{{ .Values.x }}',
    'Ä b',
  ),
);
const value = fc.oneof(
  { weight: 4, arbitrary: scalar },
  {
    weight: 1,
    arbitrary: fc.array(fc.oneof(scalar, fc.record({ name: scalar, value: scalar })), {
      maxLength: 2,
    }),
  },
  {
    weight: 1,
    arbitrary: fc.dictionary(
      fc.constantFrom('enabled', 'name', 'size', 'a.b/c', 'cpu', 'memory', 'requests'),
      scalar,
      { maxKeys: 2 },
    ),
  },
);

test.each(
  CHARTS.flatMap((chart) =>
    chart.ranges.map((range) => [`${chart.name} ${range.name}`, chart, range] as const),
  ),
)(
  '%s: a release that works, and a report on every key',
  (_, chart, range) => {
    const keys = fc.array(fc.tuple(fc.constantFrom(...Object.keys(range.keys)), value), {
      minLength: 1,
      maxLength: 40,
    });
    fc.assert(
      fc.property(keys, (given) => {
        const texts = given.map(([key, own]) =>
          JSON.stringify(key.split('.').reduceRight((below, step) => ({ [step]: below }), own)),
        );
        const found = imported(texts, { chart: chart.name });
        expect(readReleases(releaseFile(found), 'release.yaml')).toHaveLength(1);
        const report = reportOf(found);
        for (const { key } of found.entries.filter(({ isChartDefault }) => !isChartDefault))
          expect(report).toContain(key);
      }),
      { numRuns: runs },
    );
  },
  600_000,
);
