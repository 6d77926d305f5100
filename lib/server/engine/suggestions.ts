// The versions that messages suggest. Each is patched, and none is lower than what the user has.

import { IMAGES } from '../../core';
import { isOlder, newestLine, parseVersion, secureVersion, type Version } from './versions';

type Family = 'redis' | 'valkey';

/** What the user should write, such as `Engine.redis('8.2.13')`. */
export function formatEngine(family: Family, version: string): string {
  return `Engine.${family}('${version}')`;
}

/** The newest known version of a family. */
export function latestVersion(family: Family): string {
  return secureVersion(newestLine(family));
}

/** What to use in place of a line that has ended or never existed: the default, unless it is older. */
export function successorOf(family: Family, version: Version): string {
  const { tag } = IMAGES[family];
  return isOlder(parseVersion(tag), version) ? latestVersion(family) : tag;
}

/** The successor, for a message that does not know the topology. Shards refuse the default Redis. */
export function suggestSuccessor(family: Family, version: Version): string {
  const successor = successorOf(family, version);
  const suggestion = formatEngine(family, successor);
  if (successor !== IMAGES.redis.tag) return suggestion;
  return `${suggestion}, or for shards ${formatEngine(family, latestVersion(family))}`;
}
