import { RELEASE_LABEL } from '../../lib/internal';
import { type Command, CommandError, JSON_OPTION, jsonOf, RELEASE_ARGUMENT } from '../command';
import { type Json, type Kubectl, unless } from '../kube/kubectl';
import { isMember } from '../operations/apply';
import { Facts, podNames } from '../operations/diff';
import { findRelease, kindsOn, ownerOf, selectorOf } from '../release/discovery';
import { podSpecOf, secretsOf } from '../secrets';
import { counted, wrapped } from '../terminal';
import { waitFor } from '../wait';

/** Kinds that create pods or Secrets, and so are deleted first. */
const PRODUCERS = ['Certificate', 'CronJob', 'Job', 'Deployment', 'StatefulSet', 'Pod'];
const WORKLOADS =
  'pods,statefulsets.apps,deployments.apps,daemonsets.apps,jobs.batch,cronjobs.batch';
const IS_DATA = 'only --delete-data deletes it';

/** A retained object, and the reason. */
interface Kept {
  readonly object: string;
  readonly reason: string;
}

/** Removes a release. */
export const uninstall: Command = {
  name: 'uninstall',
  summary: 'Remove a release, keeping its data by default',
  description: `Delete all of a release's objects, including its Jobs and old ConfigMaps. The data PVCs and the Secrets are kept and listed, so applying the release again brings the data back.

--delete-data also deletes the members' PVCs, the Secrets that apply created, and the TLS Secret that cert-manager issued for the release. It never deletes backups, Secrets that you created, or Secrets that another workload in the namespace uses.`,
  arguments: RELEASE_ARGUMENT,
  options: { '--delete-data': 'also delete the data and generated Secrets', ...JSON_OPTION },
  changes: true,
  examples: {
    'Remove the release, and keep its data': 'uninstall -n shop',
    'See what a complete removal would delete': 'uninstall -n shop --delete-data --dry-run',
  },
  run: async ([given], { deleteData, output }, session) => {
    const { terminal } = session;
    const { name, objects } = await remainsOf(session.kubectl, given);
    const { namespace } = objects[0].metadata;
    const kubectl = session.kubectl.in(namespace);
    const set = objects.find(({ kind }) => kind === 'StatefulSet');
    const manager = set && ownerOf(set);
    if (manager) throw new CommandError(`${manager} manages ${name}; remove the release there`);
    if (!deleteData) checkKeepsData(name, set, objects);

    // Pods are garbage-collected with their owners.
    const own = objects.filter(
      ({ kind, metadata }) =>
        kind !== 'PersistentVolumeClaim' && !(kind === 'Pod' && metadata.ownerReferences),
    );
    const first = PRODUCERS.flatMap((kind) => own.filter((each) => each.kind === kind)).map(
      referenceOf,
    );
    const second = own.map(referenceOf).filter((each) => !first.includes(each));
    const stored = [...claimsOf(name, objects), ...(await secretsFor(kubectl, name, objects))];
    const data = stored.filter(({ reason }) => deleteData && reason === IS_DATA);
    const kept = stored.filter((each) => !data.includes(each));
    const dataOf = (kind: string) =>
      data.map(({ object }) => object).filter((each) => each.startsWith(kind));
    const deleted = [...first, ...second, ...data.map(({ object }) => object)];
    const keptText = kept.map(({ object, reason }) => `  ${object}: ${reason}\n`).join('');
    const result = (text: string) => ({
      output: output
        ? jsonOf({ deleted, kept, dryRun: session.dryRun })
        : wrapped(text + (keptText && `Kept:\n${keptText}`), terminal.columns),
    });
    const hasPods = objects.some(({ kind }) => kind === 'Pod');
    if (deleted.length === 0 && !hasPods) return result(`${name} is already uninstalled.\n`);

    // Check permissions before deleting anything.
    await kubectl.delete(deleted, '--dry-run=server', '--wait=false');
    if (deleted.length > 0) terminal.info(`To delete:\n  ${deleted.join(' ')}`);
    const action = deleteData
      ? `Uninstall ${name} and delete its data for good`
      : `Uninstall ${name}`;
    if (!(await session.confirm(action, { namespace, typed: deleteData ? name : undefined })))
      return result('');

    // Once the Certificate is gone, a later --delete-data can find its Secret only by label.
    for (const secret of issuedSecrets(objects))
      await kubectl
        .run(['label', `secret/${secret}`, `${RELEASE_LABEL}=${name}`, '--overwrite'])
        .catch(unless('forbidden', 'not found'));
    await terminal.step('Stopping the pods', async (progress) => {
      // A release that has only Secrets left can't be found again, so they don't go last.
      await kubectl.delete([...first, ...dataOf('secret/')], '--wait=false');
      await podsGone(kubectl, name, set, progress);
    });
    // Pods need their Services to stop cleanly, and their NetworkPolicies while they run.
    await terminal.step('Deleting the other objects', () =>
      kubectl.delete([...second, ...dataOf('persistentvolumeclaim/')]),
    );
    return result(`${name} is uninstalled: ${counted(deleted.length, 'object')} deleted.\n`);
  },
};

const referenceOf = ({ apiVersion = '', kind, metadata }: Json) =>
  `${kind.toLowerCase()}${/\..*\//.test(apiVersion) ? `.${apiVersion.split('/')[0]}` : ''}/${metadata.name}`;

/** Finds a release by any of its objects, because an earlier run may have deleted the others. */
async function remainsOf(kubectl: Kubectl, given: string | undefined) {
  const kinds = [...(await kindsOn(kubectl)), 'pods', 'persistentvolumeclaims'].join(',');
  const all = await kubectl.list(kinds, `--selector=${RELEASE_LABEL}`, '--show-managed-fields');
  const releaseOf = ({ metadata }: Json): string => metadata.labels[RELEASE_LABEL];
  const names = [...new Set(all.map(releaseOf))].filter((each) => each === (given ?? each));
  if (names.length > 1)
    throw new CommandError(
      `the namespace has objects of several releases; specify one of ${names.join(', ')}`,
    );
  const name = names[0] ?? (await findRelease(kubectl, given)).name;
  return { name, objects: all.filter((each) => releaseOf(each) === name) };
}

function checkKeepsData(name: string, set: Json, objects: readonly Json[]): void {
  // After an interrupted apply, the pods differ from the StatefulSet, or have none.
  const pods = objects.filter((each) => isMember(name)(each) && !each.metadata.deletionTimestamp);
  const specs = [...(set ? [set.spec.template.spec] : []), ...pods.map(({ spec }) => spec)];
  if (specs.length === 0) return;
  const isCache = (spec: Json) => {
    const release = new Facts(
      { metadata: { name }, spec: { template: { spec } } } as Json,
      objects,
    );
    return release.files['redis.conf'] !== undefined && release.persistence === 'none';
  };
  const hasEmptyDir = ({ volumes }: Json) =>
    volumes.some((each: Json) => each.name === 'data' && !each.persistentVolumeClaim);
  const doomed = objects.find(
    ({ kind, metadata }) => kind === 'PersistentVolumeClaim' && metadata.deletionTimestamp,
  );
  // Kubernetes applies a new retention policy only to the PVCs of existing pods.
  const members = set ? podNames(name, 0, new Facts(set, objects).members) : [];
  const owned = objects.find(
    ({ kind, metadata }) =>
      kind === 'PersistentVolumeClaim' &&
      members.some((pod) => metadata.name === `data-${pod}`) &&
      metadata.ownerReferences?.some((owner: Json) => owner.kind === 'StatefulSet'),
  );
  const lost = [
    specs.some(hasEmptyDir) && 'it has no PVCs',
    specs.some(isCache) && 'persistence is off',
    set?.spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete' &&
      'its retentionWhenDeleted is Delete',
    doomed && `the PVC ${doomed.metadata.name} is being deleted`,
    owned &&
      `the PVC ${owned.metadata.name} keeps its old retentionWhenDeleted until you start its pod`,
  ].find(Boolean);
  if (lost)
    throw new CommandError(
      `the data of ${name} would be lost, because ${lost}; add --delete-data to accept that`,
    );
}

function claimsOf(name: string, objects: readonly Json[]): Kept[] {
  const labeled = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim');
  const mounted = objects
    .filter(({ kind }) => kind !== 'Pod')
    .flatMap((each) => podSpecOf(each)?.volumes ?? [])
    .flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  return [...new Set([...labeled.map(({ metadata }) => metadata.name), ...mounted])].map(
    (claim) => ({
      object: `persistentvolumeclaim/${claim}`,
      reason:
        claim.replace(/\d+$/, '') === `data-${name}-`
          ? IS_DATA
          : "it is not a member's volume, and may hold backups",
    }),
  );
}

const issuedSecrets = (objects: readonly Json[]): string[] =>
  objects.filter(({ kind }) => kind === 'Certificate').map(({ spec }) => spec.secretName);

/**
 * A release's Secrets. Only those that were generated for it and that nothing else uses can be
 * deleted: the user's own may hold other keys, or have readers that no pod spec shows.
 */
async function secretsFor(
  kubectl: Kubectl,
  name: string,
  objects: readonly Json[],
): Promise<Kept[]> {
  const [labeled, workloads] = await Promise.all([
    kubectl.run(['get', 'secrets', selectorOf(name), '--output=name']).catch(unless('forbidden')),
    kubectl.list(WORKLOADS).catch(unless('forbidden')),
  ]);
  const uses = objects
    .filter(({ kind }) => kind !== 'Pod')
    .flatMap((each) => secretsOf(podSpecOf(each)));
  const own = [...(labeled?.match(/(?<=^secret\/).+/gm) ?? []), ...issuedSecrets(objects)];
  const reasonFor = (secret: string) => {
    if (labeled === undefined) return 'you cannot list Secrets';
    if (!own.includes(secret)) return 'apply did not create it for this release';
    if (workloads === undefined) return 'you cannot list the workloads that could use it';
    const user = workloads.find(
      (each) =>
        each.metadata.labels?.[RELEASE_LABEL] !== name &&
        secretsOf(podSpecOf(each)).some((use) => use.name === secret),
    );
    return user === undefined ? IS_DATA : `${referenceOf(user)} uses it`;
  };
  return [...new Set([...own, ...uses.map((each) => each.name)])].map((secret) => ({
    object: `secret/${secret}`,
    reason: reasonFor(secret),
  }));
}

async function podsGone(
  kubectl: Kubectl,
  name: string,
  set: Json,
  progress: (text: string) => void,
): Promise<void> {
  let left: Json[] = [];
  const seconds = (set?.spec.template.spec.terminationGracePeriodSeconds ?? 60) + 30;
  const areGone = await waitFor(seconds, async () => {
    left = await kubectl.list('pods', selectorOf(name));
    if (left.length > 0) progress(`${left.length} left`);
    return left.length === 0;
  });
  if (areGone) return;
  const [{ metadata, spec }] = left;
  throw new CommandError(
    `${metadata.name} does not stop; when its node ${spec.nodeName} is back or removed, run the same command again`,
  );
}
