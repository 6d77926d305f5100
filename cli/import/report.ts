import { printable, wrap } from '../text';
import type { Entry } from './conversion';
import type { ImportedRelease } from './import';

/** The width of a section's lines: 80 columns, less the indentation. */
const WIDTH = 78;

/** Whether synth refuses the release, or the user has yet to accept a dangerous key. */
export function needsDecision({ refusals, entries }: ImportedRelease): boolean {
  return refusals.length > 0 || entries.some(({ outcome }) => outcome === 'dangerous');
}

/**
 * Formats the decisions that the user must make.
 *
 * @param isVerbose whether to list all other keys too
 */
export function formatReport(imported: ImportedRelease, isVerbose = false): string {
  const { origin, release, entries, refusals, steps } = imported;
  const select = (outcome: Entry['outcome']) =>
    entries.filter(
      (entry) => entry.outcome === outcome && (outcome === 'dangerous' || !entry.isChartDefault),
    );
  const details = [
    ...section('Dangerous, but accepted', groupByReason(select('accepted'))),
    ...section(
      'Converted',
      select('converted').map((entry) => `${label(entry)} -> ${entry.prop?.join('.')}`),
    ),
    ...section('Not needed', groupByReason(select('harmless'))),
  ];
  return [
    `Release ${release.name}, from ${origin}`,
    ...section(
      'Fix in the release file, then run synth for further problems',
      refusals.flatMap(item),
    ),
    ...section(
      'Dangerous: resolve each key, or pass --accept KEY',
      groupByReason(select('dangerous')),
    ),
    ...section('Changed for you', groupByReason(select('adjusted'))),
    ...section('Before you apply', steps.flatMap(item)),
    ...(isVerbose ? details : ['', 'To see what became of every key, add --verbose.']),
    '',
  ]
    .map(printable)
    .join('\n');
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
}

/** Formats a list item: its text, then its commands, unwrapped so that they can be pasted. */
function item(text: string): string[] {
  const [words, ...commands] = text.split('\n');
  return [
    ...wrap(words, WIDTH - 2).map((line, index) => `${index === 0 ? '-' : ' '} ${line}`),
    ...commands.map((command) => `    ${command}`),
  ];
}

function groupByReason(entries: readonly Entry[]): string[] {
  return [...new Set(entries.map(({ why }) => why))].flatMap((why) => {
    const keys = entries.filter((entry) => entry.why === why).map(label);
    return item(printable(`${keys.join(', ')}: ${why}`));
  });
}

function label({ key, part }: Entry): string {
  return part === undefined ? key : `${key} (${part})`;
}
