import { defaultComment } from './default-comments';
import type { Entry, Outcome } from './entry';
import type { ImportedRelease } from './import';
import { printable } from './terminal';
import { propText } from './translation';
import { type Path, type Tree, valueAt } from './tree';

/** The outcomes in the order of the report, each with its title. */
const SECTIONS: readonly (readonly [Outcome, string])[] = [
  [
    'dangerous',
    'Dangerous: data, clients or a protection may be lost. Accept each key with --accept KEY',
  ],
  ['accepted', 'Dangerous, and accepted'],
  ['changed', 'Changed to the nearest value that works'],
  ['not possible', 'Not possible'],
  ['taken over', 'Taken over'],
  ['without effect', 'Without effect in the chart too'],
  ['not needed', 'Not needed here'],
  ['default', 'The default here too, or switched off'],
  ['not a value', 'Not values of the chart'],
];

/** The width of the report in characters. */
const WIDTH = 110;

/** Renders the import report: the next steps, and the outcome for every key. */
export function reportOf(imported: ImportedRelease): string {
  const { chart, range, release, entries, steps } = imported;
  const given = entries.filter(
    ({ isChartDefault, outcome }) => !isChartDefault || /dangerous|accepted/.test(outcome),
  );
  const sections = SECTIONS.map(([outcome, title]): [string, string[]] => {
    const matching = given.filter((entry) => entry.outcome === outcome);
    return [`${title} (${matching.length})`, grouped(matching, release)];
  });
  const chartDefaults = entries.filter(
    (entry) => entry.isChartDefault && entry.prop && valueAt(release, entry.prop) !== undefined,
  );
  return [
    `The release ${release.name}, from values of ${chart.name}${chart.ranges.length > 1 ? `, version ${range.name}` : ''}`,
    ...section('Before you apply', steps.flatMap(step)),
    ...section('Names that change', renamed(imported)),
    ...sections
      .filter(([, lines]) => lines.length > 0)
      .flatMap(([title, lines]) => section(title, lines)),
    ...section(
      'Not in the values: set so that the release behaves like the chart',
      grouped(chartDefaults.map(defaultEntry(release)), release),
    ),
    '',
  ]
    .map(printable)
    .join('\n');
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
}

/** Formats a step: its text, then each command on its own line. */
function step(text: string): string[] {
  const [words, ...commands] = text.split('\n');
  return [
    ...wrapped(words.split(' '), ' ').map((line, index) => `${index === 0 ? '-' : ' '} ${line}`),
    ...commands.map((command) => `    ${command}`),
  ];
}

/** Keys that map to a prop get one line each. The others are grouped by reason. */
function grouped(entries: readonly Entry[], release: Tree): string[] {
  const reasons = new Map<string, string[]>();
  const lines: string[] = [];
  for (const { key, part, prop, why = '' } of entries) {
    const name = part === undefined ? key : `${key} (${part})`;
    if (prop) {
      const value = valueAt(release, prop);
      lines.push(
        `${name} -> ${propText(prop)}${value === undefined ? ': the default' : isPrivate(prop) ? '' : shown(value)}`,
        ...(why === '' ? [] : wrapped(why.split(' '), ' ').map((line) => `    ${line}`)),
      );
    } else if (reasons.get(why)?.push(name) === undefined) reasons.set(why, [name]);
  }
  for (const [why, names] of reasons) {
    if (why !== '') lines.push(...wrapped(`${why}${why.endsWith('.') ? '' : ':'}`.split(' '), ' '));
    lines.push(...wrapped(names, ', ').map((line) => (why === '' ? line : `    ${line}`)));
  }
  return lines;
}

/** Free text may hold a password, and a renamed command's new name is effectively one. */
function isPrivate(prop: Path): boolean {
  return prop.includes('annotations') || prop.some((key) => key.startsWith('rename-command'));
}

/** A value that fits into a line. */
function shown(value: unknown): string {
  return ['string', 'number', 'boolean'].includes(typeof value) && String(value).length < 60
    ? `: ${value}`
    : '';
}

/** A default of the chart, as an entry without a key. */
function defaultEntry(release: Tree): (entry: Entry) => Entry {
  return ({ prop = [] }) => ({
    key: `${propText(prop)}${shown(valueAt(release, prop))}`,
    outcome: 'taken over',
    why: defaultComment(prop),
  });
}

/** The names that applications use and that change in the release. */
function renamed({ chart, release, oldName }: ImportedRelease): string[] {
  const found = chart.renamed.filter(([old, , prop], index, all) => {
    const isThere = prop === undefined || valueAt(release, prop.split('.')) !== undefined;
    return (
      isThere &&
      all.findIndex(
        ([first, , other]) =>
          first === old &&
          (other === undefined || valueAt(release, other.split('.')) !== undefined),
      ) === index
    );
  });
  const whole = oldName === release.name ? [] : [`${oldName}... -> ${release.name}...`];
  return [...whole, ...found.map(([old, now]) => `${oldName}${old} -> ${release.name}${now}`)];
}

function wrapped(words: readonly string[], separator: string): string[] {
  const lines = [''];
  for (const word of words) {
    const last = lines[lines.length - 1];
    if (last !== '' && last.length + word.length + separator.length > WIDTH) {
      lines[lines.length - 1] += separator.trimEnd();
      lines.push(word);
    } else lines[lines.length - 1] = last === '' ? word : `${last}${separator}${word}`;
  }
  return lines;
}
