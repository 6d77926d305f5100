import type { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import { checkType } from '../checks';
import { imageReference, type k8s, objectName } from '../kubernetes';
import { CONFIG_MOUNT, containerSecurityContext, requirements, SCRIPTS_PATH } from '../pods';
import { refuse, wholeNumber } from '../refusal';
import type { Release } from '../release';
import { type JobSettings, type JobTemplate, jobObjects } from './job';
import type { BackupProps, RestoreProps } from './job-props';
import { checkUrl, type Store } from './store';

const MOUNT: k8s.VolumeMount = { name: 'backup', mountPath: '/backup' };
const NAMESPACE: k8s.EnvVar = { name: 'NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } };
const RCLONE = 'rclone:1.75';

/**
 * Defines the CronJob that makes backups, its ConfigMap and its NetworkPolicy.
 *
 * @throws if the release has backups already, or a prop is invalid
 */
export function backupJob(scope: Construct, release: Release, inputs: JobSettings, props: BackupProps): ApiObject {
  checkType('BackupProps', 'backup', props);
  const { schedule, to, keep = 14, pushgateway } = props;
  if (pushgateway !== undefined) checkUrl('backup.pushgateway', pushgateway, 'http://pushgateway.monitoring:9091');
  if (!/^(\S+ ){4}\S+$/.test(schedule) && !/^@(hourly|daily|midnight|weekly|monthly|yearly|annually)$/.test(schedule))
    refuse({
      prop: 'backup.schedule',
      reason: 'not a schedule of a CronJob',
      got: schedule,
      allowed: 'minute, hour, day of the month, month and day of the week, with a blank between them',
      fix: "write it like '0 2 * * *', which is every night at two",
    });
  return jobObjects(scope, release, inputs, {
    ...shared(inputs, to),
    component: 'backup',
    field: 'backup',
    schedule,
    files: ['backup.sh', 'server.sh', 'upload.sh'],
    // A backup that never ends would keep all later ones from starting.
    spec: { backoffLimit: 2, activeDeadlineSeconds: 6 * 3600 },
    after: [
      rclone(release, inputs, 'upload', to, props.image, [
        { name: 'KEEP', value: String(wholeNumber('backup.keep', keep, { minimum: 1, below: 'no backup would stay' })) },
        { name: 'RELEASE', value: release.name },
        ...(pushgateway ? [{ name: 'PUSHGATEWAY', value: pushgateway }, NAMESPACE] : []),
      ]),
    ],
  });
}

/**
 * Defines the Job that restores a backup into an empty release, its ConfigMap and its NetworkPolicy.
 *
 * @throws if the release has a restore already, or a prop is invalid
 */
export function restoreJob(scope: Construct, release: Release, inputs: JobSettings, props: RestoreProps): ApiObject {
  checkType('RestoreProps', 'restore', props);
  const { from, backup = 'latest' } = props;
  const of = props.release === undefined ? release.name : objectName('restore.release', props.release);
  return jobObjects(scope, release, inputs, {
    ...shared(inputs, from),
    component: 'restore',
    field: 'restore',
    files: ['restore.sh', 'server.sh', 'copy.sh', 'copy.lua', 'download.sh'],
    // The script ends with exit code 3 if another try would not help.
    spec: { podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }] } },
    before: [
      rclone(release, inputs, 'download', from, props.image, [
        { name: 'BACKUP', value: backup },
        { name: 'RELEASE', value: of },
      ]),
    ],
  });
}

/** A server of the release's image that holds all data, and a folder for the file. */
function shared(
  { memoryLimit }: JobSettings,
  store: Store,
): Pick<JobTemplate, 'env' | 'memberFiles' | 'resources' | 'volumes' | 'mounts' | 'reach'> {
  const memory = `${Math.ceil(memoryLimit / 2 ** 20)}Mi`;
  return {
    env: [],
    memberFiles: ['redis.conf'],
    resources: { cpuRequest: '100m', memoryRequest: memory, memoryLimit: memory },
    volumes: [{ name: MOUNT.name, emptyDir: {} }, ...store._settings.volumes],
    mounts: [MOUNT],
    reach: { memberPorts: [], anywhere: true },
  };
}

/** The container that knows the store. */
function rclone(
  release: Release,
  inputs: JobSettings,
  script: string,
  store: Store,
  image: string | undefined,
  env: k8s.EnvVar[],
): k8s.Container {
  const { env: variables, mounts } = store._settings;
  return {
    name: script,
    image: release.pulled(
      imageReference(`${script === 'upload' ? 'backup' : 'restore'}.image`, image ?? `docker.io/rclone/${RCLONE}`, RCLONE),
    ),
    imagePullPolicy: inputs.pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${script}.sh`],
    env: [
      { name: 'RCLONE_CONFIG', value: '/dev/null' }, // all settings are in variables
      { name: 'RCLONE_LOW_LEVEL_RETRIES', value: '3' },
      { name: 'RCLONE_RETRIES', value: '1' }, // Kubernetes tries again
      { name: 'RCLONE_CONTIMEOUT', value: '5s' },
      { name: 'RCLONE_TIMEOUT', value: '1m' }, // without a byte
      ...variables,
      ...env,
    ],
    resources: requirements(script, { cpuRequest: '50m', memoryRequest: '64Mi', memoryLimit: '256Mi' }, {}),
    securityContext: containerSecurityContext(),
    terminationMessagePath: `${MOUNT.mountPath}/result`,
    volumeMounts: [CONFIG_MOUNT, MOUNT, ...mounts],
  };
}
