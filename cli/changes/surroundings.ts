// The steps for what surrounds a release, and is in no manifest: its namespace, the store of its
// backups, and the source of its migration.

import { difference, filterAsync } from 'es-toolkit/array';
import { filterKind, hasReleaseLabel, ignoreFailure, type Kubectl, type KubeObject } from '../kube';
import type { RenderedRelease } from '../release';
import { isMigrating } from '../topology';
import { backupClaimStep, listBackupClaims, testBackupSteps } from './backup-steps';
import type { Plan } from './plan';
import {
  CHECK_SOURCE_POLICY,
  CHECK_SOURCE_SERVICES,
  copyPolicyStep,
  readServiceSteps,
} from './source-steps';
import { listActions, type Step } from './steps';
import { endsMigration } from './subject';

export interface Surroundings {
  /** As it is after the change. */
  readonly release: RenderedRelease;
  /** Undefined for an install. */
  readonly plan?: Plan;
  /** The user's objects that are applied before the release. */
  readonly others: readonly KubeObject[];
}

export function namespaceStep(name: string): Step {
  const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } as KubeObject;
  return {
    id: 'create-namespace',
    phase: 'prepare',
    text: `Create the namespace ${name}.`,
    title: 'Creating the namespace',
    actions: [{ kind: 'create', object }],
  };
}

/**
 * @param kubectl scoped to the release's namespace
 * @param installed the release's objects and pods, and the objects that its manifests replace
 */
export async function readSurroundingSteps(
  kubectl: Kubectl,
  { release, plan, others }: Surroundings,
  installed: readonly KubeObject[],
): Promise<Step[]> {
  const missingClaims = await filterAsync(listBackupClaims(release, others), (name) =>
    kubectl.isMissing('persistentvolumeclaims', name),
  );
  const serviceSteps = isMigrating(release)
    ? await readServiceSteps(kubectl, release).catch(ignoreFailure('forbidden'))
    : [];
  const replacedPolicies =
    plan && endsMigration(plan.change)
      ? filterKind(installed, 'NetworkPolicy').filter((policy) => !hasReleaseLabel(policy))
      : [];
  return [
    ...(serviceSteps ?? [CHECK_SOURCE_SERVICES]),
    ...replacedPolicies.map((policy) => copyPolicyStep(release, policy)),
    ...missingClaims.map((name) => backupClaimStep(release, name)),
    ...testBackupSteps(release, installed.filter(hasReleaseLabel)),
  ];
}

/** The same from two files, which do not show the source of a migration. */
export function listSurroundingSteps({ release, plan, others }: Surroundings): Step[] {
  const before = plan?.change.before;
  const oldClaims = before ? listBackupClaims(before, []) : [];
  const newClaims = difference(listBackupClaims(release, others), oldClaims);
  return [
    ...(plan === undefined && isMigrating(release) ? [CHECK_SOURCE_SERVICES] : []),
    ...(plan && endsMigration(plan.change) ? [CHECK_SOURCE_POLICY] : []),
    ...newClaims.map((name) => backupClaimStep(release, name)),
    ...testBackupSteps(release, before?.objects ?? []),
  ];
}

export const listCreatedObjects = (steps: readonly Step[]): KubeObject[] =>
  listActions(steps, 'create').map(({ object }) => object);
