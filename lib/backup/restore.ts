import {
  envFromField,
  hasToken,
  k8s,
  type PodPart,
  type ReplicaGroup,
  refuse,
  textFile,
} from '../core';
import { egressTo } from '../network';
import { type Release, serviceAddress } from '../server';
import { type JobManifests, type JobSettings, jobLabels, jobManifests } from './job';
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
  inputs: JobSettings,
  props: RestoreProps,
  dataset: Dataset,
): RestoreSettings {
  const { from } = props;
  const template = storeJob(release, 'restore', inputs, props, from, dataset);
  const manifests = jobManifests(release, inputs, {
    ...template,
    env: [],
    files: ['restore.sh', 'server.sh', 'download.sh', 'store.sh'],
    // The scripts exit with code 3 if a retry would not help.
    spec: {
      podFailurePolicy: {
        rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }],
      },
    },
    before: [
      ...template.before,
      rclone(release, inputs, 'restore', from, props, selection(inputs.group, props)),
    ],
  });
  const metadata = manifests.job.metadata as k8s.ObjectMeta;
  const selector = jobLabels(release, inputs.group, 'restore');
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
  if (!/^\w[\w.:+=@-]*$/.test(backup) && !hasToken(backup))
    refuse({
      prop: 'restore.backup',
      reason: 'not a valid backup file name',
      got: backup,
      allowed: 'latest, or a name of letters, digits and . : + = @ - _, without a directory',
      fix: "copy the name from a backup's log; put any directory in the store's prefix",
    });
  for (const [field, value] of Object.entries({ release, namespace })) {
    if (value === undefined) continue;
    if (backup !== 'latest')
      refuse({
        prop: `restore.${field}`,
        reason:
          "it selects which release's latest backup to restore, but restore.backup names a file",
        got: value,
        allowed: `restore.${field} or restore.backup`,
        fix: `remove restore.${field}`,
      });
    if (!/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(value) && !hasToken(value))
      refuse({
        prop: `restore.${field}`,
        reason: `not a valid ${field} name`,
        got: value,
        allowed: 'up to 63 lowercase letters, digits and dashes',
        fix: "take it from a backup's file name, which begins with NAMESPACE.RELEASE",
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
