import { familyLines, secureVersion } from './versions';

/**
 * Expands a short image tag to the newest known version that it can stand for, such as `7.2` to
 * `7.2.17`. That version can read the data of every older version that the tag may have meant.
 *
 * @param tag for example `8` or `7.2`; empty for any version
 * @returns the tag itself if it matches no minor version that got security fixes, as with `7.0`
 */
export function newestVersion(family: string, tag: string): string {
  const versions = familyLines(family)
    .filter((line) => line.fixedIn !== undefined)
    .map(secureVersion);
  const matching = versions.filter((version) => tag === '' || version.startsWith(`${tag}.`));
  return matching.at(-1) ?? tag;
}
