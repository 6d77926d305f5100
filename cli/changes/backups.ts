// How far back a release's backups reach.

import { Cron } from 'croner';
import { sumBy } from 'es-toolkit/math';
import { parseDuration } from '../../lib/internal';
import { allContainers, findPodSpec, findVariable } from '../kube';
import type { RenderedRelease } from '../release';
import type { Change } from '../topology';
import { counted, duration } from '../units';

/** Enough runs to even out the gaps of a schedule such as `0 9-17 * * Mon-Fri`. */
const SAMPLED_RUNS = 500;
/** Two schedules of the same frequency can still differ this much in the sample. */
const TOLERANCE = 0.95;

/** How many backups a release keeps; 0 if it takes none. */
export function retention(release: RenderedRelease): number {
  const cronJob = release.find('CronJob');
  const containers = allContainers(cronJob && findPodSpec(cronJob));
  return Number(findVariable(containers, 'RETENTION') ?? 0);
}

const findSchedule = (release: RenderedRelease): string =>
  release.find('CronJob')?.spec.schedule ?? '';

/** How many values each field of a schedule has. */
const FIELD_SIZES = [60, 24, 31, 12, 7];

/** To Kubernetes, `?` means `*`, and a step past a field's end leaves only its first value. */
function toCronerSyntax(schedule: string): string {
  const fields = schedule.replaceAll('?', '*').split(/ +/);
  const limitSteps = (field: string, index: number) =>
    field.replaceAll(/(?<=\/)\d+/g, (step) => String(Math.min(Number(step), FIELD_SIZES[index])));
  return fields.map(limitSteps).join(' ');
}

/** The average time from one run to the next. NaN for a schedule that never runs. */
function intervalSeconds(schedule: string): number {
  if (schedule.startsWith('@every '))
    return sumBy(schedule.match(/\d+[smh]/g) ?? [], (part) => parseDuration(part) / 1000);
  // Like Kubernetes, `sloppyRanges` takes `5/15`.
  const cron = new Cron(toCronerSyntax(schedule), { sloppyRanges: true, utcOffset: 0 });
  const runs = cron.nextRuns(SAMPLED_RUNS, new Date(0));
  return (Number(runs.at(-1)) - Number(runs[0])) / (runs.length - 1) / 1000;
}

const historySeconds = (release: RenderedRelease): number =>
  retention(release) * intervalSeconds(findSchedule(release));

export function keepsLessHistory({ before, after }: Change): boolean {
  if (retention(before) === 0 || retention(after) === 0) return false;
  if (retention(after) < retention(before)) return true;
  if (findSchedule(after) === findSchedule(before)) return false;
  return historySeconds(after) < TOLERANCE * historySeconds(before);
}

/** `14 backups in 14 days -> 14 backups in 14 hours` */
export function describeHistories({ before, after }: Change): string {
  const describe = (release: RenderedRelease) =>
    `${counted(retention(release), 'backup')} in ${duration(historySeconds(release))}`;
  return `${describe(before)} -> ${describe(after)}`;
}
