import type { k8s } from '../kubernetes';
import { hasToken, refuse, wholeNumber } from '../refusal';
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
  const schedule = typeof cron === 'string' ? cron : cron.expressionString;
  if (pushgateway !== undefined)
    checkUrl('backup.pushgateway', pushgateway, 'http://pushgateway.monitoring:9091');
  if (
    !hasToken(schedule) &&
    !/^(\S+ ){4}\S+$/.test(schedule) &&
    !/^@(hourly|daily|midnight|weekly|monthly|yearly|annually)$/.test(schedule)
  )
    refuse({
      prop: 'backup.schedule',
      reason: 'not a schedule of a CronJob',
      got: schedule,
      allowed:
        'minute, hour, day of the month, month and day of the week, with a blank between them',
      fix: "write it like '0 2 * * *', which is every night at two",
    });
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
