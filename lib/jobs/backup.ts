import { cronSchedule, type k8s } from '../kubernetes';
import { wholeNumber } from '../refusal';
import type { Release } from '../release';
import { type JobManifests, type JobSettings, jobManifests } from './job';
import type { BackupProps } from './job-props';
import { checkUrl } from './store';
import { rclone, storeJob } from './store-job';

const NAMESPACE: k8s.EnvVar = {
  name: 'NAMESPACE',
  valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } },
};

/**
 * The CronJob that makes backups.
 *
 * @throws if a prop is invalid
 */
export function resolveBackup(
  release: Release,
  inputs: JobSettings,
  props: BackupProps,
  members: { readonly memoryLimit: number; readonly isStandby: boolean },
): JobManifests {
  const { schedule: cron, to, retention = 14, pushgateway } = props;
  const schedule = cronSchedule(
    'backup.schedule',
    typeof cron === 'string' ? cron : cron.expressionString,
  );
  if (pushgateway !== undefined)
    checkUrl('backup.pushgateway', pushgateway, 'http://pushgateway.monitoring:9091');
  return jobManifests(release, inputs, {
    ...storeJob('backup', inputs, props, to, members.memoryLimit),
    env: members.isStandby ? [{ name: 'STANDBY', value: 'yes' }] : [],
    schedule,
    files: ['backup.sh', 'server.sh', 'upload.sh'],
    // A backup that never ends would keep all later ones from starting.
    spec: { backoffLimit: 2, activeDeadlineSeconds: 6 * 3600 },
    after: [
      rclone(release, inputs, 'backup', to, props, [
        {
          name: 'KEEP',
          value: String(
            wholeNumber('backup.retention', retention, {
              minimum: 1,
              below: 'no backup would stay',
            }),
          ),
        },
        { name: 'RELEASE', value: release.name },
        ...(pushgateway ? [{ name: 'PUSHGATEWAY', value: pushgateway }, NAMESPACE] : []),
      ]),
    ],
  });
}
