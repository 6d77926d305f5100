import { refuse } from '../../lib/internal';
import { CHARTS, type Chart, type VersionRange } from './charts';
import { isOn } from './props/copied';
import { allMerged, isTree, leavesOf, type Path, type Tree, valueAt } from './tree';
import { versionOf } from './version';

/** What a file says about the chart besides the values. */
export interface Hints {
  /** Words about the chart: its name, its repository, the name of the file. */
  readonly words: string;
  /** The name of the chart whose values the file has. An umbrella chart has those of others too. */
  readonly chart?: string;
  /** The version of that chart. */
  readonly version?: string;
}

/** The values of a chart in a file. */
export interface Recognized {
  readonly chart: Chart;
  readonly range: VersionRange;
  /** The path of the values in the file. */
  readonly path: Path;
  readonly values: Tree;
}

/** The score of a distinctive key, or of the chart's name in the file; any other known key scores 1. */
const DISTINCTIVE_KEY_SCORE = 10;
/** Umbrella charts have the values of another chart one or two levels deep. */
const DEEPEST = 2;

/**
 * Finds the values of a chart in a file, and tells the chart and its version range by the keys.
 *
 * @param named the name of the chart, if the user says it, and its version: `bitnami/redis@18.4.0`
 * @throws if no chart fits, or several do
 */
export function recognize(content: Tree, hints: Hints, named?: string): Recognized {
  const [name, version] = named?.split('@') ?? [];
  const charts = CHARTS.filter((chart) => name === undefined || chart.name === name);
  if (charts.length === 0) refuseChart('the import does not know this chart', name);
  const words = `${hints.words} ${name ?? ''}`;
  const candidates = charts.flatMap((chart) =>
    sectionsOf(content).map(([path, values]) => ({
      chart,
      path,
      values,
      score: scoreOf(chart, path, values, words),
    })),
  );
  const best = Math.max(...candidates.map(({ score }) => score));
  const found = candidates.filter(({ score }) => score === best);
  const likely = found.filter(
    ({ chart, path, values }) =>
      chart.family === familyIn(`${words} ${path.join()} ${JSON.stringify(values)}`),
  );
  const [first, ...others] = likely.length > 0 ? likely : found;
  if (best === 0 && name === undefined)
    return refuseChart(
      'these values have no key of a chart that the import knows',
      Object.keys(content),
    );
  if (others.some(({ chart }) => chart !== first.chart)) {
    const names = [...new Set([first, ...others].map(({ chart }) => chart.name))];
    return refuseChart('the keys of these values fit several charts', names, names);
  }
  const second = candidates.find(
    ({ path, values, score }) =>
      score > 0 &&
      isTree(values.sentinel) &&
      values.enabled !== false &&
      isBeside(path, first.path),
  );
  if (second) {
    return refuse({
      prop: 'values',
      reason: 'the file has the values of several releases',
      got: [first, second].map(({ path }) => path.join('.')),
      allowed: 'the values of one release',
      fix: 'write the values of each into a file of its own',
    });
  }
  const isWhole = first.path.length === 0;
  if (
    isWhole &&
    name === undefined &&
    hints.chart !== undefined &&
    !/(redis|valkey)(-ha)?(-\d[^/]*)?$/i.test(hints.chart)
  )
    return refuseChart('the values are for another chart', hints.chart);
  // An umbrella chart shares its global values with the charts in it.
  const values =
    isWhole || !isTree(content.global)
      ? first.values
      : allMerged([first.values, { global: content.global }]);
  return withoutSentinel({
    ...first,
    values,
    range: rangeOf(first.chart, values, version ?? (isWhole ? hints.version : undefined)),
  });
}

/** What is different if the values switch Sentinel off, or have no key below `sentinel`. */
function withoutSentinel(found: Recognized): Recognized {
  const { chart, range, values } = found;
  const sentinel = isTree(values.sentinel) ? values.sentinel : {};
  const hasSentinel =
    sentinel.enabled === undefined ? Object.keys(sentinel).length > 0 : isOn(sentinel.enabled);
  if (hasSentinel || range.withoutSentinel === undefined) return found;
  const { renamed, ...changes } = range.withoutSentinel();
  return {
    ...found,
    chart: { ...chart, renamed },
    range: { ...range, ...changes, name: `${range.name}, without Sentinel` },
  };
}

function refuseChart(
  reason: string,
  got: unknown,
  allowed = CHARTS.map((chart) => chart.name),
): never {
  return refuse({
    prop: 'chart',
    reason,
    got,
    allowed: allowed.join(', '),
    fix: `say which chart it is: --chart ${allowed[0]}`,
  });
}

/** Whether neither of two paths leads through the other. */
function isBeside(one: Path, other: Path): boolean {
  return one.some((key, index) => index < other.length && key !== other[index]);
}

/** The maps of a file that may be the values of a chart, the outermost first. */
function sectionsOf(content: Tree, path: Path = []): [Path, Tree][] {
  const below = path.length < DEEPEST ? Object.entries(content) : [];
  return [
    [path, content],
    ...below.flatMap(([key, value]) => (isTree(value) ? sectionsOf(value, [...path, key]) : [])),
  ];
}

function scoreOf(chart: Chart, path: Path, values: Tree, words: string): number {
  const distinctive = chart.distinctiveKeys.filter(
    (key) => valueAt(values, key.split('.')) !== undefined,
  ).length;
  const isNamed = new RegExp(chart.name.split('/')[0], 'i').test(words);
  // Charts of other software have keys like `image`, `persistence` and `primary` too.
  if (
    distinctive < 2 &&
    values.sentinel === undefined &&
    !(isNamed || (distinctive > 0 && familyIn(`${path.join()} ${JSON.stringify(values)}`)))
  )
    return 0;
  const known = Math.max(...chart.ranges.map((range) => knownKeys(range, values)));
  return known === 0 ? 0 : known + DISTINCTIVE_KEY_SCORE * (distinctive + (isNamed ? 1 : 0));
}

function knownKeys({ keys }: VersionRange, values: Tree): number {
  return leavesOf(values).filter(({ path }) =>
    path.some((_, length) => Object.hasOwn(keys, path.slice(0, length + 1).join('.'))),
  ).length;
}

/** Values for Valkey often mention Redis, and values for Redis do not mention Valkey. */
function familyIn(words: string): string | undefined {
  return ['valkey', 'redis'].find((family) => words.toLowerCase().includes(family));
}

/** The version range by the version of the chart, or else by the keys, or else by the version of the server. */
function rangeOf({ ranges }: Chart, values: Tree, version?: string): VersionRange {
  const major = versionOf(version ?? '')?.major;
  const byVersion = ranges.find(({ since }) => major !== undefined && major >= since);
  if (byVersion) return byVersion;
  const most = Math.max(...ranges.map((range) => knownKeys(range, values)));
  const server = versionOf(String(valueAt(values, ['image', 'tag']) ?? ''));
  const isOlder = ({ server: oldest }: VersionRange) =>
    server !== undefined &&
    oldest !== undefined &&
    Number(`${server.major}.${server.minor}`) < oldest;
  const fitting = ranges.filter((range) => knownKeys(range, values) === most);
  return fitting.find((range) => !isOlder(range)) ?? fitting[fitting.length - 1];
}
