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
import { type Dataset, rclone, storeJob } from './store-job';

/** The manifests of a restore, and what the members need to fetch the backup from it. */
export interface RestoreSettings extends JobManifests {
  readonly part: PodPart;
}

/**
 * Builds the Job that loads a backup and serves it to the first member. This way, members need no
 * access to the store, and a backup PVC is mounted on only one node.
 *
 * @throws if a prop is invalid
 */
export function resolveRestoreJob(
  release: Release,
  shared: JobSettings,
  props: RestoreProps,
  dataset: Dataset,
): RestoreSettings {
  const { from } = props;
  const template = storeJob(release, 'restore', shared, props, from, dataset);
  const manifests = jobManifests(release, shared, {
    ...template,
    env: [],
    files: ['restore.sh', 'server.sh', 'download.sh', 'store.sh'],
    spec: RETRY_UNLESS_FATAL,
    before: [
      ...template.before,
      rclone(release, shared, 'restore', from, props, selection(shared.group, props)),
    ],
  });
  const metadata = manifests.job.metadata as k8s.ObjectMeta;
  const selector = jobLabels(release, shared.group, 'restore');
  const spec = {
    selector,
    ports: [{ name: 'tcp-redis', port: release.redisPort, protocol: 'TCP', appProtocol: 'tcp' }],
  };
  return {
    ...manifests,
    service: k8s.KubeService.manifest({ metadata, spec }),
    part: {
      files: { 'server.sh': textFile('backup', 'server.sh') },
      redisEnv: [{ name: 'RESTORE', value: serviceAddress(metadata.name as string) }],
      egress: [egressTo({ labels: selector, ports: [release.redisPort] })],
    },
  };
}

/** The environment variables that tell download.sh which file to fetch. */
function selection(
  { name }: ReplicaGroup,
  { backup = 'latest', release, namespace }: RestoreProps,
): k8s.EnvVar[] {
  for (const [field, value] of Object.entries({ release, namespace })) {
    if (value !== undefined && backup !== 'latest')
      refuse({
        prop: `restore.${field}`,
        reason:
          "it selects which release's latest backup to restore, but restore.backup names a file",
        got: value,
        allowed: `restore.${field} or restore.backup`,
        fix: `remove restore.${field}`,
      });
  }
  return [
    { name: 'BACKUP', value: backup },
    namespace === undefined
      ? envFromField('NAMESPACE', 'metadata.namespace')
      : { name: 'NAMESPACE', value: namespace },
    { name: 'RELEASE', value: release ?? name },
  ];
}
