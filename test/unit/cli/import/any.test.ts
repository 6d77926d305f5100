import * as fc from 'fast-check';
import { CHARTS, formatReport, formatTypescript } from '../../../../cli/import';
import { isEmpty, leaves, merge, nest } from '../../../../cli/import/tree';
import { imported } from '../../../support/import';

// Values of any type under any keys of a chart, as users make mistakes. ANY_RUNS=200 plays more
// sets for each chart.

const runs = Number(process.env.ANY_RUNS ?? 2);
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

const SENTINEL = { architecture: 'replication', sentinel: { enabled: true } };
const MODES = [{}, { ...SENTINEL, replica: { enabled: true } }];

test.each(
  CHARTS.flatMap((chart) =>
    chart.ranges.map((range) => {
      const version = `${range.since}.0.0`.split('.').slice(0, 3).join('.');
      return [`${chart.name}@${version}`, chart, range] as const;
    }),
  ),
)(
  '%s: a release file, and a report that accounts for the values',
  async (name, chart, range) => {
    const keys = MODES.flatMap((mode) => Object.keys(chart.selectMode(range, mode).keys));
    const settings = fc.array(fc.tuple(fc.constantFrom(...keys), value), { maxLength: 40 });
    await fc.assert(
      fc.property(fc.constantFrom(...MODES), settings, (mode, given) => {
        const values = merge(mode, ...given.map(([key, own]) => nest(key.split('.'), own)));
        const found = imported(JSON.stringify(values), { chart: name });
        expect(formatTypescript([found.release])).toMatch(/new Redis(Cluster)?\(/);
        const report = formatReport(found, { isVerbose: true });
        const reported = found.entries.filter(({ isChartDefault }) => !isChartDefault);
        for (const { path } of leaves(values).filter((leaf) => !isEmpty(leaf.value))) {
          const isCovering = (key: string) =>
            `${path.join('.')}.`.startsWith(`${key.replaceAll('\\', '')}.`);
          expect(report).toContain(reported.find(({ key }) => isCovering(key))?.key);
        }
      }),
      { numRuns: runs },
    );
  },
  600_000,
);
