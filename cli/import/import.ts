// Converts a Helm release of another Redis or Valkey chart to a release file, and collects what the
// report tells the user about it.

import { refuse } from '../../lib/internal';
import { guide } from '../command-lines';
import { CHARTS, type Chart, type Mode } from './charts';
import { Conversion } from './conversion';
import type { Entry } from './entry';
import { formatReleaseFile } from './file';
import { formatAdoptValues, listAdoptObstacles, listPropsNotInChart } from './helm-values';
import { selectMode } from './installed-defaults';
import { hideKnownPasswords } from './known-passwords';
import { convertProps } from './props';
import { identifyChart, selectValues } from './selection';
import type { HelmRelease } from './source';
import {
  describeMove,
  describeNotInChart,
  describeServerCheck,
  KEEP_PARENT_CHART,
  listSubchartChecks,
  RUN_UPGRADE,
  SUGGEST_ADOPT,
} from './steps';
import type { Tree } from './tree';
import { trySynth } from './trial-synth';

export interface ImportOptions {
  /**
   * The chart and its version: `bitnami/redis@20.1.0` or `redis-20.1.0`.
   *
   * @default - the chart that the Helm release names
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
  /** @default - the namespace of the Helm release, if it is known */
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
  /** The chart, its version and its mode: `bitnami/redis 20.1.0 (Sentinel)`. */
  readonly origin: string;
  /** The content of the release file. */
  readonly release: Tree;
  /** The text of the release file. With `adopt`, the text of a values file for our Helm chart. */
  readonly file: string;
  /** What became of each key of the values. */
  readonly entries: readonly Entry[];
  /** What synth says is wrong with the release file, each with its fix. */
  readonly refusals: readonly string[];
  /** What the user must do before applying. Each step is one line, followed by any commands. */
  readonly steps: readonly string[];
}

const UNREAD_KEY_REASON =
  "import does not read this, and it may change the chart's values or manifests: pass such " +
  'values as files, and repeat such changes in the release file';

/**
 * Converts a Helm release. A value that synth would refuse is replaced only if there is exactly one
 * safe replacement. Otherwise it stays in the file, and the result lists the refusal.
 *
 * @throws if the chart is unknown or ambiguous, or its sharded mode is not supported
 */
export function importRelease(source: HelmRelease, options: ImportOptions = {}): ImportedRelease {
  const { at, adopt = false, accepted = [] } = options;
  const isSubchart = at !== undefined;
  const keepNames = options.keepNames ?? (adopt || !isSubchart);
  const values = selectValues(source.values, at);
  const { chart, version, range } = identifyChart(values, {
    chartOption: options.chart,
    statedChart: source.chart,
    isSubchart,
  });
  if (adopt) checkAdoptable(chart, keepNames);

  const mode = selectMode(chart, range, values, source.computedValues);
  const conversion = new Conversion(isSubchart ? withSubchartKeys(mode) : mode, values);
  reportUnknowns(conversion, source, chart, version);
  if (isSubchart) {
    conversion.steps.push(...listSubchartChecks(source, at, values));
    if (!adopt) conversion.steps.push(KEEP_PARENT_CHART);
  }
  const section = at?.split('.') ?? [];
  convertProps(conversion, chart, {
    helmRelease: source.name,
    namespace: options.namespace ?? source.namespace,
    subchartKey: section.at(-1),
    keepNames,
    adopt,
  });

  const { release } = conversion;
  const entries = conversion.finish().map((entry) => markIfAccepted(entry, accepted));
  const origin = `${chart.name} ${version} (${mode.name})`;
  const file = formatReleaseFile(release, entries, origin);
  const chartProblems = describeNotInChart(listPropsNotInChart(release));
  const adoptProblems = [...chartProblems, ...listAdoptObstacles(release)];

  // Synth reads the release file, but with --adopt the user sees the values file. With `--at
  // app.redis`, that begins with two more lines, `app:` and `redis:`. Add as many blank lines, so
  // that the refusals have the line numbers of the values file.
  const blankLines = adopt ? '\n'.repeat(section.length) : '';
  const { refusals, warnings, roomForData } = trySynth(blankLines + file);
  const steps = [
    ...warnings.map((text) => `Warning: ${text}`),
    ...conversion.steps.map((step) => hideKnownPasswords(step, conversion.passwords)),
    describeServerCheck(chart, release, roomForData),
  ];
  const imported = { origin, release, entries };
  if (adopt)
    return {
      ...imported,
      file: formatAdoptValues(file, section),
      refusals: [...refusals, ...adoptProblems],
      steps: [...steps, RUN_UPGRADE],
    };

  steps.push(describeMove(mode, keepNames));
  if (chart.isAdoptable && adoptProblems.length === 0) steps.push(SUGGEST_ADOPT);
  return { ...imported, file, refusals, steps: [...chartProblems, ...steps] };
}

/** Reports what may affect the release, although import cannot see how. */
function reportUnknowns(
  conversion: Conversion,
  source: HelmRelease,
  chart: Chart,
  version: string,
): void {
  for (const key of source.unreadKeys ?? []) conversion.reportDangerous({ key }, UNREAD_KEY_REASON);
  if (Number.parseInt(version, 10) > chart.newestMajor)
    conversion.reportDangerous({ key: 'chart-version' }, describeNewerChart(chart, source));
}

function describeNewerChart({ newestMajor }: Chart, source: HelmRelease): string {
  const knowsDefaults = source.computedValues !== undefined || source.hasParentValues;
  const check = "read the chart's upgrade notes";
  return (
    `import knows this chart only up to version ${newestMajor}, and a newer one may behave ` +
    `differently: ${knowsDefaults ? check : `import with --helm, and ${check}`}`
  );
}

/** @throws unless our Helm chart can take this chart's place */
function checkAdoptable(chart: Chart, keepNames: boolean): void {
  const adoptable = CHARTS.filter(({ isAdoptable }) => isAdoptable).map(({ name }) => name);
  if (chart.isAdoptable && keepNames) return;
  const problem = keepNames
    ? { reason: "our chart cannot take over this chart's data", got: chart.name }
    : { reason: 'a swap keeps the names', got: '--names new' };
  refuse({
    prop: '--adopt',
    ...problem,
    allowed: `${adoptable.join(' or ')}, with the old names`,
    fix: `leave it out, and follow ${guide('move-from-a-chart')}`,
  });
}

/** Adds rules for `enabled` and `global`, which Helm allows in any subchart's section. */
function withSubchartKeys(mode: Mode): Mode {
  const rule = { harmless: 'this key is for the parent chart, or for other subcharts' };
  return { ...mode, keys: { ...mode.keys, enabled: rule, global: rule } };
}

function markIfAccepted(entry: Entry, acceptedKeys: readonly string[]): Entry {
  const isAccepted = entry.outcome === 'dangerous' && acceptedKeys.includes(entry.key);
  return isAccepted ? { ...entry, outcome: 'accepted' } : entry;
}
