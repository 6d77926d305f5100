// The backup alerts use metrics from kube-state-metrics and the Pushgateway. A release without
// backups has no such series, so they never fire for it.

import type { Alert } from './alert';
import { NAMESPACE, RELEASE_NAME } from './placeholders';

const CRON_JOB = `${RELEASE_NAME}-backup`;

/** The value of one of the backup CronJob's metrics in kube-state-metrics. */
function cronJobMetric(metric: string): string {
  return `max(kube_cronjob_${metric}{namespace="${NAMESPACE}",cronjob="${CRON_JOB}"})`;
}

const BACKUP_JOB_MATCHERS = `namespace="${NAMESPACE}",job_name=~"${CRON_JOB}-[0-9]+"`;
const JOB_START_TIMES = `kube_job_status_start_time{${BACKUP_JOB_MATCHERS}}`;
const FAILED_JOBS = `kube_job_failed{${BACKUP_JOB_MATCHERS},condition="true"} == 1`;
/** When the last backup succeeded, or 0 if none has. */
const LAST_BACKUP_TIME = `(${cronJobMetric('status_last_successful_time')} or vector(0))`;
const LAST_RUN_TIME = cronJobMetric('status_last_schedule_time');
const LAST_RUN_HAS_NOT_SUCCEEDED = `${LAST_RUN_TIME} > ${LAST_BACKUP_TIME}`;
const RUN_WAS_MISSED = `${cronJobMetric('next_schedule_time')} < time()`;
const IS_SUSPENDED = `${cronJobMetric('spec_suspend')} == 1`;

export const BACKUP_ALERTS: Alert[] = [
  {
    name: 'RedisBackupFails',
    severity: 'warning',
    // A Job that started after the last successful backup has failed.
    expression: `max(${JOB_START_TIMES} and on (job_name) ${FAILED_JOBS}) > ${LAST_BACKUP_TIME}`,
    seconds: 0,
    summary: 'the backup started at {{ $value | humanizeTimestamp }} failed',
    description:
      'It could not be taken, test-restored or uploaded. Older backups are intact. Check the ' +
      "Job's log.",
  },
  {
    name: 'RedisBackupSuspect',
    severity: 'warning',
    expression: `max(redis_backup_suspect{namespace="${NAMESPACE}",job="${CRON_JOB}"}) == 1`,
    seconds: 0,
    summary: 'the latest backup has far fewer keys',
    description:
      'That is normal if a queue has drained or keys have expired: then set ' +
      'backup.acceptFewerKeys. Otherwise, the runbook helps to tell whether data was lost.',
  },
  {
    name: 'RedisBackupTooOld',
    severity: 'warning',
    expression: `${LAST_RUN_HAS_NOT_SUCCEEDED} or ${RUN_WAS_MISSED} or ${IS_SUSPENDED}`,
    seconds: 7200,
    summary: 'a backup is overdue',
    description: 'Its Job is failing, stuck or not starting, or the CronJob is suspended.',
  },
];
