import type { Entry } from './entry';
import { synthesize } from './synthesis';
import type { Translation } from './translation';
import { leavesOf, type Path, put } from './tree';

/** Props that are never redundant, and so not worth a trial synth, which takes 10 ms. */
const NEVER_REMOVED =
  /^(name|namespace|engine|labels|annotations|pod|resources|imageRegistry|maxmemory)$/;
/** Nested keys that have no default. */
const WITHOUT_DEFAULT =
  /^(rename-command .+|storageClassName|tolerations|nodeSelector|priorityClassName|affinity|allowFrom|serviceMonitor)$/;

/**
 * Removes the props that do not affect the manifests. Values that the importer changed are kept, so
 * that they stay visible.
 *
 * @param manifests the manifests of the release as JSON text
 */
export function removeDefaults(translation: Translation, manifests: string): void {
  const kept = new Set(
    translation.entries.flatMap((entry) =>
      entry.prop && isKept(entry, entry.prop) ? [entry.prop.join()] : [],
    ),
  );
  for (const { path } of leavesOf(translation.release)) {
    if (
      NEVER_REMOVED.test(path[0]) ||
      path.some((key) => WITHOUT_DEFAULT.test(key)) ||
      kept.has(path.join())
    )
      continue;
    const shorter = structuredClone(translation.release);
    put(shorter, path, undefined);
    if (synthesize(shorter) === manifests) put(translation.release, path, undefined);
  }
}

/**
 * A chart default is listed only if the release would behave differently, so its line is kept. For
 * masterName, storage and placement, that depends on other props.
 */
function isKept({ outcome, isChartDefault }: Entry, [prop]: Path): boolean {
  return (
    outcome === 'changed' ||
    (isChartDefault === true && !/^(masterName|storage|placement)$/.test(prop))
  );
}
