import { ApiObject, JsonPatch } from 'cdk8s';
import type { Construct } from 'constructs';
import { textFile } from '../files';
import { k8s, objectName } from '../kubernetes';
import { addressOf, SCRIPTS_PATH } from '../pods';
import type { Release } from '../release';
import { type JobSettings, jobObjects } from './job';
import type { RestoreProps } from './job-props';
import { rclone, serverAndFile } from './store-job';

/** The construct of a release, with the objects that a restore changes. */
interface Members extends Construct {
  readonly configMap: ApiObject;
  readonly statefulSet: ApiObject;
}

/**
 * Defines the Job that loads a backup, with its ConfigMap, NetworkPolicy and Service, and lets the first member take the
 * data from there. So no member knows the store, and a volume with backups is mounted on one node only.
 *
 * @throws if the release has a restore already, or a prop is invalid
 */
export function restoreJob(
  members: Members,
  release: Release,
  inputs: JobSettings,
  props: RestoreProps,
): ApiObject {
  const { from, backup = 'latest' } = props;
  const of =
    props.release === undefined ? release.name : objectName('restore.release', props.release);
  const job = jobObjects(members, release, inputs, {
    ...serverAndFile(inputs, from),
    component: 'restore',
    field: 'restore',
    files: ['restore.sh', 'server.sh', 'download.sh'],
    // The scripts end with exit code 3 if another try would not help.
    spec: {
      podFailurePolicy: {
        rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [3] } }],
      },
    },
    before: [
      rclone(release, inputs, 'download', from, props.image, [
        { name: 'BACKUP', value: backup },
        { name: 'RELEASE', value: of },
      ]),
    ],
    serves: true,
  });
  const selector = { ...release.selectorLabels, 'app.kubernetes.io/component': 'restore' };
  const spec = {
    selector,
    ports: [{ name: 'tcp-redis', port: release.redisPort, protocol: 'TCP', appProtocol: 'tcp' }],
  };
  const service = new ApiObject(
    job.node.scope as Construct,
    'Service',
    k8s.KubeService.manifest({ metadata: job.metadata.toJson(), spec }),
  );

  const readme = `${inputs.files.README}restore           If no member has data, redis does not start empty: the first one takes the backup from the Job ${job.name}. If that Job has failed or ended, redis is down until you delete it and apply again.\n`;
  members.configMap.addJsonPatch(
    JsonPatch.replace('/data/README', readme),
    ...['server.sh', 'take-backup.sh'].map((file) =>
      JsonPatch.add(`/data/${file}`, textFile('jobs', file)),
    ),
  );
  members.statefulSet.addJsonPatch(
    JsonPatch.replace('/spec/template/spec/containers/0/command', [
      'sh',
      `${SCRIPTS_PATH}/take-backup.sh`,
    ]),
    JsonPatch.add('/spec/template/spec/containers/0/env/-', {
      name: 'RESTORE',
      value: addressOf(job.name),
    }),
  );
  // A container only knows the addresses of Services that are older than it.
  members.statefulSet.addDependency(service);
  return job;
}
