// A chart may give the master and the replicas different maps, such as two node selectors. All
// members of a release have the same, because any of them can be the master.

import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isInSection, type Path, valueAt } from '../tree';

/**
 * Checks one entry of a replicas' map against the master's. For example, if `master.podLabels` has
 * `tier: gold` and `replica.podLabels` has `tier: silver`, it returns `master.podLabels`.
 *
 * @param entry where the entry goes in the release, such as `['pod', 'memberLabels', 'tier']`
 * @returns undefined if the setting is not the replicas', or the master has no other value
 */
export function findConflictingMasterKey(
  conversion: Conversion,
  { key }: Setting,
  entry: Path,
  value: unknown,
): string | undefined {
  const { roleSections } = conversion.mode;
  if (roleSections === undefined || !isInSection(key, roleSections.replica)) return undefined;
  // Settings are copied in the order of the chart's table, where the master's section precedes the
  // replicas'. So if the release already has this entry, it came from the master.
  const masterValue = conversion.get(entry);
  if (masterValue === undefined || masterValue === value) return undefined;
  return key.replace(roleSections.replica, roleSections.master);
}

/** Reports the entries of a role's node selector that would now restrict the other role too. */
export function reportUnsharedSelectors(conversion: Conversion): void {
  const keys = Object.values(conversion.mode.roleSections ?? {}).map(
    (section) => `${section}.nodeSelector`,
  );
  const selectors = conversion.settings.filter(({ key }) => keys.includes(key));
  for (const name of Object.keys(conversion.get('placement.nodeSelector') ?? {})) {
    // In Helm, null removes a key from a map.
    const owners = selectors.filter(({ value }) => (valueAt(value, [name]) ?? null) !== null);
    if (owners.length !== 1) continue;
    conversion.reportDangerous(
      { key: owners[0].key, part: name },
      'only one role has this entry, but all members get it: check placement.nodeSelector',
    );
  }
}
