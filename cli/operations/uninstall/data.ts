// Lets an uninstall keep the data, and a later install use it again.

import { CommandError } from '../../errors';
import {
  type Claim,
  filterKind,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  objectReference,
  type PodSpec,
  podNames,
  podRevision,
  type StatefulSet,
} from '../../kube';
import {
  Conf,
  claimName,
  DATA_ANNOTATION,
  findConfigFiles,
  RenderedRelease,
  readDataSettings,
  readDescriptor,
} from '../../release';

/** @throws CommandError if the data would not outlive the release */
export function checkKeepsData(name: string, objects: readonly KubeObject[]): void {
  const sets = filterKind(objects, 'StatefulSet');
  const claims = filterKind(objects, 'PersistentVolumeClaim');
  const specs = listMemberSpecs(objects);
  if (specs.length === 0) return;
  const refusal = (cause: string) =>
    new CommandError(
      `the data of ${name} would be lost, because ${cause}; add --delete-data to accept that`,
    );

  if (specs.some(hasEphemeralData)) throw refusal('it has no PVCs');
  if (specs.some((spec) => hasNoPersistence(spec, objects))) throw refusal('persistence is off');
  if (sets.some(deletesItsClaims)) throw refusal('its retentionWhenDeleted is Delete');
  const terminating = claims.find(({ metadata }) => metadata.deletionTimestamp);
  if (terminating) throw refusal(`the PVC ${terminating.metadata.name} is being deleted`);
  // Kubernetes applies a new retention policy only to the PVCs of existing pods.
  const owned = claims.find((claim) => isOfMember(claim, sets) && isOwnedByStatefulSet(claim));
  if (owned)
    throw refusal(
      `the PVC ${owned.metadata.name} keeps its old retentionWhenDeleted until you start its pod`,
    );
}

/** Includes the pods: after an interrupted apply, they differ from the StatefulSet or have none. */
function listMemberSpecs(objects: readonly KubeObject[]): PodSpec[] {
  const templates = filterKind(objects, 'StatefulSet').map(({ spec }) => spec.template);
  const pods = filterKind(objects, 'Pod').filter(
    (pod) => podRevision(pod) && !pod.metadata.deletionTimestamp,
  );
  return [...templates, ...pods].map(({ spec }) => spec);
}

const hasEphemeralData = ({ volumes = [] }: PodSpec) =>
  volumes.some((volume) => volume.name === 'data' && !volume.persistentVolumeClaim);

function hasNoPersistence(spec: PodSpec, objects: readonly KubeObject[]): boolean {
  const text = findConfigFiles(spec, objects)?.['redis.conf'];
  return text !== undefined && new Conf(text).persistence === 'none';
}

const deletesItsClaims = ({ spec }: StatefulSet) =>
  spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';

function isOfMember(claim: Claim, sets: readonly StatefulSet[]): boolean {
  const members = sets.flatMap((set) =>
    podNames(set.metadata.name, 0, readDescriptor(set).group.members),
  );
  return members.some((pod) => claimName(pod) === claim.metadata.name);
}

const isOwnedByStatefulSet = ({ metadata: { ownerReferences = [] } }: Claim) =>
  ownerReferences.some(({ kind }) => kind === 'StatefulSet');

/**
 * Annotates the PVCs with the settings that wrote them, so that a reinstall can check its own.
 * During an update, the pods have no common settings, so any earlier record is removed instead.
 */
export async function recordDataSettings(
  kubectl: Kubectl,
  set: StatefulSet,
  objects: readonly KubeObject[],
): Promise<void> {
  const release = new RenderedRelease(set, objects);
  const claims = release.filterClaims(objects).map(objectReference);
  if (claims.length === 0) return;
  const { currentRevision, updateRevision } = set.status ?? {};
  const isUpdating =
    currentRevision !== updateRevision ||
    release.filterPods(objects).some((pod) => podRevision(pod) !== currentRevision);
  // With a trailing hyphen, kubectl removes the annotation.
  const annotation = isUpdating
    ? `${DATA_ANNOTATION}-`
    : `${DATA_ANNOTATION}=${JSON.stringify(readDataSettings(release))}`;
  await kubectl
    .run(['annotate', ...claims, annotation, '--overwrite'])
    .catch(ignoreFailure('forbidden'));
}
