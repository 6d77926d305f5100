// What `npm run faults` records, and how runs become published results.

import { summarize } from '../support/load';

/** The keys in Redis when all pods are deleted, or clients use the proxy. */
export const KEYS = 100_000;

/** What was measured: a fault under load, or a pod at rest. */
export interface Figures {
  /** As in `redis-8.2`. */
  readonly engine: string;
  /** The version that the server reports. */
  readonly server?: string;
  readonly fault: string;
  /** The client library, where several are compared. */
  readonly client?: string;
  /** The longest time without an acknowledged write, in ms. */
  readonly stall?: number;
  /** From the old master's last acknowledged write until another member takes one, in ms. */
  readonly newMaster?: number;
  /** The number of runs in which the master was neither replaced nor restarted. */
  readonly kept?: number;
  readonly lost?: number;
  /** Acknowledged writes in each 100 ms. */
  readonly timeline?: readonly number[];
  readonly millicores?: number;
  /** New processes a second. */
  readonly processes?: number;
  /** The dataset size in a timed rolling update, and how long the update took. */
  readonly gigabytes?: number;
  readonly seconds?: number;
  /** The errors that the clients saw. */
  readonly errors?: number;
  /** Those of them that were NOREPLICAS. */
  readonly noReplicas?: number;
  /** The size of a cluster whose throughput or manager was measured. */
  readonly shards?: number;
  readonly writesPerSecond?: number;
}

export type Run = Figures & Setup;

/** What all runs of a result have in common. */
interface Setup {
  /** The last commit of the scripts in the pods. */
  readonly version: string;
  /** The cluster and the machine. */
  readonly cluster: string;
}

/**
 * An entry of `measurements.json`: all runs of one fault on one engine. `stall` and
 * `writesPer100Ms`, which the plots show, are those of the run with the median stall.
 */
export interface Result extends Omit<Run, 'timeline' | 'newMaster'> {
  readonly runs: number;
  /** "min / median / max", in ms. */
  readonly stalls?: string;
  /** The same for `newMaster`, of the runs that have one. */
  readonly newMasters?: string;
  readonly writesPer100Ms?: readonly number[];
}

/** Refuses runs of another version or machine: a median of two says nothing about either. */
export function demandSetup(runs: readonly Run[], { version, cluster }: Setup): void {
  const other = runs.find((run) => run.version !== version || run.cluster !== cluster);
  if (other === undefined) return;
  throw new Error(
    `the runs in faults-report/ are from ${other.version} on ${other.cluster}, ` +
      `and this is ${version} on ${cluster}: delete the file to begin anew`,
  );
}

/** The published results, in which each that has new runs is replaced by their summary. */
export function updateResults(published: readonly Result[], runs: readonly Run[]): Result[] {
  const key = ({ engine, fault, client, gigabytes, shards }: Figures) =>
    `${engine} ${fault} ${client} ${gigabytes} ${shards}`;
  const results = new Map(published.map((result) => [key(result), result]));
  for (const name of new Set(runs.map(key)))
    results.set(name, summarizeRuns(runs.filter((run) => key(run) === name)));
  return [...results.values()];
}

function summarizeRuns(runs: readonly Run[]): Result {
  const values = (name: 'stall' | 'lost' | 'millicores' | 'processes' | 'errors') =>
    runs.map((run) => run[name] ?? 0);
  const recorded = (name: 'newMaster' | 'kept' | 'noReplicas') =>
    runs.flatMap((run) => run[name] ?? []);
  const total = (figures: readonly number[]) =>
    figures.length === 0 ? undefined : figures.reduce((sum, figure) => sum + figure);
  const newMasters = recorded('newMaster');
  const stall = median(values('stall'));
  const { timeline, newMaster: _, ...typical } = runs.find((run) => run.stall === stall) ?? runs[0];
  const figures =
    typical.fault === 'rest'
      ? { millicores: median(values('millicores')), processes: median(values('processes')) }
      : {
          stall: Math.round(stall),
          stalls: summarize(values('stall')),
          newMasters: newMasters.length === 0 ? undefined : summarize(newMasters),
          kept: total(recorded('kept')),
          lost: total(values('lost')),
          errors: total(values('errors')),
          noReplicas: total(recorded('noReplicas')),
          writesPer100Ms: timeline,
        };
  return { ...typical, runs: runs.length, ...figures };
}

/** The file `measurements.json`, with one result on each line. */
export function renderJson(results: readonly Result[]): string {
  return `[\n  ${results.map((result) => JSON.stringify(result)).join(',\n  ')}\n]\n`;
}

function median(figures: readonly number[]): number {
  return [...figures].sort((one, other) => one - other)[figures.length >> 1];
}
