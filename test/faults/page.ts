import { FAULTS } from '../support/e2e/faults';
import { summarize } from '../support/load';
import { CLIENT_SETTINGS, CLIENTS } from './clients';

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
  /** The same for each shard. */
  readonly shardStalls?: readonly number[];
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
  /** The errors that the clients saw. */
  readonly errors?: number;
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
 * An entry of `measurements.json`: all runs of one fault on one engine. `stall`, `shardStalls` and
 * `writesPer100Ms`, which the plots show, are those of the run with the median stall.
 */
export interface Result extends Omit<Run, 'timeline'> {
  readonly runs: number;
  /** "min / median / max", in ms. */
  readonly stalls?: string;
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

/** List items that name the commit and the machine of each result, the most common ones last. */
export function describeSetups(
  results: readonly Result[],
  faults: Record<string, { event: string }>,
): string {
  const setupOf = ({ version, cluster }: Setup) =>
    `the scripts of commit ${version}, on one idle machine:\n  ${cluster}.`;
  const resultsOf = (setup: string) => results.filter((result) => setupOf(result) === setup);
  const [usual, ...others] = [...new Set(results.map(setupOf))].sort(
    (one, other) => resultsOf(other).length - resultsOf(one).length,
  );
  const items = others.map((setup) => {
    const rows = listRows(resultsOf(setup), faults);
    return `- The following figures are from ${setup}\n${rows}`;
  });
  const rest = others.length === 0 ? 'All figures' : 'All other figures';
  return [...items, `- ${rest} are from ${usual}`].join('\n');
}

function listRows(results: readonly Result[], faults: Record<string, { event: string }>): string {
  const rows = [...new Set(results.map(({ fault }) => fault))].map((name) => {
    const engines = results.filter(({ fault }) => fault === name).map(({ engine }) => engine);
    const titles = [...new Set(engines)].map(engineTitle).join(', ');
    return `  - ${capitalized(faults[name]?.event ?? name)}: ${titles}`;
  });
  return rows.join('\n');
}

function summarizeRuns(runs: readonly Run[]): Result {
  const values = (name: 'stall' | 'lost' | 'lostByOne' | 'millicores' | 'processes' | 'errors') =>
    runs.map((run) => run[name] ?? 0);
  const stall = median(values('stall'));
  const { timeline, ...typical } = runs.find((run) => run.stall === stall) ?? runs[0];
  const figures =
    typical.fault === 'rest'
      ? { millicores: median(values('millicores')), processes: median(values('processes')) }
      : {
          stall: Math.round(stall),
          stalls: summarize(values('stall')),
          lost: values('lost').reduce((sum, lost) => sum + lost),
          errors: values('errors').reduce((sum, errors) => sum + errors),
          lostByOne: Math.max(...values('lostByOne')),
          writesPer100Ms: timeline,
        };
  return { ...typical, runs: runs.length, ...figures };
}

/** The page `docs/explanation/measurements.md`. */
export function renderPage(results: readonly Result[]): string {
  const engines = [...new Set(results.map(({ engine }) => engine))];
  const select = (fault: string) => results.filter((result) => result.fault === fault);
  const events = Object.entries(FAULTS).map(([fault, { event }]) => [
    capitalized(event),
    ...engines.flatMap((engine) =>
      downtimeCells(select(fault).find((result) => result.engine === engine)),
    ),
  ]);
  const large = [...select('large'), ...select('compressed')];
  const updates = large.map(({ engine, fault, gigabytes, seconds = 0, stall = 0, lost }) => [
    engineTitle(engine),
    `${gigabytes} GB${fault === 'compressed' ? ', with `rdbcompression`' : ''}`,
    `${Math.round(seconds)} s`,
    `${Math.round(stall)} ms`,
    lost,
  ]);
  const idle = select('rest').map(({ engine, millicores = 0, processes = 0 }) => [
    engineTitle(engine),
    millicores.toFixed(1),
    processes.toFixed(1),
  ]);
  const servers = results.flatMap(({ engine, server }) =>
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
longer outage. Compare rows only if they are from [the same machine](#conditions): one can be twice
as fast as another.

${table(['Event', ...eventColumns], events)}

## Client libraries

The master's pod is deleted while five libraries write side by side, each on one connection and
with a pause of 5 ms between writes. *Errors* are the writes that failed in the application, summed
over all runs. Each library runs with its defaults, and with
[our advice](../how-to/connect-an-app.md#reconnect-quickly), which is the code of its example. For
node-redis, that code also repeats failed commands.

${clientTable(results)}

## Rolling updates with large datasets

Each row is a single run, with one client writing at a steady rate. The memory limit is 5Gi, and
each key holds 1 KB of incompressible data. Each restarted pod does a full sync and rewrites its
append-only file.

${table(['Engine', 'Dataset', 'Update duration', 'Longest write downtime', 'Lost'], updates)}

## An idle pod

The figures are the median of three pods, measured for one minute. They include the short-lived
processes that the health probes and the failover scripts start.

${table(['Engine', 'CPU, millicores', 'New processes per second'], idle)}

## Conditions

- Server binaries: ${[...new Set(servers)].join(' and ')}, with the default settings of a release.
  They stand in for the official images, and like those, they are built with TLS.
- In the first table, four ioredis clients find the master through Sentinel and write as fast as
  they can. They reconnect after 20 ms at first, and then at least every 100 ms.
- The client libraries ran on the first engine, in the
  [tested versions](../how-to/connect-an-app.md#your-framework). Their programs kept running from
  one run to the next.
- In the runs that delete all pods or use the proxy, Redis held ${KEYS.toLocaleString('en')} other keys.
${describeSetups(results, FAULTS)}
`;
}

function clientTable(results: readonly Result[]): string {
  const columns = CLIENT_SETTINGS.flatMap((settings) =>
    ['downtime in ms (min / median / max)', 'runs', 'lost', 'errors'].map(
      (column) => `${capitalized(settings)}: ${column}`,
    ),
  );
  const rows = CLIENTS.map(({ name, title }) => [
    title,
    ...CLIENT_SETTINGS.flatMap((settings) => {
      const result = results.find(({ fault, client }) => fault === settings && client === name);
      return [...downtimeCells(result), result?.errors ?? ''];
    }),
  ]);
  return table(['Library', ...columns], rows);
}

export function downtimeCells(result: Result | undefined): unknown[] {
  if (result === undefined) return ['not measured', '', ''];
  const { stalls, runs, lost, lostByOne } = result;
  return [stalls, runs, lost === 0 ? 0 : `${lost} (${lostByOne})`];
}

export function table(head: readonly string[], rows: readonly (readonly unknown[])[]): string {
  const alignment = head.map((_, column) => (column === 0 ? '---' : '--:'));
  return [head, alignment, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** The file `measurements.json`, with one result on each line. */
export function renderJson(results: readonly Result[]): string {
  return `[\n  ${results.map((result) => JSON.stringify(result)).join(',\n  ')}\n]\n`;
}

export const capitalized = (text: string) => text[0].toUpperCase() + text.slice(1);
export const engineTitle = (engine: string) => capitalized(engine.replace('-', ' '));

function median(figures: readonly number[]): number {
  return [...figures].sort((one, other) => one - other)[figures.length >> 1];
}
