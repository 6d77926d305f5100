import type { Stall } from './ledger';
import type { CopyReport } from './readback';

/** A counter that was found below a value that a server had acknowledged. */
export interface Setback {
  readonly key: string;
  readonly writer: number;
  readonly acknowledged: number;
  readonly found: number;
  readonly time: number;
}

export interface LoadReport {
  readonly acknowledged: number;
  /** Acknowledged writes that the final master does not hold. */
  readonly lost: number;
  readonly lostPerWriter: readonly number[];
  readonly lostKeys: readonly string[];
  /** The witness's writes that `WAIT` confirmed. Undefined without a witness. */
  readonly confirmed?: number;
  /** Those of them that the final master does not hold. Undefined without a witness. */
  readonly lostConfirmed?: number;
  /** Counters that went back. Only a load on shards has counters. */
  readonly setbacks: readonly Setback[];
  /** The final master and each replica in sync with it. */
  readonly master: CopyReport;
  readonly replicas: readonly CopyReport[];
  readonly errors: number;
  readonly errorKinds: Readonly<Record<string, number>>;
  /** Stalls of 200 ms and more over all connections. */
  readonly stalls: readonly Stall[];
  readonly longestStallMs: number;
  /** The longest stall of one connection, while others may have gone on. */
  readonly longestWriterStallMs: number;
  /** The longest pause of this process itself, which can cause a stall of that length. */
  readonly longestClientPauseMs: number;
  readonly seconds: number;
  /** Acknowledged writes in each 100 ms, from the start of the load. */
  readonly timeline: readonly number[];
}

/** One line with the figures of a run. */
export function describeReport(name: string, report: LoadReport): string {
  const stalls =
    report.stalls
      .map((stall) => `${Math.round(stall.milliseconds)}${stall.open ? ' (still open)' : ''}`)
      .join(' + ') || 'none';
  const onReplicas = report.replicas.map((replica) => replica.lost).join(' + ') || 'none read';
  const errors = Object.entries(report.errorKinds)
    .map(([kind, count]) => `${kind} ${count}`)
    .join(', ');
  return [
    `${name}: longest stall ${Math.round(report.longestStallMs)} ms`,
    ` (all of 200 ms or more: ${stalls}; longest of one connection ` +
      `${Math.round(report.longestWriterStallMs)}`,
    `; the client's own pause ${Math.round(report.longestClientPauseMs)}), ` +
      `acknowledged ${report.acknowledged}, lost ${report.lost}`,
    `, lost on the replicas ${onReplicas}, ${report.seconds.toFixed(1)} s` +
      (report.confirmed ? `, confirmed ${report.confirmed}, lost ${report.lostConfirmed}` : '') +
      (report.setbacks.length === 0 ? '' : `, ${report.setbacks.length} counters went back`) +
      (errors === '' ? '' : `, errors: ${errors}`),
  ].join('');
}

/** `min / median / max` of figures from several runs. */
export function summarize(figures: readonly number[]): string {
  if (figures.length === 0) return 'no runs';
  const sorted = [...figures].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const median =
    sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  return [sorted[0], median, sorted[sorted.length - 1]]
    .map((figure) => Math.round(figure))
    .join(' / ');
}
