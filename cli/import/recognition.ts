import { refuse } from '../../lib/internal';
import { CHARTS, type Chart, type Keys, type VersionRange } from './charts';
import { withoutDisabledSections } from './sections';
import { allMerged, isEmpty, isTree, leavesOf, type Path, type Tree, valueAt } from './tree';
import { type ChartVersion, chartVersionOf, versionOf } from './version';

/** What a file says about the chart besides the values. */
export interface Hints {
  /** Text that may identify the chart: its name, its repository and the filename. */
  readonly words: string;
  /** The chart that the file's values are for. An umbrella chart includes other charts' values. */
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
  /** The other charts that also fit, if this one is a guess. */
  readonly alternatives: readonly Chart[];
  /** Whether the user or the file names the chart's version. */
  readonly hasVersion: boolean;
}

/**
 * The score of a distinctive key, or of the chart's name in the file; any other known key scores 1.
 */
const DISTINCTIVE_KEY_SCORE = 10;
/** Umbrella charts nest a subchart's values one or two levels deep. */
const DEEPEST = 2;

/**
 * Locates a chart's values in a file, and detects the chart and version range from the keys.
 *
 * @param named the chart that the user specified, optionally with a version: `bitnami/redis@18.4.0`
 * @throws if no chart fits, or several do
 */
export function recognize(content: Tree, hints: Hints, named?: string): Recognized {
  const [name, namedVersion] = named?.split('@') ?? [];
  const charts = CHARTS.filter((chart) => name === undefined || chart.name === name);
  if (charts.length === 0) refuseChart('this chart is not supported', name);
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
  const short = best === 0 ? candidates.filter((each) => isShort(each, words)) : [];
  const found = short.length > 0 ? short : candidates.filter(({ score }) => score === best);
  const familyOf = ({ path, values }: (typeof found)[number]) =>
    familyIn(`${words} ${path.join()} ${JSON.stringify(values)}`);
  const likely = found.filter((each) => each.chart.family === (familyOf(each) ?? 'redis'));
  const [first, ...others] = likely.length > 0 ? likely : found;
  if (best === 0 && short.length === 0 && name === undefined)
    return refuseChart('no key in these values belongs to a supported chart', Object.keys(content));
  const alternatives = CHARTS.filter(
    (chart) =>
      chart !== first.chart &&
      found.some(
        (each) => each.chart === chart && chart.family === (familyOf(each) ?? chart.family),
      ),
  );
  // Most values are for Bitnami's charts, whose defaults are also the strictest.
  if (others.some(({ chart }) => chart !== first.chart) && !first.chart.hasCustomImages) {
    const names = [...new Set([first, ...others].map(({ chart }) => chart.name))];
    return refuseChart('these values match several charts', names, names);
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
      fix: "put each release's values in its own file",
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
  // An umbrella chart shares its global values with its subcharts.
  const values =
    isWhole || !isTree(content.global)
      ? first.values
      : allMerged([first.values, { global: content.global }]);
  refuseUnknownKeys(first.chart, first.values);
  const version =
    namedVersion === undefined
      ? chartVersionOf(isWhole ? String(hints.version) : '')
      : exactVersion(first.chart, namedVersion);
  const major = version?.major;
  const range = {
    ...rangeOf(first.chart, values, major),
    version,
    hasOlderServer: major !== undefined && major < (first.chart.olderServerBefore ?? 0),
  };
  const recognized = { ...first, values, range, alternatives, hasVersion: major !== undefined };
  const variant = range.variant?.(range, values);
  if (variant === undefined)
    return { ...recognized, range: withoutDisabledSections(range, values) };
  const { renamed, ...changes } = variant;
  return {
    ...recognized,
    chart: { ...first.chart, renamed },
    range: withoutDisabledSections(
      { ...range, ...changes, name: `${range.name}, ${variant.name}` },
      values,
    ),
  };
}

/**
 * The version in `--chart`. `helm list` shows it after the chart's name: `redis-18.4.0`.
 *
 * @throws if the version is not exact: another version's defaults could widen access
 */
function exactVersion({ name, chart }: Chart, text: string): ChartVersion {
  return (
    versionOf(text.replace(`${chart}-`, '')) ??
    refuse({
      prop: 'chart',
      reason: 'the chart version is incomplete or invalid',
      got: text,
      allowed: 'a full version, such as 18.4.0',
      fix: `use the version that \`helm list\` shows: --chart ${name}@VERSION`,
    })
  );
}

/** Whether a chart key is nested under `redis` or `valkey`, as for an umbrella chart. */
function isMisplaced(keys: Keys, [first, ...below]: Path): boolean {
  return /^(redis|valkey)$/.test(first) && isKnown(keys, below);
}

/** The keys that no version of the chart has. */
function foreignKeys({ ranges }: Chart, values: Tree): string[] {
  const tables = ranges.map(({ keys }) => keys);
  return settingsIn(values)
    .filter((path) => !tables.some((keys) => isKnown(keys, path) || isMisplaced(keys, path)))
    .map((path) => path.join('.'));
}

/** The paths of non-empty values, except those that only an umbrella chart reads. */
function settingsIn(values: Tree): Path[] {
  return leavesOf(values)
    .filter(({ path, value }) => !isEmpty(value) && !/^(enabled|global|common)$/.test(path[0]))
    .map(({ path }) => path);
}

/**
 * The number of unknown keys that suggests another chart, if that chart knows nearly all of them.
 */
const FEW = 5;

/** @throws if the values are evidently not for this chart: its defaults would replace them */
function refuseUnknownKeys(chart: Chart, values: Tree): void {
  const unknown = foreignKeys(chart, values);
  const all = settingsIn(values).length;
  if (unknown.length < FEW && unknown.length * 2 <= all) return;
  const [better] = CHARTS.map((other) => ({ other, count: foreignKeys(other, values).length }))
    .filter(({ count }) => count * 10 <= unknown.length)
    .sort((one, other) => one.count - other.count);
  if (better === undefined && unknown.length * 2 <= all) return;
  refuse({
    prop: 'chart',
    reason: `${chart.name} does not have ${unknown.length} of the ${all} keys in these values`,
    got: unknown,
    allowed: `the values of ${CHARTS.map(({ name }) => name).join(', ')}`,
    fix: better
      ? `the values match another chart: --chart ${better.other.name}`
      : 'if this is the right chart, remove the keys that it ignores, or move them to the right section',
  });
}

/**
 * Whether values without a distinctive key match this chart: it knows nearly all their keys, and
 * something points to Redis or Valkey. Other database charts have `auth` and `primary` too.
 */
function isShort(
  { chart, path, values }: Pick<Recognized, 'chart' | 'path' | 'values'>,
  words: string,
): boolean {
  const family = familyIn(
    `${path.length > 0 ? path.join() : words} ${JSON.stringify(values.image)}`,
  );
  const all = settingsIn(values);
  const isTypical =
    path.length === 0 &&
    values.primary === undefined &&
    ['architecture', 'master', 'replica', 'auth', 'usePassword', 'commonConfiguration'].some(
      (key) => key in values,
    );
  const isLikely = family === undefined ? isTypical : family === chart.family;
  // The variant without Sentinel lists each key under `master`, so unknown ones count against it.
  const known = Math.max(
    ...chart.ranges.map((range) => {
      const { keys } = range.variant?.(range, values) ?? range;
      return all.filter((each) => isKnown(keys, each)).length;
    }),
  );
  return isLikely && known > 0 && known * 4 >= all.length * 3;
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
    fix: `specify the chart: --chart ${allowed[0]}`,
  });
}

/** Whether neither path is a prefix of the other. */
function isBeside(one: Path, other: Path): boolean {
  return one.some((key, index) => index < other.length && key !== other[index]);
}

/** The maps in a file that could be a chart's values, outermost first. */
function sectionsOf(content: Tree, path: Path = []): [Path, Tree][] {
  const below = path.length < DEEPEST ? Object.entries(content) : [];
  return [
    [path, content],
    ...below.flatMap(([key, value]) => (isTree(value) ? sectionsOf(value, [...path, key]) : [])),
  ];
}

function scoreOf(chart: Chart, path: Path, values: Tree, words: string): number {
  const count = (keys: readonly string[] = []) =>
    keys.filter((key) => valueAt(values, key.split('.')) !== undefined).length;
  const exclusive = count(chart.exclusiveKeys);
  // A chart with exclusive keys scores on shared keys only if an exclusive one is present.
  const distinctive =
    chart.exclusiveKeys && exclusive === 0 ? 0 : count(chart.distinctiveKeys) + 2 * exclusive;
  const isNamed = chart.origin.test(words);
  // Charts for other software also have keys like `image`, `persistence` and `primary`.
  if (
    distinctive < 2 &&
    values.sentinel === undefined &&
    !(isNamed || (distinctive > 0 && familyIn(`${path.join()} ${JSON.stringify(values)}`)))
  )
    return 0;
  const known = Math.max(...chart.ranges.map((range) => knownKeys(range, values)));
  return known === 0 ? 0 : known + DISTINCTIVE_KEY_SCORE * (distinctive + (isNamed ? 1 : 0));
}

function isKnown(keys: Keys, path: Path): boolean {
  return path.some((_, length) => Object.hasOwn(keys, path.slice(0, length + 1).join('.')));
}

function knownKeys({ keys }: VersionRange, values: Tree): number {
  return leavesOf(values).filter(({ path }) => isKnown(keys, path)).length;
}

/** Values for Valkey often mention Redis, and values for Redis do not mention Valkey. */
function familyIn(words: string): string | undefined {
  return ['valkey', 'redis'].find((family) => words.toLowerCase().includes(family));
}

/** Picks the version range by chart version, or else by the keys, or else by server version. */
function rangeOf({ ranges }: Chart, values: Tree, major?: number): VersionRange {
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
