import { defaultImage } from '../images';
import { imageReference, type k8s } from '../kubernetes';
import { CONFIG_MOUNT, containerSecurityContext, requirements, SCRIPTS_PATH } from '../pods';
import type { Release } from '../release';
import type { JobSettings, JobTemplate } from './job';
import type { BackupStore } from './store';

// What the Jobs of a backup and of a restore have in common.

const MOUNT: k8s.VolumeMount = { name: 'backup', mountPath: '/backup' };
const RCLONE = defaultImage('rclone');

/** A server of the release's image that holds all data, and a folder for the file. */
export function serverAndFile(
  { memoryLimit }: JobSettings,
  store: BackupStore,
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
export function rclone(
  release: Release,
  inputs: JobSettings,
  script: string,
  store: BackupStore,
  image: string | undefined,
  env: k8s.EnvVar[],
): k8s.Container {
  const { env: variables, mounts } = store._settings;
  return {
    name: script,
    image: release.pulled(
      imageReference(
        `${script === 'upload' ? 'backup' : 'restore'}.image`,
        image ?? RCLONE,
        RCLONE,
      ),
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
    resources: requirements(
      script,
      { cpuRequest: '50m', memoryRequest: '64Mi', memoryLimit: '256Mi' },
      {},
    ),
    securityContext: containerSecurityContext(),
    terminationMessagePath: `${MOUNT.mountPath}/result`,
    volumeMounts: [CONFIG_MOUNT, MOUNT, ...mounts],
  };
}
