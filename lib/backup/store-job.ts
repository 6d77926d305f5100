// What the backup and restore Jobs have in common: a temporary server, a scratch volume for the RDB
// file, and an rclone container that moves the file to or from the store.

import type { Size } from 'cdk8s';
import {
  defaultImage,
  formatBytes,
  k8s,
  MEBIBYTE,
  type PodPart,
  parseBytes,
  refuse,
  SCRIPTS_PATH,
  sizeText,
} from '../core';
import { groupDestination } from '../network';
import {
  CONFIG_MOUNT,
  containerSecurityContext,
  type Release,
  resourceRequirements,
} from '../server';
import type { JobSettings, JobTemplate } from './job';
import type { StoreClientProps } from './job-props';
import { moduleVolumes } from './modules';
import type { BackupStore } from './store';

const SCRATCH_MOUNT: k8s.VolumeMount = { name: 'backup', mountPath: '/backup' };
/**
 * The Kubernetes cluster's CA certificate. store.sh puts a hash of it in each backup's filename, to
 * tell apart releases of the same name in different Kubernetes clusters.
 */
const CLUSTER_CA_MOUNT: k8s.VolumeMount = {
  name: 'cluster',
  mountPath: '/run/cluster',
  readOnly: true,
};
const RCLONE_IMAGE = defaultImage('rclone');

type Component = 'backup' | 'restore';

/** What a Job's temporary server needs to load the members' data. */
export interface Dataset {
  /** The members' Redis memory limit, in bytes. */
  readonly memoryLimit: number;
  /** The paths of the modules that the members load. */
  readonly modules: readonly string[];
  /** The user's extra volumes and init containers for the members, which may provide modules. */
  readonly extras: PodPart;
}

/** The part of a Job's template that is the same for backup and restore. */
type StoreJobTemplate = Omit<JobTemplate, 'env' | 'files' | 'spec'> & {
  readonly containersBefore: k8s.Container[];
};

/**
 * Builds the template of a backup or restore Job. It has enough memory for a temporary server with
 * a master's data, and a scratch volume for the RDB file.
 *
 * @throws if the data may not fit, or a store without a Secret has no service account
 */
export function storeJobTemplate(
  release: Release,
  component: Component,
  shared: JobSettings,
  props: StoreClientProps & { readonly pushgateway?: string },
  backupStore: BackupStore,
  { memoryLimit, modules, extras }: Dataset,
): StoreJobTemplate {
  const store = backupStore._settings;
  checkSizes(release, component, props, memoryLimit);
  const serviceAccountName = props.serviceAccountName ?? shared.pod.specFields.serviceAccountName;
  if (store.usesPodIdentity && serviceAccountName === undefined)
    refuse({
      prop: `${component}.serviceAccountName`,
      reason: 'the store has no Secret with access keys, so it needs a ServiceAccount identity',
      allowed: 'the name of a ServiceAccount with access to the bucket',
      fix: 'set it, or give the store a secret',
    });
  const moduleSources = moduleVolumes(component, modules, extras);
  const memory = `${Math.ceil(memoryLimit / MEBIBYTE)}Mi`;
  // A NetworkPolicy cannot select a bucket or a Pushgateway by its URL.
  const needsAllEgress = !store.isVolume || props.pushgateway !== undefined;
  return {
    component,
    folder: 'backup',
    containersBefore: moduleSources.initContainers,
    props,
    memberFiles: ['redis.conf'],
    // EKS injects AWS credentials into every container. Only rclone needs them, so this keeps them
    // out of the container that has the Redis password.
    podAnnotations: store.usesPodIdentity ? { 'eks.amazonaws.com/skip-containers': component } : {},
    defaultResources: { cpuRequest: '100m', memoryRequest: memory, memoryLimit: memory },
    volumes: [
      scratchVolume(props),
      // Kubernetes publishes this ConfigMap in every namespace.
      { name: CLUSTER_CA_MOUNT.name, configMap: { name: 'kube-root-ca.crt' } },
      ...store.volumes,
      ...moduleSources.volumes,
    ],
    mounts: [SCRATCH_MOUNT, ...moduleSources.mounts],
    traffic: {
      destinations: needsAllEgress ? [] : [groupDestination(shared.group)],
      needsAllEgress,
      // A restore Job accepts a connection from the member that fetches the backup.
      ports: component === 'restore' ? [release.redisPort] : [],
    },
  };
}

/**
 * Refuses limits that are too small for the data. The Job loads one replica group (a shard, in a
 * cluster) into memory at a time, but keeps the RDB files of all groups on its disk.
 */
function checkSizes(
  release: Release,
  component: Component,
  { resources, scratchVolume }: StoreClientProps,
  memoryLimit: number,
): void {
  const groupsInMemory = 1;
  checkFits(
    `${component}.resources.memoryLimit`,
    resources?.memoryLimit,
    memoryLimit,
    groupsInMemory,
  );
  const groupsOnDisk = release.groups.length;
  if (scratchVolume) {
    checkFits(`${component}.scratchVolume.size`, scratchVolume.size, memoryLimit, groupsOnDisk);
  } else {
    const prop = `${component}.resources.ephemeralStorageLimit`;
    checkFits(prop, resources?.ephemeralStorageLimit, memoryLimit, groupsOnDisk);
  }
}

/** Refuses a size that cannot hold the data of `groupCount` masters at their memory limit. */
function checkFits(
  prop: string,
  size: Size | string | undefined,
  memoryLimit: number,
  groupCount: number,
): void {
  const neededBytes = groupCount * memoryLimit;
  if (size === undefined || parseBytes(size) >= neededBytes) return;
  const needed = formatBytes(neededBytes);
  const limit = groupCount > 1 ? 'the Redis memory limit of all masters' : 'the Redis memory limit';
  refuse({
    prop,
    reason: 'a full dataset may not fit',
    got: sizeText(size),
    allowed: `at least ${limit}, ${needed}`,
    fix: `use ${needed}`,
  });
}

function scratchVolume(props: StoreClientProps): k8s.Volume {
  if (props.scratchVolume === undefined) return { name: SCRATCH_MOUNT.name, emptyDir: {} };
  const { size, storageClassName } = props.scratchVolume;
  const spec = {
    accessModes: ['ReadWriteOnce'],
    storageClassName,
    resources: { requests: { storage: k8s.Quantity.fromString(sizeText(size)) } },
  };
  return { name: SCRATCH_MOUNT.name, ephemeral: { volumeClaimTemplate: { spec } } };
}

/** The rclone container, the only one with access to the store. */
export function rcloneContainer(
  release: Release,
  shared: JobSettings,
  component: Component,
  store: BackupStore,
  { rcloneImage, rcloneResources = {} }: StoreClientProps,
  env: k8s.EnvVar[],
): k8s.Container {
  const script = component === 'backup' ? 'upload' : 'download';
  return {
    name: script,
    image: release.mirroredImage(rcloneImage ?? RCLONE_IMAGE),
    imagePullPolicy: shared.pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${script}.sh`],
    env: [
      // rclone needs no config file, because all of its settings are environment variables.
      { name: 'RCLONE_CONFIG', value: '/dev/null' },
      { name: 'RCLONE_LOW_LEVEL_RETRIES', value: '3' },
      // Kubernetes retries a failed pod, so rclone does not repeat the whole transfer.
      { name: 'RCLONE_RETRIES', value: '1' },
      { name: 'RCLONE_CONTIMEOUT', value: '5s' },
      // How long a transfer may be idle, not how long it may take.
      { name: 'RCLONE_TIMEOUT', value: '1m' },
      ...store._settings.env,
      ...env,
    ],
    resources: resourceRequirements(
      `${component}.rcloneResources`,
      { cpuRequest: '50m', memoryRequest: '64Mi', memoryLimit: '256Mi' },
      rcloneResources,
    ),
    securityContext: containerSecurityContext(),
    // upload.sh writes its result to this file, and the CLI reads it from the pod's status.
    terminationMessagePath: `${SCRATCH_MOUNT.mountPath}/result`,
    volumeMounts: [CONFIG_MOUNT, SCRATCH_MOUNT, CLUSTER_CA_MOUNT, ...store._settings.mounts],
  };
}
