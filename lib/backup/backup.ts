import { envFromField, type k8s, refuse, type StringMap } from '../core';
import { DATA_VOLUME, type Release } from '../server';
import { type JobManifests, type JobSettings, jobManifests } from './job';
import type { BackupProps } from './job-props';
import type { BackupStore } from './store';
import { type Dataset, rclone, storeJob } from './store-job';

const TRIES = 3;
const FILES = ['backup.sh', 'server.sh', 'upload.sh', 'expired.awk', 'store.sh'];

/**
 * A backup that hangs or never starts would block all later ones, so it times out after 30 minutes
 * plus 2 per GiB of the masters' memory limits.
 */
const deadlineSeconds = (memoryLimit: number) => 1800 + 120 * Math.floor(memoryLimit / 2 ** 30);

/** What a topology adds to the backup Job. */
export interface BackupMethod {
  readonly env: k8s.EnvVar[];
  /**
   * A script that runs backup.sh for each group and packs the files into dump.tar. It is the first
   * of `files`; `memberFiles` names the members' files that it needs.
   *
   * @default - the backup is the dump.rdb of backup.sh
   */
  readonly archiver?: { readonly files: StringMap; readonly memberFiles: string[] };
}

/**
 * Builds the backup CronJob.
 *
 * @throws if a prop is invalid
 */
export function resolveBackup(
  release: Release,
  shared: JobSettings,
  props: BackupProps,
  dataset: Dataset,
  { env, archiver }: BackupMethod,
): JobManifests {
  const { schedule: cron, to, retention = 14, pushgateway } = props;
  const schedule = typeof cron === 'string' ? cron : cron.expressionString;
  checkNotOwnVolume(release, to);
  const deadline = deadlineSeconds(dataset.memoryLimit);
  const template = storeJob(release, 'backup', shared, props, to, dataset);
  return jobManifests(release, shared, {
    ...template,
    env: [{ name: 'SYNC_TIMEOUT_SECONDS', value: String(deadline / TRIES) }, ...env],
    schedule,
    files: FILES,
    ...(archiver && {
      files: [...Object.keys(archiver.files), ...FILES],
      texts: archiver.files,
      memberFiles: [...(template.memberFiles ?? []), ...archiver.memberFiles],
    }),
    spec: {
      backoffLimit: TRIES - 1,
      activeDeadlineSeconds: deadlineSeconds(dataset.memoryLimit * release.groups.length),
    },
    after: [
      rclone(release, shared, 'backup', to, props, [
        {
          name: 'RETENTION',
          value: String(retention),
        },
        envFromField('NAMESPACE', 'metadata.namespace'),
        { name: 'RELEASE', value: shared.group.name },
        envFromField('POD_NAME', 'metadata.name'),
        ...(archiver ? [{ name: 'EXTENSION', value: 'tar' }] : []),
        ...(pushgateway ? [{ name: 'PUSHGATEWAY', value: pushgateway }] : []),
      ]),
    ],
  });
}

function checkNotOwnVolume({ groups }: Release, { _settings: { volumes } }: BackupStore): void {
  const claim = volumes[0]?.persistentVolumeClaim?.claimName;
  if (!groups.some(({ name }) => claim?.replace(/\d+$/, '') === `${DATA_VOLUME}-${name}-`)) return;
  refuse({
    prop: 'backup.to',
    reason: "this is a member's PVC, so the backups would be deleted with the data",
    got: claim,
    allowed: 'a PVC that no member uses',
    fix: 'create a separate PVC for the backups',
  });
}
