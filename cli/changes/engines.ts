// What a change of the engine means for the data and the commands of a running release.

import { isOlder, parseVersion } from '../../lib/internal';
import type { RenderedRelease } from '../release';
import { type Change, differs, replacesPods } from '../topology';
import { skipsFullSync } from './predicates';

export const readsOldData = ({ before, after }: Change) => after.engine._canRead(before.engine);

/** Whether the new engine may lack commands that the old one has. */
export function losesCommands({ before, after }: Change): boolean {
  if (before.engine.family === 'valkey' && after.engine.family === 'redis') return true;
  // Valkey began as Redis 7.2, so the versions of both families are comparable.
  return isOlder(parseVersion(after.engine.version), parseVersion(before.engine.version));
}

const isRedis8 = (release: RenderedRelease) =>
  release.engine.family === 'redis' && parseVersion(release.engine.version).major >= 8;

/**
 * Whether HINCRBYFLOAT writes can be lost while a rollout mixes two engines. A replica with an
 * older engine skips them if its master runs Redis 8. In an upgrade to Redis 8, that is harmless if
 * the replica's new pod does a full sync, which copies all data from the master again.
 */
export function losesHincrbyfloat(change: Change): boolean {
  if (!differs(change, isRedis8)) return false;
  const leavesRedis8 = isRedis8(change.before);
  return leavesRedis8 || skipsFullSync(change);
}

/** Whether a pod may pull another version at any time, because the tag moves on. */
function isFloating({ image, officialFamily }: RenderedRelease): boolean {
  if (image.includes('@')) return false;
  return officialFamily !== undefined || image.endsWith(':latest');
}

/** Whether new pods may get another version, without the manifests saying which. */
export function hidesVersion(change: Change): boolean {
  const unknown = [change.before, change.after].filter((side) => side.versionInTag === undefined);
  if (unknown.length === 0) return false;
  if (unknown.some(isFloating)) return replacesPods(change);
  // Whoever changes `version` together with a custom image has said what it contains.
  return (
    differs(change, ({ image }) => image) && !differs(change, ({ descriptor }) => descriptor.engine)
  );
}

export const describeImages = ({ before, after }: Change): string =>
  `${before.image} -> ${after.image}`;

const describeEngine = ({ engine }: RenderedRelease) => `${engine.family} ${engine.version}`;

/** `redis 8.2.1 -> valkey 9.1.0` */
export const describeEngines = ({ before, after }: Change) =>
  `${describeEngine(before)} -> ${describeEngine(after)}`;
