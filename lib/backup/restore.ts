import { envFromField, k8s, type PodPart, type ReplicaGroup, refuse, textFile } from '../core';
import { egressTo } from '../network';
import { type Release, serviceAddress } from '../server';
import {
  type JobManifests,
  type JobSettings,
  jobLabels,
  jobManifests,
  RETRY_UNLESS_FATAL,
} from './job';
import type { RestoreProps } from './job-props';
import { type Dataset, rcloneContainer, storeJobTemplate } from './store-job';

/** The manifests of a restore, and what the members need to fetch the backup from it. */
export interface RestoreSettings extends JobManifests {
  readonly podPart: PodPart;
}

/**
 * Builds the Job that loads a backup into a temporary server, from which the first member then
 * replicates. This way, members need no access to the store, and a backup PVC is mounted on only
 * one node.
 *
 * @throws if a prop is invalid
 */
export function resolveRestoreJob(
  release: Release,
  shared: JobSettings,
  props: RestoreProps,
  dataset: Dataset,
): RestoreSettings {
  const template = storeJobTemplate(release, 'restore', shared, props, props.from, dataset);
  checkBackupSelection(props);
  const env = downloadEnv(shared.group, props);
  const download = rcloneContainer(release, shared, 'restore', props.from, props, env);
  const manifests = jobManifests(release, shared, {
    ...template,
    env: [],
    files: ['restore.sh', 'server.sh', 'download.sh', 'store.sh'],
    spec: RETRY_UNLESS_FATAL,
    containersBefore: [...template.containersBefore, download],
  });
  // The first member replicates from the Job's pod through a Service with the Job's name.
  const metadata = manifests.job.metadata as k8s.ObjectMeta;
  const selector = jobLabels(release, shared.group, 'restore');
  const serviceSpec = {
    selector,
    ports: [{ name: 'tcp-redis', port: release.redisPort, protocol: 'TCP', appProtocol: 'tcp' }],
  };
  return {
    ...manifests,
    service: k8s.KubeService.manifest({ metadata, spec: serviceSpec }),
    podPart: {
      files: { 'server.sh': textFile('backup', 'server.sh') },
      redisEnv: [{ name: 'RESTORE', value: serviceAddress(metadata.name as string) }],
      egress: [egressTo({ labels: selector, ports: [release.redisPort] })],
    },
  };
}

/** A backup is selected either by its filename, or as the latest one of a release. */
function checkBackupSelection({ backup = 'latest', release, namespace }: RestoreProps): void {
  if (backup === 'latest') return;
  if (release !== undefined) refuseConflictWithFilename('restore.release', release);
  if (namespace !== undefined) refuseConflictWithFilename('restore.namespace', namespace);
}

function refuseConflictWithFilename(prop: string, value: string): never {
  return refuse({
    prop,
    reason: "it selects which release's latest backup to restore, but restore.backup names a file",
    got: value,
    allowed: `${prop} or restore.backup`,
    fix: `remove ${prop}`,
  });
}

/** The environment variables that tell download.sh which file to fetch. */
function downloadEnv(
  group: ReplicaGroup,
  { backup = 'latest', release = group.name, namespace }: RestoreProps,
): k8s.EnvVar[] {
  const namespaceVariable =
    namespace === undefined
      ? envFromField('NAMESPACE', 'metadata.namespace')
      : { name: 'NAMESPACE', value: namespace };
  return [
    { name: 'BACKUP', value: backup },
    namespaceVariable,
    { name: 'RELEASE', value: release },
  ];
}
