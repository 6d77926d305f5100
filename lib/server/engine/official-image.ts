import { checkArguments, IMAGES, refuse } from '../../core';
import { suggestSuccessor } from './suggestions';
import {
  familyLines,
  findLine,
  formatLine,
  isNewer,
  isOlder,
  newestLine,
  parseVersion,
  type Version,
} from './versions';

/**
 * The official image of a server.
 *
 * @param tag a version with an optional suffix: `8.2` or `8.2.13-alpine`
 * @throws if the image has no such tag, or the digest is invalid
 */
export function officialImage(
  family: 'redis' | 'valkey',
  tag: string,
  digest: string | undefined,
): string {
  checkArguments(`Engine.${family}`, 'engine', { version: tag, digest });
  const version = parseVersion(tag);
  checkReleased(family, version);
  if (digest !== undefined && version.patch === undefined) {
    refuse({
      prop: 'engine.version',
      reason:
        'a digest pins one patch release, and the vulnerability check needs its exact version',
      got: tag,
      allowed: 'major.minor.patch with a digest',
      fix: `add the patch level that ${family}-server --version shows in that image`,
    });
  }
  const image = `${IMAGES[family].repository}:${tag}`;
  return digest === undefined ? image : `${image}@${digest}`;
}

/** Rejects a version that was never released, such as Redis 8.1, which exists only for Valkey. */
function checkReleased(family: 'redis' | 'valkey', version: Version): void {
  const lines = familyLines(family);
  // Only the gaps between known lines matter here. The `Engine` constructor refuses a version
  // before the oldest line, and a version after the newest line gets only a warning.
  const [oldestLine] = lines;
  if (isOlder(version, oldestLine) || isNewer(version, newestLine(family))) return;
  if (findLine(family, version) !== undefined) return;
  const released = lines.map(formatLine);
  refuse({
    prop: 'engine.version',
    reason: `there is no ${family} ${formatLine(version)}, so there is no image`,
    got: formatLine(version),
    allowed: `${released.join(', ')} and newer`,
    fix: `use ${suggestSuccessor(family, version)}`,
  });
}
