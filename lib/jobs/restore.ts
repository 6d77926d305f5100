import type { ApiObjectProps } from 'cdk8s';
import { textFile } from '../files';
import { k8s, objectName, type PodPart } from '../kubernetes';
import { egressTo } from '../network';
import { addressOf } from '../pods';
import type { Release } from '../release';
import { type JobManifests, type JobSettings, jobManifests } from './job';
import type { RestoreProps } from './job-props';
import { rclone, storeJob } from './store-job';

/** The manifests of a restore, and what the members need for it. */
export interface RestoreSettings extends JobManifests {
  readonly service: ApiObjectProps;
  readonly part: PodPart;
}

/**
 * The Job that loads a backup and serves it to the first member. So no member knows the store, and
 * a volume with backups is mounted on one node only.
 *
 * @param memoryLimit the memory limit of redis in the members, in bytes
 * @throws if a prop is invalid
 */
export function resolveRestore(
  release: Release,
  inputs: JobSettings,
  props: RestoreProps,
  memoryLimit: number,
): RestoreSettings {
  const { from, backup = 'latest' } = props;
  const of =
    props.release === undefined ? release.name : objectName('restore.release', props.release);
  const manifests = jobManifests(release, inputs, {
    ...storeJob('restore', inputs, props, from, memoryLimit),
    env: [],
    files: ['restore.sh', 'server.sh', 'download.sh'],
    // The scripts end with exit code 3 if another try would not help.
    spec: {
      podFailurePolicy: {
        rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }],
      },
    },
    before: [
      rclone(release, inputs, 'restore', from, props, [
        { name: 'BACKUP', value: backup },
        { name: 'RELEASE', value: of },
      ]),
    ],
  });
  const metadata = manifests.job.metadata as k8s.ObjectMeta;
  const selector = release.componentLabels('restore');
  const spec = {
    selector,
    ports: [{ name: 'tcp-redis', port: release.redisPort, protocol: 'TCP', appProtocol: 'tcp' }],
  };
  const readme = `${inputs.files.README}restore           If no member has data, redis does not start empty: the first one takes the backup from the Job ${metadata.name}. If that Job has failed or ended, redis is down until you delete it and apply again.\n`;
  const scripts = ['server.sh', 'take-backup.sh'].map((file) => [file, textFile('jobs', file)]);
  return {
    ...manifests,
    service: k8s.KubeService.manifest({ metadata, spec }),
    part: {
      scripts: { redis: 'take-backup.sh' },
      files: { README: readme, ...Object.fromEntries(scripts) },
      redisEnv: [{ name: 'RESTORE', value: addressOf(metadata.name as string) }],
      egress: egressTo(selector, [release.redisPort]),
    },
  };
}
