// The report that `import` prints: what became of each key, and what the user must do next.

import { wrap } from '../layout';
import { printable } from '../untrusted-text';
import type { Entry, Outcome } from './entry';
import type { ImportedRelease } from './import';
import { withoutLineNumber } from './trial-synth';

/** The width of a list item's indentation and bullet. */
const BULLET_WIDTH = 4;

/** Whether synth refuses the release, or the user has yet to accept a dangerous key. */
export function needsDecision({ refusals, entries }: ImportedRelease): boolean {
  return refusals.length > 0 || entries.some(({ outcome }) => outcome === 'dangerous');
}

/**
 * Formats the report. By default, it lists only what needs the user's attention.
 *
 * @param isVerbose whether to list the keys that need no attention too
 * @param isTypescript whether the release is written as a program, which has other lines
 * @param width the column at which text is wrapped
 */
export function formatReport(
  imported: ImportedRelease,
  { isVerbose = false, isTypescript = false, width = 80 } = {},
): string {
  const { origin, release, entries, refusals, steps } = imported;
  const details = isVerbose
    ? formatDetails(entries, width)
    : ['', 'To see what became of every key, add --verbose.'];
  const output = isTypescript ? 'program' : 'release file';
  const faults = isTypescript ? refusals.map(withoutLineNumber) : refusals;
  const lines = [
    `Release ${release.name}, from ${origin}`,
    ...formatSection(
      `Fix in the ${output}, then run synth for further problems`,
      faults.flatMap((refusal) => formatItem(refusal, width)),
    ),
    ...formatSection(
      'Dangerous: resolve each key, or pass --accept KEY',
      formatByReason(entries, 'dangerous', width),
    ),
    ...formatSection('Changed for you', formatByReason(entries, 'adjusted', width)),
    ...formatSection(
      'Before you apply',
      steps.flatMap((step) => formatItem(step, width)),
    ),
    ...details,
    '',
  ];
  return lines.map(printable).join('\n');
}

/** The sections for the keys that need no decision. */
function formatDetails(entries: readonly Entry[], width: number): string[] {
  return [
    ...formatSection('Dangerous, but accepted', formatByReason(entries, 'accepted', width)),
    ...formatSection('Converted', selectEntries(entries, 'converted').map(formatConverted)),
    ...formatSection('Not needed', formatByReason(entries, 'harmless', width)),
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
function formatItem(item: string, width: number): string[] {
  const [text, ...commands] = item.split('\n');
  const textLines = wrap(text, width - BULLET_WIDTH).map((line, index) =>
    index === 0 ? `- ${line}` : `  ${line}`,
  );
  return [...textLines, ...commands.map((command) => `    ${command}`)];
}

/** Formats one list item for each reason, with all the keys that share it. */
function formatByReason(entries: readonly Entry[], outcome: Outcome, width: number): string[] {
  return [...Map.groupBy(selectEntries(entries, outcome), ({ reason }) => String(reason))].flatMap(
    ([reason, group]) => {
      const keys = group.map(formatKey).join(', ');
      return formatItem(printable(`${keys}: ${reason}`), width);
    },
  );
}

function formatConverted(entry: Entry): string {
  return `${formatKey(entry)} -> ${entry.prop?.join('.')}`;
}

/** A key, and its part in parentheses. */
export function formatKey({ key, part }: Entry): string {
  return part === undefined ? key : `${key} (${part})`;
}
