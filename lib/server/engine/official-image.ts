import { checkArguments, IMAGES, refuse } from '../../core';
import { familyLines, isOlder } from './versions';

/** The engine that errors and warnings suggest for each family. */
export const PROPOSED: { readonly [family: string]: string } = {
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
  const [major, minor, patch] = tag.split('-')[0].split('.');
  checkReleased(family, Number(major), Number(minor));
  if (digest !== undefined && patch === undefined)
    refuse({
      prop: 'engine.version',
      reason:
        'a digest pins one patch release, and the vulnerability check needs its exact version',
      got: tag,
      allowed: 'major.minor.patch with a digest',
      fix: `add the patch level that ${family}-server --version shows in that image`,
    });
  const image = `${IMAGES[family].repository}:${tag}`;
  return digest === undefined ? image : `${image}@${digest}`;
}

/** Rejects a version that was never released, often one from the other family. */
function checkReleased(family: string, major: number, minor: number): void {
  const lines = familyLines(family);
  const newer = lines.find((line) => !isOlder(line, { major, minor }));
  // The engine itself refuses a version that is older than all lines.
  if (!newer || newer === lines[0] || !isOlder({ major, minor }, newer)) return;
  refuse({
    prop: 'engine.version',
    reason: `there is no ${family} ${major}.${minor}, so there is no image`,
    got: `${major}.${minor}`,
    allowed: `${lines.map((line) => `${line.major}.${line.minor}`).join(', ')} and newer`,
    fix: `use ${PROPOSED[family]}`,
  });
}
