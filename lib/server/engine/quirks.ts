// A quirk is a behavior that only some versions have, and for which a release needs a workaround.

import type { Engine } from './engine';
import { compareLines, parseVersion, type Version } from './versions';

/** The versions of one family from `from` up to, but excluding, `before`. */
export interface VersionRange {
  readonly family: string;
  readonly from?: string;
  readonly before?: string;
}

/** The versions that have a quirk. */
export type Quirk = readonly VersionRange[];

/** A client demands that the server's certificate names the dialed host (redis#16033). */
export const VERIFIES_NAMES: Quirk = [{ family: 'redis', from: '8.12.0' }];

/**
 * A version without a patch level counts as the line's first release. A node keeps whichever image
 * it once pulled for such a tag, and a workaround does no harm on a later patch.
 */
export function hasQuirk(engine: Engine, quirk: Quirk): boolean {
  const version = parseVersion(engine.version);
  return quirk.some((range) => range.family === engine.family && isInRange(version, range));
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
