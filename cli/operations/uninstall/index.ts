import { RELEASE_LABEL } from '../../../lib/internal';
import { guide } from '../../command';
import { CommandError } from '../../errors';
import {
  filterKind,
  findPodSpec,
  type Kubectl,
  type KubeObject,
  objectReference,
  type Pod,
  type PodSpec,
  podNames,
  podRevision,
  releaseName,
  type StatefulSet,
  secretUses,
  unless,
} from '../../kube';
import {
  Conf,
  DATA_ANNOTATION,
  findConfigFiles,
  findManager,
  findRelease,
  kindsOn,
  RenderedRelease,
  readDataSettings,
  readDescriptor,
  releaseSelector,
} from '../../release';
import type { Session } from '../../session';
import type { Progress } from '../../terminal';
import { GROUP_SUFFIX, selectTopology } from '../../topology';
import { waitFor } from '../../wait';
import { listRevisions } from '../history';

/** Kinds that create pods or Secrets, and so are deleted first. */
const PRODUCERS = ['Certificate', 'CronJob', 'Job', 'Deployment', 'StatefulSet', 'Pod'];
const WORKLOADS = [
  'pods',
  'statefulsets.apps',
  'deployments.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
] as const;

/** A PVC or a Secret. */
interface Stored {
  readonly object: string;
  /** Why even --delete-data keeps it. */
  readonly reason?: string;
}

/** @param given the release's name; undefined for the only one in the namespace */
export async function uninstallRelease(
  given: string | undefined,
  deleteData: boolean,
  session: Session,
) {
  const { terminal } = session;
  const { name, objects } = await findRemains(session.kubectl, given);
  const { namespace } = objects[0].metadata;
  const kubectl = session.kubectl.in(namespace);
  const sets = filterKind(objects, 'StatefulSet');
  for (const set of sets) {
    const manager = findManager(set);
    if (manager)
      throw new CommandError(
        `${manager} manages ${name}; remove the release there. For what remains, see ` +
          guide('gitops/what-is-never-pruned'),
      );
    selectTopology(readDescriptor(set)); // a newer release may keep its data elsewhere
  }
  if (!deleteData) checkKeepsData(name, sets, objects);

  // Pods are garbage-collected with their owners.
  const own = objects.filter(
    ({ kind, metadata }) =>
      kind !== 'PersistentVolumeClaim' && !(kind === 'Pod' && metadata.ownerReferences),
  );
  const first = PRODUCERS.flatMap((kind) => own.filter((each) => each.kind === kind)).map(
    qualifiedName,
  );
  const second = own.map(qualifiedName).filter((each) => !first.includes(each));
  const stored = [...listClaims(name, objects), ...(await listSecrets(kubectl, name, objects))];
  const history = deleteData
    ? (await listRevisions(kubectl, name)).map(({ object }) => object)
    : [];
  const isDeleted = ({ reason }: Stored) => deleteData && reason === undefined;
  const data = stored.filter(isDeleted).map(({ object }) => object);
  const kept = stored
    .filter((each) => !isDeleted(each))
    .map(({ object, reason = 'only --delete-data deletes it' }) => ({ object, reason }));
  const secrets = data.filter((each) => each.startsWith('secret/'));
  const claims = data.filter((each) => !secrets.includes(each));
  const deleted = [...first, ...second, ...history, ...data];
  const result = (outcome: 'absent' | 'planned' | 'uninstalled') => ({
    name,
    deleted,
    kept,
    outcome,
  });
  if (deleted.length === 0 && filterKind(objects, 'Pod').length === 0) return result('absent');

  // Check permissions before deleting anything.
  await kubectl.delete(deleted, '--dry-run=server', '--wait=false');
  if (deleted.length > 0) terminal.info(`To delete:\n  ${deleted.join(' ')}`);
  const action = deleteData
    ? `Uninstall ${name} and delete its data for good`
    : `Uninstall ${name}`;
  if (!(await session.confirm(action, { namespace, typed: deleteData ? name : undefined })))
    return result('planned');

  if (!deleteData) for (const set of sets) await recordDataSettings(kubectl, set, objects);
  // Once the Certificate is gone, a later --delete-data can find its Secret only by label.
  for (const secret of issuedSecrets(objects))
    await kubectl
      .run(['label', `secret/${secret}`, `${RELEASE_LABEL}=${name}`, '--overwrite'])
      .catch(unless('forbidden', 'not found'));
  await terminal.step('Stopping the pods', async (progress) => {
    // A release that has only Secrets left can't be found again, so they don't go last.
    await kubectl.delete([...first, ...secrets], '--wait=false');
    await waitForPodsToStop(kubectl, name, sets[0], progress);
  });
  // Pods need their Services to stop cleanly, and their NetworkPolicies while they run.
  await terminal.step('Deleting the other objects', () =>
    kubectl.delete([...second, ...history, ...claims]),
  );
  return result('uninstalled');
}

/**
 * Lets a reinstall check its settings. During an update, the pods have no common settings, so any
 * earlier record is removed instead.
 */
async function recordDataSettings(
  kubectl: Kubectl,
  set: StatefulSet,
  objects: readonly KubeObject[],
) {
  const release = new RenderedRelease(set, objects);
  const claims = release.filterClaims(objects).map(objectReference);
  const isSettled =
    release.filterPods(objects).every((pod) => podRevision(pod) === set.status?.currentRevision) &&
    set.status?.currentRevision === set.status?.updateRevision;
  const change = isSettled ? `=${JSON.stringify(readDataSettings(release))}` : '-';
  if (claims.length === 0) return;
  await kubectl
    .run(['annotate', ...claims, DATA_ANNOTATION + change, '--overwrite'])
    .catch(unless('forbidden'));
}

function qualifiedName({ apiVersion = '', kind, metadata }: KubeObject): string {
  const group = /\..*\//.test(apiVersion) ? `.${apiVersion.split('/')[0]}` : '';
  return `${kind.toLowerCase()}${group}/${metadata.name}`;
}

/** Finds a release by any of its objects, because an earlier run may have deleted the others. */
async function findRemains(kubectl: Kubectl, given: string | undefined) {
  const kinds = [...(await kindsOn(kubectl)), 'pods', 'persistentvolumeclaims'] as const;
  const all = await kubectl.list(kinds, `--selector=${RELEASE_LABEL}`, '--show-managed-fields');
  const names = [...new Set(all.map(releaseName))].filter((each) => each === (given ?? each));
  if (names.length > 1)
    throw new CommandError(
      `the namespace has objects of several releases; specify one of ${names.join(', ')}`,
    );
  const name = names[0] ?? (await findRelease(kubectl, given)).name;
  return { name, objects: all.filter((each) => releaseName(each) === name) };
}

function checkKeepsData(name: string, sets: StatefulSet[], objects: readonly KubeObject[]): void {
  // After an interrupted apply, the pods differ from the StatefulSet, or have none.
  const pods = filterKind(objects, 'Pod').filter(
    (pod) => podRevision(pod) && !pod.metadata.deletionTimestamp,
  );
  const templates = [...sets.map(({ spec }) => spec.template), ...pods];
  if (templates.length === 0) return;
  const isCache = ({ spec }: { spec: PodSpec }) => {
    const text = findConfigFiles(spec, objects)?.['redis.conf'];
    return text !== undefined && new Conf(text).persistence === 'none';
  };
  const hasEmptyDir = templates
    .flatMap(({ spec }) => spec.volumes ?? [])
    .some((volume) => volume.name === 'data' && !volume.persistentVolumeClaim);
  const claims = filterKind(objects, 'PersistentVolumeClaim').map(({ metadata }) => metadata);
  const doomed = claims.find(({ deletionTimestamp }) => deletionTimestamp);
  // Kubernetes applies a new retention policy only to the PVCs of existing pods.
  const members = sets.flatMap((set) =>
    podNames(set.metadata.name, 0, readDescriptor(set).group.members),
  );
  const owned = claims.find(
    (claim) =>
      members.some((pod) => claim.name === `data-${pod}`) &&
      claim.ownerReferences?.some(({ kind }) => kind === 'StatefulSet'),
  );
  const lost = [
    hasEmptyDir && 'it has no PVCs',
    templates.some(isCache) && 'persistence is off',
    sets.some(({ spec }) => spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete') &&
      'its retentionWhenDeleted is Delete',
    doomed && `the PVC ${doomed.name} is being deleted`,
    owned && `the PVC ${owned.name} keeps its old retentionWhenDeleted until you start its pod`,
  ].find(Boolean);
  if (lost)
    throw new CommandError(
      `the data of ${name} would be lost, because ${lost}; add --delete-data to accept that`,
    );
}

function listClaims(name: string, objects: readonly KubeObject[]): Stored[] {
  const labeled = filterKind(objects, 'PersistentVolumeClaim').map(({ metadata }) => metadata.name);
  const mounted = objects
    .filter(({ kind }) => kind !== 'Pod')
    .flatMap((each) => findPodSpec(each)?.volumes ?? [])
    .flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  const ofMember = new RegExp(`^data-${name}${GROUP_SUFFIX}-\\d+$`);
  return [...new Set([...labeled, ...mounted])].map((claim) => ({
    object: `persistentvolumeclaim/${claim}`,
    reason:
      labeled.includes(claim) && ofMember.test(claim)
        ? undefined
        : "it is not a member's volume, and may hold backups",
  }));
}

const issuedSecrets = (objects: readonly KubeObject[]): string[] =>
  filterKind(objects, 'Certificate').map(({ spec }) => spec.secretName);

/**
 * A release's Secrets. Only those that were generated for it and that nothing else uses can be
 * deleted: the user's own may hold other keys, or have readers that no pod spec shows.
 */
async function listSecrets(
  kubectl: Kubectl,
  name: string,
  objects: readonly KubeObject[],
): Promise<Stored[]> {
  const [labeled, workloads] = await Promise.all([
    kubectl
      .run(['get', 'secrets', releaseSelector(name), '--output=name'])
      .catch(unless('forbidden')),
    kubectl.list(WORKLOADS).catch(unless('forbidden')),
  ]);
  const uses = objects
    .filter(({ kind }) => kind !== 'Pod')
    .flatMap((each) => secretUses(findPodSpec(each)));
  const own = [...(labeled?.match(/(?<=^secret\/).+/gm) ?? []), ...issuedSecrets(objects)];
  const reasonFor = (secret: string) => {
    if (labeled === undefined) return 'you cannot list Secrets';
    if (!own.includes(secret)) return 'apply did not create it for this release';
    if (workloads === undefined) return 'you cannot list the workloads that could use it';
    const user = workloads.find(
      (each) =>
        releaseName(each) !== name &&
        secretUses(findPodSpec(each)).some((use) => use.name === secret),
    );
    return user && `${qualifiedName(user)} uses it`;
  };
  return [...new Set([...own, ...uses.map((each) => each.name)])].map((secret) => ({
    object: `secret/${secret}`,
    reason: reasonFor(secret),
  }));
}

async function waitForPodsToStop(
  kubectl: Kubectl,
  name: string,
  set: StatefulSet | undefined,
  progress: Progress,
): Promise<void> {
  let left: Pod[] = [];
  const seconds = (set?.spec.template.spec.terminationGracePeriodSeconds ?? 60) + 30;
  const areGone = await waitFor(seconds, async () => {
    left = await kubectl.list('pods', releaseSelector(name));
    if (left.length > 0) progress(`${left.length} left`);
    return left.length === 0;
  });
  if (areGone) return;
  const [{ metadata, spec }] = left;
  throw new CommandError(
    `${metadata.name} does not stop; when its node ${spec.nodeName} is back or removed, ` +
      'run the same command again',
  );
}
