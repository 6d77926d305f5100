import { checkArguments, IMAGES, refuse } from '../../core';
import { familyLines, isOlder, newestLine, parseVersion, type Version } from './versions';

/** The engine that errors and warnings suggest for each family. */
export const SUGGESTED_ENGINES: { readonly [family: string]: string } = {
  redis: `Engine.redis('${IMAGES.redis.tag}')`,
  valkey: `Engine.valkey('${IMAGES.valkey.tag}')`,
};

/**
 * The official image of a server.
 *
 * @param tag a version with an optional suffix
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

/** Rejects a version that was never released, often one from the other family. */
function checkReleased(family: string, version: Version): void {
  const { major, minor } = version;
  const lines = familyLines(family);
  // The `Engine` constructor refuses an older version, and a newer one gets only a warning.
  if (isOlder(version, lines[0]) || isOlder(newestLine(family), version)) return;
  if (lines.some((line) => line.major === major && line.minor === minor)) return;
  const released = lines.map((line) => `${line.major}.${line.minor}`);
  refuse({
    prop: 'engine.version',
    reason: `there is no ${family} ${major}.${minor}, so there is no image`,
    got: `${major}.${minor}`,
    allowed: `${released.join(', ')} and newer`,
    fix: `use ${SUGGESTED_ENGINES[family]}`,
  });
}
