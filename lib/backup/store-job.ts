import {
  defaultImage,
  formatBytes,
  k8s,
  type PodPart,
  parseBytes,
  refuse,
  sizeText,
} from '../core';
import { groupDestination } from '../network';
import {
  CONFIG_MOUNT,
  containerSecurityContext,
  type Release,
  requirements,
  SCRIPTS_PATH,
} from '../server';
import type { JobSettings, JobTemplate } from './job';
import type { StoreClientProps } from './job-props';
import { moduleVolumes } from './modules';
import type { BackupStore } from './store';

// Shared by the backup and restore Jobs.

const MOUNT: k8s.VolumeMount = { name: 'backup', mountPath: '/backup' };
/** The cluster's CA certificate, which store.sh uses to recognize this cluster's backups. */
const CLUSTER: k8s.VolumeMount = { name: 'cluster', mountPath: '/run/cluster', readOnly: true };
const RCLONE = defaultImage('rclone');

type Component = 'backup' | 'restore';

/** What a Job's own Redis needs to load the members' data. */
export interface Dataset {
  /** The members' Redis memory limit, in bytes. */
  readonly memoryLimit: number;
  /** The paths of the modules that the members load. */
  readonly modules: readonly string[];
  /** What the user adds to the members, which may provide those modules. */
  readonly extras: PodPart;
}

/**
 * The Job template: a temporary server large enough for all data, and a volume for the RDB file.
 *
 * @throws if the data may not fit, or a store without a Secret has no service account
 */
export function storeJob(
  release: Release,
  component: Component,
  { group, pod }: JobSettings,
  props: StoreClientProps & { readonly pushgateway?: string },
  { _settings: store }: BackupStore,
  { memoryLimit, modules, extras }: Dataset,
): Omit<JobTemplate, 'env' | 'files' | 'spec'> & { readonly before: k8s.Container[] } {
  const memory = `${Math.ceil(memoryLimit / 2 ** 20)}Mi`;
  const { scratchVolume: scratch, resources } = props;
  const sizes = {
    'resources.memoryLimit': resources?.memoryLimit,
    'scratchVolume.size': scratch?.size,
    'resources.ephemeralStorageLimit': scratch ? undefined : resources?.ephemeralStorageLimit,
  };
  for (const [field, size] of Object.entries(sizes)) {
    const prop = `${component}.${field}`;
    // The Job loads one group at a time, but keeps the files of all.
    const groups = field === 'resources.memoryLimit' ? 1 : release.groups.length;
    const needed = formatBytes(groups * memoryLimit);
    if (size !== undefined && parseBytes(size) < groups * memoryLimit)
      refuse({
        prop,
        reason: 'a full dataset may not fit',
        got: sizeText(size),
        allowed: `at least the Redis memory limit${groups > 1 ? ' of all masters' : ''}, ${needed}`,
        fix: `use ${needed}`,
      });
  }
  if (
    store.usesPodIdentity &&
    (props.serviceAccountName ?? pod.specFields.serviceAccountName) === undefined
  )
    refuse({
      prop: `${component}.serviceAccountName`,
      reason: 'the store has no Secret with access keys, so it needs a ServiceAccount identity',
      allowed: 'the name of a ServiceAccount with access to the bucket',
      fix: 'set it, or give the store a secret',
    });
  const anywhere = !store.isVolume || props.pushgateway !== undefined;
  const forModules = moduleVolumes(component, modules, extras);
  return {
    component,
    folder: 'backup',
    before: forModules.initContainers,
    props,
    memberFiles: ['redis.conf'],
    // Keeps the token that EKS injects out of the container that has the Redis password.
    podAnnotations: store.usesPodIdentity ? { 'eks.amazonaws.com/skip-containers': component } : {},
    resources: { cpuRequest: '100m', memoryRequest: memory, memoryLimit: memory },
    volumes: [
      scratchVolume(props),
      // Kubernetes publishes this ConfigMap in every namespace.
      { name: CLUSTER.name, configMap: { name: 'kube-root-ca.crt' } },
      ...store.volumes,
      ...forModules.volumes,
    ],
    mounts: [MOUNT, ...forModules.mounts],
    traffic: {
      destinations: anywhere ? [] : [groupDestination(group)],
      anywhere,
      ports: component === 'restore' ? [release.redisPort] : [],
    },
  };
}

function scratchVolume({ scratchVolume: given }: StoreClientProps): k8s.Volume {
  if (given === undefined) return { name: MOUNT.name, emptyDir: {} };
  const { size, storageClassName } = given;
  const spec = {
    accessModes: ['ReadWriteOnce'],
    storageClassName,
    resources: { requests: { storage: k8s.Quantity.fromString(sizeText(size)) } },
  };
  return { name: MOUNT.name, ephemeral: { volumeClaimTemplate: { spec } } };
}

/** The rclone container, the only one with access to the store. */
export function rclone(
  release: Release,
  shared: JobSettings,
  component: Component,
  store: BackupStore,
  { image, rcloneResources = {} }: StoreClientProps,
  env: k8s.EnvVar[],
): k8s.Container {
  const script = component === 'backup' ? 'upload' : 'download';
  const { env: variables, mounts } = store._settings;
  return {
    name: script,
    image: release.pulled(image ?? RCLONE),
    imagePullPolicy: shared.pod.imagePullPolicy,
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
      `${component}.rcloneResources`,
      { cpuRequest: '50m', memoryRequest: '64Mi', memoryLimit: '256Mi' },
      rcloneResources,
    ),
    securityContext: containerSecurityContext(),
    terminationMessagePath: `${MOUNT.mountPath}/result`,
    volumeMounts: [CONFIG_MOUNT, MOUNT, CLUSTER, ...mounts],
  };
}
