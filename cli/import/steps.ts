// The general steps under "Before you apply" in the import report. The functions in props/ add the
// steps that depend on particular values.

import { guide } from '../command-lines';
import type { Chart, Mode } from './charts';
import type { HelmRelease } from './source';
import { isOn, type Tree } from './tree';

export const SUGGEST_ADOPT =
  'To keep the names and the data in one `helm upgrade`, import with --adopt.';
const ADOPT_GUIDE = guide('move-your-data');
export const RUN_UPGRADE = `Upgrade to our chart with these values: follow ${ADOPT_GUIDE}.`;
export const KEEP_PARENT_CHART =
  'Do not uninstall the parent chart. After the move, disable the subchart: Helm then deletes ' +
  'its Services and its Secret.';
const CHECK_PARENT_VALUES =
  "The parent chart's own values may enable a password or TLS. Unless this file has them, import " +
  'with --helm instead.';

/**
 * What the user must check because the values are those of a subchart.
 *
 * @param at the dotted path of the subchart's section
 * @param values the values in that section
 */
export function listSubchartChecks(source: HelmRelease, at: string, values: Tree): string[] {
  const checks: string[] = [];
  if (!isOn(values.enabled ?? true))
    checks.push(`${at}.enabled is false, so the subchart may not be installed at all.`);
  if (!source.hasParentValues) checks.push(CHECK_PARENT_VALUES);
  return checks;
}

/** One message that names these settings; none if there are none. */
export function describeNotInChart(settings: readonly string[]): string[] {
  if (settings.length === 0) return [];
  return [
    `Our Helm chart cannot install this file, because it lacks ${settings.join(', ')}. ` +
      'Install a release file with `apply` instead.',
  ];
}

/**
 * The step that asks the user to check what the values do not say: the version of the running
 * server, and the size of its data. A chart without maxmemory stores data until it is OOM-killed,
 * but a release has a limit.
 *
 * @param roomForData how much data the release can hold, such as `690Mi`
 */
export function describeServerCheck(
  { family }: Chart,
  release: Tree,
  roomForData = 'maxmemory',
): string {
  const check =
    `Check \`${family}-cli info\` on the old server: it must not be newer than ` +
    `\`engine\`, used_memory must fit in ${roomForData}`;
  const mayLackModules = family === 'redis' && !release.modules;
  return mayLackModules ? `${check}, and module data needs \`modules\`.` : `${check}.`;
}

/** Says how to move the data into the new release, and which of the chart's objects it affects. */
export function describeMove(mode: Mode, keepNames: boolean): string {
  const advice =
    mode.name === 'cluster'
      ? `Moving data needs downtime: follow ${guide('operate-shards')}.`
      : `Follow ${guide('move-from-a-chart')}.`;
  if (!keepNames) return `The release starts empty. ${advice}`;
  if (mode.hasSameStatefulSetName)
    return (
      "The release starts empty, and has the name of the chart's StatefulSet: to run both, " +
      `import with --names new. ${advice}`
    );
  return `The release starts empty, and applying it overwrites the chart's Services. ${advice}`;
}
