import { envFromField, GIBIBYTE, type k8s, refuse, type StringMap } from '../core';
import { DATA_VOLUME, type Release } from '../server';
import { type JobManifests, type JobSettings, type JobTemplate, jobManifests } from './job';
import type { BackupProps } from './job-props';
import type { BackupStore } from './store';
import { type Dataset, rcloneContainer, storeJobTemplate } from './store-job';

const ATTEMPTS = 3;
const FILES = ['backup.sh', 'server.sh', 'upload.sh', 'expired.awk', 'store.sh'];

/** A script that runs backup.sh for each replica group, and packs the results into dump.tar. */
export interface Archiver {
  /** The contents of the script and of the files that it needs, by name. The script comes first. */
  readonly files: StringMap;
  /** The files that the script needs from the members' ConfigMaps. */
  readonly memberFiles: string[];
  /** Extra environment variables for the script. */
  readonly env: k8s.EnvVar[];
}

export const DEFAULT_RETENTION = 14;

/**
 * Builds the backup CronJob.
 *
 * @param archiver without one, the backup is the dump.rdb that backup.sh writes
 * @throws if a prop is invalid
 */
export function resolveBackup(
  release: Release,
  shared: JobSettings,
  props: BackupProps,
  dataset: Dataset,
  archiver?: Archiver,
): JobManifests {
  const { schedule, to: store } = props;
  checkNotMemberVolume(release, store);
  const template = storeJobTemplate(release, 'backup', shared, props, store, dataset);
  // How long one attempt may take to copy one master's data. With a memory limit of 1 GiB, the
  // deadline is 1920 seconds, so each of the three attempts gets 640.
  const syncTimeoutSeconds = deadlineSeconds(dataset.memoryLimit) / ATTEMPTS;
  const upload = rcloneContainer(
    release,
    shared,
    'backup',
    store,
    props,
    uploadEnv(shared, props, archiver),
  );
  return jobManifests(release, shared, {
    ...template,
    ...backupFiles(template.memberFiles, archiver),
    env: [
      { name: 'SYNC_TIMEOUT_SECONDS', value: String(syncTimeoutSeconds) },
      ...(archiver?.env ?? []),
    ],
    schedule: typeof schedule === 'string' ? schedule : schedule.expressionString,
    spec: {
      backoffLimit: ATTEMPTS - 1,
      activeDeadlineSeconds: deadlineSeconds(dataset.memoryLimit * release.groups.length),
    },
    containersAfter: [upload],
  });
}

/**
 * A backup that hangs or never starts would block all later ones, so it times out after 30 minutes
 * plus 2 minutes for each GiB that it may have to copy.
 */
function deadlineSeconds(bytes: number): number {
  const gibibytes = Math.floor(bytes / GIBIBYTE);
  return 1800 + 120 * gibibytes;
}

/** The Job's files. An archiver's script comes first, so that it runs in place of backup.sh. */
function backupFiles(
  memberFiles: string[] | undefined,
  archiver: Archiver | undefined,
): Pick<JobTemplate, 'files' | 'fileContents' | 'memberFiles'> {
  if (archiver === undefined) return { files: FILES, memberFiles };
  return {
    files: [...Object.keys(archiver.files), ...FILES],
    fileContents: archiver.files,
    memberFiles: [...(memberFiles ?? []), ...archiver.memberFiles],
  };
}

/** The environment variables of upload.sh. */
function uploadEnv(
  { group }: JobSettings,
  { retention = DEFAULT_RETENTION, acceptFewerKeys, pushgateway }: BackupProps,
  archiver: Archiver | undefined,
): k8s.EnvVar[] {
  const env = [
    { name: 'RETENTION', value: String(retention) },
    envFromField('NAMESPACE', 'metadata.namespace'),
    { name: 'RELEASE', value: group.name },
    envFromField('POD_NAME', 'metadata.name'),
  ];
  if (acceptFewerKeys) env.push({ name: 'ACCEPT_FEWER_KEYS', value: 'yes' });
  if (archiver) env.push({ name: 'EXTENSION', value: 'tar' });
  if (pushgateway) env.push({ name: 'PUSHGATEWAY', value: pushgateway });
  return env;
}

function checkNotMemberVolume({ groups }: Release, store: BackupStore): void {
  // A store made with `BackupStore.volume()` has one volume, its PVC.
  const claim = store._settings.volumes[0]?.persistentVolumeClaim?.claimName;
  if (claim === undefined) return;
  // A member's PVC has a name like `data-redis-0`, which is `data-redis-` without its ordinal.
  const withoutOrdinal = claim.replace(/\d+$/, '');
  const isMemberClaim = groups.some(({ name }) => withoutOrdinal === `${DATA_VOLUME}-${name}-`);
  if (!isMemberClaim) return;
  refuse({
    prop: 'backup.to',
    reason: "this is a member's PVC, so the backups would be deleted with the data",
    got: claim,
    allowed: 'a PVC that no member uses',
    fix: 'create a separate PVC for the backups',
  });
}
