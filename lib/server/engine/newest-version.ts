import { familyLines, secureVersion } from './versions';

/**
 * The newest known version that a short image tag can mean, in full. It reads the data of all
 * older versions of its family.
 *
 * @param tag for example `8` or `7.2`; empty for any version
 * @returns the tag itself if no maintained version matches it
 */
export function newestVersion(family: string, tag: string): string {
  const versions = familyLines(family)
    .filter((line) => line.fixedIn !== undefined)
    .map(secureVersion);
  const matching = versions.filter((version) => tag === '' || version.startsWith(`${tag}.`));
  return matching.at(-1) ?? tag;
}
