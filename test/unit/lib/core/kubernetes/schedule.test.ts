import { inFormat } from '../../../../support/formats';

const cronSchedule = inFormat('Cron');

// The verdicts are those of robfig/cron 3.0.1, the parser of the API server, except that it
// tolerates stray spaces, commas and plus signs, and rejects reversed ranges.

test.each([
  '0 2 * * *',
  '*/15 0-6,22 1,15 JAN-jun mon-FRI',
  '5/20 2 ? * ?',
  '?/5 * * * *',
  '0  2 * * 0',
  '*/90 * * * *',
  '@daily',
  '@every 1h30m',
])('%p is a schedule', (schedule) => {
  expect(cronSchedule('schedule', schedule)).toBe(schedule);
});

test.each([
  'every night at two am',
  '99 99 * * *',
  '0 2 * *',
  '0 0 2 * * *',
  '0 2 0 * *',
  '0 2 * * 7',
  '0 2 L * *',
  '0 2 * * 1#2',
  '0 2 * jan1 *',
  '0 2 * * monday',
  '*/0 * * * *',
  ' 0  2 * * 0 ',
  '0, +2 * * *',
  '@DAILY',
  '@reboot',
  '@every 1d',
  'CRON_TZ=UTC 0 2 * * *',
  '',
])('%p is refused', (schedule) => {
  expect(() => cronSchedule('schedule', schedule)).toThrow(
    /^schedule: not a valid CronJob schedule/,
  );
});
