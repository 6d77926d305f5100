import { LINES } from './facts';

/**
 * The nearest version that gets fixes and reads the data of a version: itself, the newest patch level of its line, or the
 * next line.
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
  return isItself && patch >= (line?.fixedIn ?? 0) ? version : `${line?.major}.${line?.minor}`;
}
