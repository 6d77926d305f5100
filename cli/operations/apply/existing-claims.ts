// Protects the data on PVCs that already exist when a release is installed.

import { type Plan, prerequisite, type Step } from '../../changes';
import { NeedsAttentionError } from '../../errors';
import { type Claim, hasReleaseLabel, type KubeObject, objectNames } from '../../kube';
import { compareWithKeptData, type RenderedRelease } from '../../release';
import type { Context } from './context';

/**
 * What the user must check before an install.
 *
 * @param objects the objects with the release's label, including its PVCs
 * @throws CommandError if the data of an earlier install is at risk: this install would overwrite
 * it, use only some of its PVCs, or might be unable to load it
 */
export async function existingClaimSteps(
  context: Context,
  objects: readonly KubeObject[],
): Promise<Step[]> {
  const keptClaims = context.release.filterAllClaims(objects);
  const reuse = keptClaims.length > 0 ? reuseSteps(context, keptClaims) : [];
  return [...reuse, ...(await foreignClaimSteps(context))];
}

/** What the user must check before a release on an emptyDir gets PVCs. */
export async function firstClaimSteps(context: Context, { change }: Plan): Promise<Step[]> {
  const getsClaims = !change.before.claimTemplate && change.after.claimTemplate;
  return getsClaims ? foreignClaimSteps(context) : [];
}

/**
 * Checks that the release can start from the PVCs of an earlier install. `uninstall` records on
 * each PVC the settings that wrote its data. If a PVC has no such record, the user must check.
 */
function reuseSteps({ release, force }: Context, claims: readonly Claim[]): Step[] {
  checkNoDataIsLost(release, claims);
  // For each PVC, the settings that differ; undefined if it has no record.
  const comparisons = claims.map((claim) => compareWithKeptData(release, claim));
  const mismatches = new Set(comparisons.flatMap((settings) => settings ?? []));
  if (mismatches.size > 0 && !force)
    throw new NeedsAttentionError(
      `the data on ${objectNames(claims)} was written with other settings ` +
        `(${[...mismatches].join('; ')}). Install with those, and change them afterward`,
    );
  const areAllRecorded = comparisons.every((settings) => settings !== undefined);
  if (areAllRecorded) return [];
  return [
    prerequisite(
      `Nothing records the settings that wrote ${objectNames(claims)}. ` +
        'Check that this file has the same engine, persistence and memory as the earlier one.',
    ),
  ];
}

function checkNoDataIsLost(
  { descriptor, groups }: RenderedRelease,
  claims: readonly Claim[],
): void {
  const refusal = (danger: string) =>
    new NeedsAttentionError(`an earlier install left ${objectNames(claims)}, and ${danger}`);
  // A migration replaces its data with a copy from an external server.
  if (descriptor.migratesFrom)
    throw refusal(
      'a migration would overwrite their data; install with the earlier settings, or ' +
        'run uninstall --delete-data first',
    );
  // For example, `data-redis-3` is unused if the file now has 3 members instead of 5.
  const unused = claims.filter((claim) => !groups.some((group) => group.usesClaim(claim)));
  if (unused.length > 0)
    throw refusal(
      'this file does not use all of them, so it could lose the newest data; install with the ' +
        `earlier settings, or, if ${objectNames(unused)} held no master when the release ` +
        'stopped, delete only those',
    );
}

/**
 * A StatefulSet finds its PVCs by name, such as `data-redis-0`. So it also adopts a PVC of that
 * name that something else has left, such as an earlier Helm chart.
 */
async function foreignClaimSteps({ kubectl, release }: Context): Promise<Step[]> {
  const all = await kubectl.list('persistentvolumeclaims');
  const used = release.groups.flatMap((group) => all.filter((claim) => group.usesClaim(claim)));
  const foreign = used.filter((claim) => !hasReleaseLabel(claim));
  if (foreign.length === 0) return [];
  return [
    prerequisite(
      `Check that you do not need the data on ${objectNames(foreign)}. The release did not ` +
        'create them, but it will use them. A member that finds data there waits until you ' +
        'create the file /data/lock in its pod. To keep them, choose another name.',
    ),
  ];
}
