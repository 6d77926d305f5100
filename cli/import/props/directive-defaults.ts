// For a few directives, a release's default differs from the server's. These functions keep the
// behavior that the chart had, even if the values do not mention the directive.

import type { Conversion } from '../conversion';
import type { Line } from './lines';
import { toScalar, unquote } from './notation';

/** What a server uses if its configuration does not have the directive. */
const SERVER_DEFAULT_SAVE = '3600 1 300 100 60 10000';

/** A release has an append-only file by default, whereas a server by itself takes snapshots. */
export function keepPersistence(conversion: Conversion, lines: readonly Line[]): void {
  const appendonly = findLastLine(lines, 'appendonly');
  const hasAppendOnlyFile = appendonly !== undefined && unquote(appendonly.args) !== 'no';
  if (appendonly === undefined) {
    conversion.setDefault('redisConfig.appendonly', false);
  } else {
    const isDefaultInBoth = hasAppendOnlyFile && appendonly.isChartDefault;
    const value = toScalar(unquote(appendonly.args));
    if (!isDefaultInBoth) conversion.set('redisConfig.appendonly', value, appendonly);
  }

  const saves = lines.filter(({ name }) => name === 'save');
  const hasUserSaves = saves.some(({ isChartDefault }) => !isChartDefault);
  const points = saves.length === 0 ? SERVER_DEFAULT_SAVE : combineSaves(saves);
  // With an append-only file, snapshots matter only if the user asked for them.
  if (hasAppendOnlyFile && !hasUserSaves) {
    const change = 'no snapshots, because the append-only file has all data';
    if (points !== '""') conversion.reportAdjusted({ key: 'redisConfig.save' }, change);
    return;
  }
  if (saves.length === 0) conversion.setDefault('redisConfig.save', points);
  else conversion.set('redisConfig.save', points, ...saves);
}

/**
 * `save` lines add up, and `save ""` clears the preceding ones. `save 900 1` and `save 60 100` give
 * `900 1 60 100`.
 */
function combineSaves(saves: readonly Line[]): string {
  const points = saves.map(({ args }) => unquote(args));
  const lastClear = points.lastIndexOf('');
  const afterLastClear = points.slice(lastClear + 1);
  return afterLastClear.length > 0 ? afterLastClear.join(' ') : '""';
}

/** Without maxmemory, a server ignores its eviction policy. A release always has a maxmemory. */
export function keepEviction(conversion: Conversion, lines: readonly Line[]): void {
  if (conversion.has('maxmemory')) return;
  // `maxmemory 0` means no limit, so it leaves the prop unset, but it has been recorded as
  // converted. This reports it as harmless instead.
  conversion.removeUnusedProp('maxmemory', 'the release derives maxmemory from the memory limit');
  const policy = findLastLine(lines, 'maxmemory-policy');
  if (policy === undefined) return;
  if (policy.isChartDefault)
    conversion.removeUnusedProp('maxmemoryPolicy', 'the chart had no maxmemory');
  else if (unquote(policy.args) !== 'noeviction')
    conversion.reportDangerous(
      policy,
      'without maxmemory the server never evicted keys, but now it can',
    );
}

/** The defaults of the charts and the server for `min-replicas-max-lag` are 5s and more. */
export function dropDefaultMaxLag(conversion: Conversion, lines: readonly Line[]): void {
  const maxLag = findLastLine(lines, 'min-replicas-max-lag');
  const isSetByUser = maxLag !== undefined && !maxLag.isChartDefault;
  if (isSetByUser) return;
  conversion.removeUnusedProp('failover.minReplicasMaxLag', "the release's own limit is stricter");
}

/** The line that decides a directive: the server uses the last one. */
function findLastLine(lines: readonly Line[], name: string): Line | undefined {
  return lines.filter((line) => line.name === name).at(-1);
}
