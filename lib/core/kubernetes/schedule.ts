import { isValidCron } from 'cron-validator';
import { hasToken, refuse } from '../refusal';

const MACRO = /^@(hourly|daily|midnight|weekly|monthly|yearly|annually)$/;

/** `@every` and a Go duration. */
const INTERVAL = /^@every [-+]?(0|((\d+(\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/;

/**
 * Checks a CronJob schedule as the API server does.
 *
 * @throws if Kubernetes would reject the schedule
 */
export function cronSchedule(prop: string, schedule: string): string {
  if (hasToken(schedule) || MACRO.test(schedule) || INTERVAL.test(schedule)) return schedule;
  // The cron parser replaces names with digits, so it would read `jan1` as 11.
  const mixesNames = /[a-z]\d|\d[a-z]|[a-z]{4}/i.test(schedule);
  if (!mixesNames && isValidCron(standardized(schedule), { alias: true })) return schedule;
  return refuse({
    prop,
    reason: 'not a valid CronJob schedule',
    got: schedule,
    allowed:
      'minute (0-59), hour (0-23), day of month (1-31), month (1-12) and day of week (0-6) ' +
      'without a time zone, or a macro like @daily',
    fix: "write it like '0 2 * * *' (daily at 02:00)",
  });
}

/** Kubernetes reads `?` as `*` in any field, and tolerates stray commas and plus signs. */
function standardized(schedule: string): string {
  return schedule.replaceAll(/\S+/g, (field) => {
    const entries = field.split(',').filter((entry) => entry !== '');
    const standard = entries.map((entry) =>
      entry.replace(/^[*?](-[^/]*)?/, '*').replaceAll(/(^|[-/])\+(?=\d)/g, '$1'),
    );
    return standard.join(',') || field;
  });
}
