import { App } from 'cdk8s';
import { formatBytes, refuse } from '../../lib/internal';
import { guide } from '../command';
import { readReleases, YamlFileError } from '../release-file';
import { CHARTS, type Chart, type Mode } from './charts';
import { Conversion, type Entry } from './conversion';
import { formatReleaseFile } from './file';
import { formatSwapValues, listAdoptObstacles, listNotInChart } from './helm-values';
import { convertProps, readSize } from './props';
import { parseChart, refuseSharding, refuseUmbrella, selectChart, selectValues } from './selection';
import type { HelmRelease } from './source';
import { isOn, type Tree } from './tree';

export interface ImportOptions {
  /**
   * The chart and its version: `bitnami/redis@20.1.0` or `redis-20.1.0`.
   *
   * @default - the chart that the Helm release states
   */
  readonly chart?: string;
  /**
   * The dotted path of a subchart's section in the values.
   *
   * @default - the values are the chart's own
   */
  readonly at?: string;
  /**
   * Whether to keep the chart's object names, so that applications need no change.
   *
   * @default - true, except for a subchart, whose objects Helm deletes when it is disabled
   */
  readonly keepNames?: boolean;
  /**
   * Whether to write values for our Helm chart, which then takes over the old names and the data.
   *
   * @default false
   */
  readonly adopt?: boolean;
  /** @default - the namespace that the Helm release states, if any */
  readonly namespace?: string;
  /**
   * The dangerous keys that the user accepts.
   *
   * @default - none
   */
  readonly accepted?: readonly string[];
}

/** A release that a chart's values describe. */
export interface ImportedRelease {
  /** The chart, its version and its mode, in words. */
  readonly origin: string;
  /** The content of the release file. */
  readonly release: Tree;
  /** The text of the release file, or with `adopt` of the values file. */
  readonly file: string;
  readonly entries: readonly Entry[];
  /** What synth says is wrong with the release file, each with its fix. */
  readonly refusals: readonly string[];
  /** The settings that keep our Helm chart from installing the release. */
  readonly notInChart: readonly string[];
  /** What the user must do before applying the release. Further lines of a step are commands. */
  readonly steps: readonly string[];
}

/**
 * Converts a Helm release. A value that synth refuses stays, unless it has one safe replacement.
 *
 * @throws if the chart is unknown or ambiguous, or its sharded mode is not supported
 */
export function importRelease(source: HelmRelease, options: ImportOptions = {}): ImportedRelease {
  const { at, adopt = false, keepNames = adopt || at === undefined, accepted = [] } = options;
  const values = selectValues(source.values, at);
  // An umbrella chart's name and version say nothing about its subchart.
  const stated = at === undefined ? source.chart : undefined;
  const wanted = options.chart === undefined ? stated : parseChart(options.chart, stated);
  refuseSharding(values, wanted?.name);
  const { chart, version, range } = selectChart(wanted ?? { origins: [] });
  if (at === undefined && stated?.name !== chart.helmName) refuseUmbrella(values, chart);
  if (adopt) checkAdoptable(chart, keepNames);

  const mode = chart.selectMode(range, values);
  const keys = { ...mode.keys, ...(at === undefined ? {} : SUBCHART_KEYS) };
  const conversion = new Conversion({ ...mode, keys }, values);
  for (const key of source.unread ?? []) conversion.warn({ key }, UNREAD);
  if (at !== undefined) {
    if (!isOn(values.enabled ?? true))
      conversion.steps.push(`${at}.enabled is false, so the subchart may not be installed at all.`);
    if (source.hasParentValues !== true) conversion.steps.push(PARENT_VALUES);
    if (!adopt) conversion.steps.push(SUBCHART);
  }
  convertProps(conversion, chart, {
    release: source.name,
    namespace: options.namespace ?? source.namespace,
    section: at?.split('.').pop(),
    keepNames,
    adopt,
  });
  const entries = conversion.finish().map((entry): Entry => {
    const isAccepted = entry.outcome === 'dangerous' && accepted.includes(entry.key);
    return isAccepted ? { ...entry, outcome: 'accepted' } : entry;
  });
  const { release } = conversion;
  const origin = `${chart.name} ${version} (${mode.name})`;
  const file = formatReleaseFile(release, entries, origin);
  const section = (adopt && at?.split('.')) || [];
  // Each key of the section moves the line numbers by one.
  const { refusals, warnings, room } = trySynth('\n'.repeat(section.length) + file);
  const notInChart = listNotInChart(release);
  const obstacles = notInChart.length > 0 ? [describeNotInChart(notInChart)] : [];
  const swapObstacles = [...obstacles, ...listAdoptObstacles(release)];
  const steps = [
    ...warnings.map((text) => `Warning: ${text}`),
    ...conversion.steps,
    describeServerCheck(chart, release, room),
  ];
  const shared = { origin, release, entries, notInChart };
  if (adopt)
    return {
      ...shared,
      file: formatSwapValues(file, section),
      refusals: [...refusals, ...swapObstacles],
      steps: [...steps, SWAP],
    };
  const offer = chart.isAdoptable && swapObstacles.length === 0 ? [OFFER] : [];
  const move = describeMove(mode, keepNames);
  return { ...shared, file, refusals, steps: [...obstacles, ...steps, move, ...offer] };
}

function checkAdoptable(chart: Chart, keepNames: boolean): void {
  if (chart.isAdoptable && keepNames) return;
  const charts = CHARTS.filter(({ isAdoptable }) => isAdoptable).map(({ name }) => name);
  refuse({
    prop: '--adopt',
    reason: keepNames ? "our chart cannot take over this chart's data" : 'a swap keeps the names',
    got: keepNames ? chart.name : '--names new',
    allowed: `${charts.join(' or ')}, with the old names`,
    fix: `leave it out, and follow ${guide('move-from-a-chart')}`,
  });
}

function describeNotInChart(settings: readonly string[]): string {
  return (
    `Our Helm chart cannot install this file, because it lacks ${settings.join(', ')}. ` +
    'Install a release file with `apply` instead.'
  );
}

const OFFER = 'To keep the names and the data in one `helm upgrade`, import with --adopt.';
const SWAP = `Upgrade to our chart with these values: follow ${guide('move-your-data')}.`;

const NOT_FOR_SUBCHART = { harmless: 'this key is for the parent chart, or for other subcharts' };
const SUBCHART_KEYS = { enabled: NOT_FOR_SUBCHART, global: NOT_FOR_SUBCHART };

const UNREAD =
  "import does not read this, and it may change the chart's values or manifests: pass such " +
  'values as files, and repeat such changes in the release file';
const PARENT_VALUES =
  "The parent chart's own values may enable a password or TLS. Unless this file has them, import " +
  'with --helm instead.';
const SUBCHART =
  'Do not uninstall the parent chart. After the move, disable the subchart: Helm then deletes ' +
  'its Services and its Secret.';

/** Runs synth on a release file, and collects what it would print. */
function trySynth(file: string): { refusals: string[]; warnings: string[]; room?: string } {
  try {
    const app = new App();
    const warnings = readReleases(file, 'release.yaml', app).flatMap((each) => each.warnings);
    const manifests = JSON.stringify(app.charts.flatMap((chart) => chart.toJson()));
    const [maxmemory, backlog = 0] = ['maxmemory', 'repl-backlog-size'].map((name) =>
      readSize(new RegExp(`\\\\n${name} (\\w+)`).exec(manifests)?.[1]),
    );
    return {
      refusals: [],
      warnings,
      room: maxmemory ? formatBytes(maxmemory - backlog) : undefined,
    };
  } catch (error) {
    if (!(error instanceof YamlFileError)) throw error;
    const refusals = error.problems.map(({ line, text }) => `Line ${line}: ${text}`);
    return { refusals, warnings: [] };
  }
}

/** Without maxmemory, a chart stores data until it is OOM-killed. A release has a limit. */
function describeServerCheck({ family }: Chart, release: Tree, room = 'maxmemory'): string {
  const modules = family === 'redis' && !release.modules ? ', and module data needs `modules`' : '';
  return (
    `Check \`${family}-cli info\` on the running server: its version must not be newer than ` +
    `\`engine\`, used_memory must fit in ${room}${modules}.`
  );
}

function describeMove({ name, hasSameStatefulSet }: Mode, keepNames: boolean): string {
  const advice =
    name === 'cluster'
      ? `Moving the data needs downtime: follow ${guide('operate-shards')}.`
      : `Follow ${guide('move-from-a-chart')}.`;
  if (!keepNames) return `The release starts empty. ${advice}`;
  if (hasSameStatefulSet)
    return (
      "The release starts empty, and has the name of the chart's StatefulSet: to run both, " +
      `import with --names new. ${advice}`
    );
  return `The release starts empty, and applying it overwrites the chart's Services. ${advice}`;
}
