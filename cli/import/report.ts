// The report that `import` prints: what became of each key, and what the user must do next.

import { groupBy } from '../lists';
import { printable, wrap } from '../text';
import type { Entry, Outcome } from './entry';
import type { ImportedRelease } from './import';

/** The width of a list item's text: 80 columns, less the indentation and the bullet. */
const ITEM_WIDTH = 76;

/** Whether synth refuses the release, or the user has yet to accept a dangerous key. */
export function needsDecision({ refusals, entries }: ImportedRelease): boolean {
  return refusals.length > 0 || entries.some(({ outcome }) => outcome === 'dangerous');
}

/**
 * Formats the report. By default, it lists only what needs the user's attention.
 *
 * @param isVerbose whether to list the keys that need no attention too
 */
export function formatReport(imported: ImportedRelease, { isVerbose = false } = {}): string {
  const { origin, release, entries, refusals, steps } = imported;
  const details = isVerbose
    ? formatDetails(entries)
    : ['', 'To see what became of every key, add --verbose.'];
  const lines = [
    `Release ${release.name}, from ${origin}`,
    ...formatSection(
      'Fix in the release file, then run synth for further problems',
      refusals.flatMap(formatItem),
    ),
    ...formatSection(
      'Dangerous: resolve each key, or pass --accept KEY',
      formatByReason(entries, 'dangerous'),
    ),
    ...formatSection('Changed for you', formatByReason(entries, 'adjusted')),
    ...formatSection('Before you apply', steps.flatMap(formatItem)),
    ...details,
    '',
  ];
  return lines.map(printable).join('\n');
}

/** The sections for the keys that need no decision. */
function formatDetails(entries: readonly Entry[]): string[] {
  return [
    ...formatSection('Dangerous, but accepted', formatByReason(entries, 'accepted')),
    ...formatSection('Converted', selectEntries(entries, 'converted').map(formatConverted)),
    ...formatSection('Not needed', formatByReason(entries, 'harmless')),
  ];
}

/** The entries that have the given outcome. A chart's default is listed only if it is dangerous. */
function selectEntries(entries: readonly Entry[], outcome: Outcome): Entry[] {
  const matching = entries.filter((entry) => entry.outcome === outcome);
  if (outcome === 'dangerous') return matching;
  return matching.filter((entry) => !entry.isChartDefault);
}

function formatSection(title: string, lines: readonly string[]): string[] {
  if (lines.length === 0) return [];
  return ['', title, ...lines.map((line) => `  ${line}`)];
}

/** Formats a list item: its text, then its commands, unwrapped so that they can be pasted. */
function formatItem(item: string): string[] {
  const [text, ...commands] = item.split('\n');
  const textLines = wrap(text, ITEM_WIDTH).map((line, index) =>
    index === 0 ? `- ${line}` : `  ${line}`,
  );
  return [...textLines, ...commands.map((command) => `    ${command}`)];
}

/** Formats one list item for each reason, with all the keys that share it. */
function formatByReason(entries: readonly Entry[], outcome: Outcome): string[] {
  return groupBy(selectEntries(entries, outcome), ({ reason }) => String(reason)).flatMap(
    ([reason, group]) => {
      const keys = group.map(formatKey).join(', ');
      return formatItem(printable(`${keys}: ${reason}`));
    },
  );
}

function formatConverted(entry: Entry): string {
  return `${formatKey(entry)} -> ${entry.prop?.join('.')}`;
}

function formatKey({ key, part }: Entry): string {
  return part === undefined ? key : `${key} (${part})`;
}
