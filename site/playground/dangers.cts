// The keys that import reports as dangerous. They are warnings beside the values, and stay beside
// the release file that the user goes on to edit.

import { type Entry, formatKey, type ImportedRelease, type Tree, valueAt } from '../../cli/import';

/** The text of a warning. It also identifies the warning that the user accepts. */
export function describeDanger(entry: Entry): string {
  return `${formatKey(entry)} is dangerous: ${entry.reason}`;
}

/** Marks the warnings that the user has accepted. */
export function withAccepted(
  imported: ImportedRelease,
  accepted: readonly string[],
): ImportedRelease {
  const entries = imported.entries.map((entry): Entry => {
    const isAccepted = entry.outcome === 'dangerous' && accepted.includes(describeDanger(entry));
    return isAccepted ? { ...entry, outcome: 'accepted' } : entry;
  });
  return { ...imported, entries };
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
