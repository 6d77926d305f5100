// Lets an uninstall keep the data, and a later install use it again.

import { Conf } from '../../conf';
import { CommandError } from '../../errors';
import {
  type Claim,
  deletesItsClaims,
  filterKind,
  ignoreFailure,
  isUpdating,
  type Kubectl,
  type KubeObject,
  objectReference,
  type PodSpec,
  podNames,
  podRevision,
  type StatefulSet,
} from '../../kube';
import {
  claimName,
  DATA_ANNOTATION,
  findConfigFiles,
  RenderedRelease,
  readDataSettings,
  readDescriptor,
} from '../../release';

/** @throws CommandError if the data would not outlive the release */
export function checkKeepsData(name: string, objects: readonly KubeObject[]): void {
  const statefulSets = filterKind(objects, 'StatefulSet');
  const claims = filterKind(objects, 'PersistentVolumeClaim');
  const specs = listMemberSpecs(objects);
  if (specs.length === 0) return;
  const dataLossError = (cause: string) =>
    new CommandError(
      `the data of ${name} would be lost, because ${cause}; add --delete-data to accept that`,
    );

  if (specs.some(hasEphemeralData)) throw dataLossError('it has no PVCs');
  if (specs.some((spec) => hasNoPersistence(spec, objects)))
    throw dataLossError('persistence is off');
  if (statefulSets.some(deletesItsClaims))
    throw dataLossError('its retentionWhenDeleted is Delete');
  const terminating = claims.find(({ metadata }) => metadata.deletionTimestamp);
  if (terminating) throw dataLossError(`the PVC ${terminating.metadata.name} is being deleted`);
  // With the retention policy Delete, the StatefulSet owns the PVCs, so they are deleted with it.
  // When the policy changes to Retain, Kubernetes removes that owner only from the PVCs whose pods
  // exist. If the release was stopped at that time, its PVCs would still be deleted.
  const owned = claims.find(
    (claim) => belongsToMember(claim, statefulSets) && isOwnedByStatefulSet(claim),
  );
  if (owned)
    throw dataLossError(
      `the PVC ${owned.metadata.name} keeps its old retentionWhenDeleted until you start its pod`,
    );
}

/** Whether the data exists only while a member runs. */
export function keepsNothingOnDisk(objects: readonly KubeObject[]): boolean {
  const specs = listMemberSpecs(objects);
  return specs.some((spec) => hasEphemeralData(spec) || hasNoPersistence(spec, objects));
}

/**
 * The pod specs of the StatefulSets, and of their pods. After an interrupted apply, a pod may
 * differ from its StatefulSet, or have no StatefulSet at all.
 */
function listMemberSpecs(objects: readonly KubeObject[]): PodSpec[] {
  const templates = filterKind(objects, 'StatefulSet').map(({ spec }) => spec.template);
  // Only the pods of a StatefulSet have a revision.
  const pods = filterKind(objects, 'Pod').filter(
    (pod) => podRevision(pod) && !pod.metadata.deletionTimestamp,
  );
  return [...templates, ...pods].map(({ spec }) => spec);
}

const hasEphemeralData = ({ volumes = [] }: PodSpec) =>
  volumes.some((volume) => volume.name === 'data' && !volume.persistentVolumeClaim);

function hasNoPersistence(spec: PodSpec, objects: readonly KubeObject[]): boolean {
  const text = findConfigFiles(spec, objects)['redis.conf'];
  return text !== undefined && new Conf(text).persistence === 'none';
}

function belongsToMember(claim: Claim, statefulSets: readonly StatefulSet[]): boolean {
  const members = statefulSets.flatMap((set) =>
    podNames(set.metadata.name, 0, readDescriptor(set).group.members),
  );
  return members.some((pod) => claimName(pod) === claim.metadata.name);
}

const isOwnedByStatefulSet = ({ metadata: { ownerReferences = [] } }: Claim) =>
  ownerReferences.some(({ kind }) => kind === 'StatefulSet');

/**
 * Records on the PVCs the settings with which their data was written, so that a reinstall can check
 * that it is compatible. During an update, the pods differ in their settings, so any earlier record
 * is removed instead.
 */
export async function recordDataSettings(
  kubectl: Kubectl,
  set: StatefulSet,
  objects: readonly KubeObject[],
): Promise<void> {
  const release = new RenderedRelease(set, objects);
  const claims = release.filterClaims(objects).map(objectReference);
  if (claims.length === 0) return;
  // With a trailing hyphen, kubectl removes the annotation.
  const annotation = isUpdating(set, release.filterPods(objects))
    ? `${DATA_ANNOTATION}-`
    : `${DATA_ANNOTATION}=${JSON.stringify(readDataSettings(release))}`;
  await kubectl
    .run(['annotate', ...claims, annotation, '--overwrite'])
    .catch(ignoreFailure('forbidden'));
}
