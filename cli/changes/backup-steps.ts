// The steps with which a release gets working backups: a PVC for them, and a first one.

import { isDeepStrictEqual } from 'node:util';
import { cliCommand } from '../command-lines';
import {
  type CronJob,
  filterKind,
  findByName,
  type KubeObject,
  mountedClaims,
  objectNames,
  objectReference,
} from '../kube';
import {
  findBlockedJobs,
  jobStatus,
  listNewestFirst,
  type RenderedRelease,
  requestedSize,
} from '../release';
import { deleteActions, type Step } from './steps';

/**
 * The PVCs for which a new, empty one would do: only the backup CronJob mounts them, and no restore
 * or module must read from them. A new PVC copies the size and the class of the members' template.
 *
 * @param others the user's objects, which may include such a PVC
 */
export function listBackupClaims(
  { claimTemplate, namespace, objects }: RenderedRelease,
  others: readonly KubeObject[],
): string[] {
  if (claimTemplate === undefined) return [];
  const declared = filterKind(others, 'PersistentVolumeClaim').filter(
    ({ metadata }) => (metadata.namespace ?? namespace) === namespace,
  );
  const read = objects.filter(({ kind }) => kind !== 'CronJob').flatMap(mountedClaims);
  return filterKind(objects, 'CronJob')
    .flatMap(mountedClaims)
    .filter((name) => !read.includes(name) && !findByName(declared, name));
}

/** The PVC is as large as a member's volume, which has room for several RDB files. */
export function backupClaimStep({ claimTemplate }: RenderedRelease, name: string): Step {
  const spec = { ...claimTemplate?.spec, accessModes: ['ReadWriteOnce'] };
  // It has no release label, so that it outlives the release.
  const object = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec };
  return {
    id: 'create-backup-claim',
    phase: 'prepare',
    text:
      `Create the PVC ${name} for the backups, if it is missing: ` +
      `${requestedSize(claimTemplate)}, like a member's volume.`,
    title: `Creating the PVC ${name}`,
    needs: ['create persistentvolumeclaims'],
    actions: [{ kind: 'create', object: object as KubeObject }],
  };
}

/**
 * Takes a backup, so that wrong settings show now and not at the next scheduled run. Empty if the
 * last backup has already shown that these settings work.
 *
 * @param installed the release's objects before the change; on a cluster, with its pods
 */
export function testBackupSteps(
  release: RenderedRelease,
  installed: readonly KubeObject[],
): Step[] {
  const cronJob = release.find('CronJob');
  if (cronJob === undefined || cronJob.spec.suspend || release.replicas === 0) return [];
  const blockedJobs = findBlockedJobs(installed, cronJob);
  if (blockedJobs.length === 0 && isKnownToWork(cronJob, installed)) return [];
  const note =
    blockedJobs.length > 0 ? ` It replaces the outdated Job ${objectNames(blockedJobs)}.` : '';
  const { name, namespace } = release;
  const retry = cliCommand(namespace, 'backup', 'create', name);
  return [
    {
      id: 'test-backup',
      phase: 'verify',
      text: `Take a backup, to check that backups work.${note}`,
      title: 'Taking a backup',
      needs: ['create jobs.batch'],
      actions: [
        ...deleteActions(blockedJobs.map(objectReference)),
        { kind: 'backup', release: name },
      ],
      isSkippable: true,
      describeFailure: (cause) =>
        `${name} is running, but its backups do not work: ${cause}\n` +
        `Correct "backup" in the file and apply it, or fix the store and run \`${retry}\`.`,
    },
  ];
}

/** Whether a backup to the same store has succeeded, and the newest backup has not failed. */
function isKnownToWork(cronJob: CronJob, installed: readonly KubeObject[]): boolean {
  const old = filterKind(installed, 'CronJob').at(0);
  if (old === undefined || !isDeepStrictEqual(storeSettings(old), storeSettings(cronJob)))
    return false;
  // Only the API server sets a UID. A file tells nothing about the backups so far.
  if (old.metadata.uid === undefined) return true;
  if (old.status?.lastSuccessfulTime === undefined) return false;
  const newestJob = listNewestFirst('backup', filterKind(installed, 'Job')).at(0);
  return newestJob === undefined || jobStatus(newestJob, []).state !== 'failed';
}

/** Where a CronJob stores its backups, and how it logs in there. */
function storeSettings({ spec }: CronJob): object {
  const { containers, volumes = [], serviceAccountName } = spec.jobTemplate.spec.template.spec;
  const environments = containers.map(({ env }) => env);
  const claims = volumes.map((volume) => volume.persistentVolumeClaim).filter(Boolean);
  return { environments, claims, serviceAccountName };
}
