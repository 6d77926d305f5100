// The keys that import reports as dangerous. They are warnings beside the values, and stay beside
// the release file that the user goes on to edit.

import { type Entry, formatKey, type ImportedRelease, type Tree, valueAt } from '../../cli/import';

export function describeDanger(entry: Entry): string {
  return `${formatKey(entry)} is dangerous: ${entry.reason}`;
}

/** Returns what the user accepts: a warning's text, followed by the value that it is about. */
export type Identify = (entry: Entry) => string;

/** @param section the path of a subchart's values, with a dot at its end */
export function identifyByKey(values: Tree, section: string): Identify {
  return (entry) => describeDanger(entry) + JSON.stringify([valueAt(values, section + entry.key)]);
}

/** In a release file, a key's value is that of the props that it has set. */
export function identifyByProps({ entries }: ImportedRelease, releases: readonly Tree[]): Identify {
  return (entry) => {
    const props = entries.flatMap(({ key, prop }) => (prop && key === entry.key ? [prop] : []));
    const values = releases.flatMap((release) => props.map((prop) => valueAt(release, prop)));
    const isRemoved = values.every((value) => value === undefined);
    return describeDanger(entry) + (isRemoved ? '' : JSON.stringify(values));
  };
}

/** Marks the warnings that the user has accepted. One without a value matches any value. */
export function withAccepted(
  imported: ImportedRelease,
  accepted: readonly string[],
  identify: Identify,
): ImportedRelease {
  const entries = imported.entries.map((entry): Entry => {
    if (entry.outcome !== 'dangerous' && entry.outcome !== 'accepted') return entry;
    const isAccepted = accepted.some((danger) => danger.startsWith(identify(entry)));
    return { ...entry, outcome: isAccepted ? 'accepted' : 'dangerous' };
  });
  return { ...imported, entries };
}

/** What the user had accepted in the values, as it applies to the unedited release file. */
export function listAccepted(origin: ImportedRelease): string[] {
  const accepted = origin.entries.filter(({ outcome }) => outcome === 'accepted');
  return accepted.map(identifyByProps(origin, [origin.release]));
}

/**
 * Drops each warning about props that the user has removed. A key that import left out sets no
 * prop, so only the user can tell whether it is resolved.
 */
export function withoutResolved(
  imported: ImportedRelease,
  releases: readonly Tree[],
): ImportedRelease {
  const isResolved = ({ key, part, outcome }: Entry) => {
    if (outcome !== 'dangerous') return false;
    const props = imported.entries
      .filter((entry) => entry.key === key && entry.part === part)
      .flatMap(({ prop }) => (prop && valueAt(imported.release, prop) !== undefined ? [prop] : []));
    const remains = (release: Tree) => props.some((prop) => valueAt(release, prop) !== undefined);
    return props.length > 0 && !releases.some(remains);
  };
  return { ...imported, entries: imported.entries.filter((entry) => !isResolved(entry)) };
}
