// Protects the data on PVCs that already exist when a release is installed, or gets its first PVCs.

import { NeedsAttentionError } from '../errors';
import {
  type Claim,
  hasReleaseLabel,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  objectNames,
} from '../kube';
import { claimName, compareWithKeptData, type RenderedRelease } from '../release';
import { printable } from '../untrusted-text';
import { hasStep, type Plan } from './plan';
import { prerequisite, type Step } from './steps';

/**
 * The PVCs of an earlier install, with whose data this one starts.
 *
 * @param plan undefined for an install
 * @param installed includes the PVCs with the release's label
 */
export function listKeptClaims(
  release: RenderedRelease,
  plan: Plan | undefined,
  installed: readonly KubeObject[],
): Claim[] {
  return plan ? [] : release.filterAllClaims(installed.filter(hasReleaseLabel));
}

/** Empty without such PVCs. */
export const describeKeptClaims = ({ title }: RenderedRelease, claims: readonly Claim[]): string =>
  claims.length === 0 ? '' : `${title} starts with the data on ${objectNames(claims)}.`;

/**
 * Checks that the release can start from the PVCs of an earlier install. `uninstall` records on
 * each PVC the settings that wrote its data.
 *
 * @param force whether the user knows that other settings can load the data
 * @throws CommandError if this install would overwrite the data, use only some of the PVCs, or
 * might be unable to load it
 */
export async function checkKeptClaims(
  release: RenderedRelease,
  claims: readonly Claim[],
  force = false,
): Promise<void> {
  if (claims.length === 0) return;
  checkNoDataIsLost(release, claims);
  const mismatches = new Set(claims.flatMap((claim) => compareWithKeptData(release, claim) ?? []));
  if (mismatches.size === 0 || force) return;
  throw new NeedsAttentionError(
    `the data on ${objectNames(claims)} was written with other settings ` +
      `(${printable([...mismatches].join('; '))}). Install with those, and change them afterward`,
  );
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

/** What the user must check about the PVCs that the release will find. */
export async function readClaimSteps(
  kubectl: Kubectl,
  release: RenderedRelease,
  plan: Plan | undefined,
  installed: readonly KubeObject[],
): Promise<Step[]> {
  if (!getsFirstClaims(release, plan)) return [];
  const all = await kubectl.list('persistentvolumeclaims').catch(ignoreFailure('forbidden'));
  if (all === undefined) return listClaimSteps(release, plan);
  return [
    ...unrecordedClaimSteps(release, listKeptClaims(release, plan, installed)),
    ...foreignClaimSteps(release, all),
  ];
}

/** The same if the PVCs cannot be read, as from two files. A script asks only if there is one. */
export function listClaimSteps(release: RenderedRelease, plan: Plan | undefined): Step[] {
  if (!getsFirstClaims(release, plan)) return [];
  if (plan && hasStep(plan, 'check-earlier-claims')) return [];
  const claims = release.groups.flatMap(({ memberNames }) => memberNames.map(claimName));
  const step = prerequisite(
    `If any of the PVCs ${claims.join(', ')} exists, check that ${release.name} may use it, and ` +
      'that these settings can load its data. `diff` does this check when it compares with the ' +
      'cluster, and may list PVCs.',
  );
  return [{ ...step, adopts: { group: release.group, claims } }];
}

const getsFirstClaims = ({ claimTemplate }: RenderedRelease, plan: Plan | undefined): boolean =>
  claimTemplate !== undefined && plan?.change.before.claimTemplate === undefined;

function unrecordedClaimSteps(release: RenderedRelease, claims: readonly Claim[]): Step[] {
  if (claims.every((claim) => compareWithKeptData(release, claim) !== undefined)) return [];
  return [
    prerequisite(
      `Nothing records the settings that wrote ${objectNames(claims)}. ` +
        'Check that this file has the same engine, persistence and memory as the earlier one.',
    ),
  ];
}

/**
 * A StatefulSet finds its PVCs by name, such as `data-redis-0`. So it also adopts a PVC of that
 * name that something else has left, such as an earlier Helm chart.
 */
function foreignClaimSteps({ groups }: RenderedRelease, all: readonly Claim[]): Step[] {
  const used = groups.flatMap((group) => all.filter((claim) => group.usesClaim(claim)));
  const foreign = used.filter((claim) => !hasReleaseLabel(claim));
  if (foreign.length === 0) return [];
  return [
    prerequisite(
      `Check that you do not need the data on ${objectNames(foreign)}. The release did not ` +
        'create them, but it will use them, and a move from emptyDirs may delete them. A member ' +
        'that finds data there waits until you create the file /data/lock in its pod. To keep ' +
        'them, choose another name.',
    ),
  ];
}
