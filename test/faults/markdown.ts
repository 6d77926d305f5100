// The parts that the sections of the page of measurements share.

import type { Result } from './results';

export const capitalized = (text: string): string => text[0].toUpperCase() + text.slice(1);
export const engineTitle = (engine: string): string => capitalized(engine.replace('-', ' '));

export function table(head: readonly string[], rows: readonly (readonly unknown[])[]): string {
  const alignment = head.map((_, column) => (column === 0 ? '---' : '--:'));
  return [head, alignment, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** The downtime and the lost writes. */
export function downtimeCells(result: Result | undefined): unknown[] {
  if (result === undefined) return ['not measured', ''];
  return [result.stalls?.replaceAll(' ', ''), result.lost];
}

/** A paragraph with the runs, the servers and the machines behind these results. */
export function describeSetup(results: readonly Result[]): string {
  const distinct = (values: readonly unknown[], word: string) => [...new Set(values)].join(word);
  const servers = results.flatMap(({ engine, server }) =>
    server ? [engineTitle(engine.replace(/[\d.]+$/, server))] : [],
  );
  const runs = distinct(
    results.map((result) => result.runs),
    ' or ',
  );
  const clusters = distinct(
    results.map(({ cluster }) => cluster),
    '; ',
  );
  return `Runs of each row: ${runs}. Servers: ${distinct(servers, ' and ')}.\nMachine: ${clusters}.`;
}
