// The grammar of a CronJob's schedule, as patterns, so that Helm and editors can check it too.

/** Matches the usual spellings of a name: `Jan`, `jan` or `JAN`. */
function anySpelling(name: string): string {
  return `${name}|${name.toLowerCase()}|${name.toUpperCase()}`;
}

/** A pattern for each month's name. */
const MONTH_NAMES = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ').map(anySpelling);
/** A pattern for each weekday's name. */
const WEEKDAY_NAMES = 'Sun Mon Tue Wed Thu Fri Sat'.split(' ').map(anySpelling);

/** 0 to 59 */
const MINUTE = '[0-5]?\\d';
/** 0 to 23 */
const HOUR = '[01]?\\d|2[0-3]';
/** 1 to 31 */
const DAY = '0?[1-9]|[12]\\d|3[01]';
/** 1 to 12, or a name */
const MONTH = `0?[1-9]|1[0-2]|${MONTH_NAMES.join('|')}`;
/** 0 to 6, or a name */
const WEEKDAY = `[0-6]|${WEEKDAY_NAMES.join('|')}`;

/** Matches a field: a list of wildcards, values and ranges with optional steps, like `0,8-18/2`. */
function fieldPattern(value: string): string {
  const valueOrRange = `(${value})(-(${value}))?`;
  const optionalStep = '(/[1-9]\\d?)?';
  const entry = `([*?]|${valueOrRange})${optionalStep}`;
  return `${entry}(,${entry})*`;
}

/** `30 2 * * Mon-Fri` */
const FIVE_FIELDS = [MINUTE, HOUR, DAY, MONTH, WEEKDAY].map(fieldPattern).join(' +');
/** `@daily` or `@every 1h30m` */
const MACRO = '@(hourly|daily|midnight|weekly|monthly|yearly|annually|every (\\d+[smh])+)';

/** A whole schedule. A reversed range such as `22-2` is left for the API server to reject. */
export const SCHEDULE = `^(${MACRO}|${FIVE_FIELDS})$`;
