import { FAULTS } from '../cluster/faults';
import { summarize } from '../support/load';

/** What was measured: a fault under load, or a pod at rest. */
export interface Figures {
  /** As in `redis-8.2`. */
  readonly engine: string;
  /** The version that the server reports. */
  readonly server?: string;
  readonly fault: string;
  /** The longest time without an acknowledged write, in ms. */
  readonly stall?: number;
  readonly lost?: number;
  /** The most writes that one connection lost. */
  readonly lostByOne?: number;
  /** Acknowledged writes in each 100 ms. */
  readonly timeline?: readonly number[];
  readonly millicores?: number;
  /** New processes a second. */
  readonly processes?: number;
  /** The dataset size in a timed rolling update, and how long the update took. */
  readonly gigabytes?: number;
  readonly seconds?: number;
}

export interface Run extends Figures {
  /** The commit of lib/sentinel/scripts. */
  readonly version: string;
  /** What else the machine did meanwhile. */
  readonly note?: string;
}

/** Refuses runs of another version: a table of two versions says nothing about either. */
export function demandVersion(runs: readonly Run[], version: string): void {
  const other = runs.find((run) => run.version !== version);
  if (other === undefined) return;
  throw new Error(
    `faults-report/runs.jsonl is about lib/sentinel/scripts at ${other.version}, ` +
      `which is now at ${version}: delete the file to begin anew`,
  );
}

/** The page `docs/explanation/measurements.md`. */
export function measurements(runs: readonly Run[], conditions: string): string {
  const engines = [...new Set(runs.map(({ engine }) => engine))];
  const of = (fault: string, engine?: string) =>
    runs.filter((run) => run.fault === fault && run.engine === (engine ?? run.engine));
  const events = Object.entries(FAULTS).map(([fault, { event }]) => [
    capitalized(event),
    ...engines.flatMap((engine) => downtimeCells(of(fault, engine))),
  ]);
  const updates = of('large').map(({ engine, gigabytes, seconds = 0, stall = 0, lost }) => [
    engineTitle(engine),
    `${gigabytes} GB`,
    `${Math.round(seconds)} s`,
    `${Math.round(stall)} ms`,
    lost,
  ]);
  const idle = engines
    .filter((engine) => of('rest', engine).length > 0)
    .map((engine) => [
      engineTitle(engine),
      median(of('rest', engine).map((pod) => pod.millicores ?? 0)),
      median(of('rest', engine).map((pod) => pod.processes ?? 0)),
    ]);
  const servers = runs.flatMap(({ engine, server }) =>
    server ? [engineTitle(engine.replace(/[\d.]+$/, server))] : [],
  );
  const eventColumns = engines.flatMap((engine) =>
    ['downtime in ms (min / median / max)', 'runs', 'lost'].map(
      (column) => `${engineTitle(engine)}: ${column}`,
    ),
  );
  return `# Measurements

This page shows how long writes stop during failures and maintenance, and how many acknowledged
writes are lost. \`npm run faults\` takes the measurements and generates this page.

## Failover

![Writes per second around each event](../pictures/failover-all.svg)

Four clients write continuously during each run. *Downtime* is the longest time without an
acknowledged write. *Lost* is the number of acknowledged writes lost, summed over all runs. The
number in parentheses is the most that a single client lost in a single run.

Cutting a node off for only 5 s still triggers a failover, so the downtime is similar to that of a
longer outage.

${table(['Event', ...eventColumns], events)}

## Rolling updates with large datasets

Each row is a single run, with one client writing at a steady rate. The memory limit is 4Gi, and
each key holds 1 KB of incompressible data. Each restarted pod does a full sync and rewrites its
append-only file.

${table(['Engine', 'Dataset', 'Update duration', 'Longest write downtime', 'Lost'], updates)}

## An idle pod

The figures are the median of three pods, measured for one minute. They include the short-lived
processes that the health probes and the failover scripts start.

${table(['Engine', 'CPU, millicores', 'New processes per second'], idle)}

## Conditions

- Failover scripts: as of commit ${runs[0]?.version} of this repository.
- Server binaries: ${[...new Set(servers)].join(' and ')}.
${[conditions, ...notes(runs)].join('\n')}
`;
}

function downtimeCells(runs: readonly Run[]): unknown[] {
  if (runs.length === 0) return ['not measured', '', ''];
  const total = runs.reduce((sum, { lost = 0 }) => sum + lost, 0);
  const most = Math.max(...runs.map(({ lostByOne = 0 }) => lostByOne));
  const stalls = runs.map(({ stall = 0 }) => stall);
  return [summarize(stalls), runs.length, total === 0 ? 0 : `${total} (${most})`];
}

/** Each note, with the events that it applies to. */
function notes(runs: readonly Run[]): string[] {
  const events = { ...FAULTS, rest: { event: 'an idle pod' }, large: { event: 'large datasets' } };
  return [...new Set(runs.flatMap(({ note }) => note ?? []))].map((note) => {
    const affected = Object.entries(events)
      .filter(([fault]) => runs.some((run) => run.fault === fault && run.note === note))
      .map(([, { event }]) => `\n  - ${capitalized(event)}`);
    return `- In the following measurements, ${note}, competing for the CPU:${affected.join('')}`;
  });
}

function table(head: readonly string[], rows: readonly (readonly unknown[])[]): string {
  const alignment = head.map((_, column) => (column === 0 ? '---' : '--:'));
  return [head, alignment, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/**
 * The file `measurements.json`, for a plot: of each engine and fault, the run with the median
 * stall.
 */
export function timelines(runs: readonly Run[]): string {
  const withTimeline = runs.filter(({ timeline }) => timeline !== undefined);
  const nameOfRun = ({ engine, fault }: Run) => `${engine} ${fault}`;
  const lines = [...new Set(withTimeline.map(nameOfRun))].map((name) => {
    const sorted = withTimeline
      .filter((run) => nameOfRun(run) === name)
      .sort((one, other) => (one.stall ?? 0) - (other.stall ?? 0));
    const { engine, fault, stall = 0, timeline } = sorted[sorted.length >> 1];
    return JSON.stringify({ engine, fault, stall: Math.round(stall), writesPer100Ms: timeline });
  });
  return `[\n  ${lines.join(',\n  ')}\n]\n`;
}

const capitalized = (text: string) => text[0].toUpperCase() + text.slice(1);
const engineTitle = (engine: string) => capitalized(engine.replace('-', ' '));

function median(figures: readonly number[]): string {
  return [...figures].sort((one, other) => one - other)[figures.length >> 1]?.toFixed(1);
}
