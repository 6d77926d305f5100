import { closestMatch } from '../../lib/internal';
import type { Chart, VersionRange } from './charts';
import type { EntryDetails } from './translation';
import type { Path } from './tree';

/**
 * The entries for keys that the chart does not have.
 *
 * @param isPart whether the values are a part of an umbrella chart's, whose global values are for
 * other charts too
 */
export function unknownKeys(
  { ranges }: Chart,
  range: VersionRange,
  isPart: boolean,
): (path: Path) => EntryDetails {
  const known = knownPaths(range);
  return (path) => {
    // Not values: `enabled` from an umbrella chart, `common` for the library chart, the title of
    // `helm get values`.
    if (/^(enabled$|common,|[A-Z-]+ VALUES$)/.test(path.join()) || (isPart && path[0] === 'global'))
      return { outcome: 'not a value' };
    const others = ranges.filter(
      ({ keys, since }) =>
        since !== range.since &&
        path.some((_, length) => Object.hasOwn(keys, path.slice(0, length + 1).join('.'))),
    );
    if (others.length === 0)
      return { outcome: 'without effect', why: `the chart has no such key${hint(path, known)}` };
    const names = others.map(({ name }) => name).reverse();
    return {
      outcome: 'without effect',
      why: `only chart versions ${names.join(' and ')} read this key`,
    };
  };
}

/** Maps each parent path to its child keys, for the keys that have an effect. */
function knownPaths({ keys }: VersionRange): ReadonlyMap<string, Set<string>> {
  const paths = new Map<string, Set<string>>();
  for (const [key, rule] of Object.entries(keys)) {
    if (typeof rule === 'object' && 'omitted' in rule && rule.omitted === 'without effect')
      continue;
    const steps = key.split('.');
    for (const [index, step] of steps.entries()) {
      const above = steps.slice(0, index).join('.');
      paths.set(above, (paths.get(above) ?? new Set()).add(step));
    }
  }
  return paths;
}

/** Suggests the key that the user may have meant: at another depth, or spelled differently. */
function hint(path: Path, known: ReadonlyMap<string, Set<string>>): string {
  const isKnown = (steps: Path) =>
    known.get(steps.slice(0, -1).join('.'))?.has(steps[steps.length - 1]) ?? false;
  const [first, ...below] = path;
  if (!isKnown([first])) {
    if (below.length > 1 && isKnown(below.slice(0, 2)))
      return `; it reads ${below[0]} at the top level, not under ${first}`;
    const section = [...(known.get('') ?? [])].find(
      (each) => each !== 'global' && isKnown([each, first]),
    );
    if (section !== undefined) return `; it reads ${first} under ${section}`;
  }
  const index = path.findIndex((_, length) => !isKnown(path.slice(0, length + 1)));
  if (index < 0) return '; it expects a section here, not a value';
  const above = path.slice(0, index);
  const near = closestMatch(path[index], [...(known.get(above.join('.')) ?? [])]);
  return near === undefined ? '' : `; the closest key is ${[...above, near].join('.')}`;
}
