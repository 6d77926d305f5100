import { refuse } from '../../lib/internal';
import { BITNAMI_REDIS_CLUSTER, CHARTS, type Chart, type VersionRange } from './charts';
import type { StatedChart } from './source';
import { isTree, merge, type Tree, valueAt } from './tree';

/** A chart in one version. */
export interface SelectedChart {
  readonly chart: Chart;
  readonly version: string;
  readonly range: VersionRange;
}

/**
 * The values of the chart itself, or those that an umbrella chart passes to its subchart.
 *
 * @param at the dotted path of the subchart's section
 */
export function selectValues(values: Tree, at?: string): Tree {
  // Such a key would shadow a property of every JavaScript object.
  const reserved = /"(__proto__|constructor|toString)":/.exec(JSON.stringify(values));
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
  if (!isTree(section) && section !== null)
    refuse({
      prop: '--at',
      reason: 'the values have no such section',
      got: at,
      allowed: 'the dotted path of a map in the values',
      fix: "name the subchart's section; for a subchart without values, import an empty file",
    });
  return merge(section, isTree(values.global) ? { global: values.global } : {});
}

/** @throws if the values have a section that is named like the chart, as for a subchart */
export function refuseUmbrella(values: Tree, { helmName }: Chart): void {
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
export function refuseSharding(values: Tree, chart = ''): void {
  const { name, helmName } = BITNAMI_REDIS_CLUSTER;
  const isSharded =
    /(redis|valkey)-cluster/.test(`${chart} ${valueAt(values, 'image.repository')}`) ||
    valueAt(values, 'cluster.nodes') !== undefined ||
    values.architecture === 'cluster';
  if (isSharded && chart !== name && chart !== helmName)
    refuse({
      prop: '--chart',
      reason: 'the values are for Redis Cluster, which import reads from only one chart',
      got: chart || undefined,
      allowed: name,
      fix:
        `pass --chart ${name}@VERSION if that is your chart, or write a release file with ` +
        'kind: RedisCluster by hand',
    });
}

/** Splits `--chart`: `bitnami/redis@20.1.0`, or `redis-20.1.0` as `helm list` prints it. */
export function parseChart(option: string, stated?: StatedChart): StatedChart {
  const [, name, version] = /^(.*?)(?:(?:@|-(?=\d))(.*))?$/s.exec(option) ?? [];
  const same = stated?.name === name.split('/').pop() ? stated : undefined;
  return { name, version: version ?? same?.version, origins: same?.origins ?? [] };
}

/** @throws unless exactly one supported chart, and its full version, is stated */
export function selectChart({ name, version = '', origins }: StatedChart): SelectedChart {
  const [full] = /^\d+\.\d+\.\d+(?=$|[-+])/.exec(version.replace(/^v/, '')) ?? [];
  const named = CHARTS.filter((chart) => name === chart.name || name === chart.helmName);
  if (named.length === 0)
    refuse({
      prop: '--chart',
      reason: name === undefined ? 'the values do not say their chart' : 'not a supported chart',
      got: name,
      allowed: CHARTS.map((chart) => chart.name).join(', '),
      fix: 'add --chart NAME@VERSION, and --at PATH for a subchart; `helm list` shows the version',
    });
  if (full === undefined)
    return refuse({
      prop: '--chart',
      reason: "the chart's version decides its keys and defaults, and is missing or incomplete",
      got: version,
      allowed: 'a full version, such as 20.1.0',
      fix: `use the version that \`helm list\` shows: --chart ${name}@VERSION`,
    });
  const published = named.filter(({ origin }) => origins.some((each) => origin.test(each)));
  const unique = named.filter(({ uniqueSince }) => uniqueSince && isAtLeast(full, uniqueSince));
  const chart = [named, published, unique].find((charts) => charts.length === 1)?.[0];
  if (chart === undefined)
    return refuse({
      prop: '--chart',
      reason: 'several charts have this name',
      got: name,
      allowed: named.map((each) => `${each.name}@${full}`).join(', '),
      fix: 'pass the one that you installed as --chart',
    });
  const range = chart.ranges.find(({ since }) => isAtLeast(full, since)) as VersionRange;
  return { chart, version: full, range };
}

function isAtLeast(version: string, minimum: string): boolean {
  return version.localeCompare(minimum, 'en', { numeric: true }) >= 0;
}
