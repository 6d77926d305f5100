import { LINES } from './versions';

/**
 * The closest maintained version that can read a version's data: the version itself, its line's
 * latest patch release, or the next line.
 *
 * @param family `redis` or `valkey`
 * @param version for example `7.2.4`
 */
export function maintainedVersion(family: string, version: string): string {
  const [major, minor, patch = Number.POSITIVE_INFINITY] = version.split('.').map(Number);
  const line = LINES.find(
    (each) =>
      each.family === family &&
      each.fixedIn !== undefined &&
      (each.major > major || (each.major === major && each.minor >= minor)),
  );
  const isItself = line === undefined || (line.major === major && line.minor === minor);
  return isItself && patch >= (line?.securePatch ?? line?.fixedIn ?? 0)
    ? version
    : `${line?.major}.${line?.minor}`;
}

/**
 * The newest known version of a family, which reads the data of all older ones.
 *
 * @param major only consider the lines of this major version, if there are any
 */
export function newestVersion(family: string, major?: number): string {
  const lines = LINES.filter((each) => each.family === family);
  const ofMajor = lines.filter((each) => each.major === major);
  const [line] = (ofMajor.length > 0 ? ofMajor : lines).slice(-1);
  return `${line.major}.${line.minor}.${line.securePatch ?? line.fixedIn}`;
}
