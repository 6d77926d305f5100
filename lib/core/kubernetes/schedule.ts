// The grammar of a CronJob's schedule, as patterns, so that Helm and editors can check it too.

/** Matches the usual spellings of a name: `Jan`, `jan` or `JAN`. */
function anySpelling(name: string): string {
  return `${name}|${name.toLowerCase()}|${name.toUpperCase()}`;
}

/** A pattern for each month's name. In a schedule, `Jan` equals 1. */
const MONTH_NAMES = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ').map(anySpelling);
/** A pattern for each weekday's name. In a schedule, `Sun` equals 0. */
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

/** A whole schedule. */
export const SCHEDULE = `^(${MACRO}|${FIVE_FIELDS})$`;

/** Patterns for every way to write a number of at least 1: `1`, `01`, `Jan` and `Mon` for 1. */
function patternsEqualTo(value: number): string[] {
  const patterns = [`0?${value}`];
  if (value <= MONTH_NAMES.length) patterns.push(MONTH_NAMES[value - 1]);
  if (value < WEEKDAY_NAMES.length) patterns.push(WEEKDAY_NAMES[value]);
  return patterns;
}

/** Patterns for every way to write any number that is less than `value`. */
function patternsBelow(value: number): string[] {
  const tens = Math.floor(value / 10);
  const ones = value % 10;
  const patterns: string[] = [];
  // For 23, this matches 0 to 19.
  if (tens > 0) patterns.push(`[0-${tens - 1}]?\\d`);
  // For 23, this matches 20 to 22. The tens digit is optional, so that `4` matches as `04` does.
  if (ones > 0) patterns.push(`${tens}?[0-${ones - 1}]`);
  // The names of the earlier months and weekdays.
  if (value <= MONTH_NAMES.length) patterns.push(...MONTH_NAMES.slice(0, value - 1));
  if (value < WEEKDAY_NAMES.length) patterns.push(...WEEKDAY_NAMES.slice(0, value));
  return patterns;
}

/**
 * A regular expression cannot compare two numbers, so this builds one alternative for each possible
 * start of a range: that number, a dash, and any smaller number. In effect, the alternative for 2
 * is `(2|Feb|Tue)-(0|1|Jan|Sun|Mon)`.
 */
function reversedRanges(): string {
  const ranges: string[] = [];
  for (let start = 1; start <= 59; start++) {
    const starts = patternsEqualTo(start).join('|');
    const ends = patternsBelow(start).join('|');
    ranges.push(`(${starts})-(${ends})`);
  }
  return ranges.join('|');
}

/** A range that ends before it starts, which Kubernetes rejects: `22-2` or `Fri-Mon`. */
export const REVERSED_RANGE = `\\b(${reversedRanges()})\\b`;
