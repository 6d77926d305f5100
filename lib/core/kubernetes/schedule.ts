// The grammar of a CronJob's schedule, as patterns, so that Helm and editors can check it too.

const spell = (name: string) => `${name}|${name.toLowerCase()}|${name.toUpperCase()}`;
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ').map(spell);
const WEEKDAYS = 'Sun Mon Tue Wed Thu Fri Sat'.split(' ').map(spell);

const FIELDS = [
  '[0-5]?\\d',
  '[01]?\\d|2[0-3]',
  '0?[1-9]|[12]\\d|3[01]',
  `0?[1-9]|1[0-2]|${MONTHS.join('|')}`,
  `[0-6]|${WEEKDAYS.join('|')}`,
].map((value) => {
  const entry = `([*?]|(${value})(-(${value}))?)(/[1-9]\\d?)?`;
  return `${entry}(,${entry})*`;
});

const MACRO = '@(hourly|daily|midnight|weekly|monthly|yearly|annually|every (\\d+[smh])+)';

export const SCHEDULE = `^(${MACRO}|${FIELDS.join(' +')})$`;

/** Matches the ranges that start at a number, or its name, and end below it. */
function matchReversed(start: number): string {
  const [tens, ones] = [Math.floor(start / 10), start % 10];
  const names = [MONTHS[start - 1], WEEKDAYS[start]].filter(Boolean);
  const ends = [
    ...(tens > 0 ? [`[0-${tens - 1}]?\\d`] : []),
    ...(ones > 0 ? [`${tens}?[0-${ones - 1}]`] : []),
    ...(start <= MONTHS.length ? MONTHS.slice(0, start - 1) : []),
    ...(start < WEEKDAYS.length ? WEEKDAYS.slice(0, start) : []),
  ];
  return `(${[`0?${start}`, ...names].join('|')})-(${ends.join('|')})`;
}

const REVERSED = Array.from({ length: 59 }, (_, index) => matchReversed(index + 1));

/** A range such as `22-2`. */
export const REVERSED_RANGE = `\\b(${REVERSED.join('|')})\\b`;
