// The steps for what surrounds a release, and is in no manifest: its namespace, PVCs that exist
// already, the store of its backups, and what its topology adds.

import { difference, filterAsync } from 'es-toolkit/array';
import { hasReleaseLabel, type Kubectl, type KubeObject } from '../kube';
import type { RenderedRelease } from '../release';
import { selectTopology } from '../topology';
import { backupClaimStep, listBackupClaims, testBackupSteps } from './backup-steps';
import { listClaimSteps, readClaimSteps } from './existing-claims';
import type { Plan } from './plan';
import { listActions, type Step } from './steps';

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
 * @param installed the release's objects, pods and PVCs, and the objects that its manifests replace
 */
export async function readSurroundingSteps(
  kubectl: Kubectl,
  { release, plan, others }: Surroundings,
  installed: readonly KubeObject[],
): Promise<Step[]> {
  const missingClaims = await filterAsync(listBackupClaims(release, others), (name) =>
    kubectl.isMissing('persistentvolumeclaims', name),
  );
  const topology = selectTopology(release.descriptor);
  const ownSteps = await topology.readSurroundingSteps?.(kubectl, release, plan?.change, installed);
  return [
    ...(await readClaimSteps(kubectl, release, plan, installed)),
    ...(ownSteps ?? []),
    ...missingClaims.map((name) => backupClaimStep(release, name)),
    ...testBackupSteps(release, installed.filter(hasReleaseLabel)),
  ];
}

/** The same from two files, which do not show what else the cluster has. */
export function listSurroundingSteps({ release, plan, others }: Surroundings): Step[] {
  const before = plan?.change.before;
  const oldClaims = before ? listBackupClaims(before, []) : [];
  const newClaims = difference(listBackupClaims(release, others), oldClaims);
  return [
    ...listClaimSteps(release, plan),
    ...(selectTopology(release.descriptor).listPrecautions?.(release, plan?.change) ?? []),
    ...newClaims.map((name) => backupClaimStep(release, name)),
    ...testBackupSteps(release, before?.objects ?? []),
  ];
}

export const listCreatedObjects = (steps: readonly Step[]): KubeObject[] =>
  listActions(steps, 'create').map(({ object }) => object);
