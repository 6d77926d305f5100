// Decides what to import: which part of the values, and which chart and version they are for.

import { isOlder, parseVersion, refuse } from '../../lib/internal';
import { BITNAMI_REDIS_CLUSTER, CHARTS, type Chart, type VersionRange } from './charts';
import type { StatedChart } from './source';
import { isTree, merge, type Tree, valueAt } from './tree';

/** A chart in one version. */
export interface SelectedChart {
  readonly chart: Chart;
  readonly version: string;
  readonly range: VersionRange;
}

/** What is known about the chart, apart from the values. */
export interface ChartHints {
  /** The value of `--chart`. */
  readonly chartOption?: string;
  /** The chart that Helm, Flux or Argo CD names for the release. */
  readonly statedChart?: StatedChart;
  /** Whether the values are a section of an umbrella chart's values. */
  readonly isSubchart: boolean;
}

/** A key in JSON that would shadow a property of every JavaScript object: `"constructor":`. */
const RESERVED_KEY = /"(__proto__|constructor|toString)":/;

/** A name, and optionally a version after `@` or `-`: `bitnami/redis@20.1.0`, `redis-20.1.0`. */
const NAME_AND_VERSION = /^(.*?)(?:(?:@|-(?=\d))(.*))?$/s;

/** The three numbers of a version: `20.1.0` in `v20.1.0-rc.1`. */
const FULL_VERSION = /^v?(\d+\.\d+\.\d+)(?=$|[-+])/;

/**
 * The values of the chart itself, or those that an umbrella chart passes to its subchart.
 *
 * @param at the dotted path of the subchart's section
 */
export function selectValues(values: Tree, at?: string): Tree {
  const reserved = RESERVED_KEY.exec(JSON.stringify(values));
  if (reserved)
    refuse({
      prop: 'values',
      reason: 'no chart has this key',
      got: reserved[1],
      allowed: 'the keys of the chart',
      fix: 'remove it',
    });
  if (at === undefined) return values;
  const section = valueAt(values, at);
  // YAML reads a section without any keys, `redis:`, as null.
  const isSection = isTree(section) || section === null;
  if (!isSection)
    refuse({
      prop: '--at',
      reason: 'the values have no such section',
      got: at,
      allowed: 'the dotted path of a map in the values',
      fix: "name the subchart's section; for a subchart without values, import an empty file",
    });
  // Helm passes the parent's `global` section to every subchart.
  const inherited = isTree(values.global) ? { global: values.global } : {};
  return merge(section, inherited);
}

/** @throws unless the hints name one supported chart and its version, and the values fit it */
export function identifyChart(values: Tree, hints: ChartHints): SelectedChart {
  const { chartOption, isSubchart } = hints;
  // An umbrella chart's name and version say nothing about its subchart.
  const stated = isSubchart ? undefined : hints.statedChart;
  const requested = chartOption === undefined ? stated : parseChartOption(chartOption, stated);
  checkShardingIsSupported(values, requested?.name);
  const selected = selectChart(requested ?? { origins: [] });
  const mayBeUmbrella = !isSubchart && stated?.name !== selected.chart.helmName;
  if (mayBeUmbrella) checkIsNotUmbrella(values, selected.chart);
  return selected;
}

/** @throws if the values have a section that is named like the chart, as for a subchart */
function checkIsNotUmbrella(values: Tree, { helmName }: Chart): void {
  if (isTree(values[helmName]))
    refuse({
      prop: 'values',
      reason: "the chart has no such key, but an umbrella chart has it for the subchart's values",
      got: helmName,
      allowed: "one chart's values",
      fix: `add --at ${helmName}, or remove that section if the chart is not a subchart`,
    });
}

/** @throws if the chart or its values are for Redis Cluster, unless import knows that chart */
function checkShardingIsSupported(values: Tree, chartName = ''): void {
  const { name, helmName } = BITNAMI_REDIS_CLUSTER;
  const isSharded =
    isClusterName(chartName) ||
    isClusterName(String(valueAt(values, 'image.repository'))) ||
    valueAt(values, 'cluster.nodes') !== undefined ||
    values.architecture === 'cluster';
  const isSupportedChart = chartName === name || chartName === helmName;
  if (isSharded && !isSupportedChart)
    refuse({
      prop: '--chart',
      reason: 'the values are for Redis Cluster, which import reads from only one chart',
      got: chartName === '' ? undefined : chartName,
      allowed: name,
      fix:
        `pass --chart ${name}@VERSION if that is your chart, or write a release file with ` +
        'kind: RedisCluster by hand',
    });
}

function isClusterName(name: string): boolean {
  return name.includes('redis-cluster') || name.includes('valkey-cluster');
}

/** Splits `bitnami/redis@20.1.0` or `redis-20.1.0`. */
export function splitChartName(text: string): { name: string; version?: string } {
  const [, name, version] = NAME_AND_VERSION.exec(text) ?? [];
  return { name, version };
}

/**
 * Parses `--chart`. If `stated` is the same chart, it supplies what the option lacks: for a Helm
 * release of redis-20.1.0, `--chart bitnami/redis` gets the version 20.1.0.
 */
function parseChartOption(option: string, stated?: StatedChart): StatedChart {
  const { name, version } = splitChartName(option);
  const nameWithoutRepository = name.split('/').at(-1);
  if (stated === undefined || stated.name !== nameWithoutRepository)
    return { name, version, origins: [] };
  return { name, version: version ?? stated.version, origins: stated.origins };
}

/** @throws unless the name means exactly one supported chart, and the version has three numbers */
function selectChart({ name, version = '', origins }: StatedChart): SelectedChart {
  const candidates = CHARTS.filter((chart) => name === chart.name || name === chart.helmName);
  if (candidates.length === 0)
    refuse({
      prop: '--chart',
      reason: name === undefined ? 'the values do not say their chart' : 'not a supported chart',
      got: name,
      allowed: CHARTS.map((chart) => chart.name).join(', '),
      fix: 'add --chart NAME@VERSION, and --at PATH for a subchart; `helm list` shows the version',
    });
  const fullVersion = FULL_VERSION.exec(version)?.[1];
  if (fullVersion === undefined)
    return refuse({
      prop: '--chart',
      reason: "the chart's version decides its keys and defaults, and is missing or incomplete",
      got: version,
      allowed: 'a full version, such as 20.1.0',
      fix: `use the version that \`helm list\` shows: --chart ${name}@VERSION`,
    });
  const chart = disambiguate(candidates, fullVersion, origins);
  if (chart === undefined)
    return refuse({
      prop: '--chart',
      reason: 'several charts have this name',
      got: name,
      allowed: candidates.map((candidate) => `${candidate.name}@${fullVersion}`).join(', '),
      fix: 'pass the one that you installed as --chart',
    });
  // One range always matches, because a chart's oldest range begins at version 0.
  const range = chart.ranges.find(({ since }) => isAtLeast(fullVersion, since)) as VersionRange;
  return { chart, version: fullVersion, range };
}

/**
 * Picks one of several charts with the same name: first by publisher, then by version. Both Bitnami
 * and CloudPirates have a chart named `redis`, but only Bitnami's has a version 20.1.0.
 */
function disambiguate(
  charts: readonly Chart[],
  version: string,
  origins: readonly string[],
): Chart | undefined {
  if (charts.length === 1) return charts[0];
  const matchesPublisher = ({ publisher }: Chart) =>
    origins.some((origin) => publisher.test(origin));
  const byPublisher = charts.filter(matchesPublisher);
  if (byPublisher.length === 1) return byPublisher[0];
  const byVersion = charts.filter(
    ({ uniqueSince }) => uniqueSince !== undefined && isAtLeast(version, uniqueSince),
  );
  return byVersion.length === 1 ? byVersion[0] : undefined;
}

function isAtLeast(version: string, minimum: string): boolean {
  return !isOlder(parseVersion(version), parseVersion(minimum));
}
