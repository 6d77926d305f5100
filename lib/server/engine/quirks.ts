// The behaviors that only some versions have, and for which a release needs a workaround.

import type { Engine } from './engine';
import { compareLines, parseVersion, type Version } from './versions';

/** The versions of one family from `from` up to, but excluding, `before`. */
export interface VersionRange {
  readonly family: string;
  readonly from?: string;
  readonly before?: string;
}

export const QUIRKS = {
  /** The CLI and Sentinel demand that a certificate names what they dial (redis#16033). */
  'verifies-names': [{ family: 'redis', from: '8.12.0' }],
  /** An error on a socket keeps Sentinel in a busy loop (redis#15107): see renew-links.sh. */
  'busy-links': [{ family: 'redis', before: '8.12.0' }, { family: 'valkey' }],
  /** Sentinel never forgets a vote against a master (valkey#4913): see valkey.sh. */
  'stale-votes': [{ family: 'valkey', before: '9.1.4' }],
  /** The server does not start on the zones in a later version's nodes.conf: see forget-zones.sh. */
  'rejects-zones': [{ family: 'valkey', before: '9.1.0' }],
} satisfies Record<string, VersionRange[]>;

export type Quirk = keyof typeof QUIRKS;

/**
 * A version without a patch level counts as the line's first release. A node keeps whichever image
 * it once pulled for such a tag, and a workaround does no harm on a later patch.
 */
export function hasQuirk(engine: Engine, quirk: Quirk): boolean {
  const ranges: VersionRange[] = QUIRKS[quirk];
  const version = parseVersion(engine.version);
  return ranges.some((range) => range.family === engine.family && isInRange(version, range));
}

/** Whether the engine has each quirk, as conditions for the files of a release. */
export function quirkConditions(engine: Engine): Record<string, boolean> {
  const quirks = Object.keys(QUIRKS) as Quirk[];
  return Object.fromEntries(quirks.map((quirk) => [quirk, hasQuirk(engine, quirk)]));
}

function isInRange(version: Version, { from, before }: VersionRange): boolean {
  if (from !== undefined && isBefore(version, parseVersion(from))) return false;
  return before === undefined || isBefore(version, parseVersion(before));
}

function isBefore(version: Version, limit: Version): boolean {
  const order = compareLines(version, limit);
  if (order !== 0) return order < 0;
  return (version.patch ?? 0) < (limit.patch ?? 0);
}
