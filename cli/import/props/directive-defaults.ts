// For a few directives, a release has other defaults than the server. These functions keep the
// behavior that the chart had, also where the values do not mention the directive.

import type { Conversion } from '../conversion';
import type { Line } from './lines';
import { toScalar, unquote } from './notation';

/** What a server uses if its configuration does not have the directive. */
const SERVER_DEFAULT_SAVE = '3600 1 300 100 60 10000';
const SERVER_DEFAULT_MAX_LAG_SECONDS = 10;

const RELEASE_DEFAULT_DOWN_AFTER = '4s';
const MAX_LAG = 'failover.minReplicasMaxLag';

/** A release has an append-only file by default, whereas a server by itself takes snapshots. */
export function keepPersistence(conversion: Conversion, lines: readonly Line[]): void {
  const appendonly = findLast(lines, 'appendonly');
  const hasAppendOnlyFile = appendonly !== undefined && unquote(appendonly.args) !== 'no';
  const isSameAsRelease = hasAppendOnlyFile && appendonly.isChartDefault;
  if (appendonly === undefined) conversion.setDefault('redisConfig.appendonly', false);
  else if (!isSameAsRelease)
    conversion.set('redisConfig.appendonly', toScalar(unquote(appendonly.args)), appendonly);

  const saves = lines.filter(({ name }) => name === 'save');
  const hasUserSaves = saves.some(({ isChartDefault }) => !isChartDefault);
  if (hasAppendOnlyFile && !hasUserSaves) return;
  if (saves.length === 0) conversion.setDefault('redisConfig.save', SERVER_DEFAULT_SAVE);
  else conversion.set('redisConfig.save', combineSaves(saves), ...saves);
}

/** `save` lines add up, and `save ""` clears the preceding ones. */
function combineSaves(saves: readonly Line[]): string {
  const points = saves.map(({ args }) => unquote(args));
  const afterLastClear = points.slice(points.lastIndexOf('') + 1);
  return afterLastClear.length > 0 ? afterLastClear.join(' ') : '""';
}

/** Without maxmemory, a server ignores its eviction policy. A release always has a maxmemory. */
export function keepEviction(conversion: Conversion, lines: readonly Line[]): void {
  if (conversion.get('maxmemory') !== undefined) return;
  // `maxmemory 0` sets no prop, so the report must not list it as converted.
  conversion.drop('maxmemory', 'the release derives maxmemory from the memory limit');
  const policy = findLast(lines, 'maxmemory-policy');
  if (policy === undefined) return;
  if (policy.isChartDefault) conversion.drop('maxmemoryPolicy', 'the chart had no maxmemory');
  else if (unquote(policy.args) !== 'noeviction')
    conversion.warn(policy, 'without maxmemory the server never evicted keys, but now it can');
}

/**
 * Decides how far a replica may lag before the master stops counting it, if the user did not. The
 * default of the chart or the server is kept only where it is stricter than the release's.
 */
export function keepMaxLag(conversion: Conversion, lines: readonly Line[]): void {
  const maxLag = findLast(lines, 'min-replicas-max-lag');
  const isSetByUser = maxLag !== undefined && !maxLag.isChartDefault;
  if (isSetByUser) return;
  // redis-ha, the only chart with a default lag, also needs a replica by default.
  const defaultMinReplicas = maxLag === undefined ? 0 : 1;
  const minReplicas = conversion.get('failover.minReplicasToWrite') ?? defaultMinReplicas;
  const needsReplicas = minReplicas !== 0 && conversion.get('members') !== 1;
  const seconds = Number(maxLag?.args ?? SERVER_DEFAULT_MAX_LAG_SECONDS);
  if (needsReplicas && seconds < releaseMaxLagSeconds(conversion))
    conversion.setDefault(MAX_LAG, `${seconds}s`);
  else conversion.drop(MAX_LAG, "the release's own limit is stricter");
}

/** By default, a release allows a lag of one second less than `downAfter`. */
function releaseMaxLagSeconds(conversion: Conversion): number {
  const downAfter = String(conversion.get('failover.downAfter') ?? RELEASE_DEFAULT_DOWN_AFTER);
  const amount = Number.parseInt(downAfter, 10);
  const downAfterSeconds = downAfter.endsWith('ms') ? amount / 1000 : amount;
  return downAfterSeconds - 1;
}

/** The line that decides a directive: the server uses the last one. */
function findLast(lines: readonly Line[], name: string): Line | undefined {
  return lines.filter((line) => line.name === name).at(-1);
}
