import { FAULTS } from '../cluster/faults';
import { summarize } from '../load';

/** What was measured: a fault under load, or a pod at rest. */
export interface Figures {
  /** As in `redis-8.2`. */
  readonly engine: string;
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
}

export interface Run extends Figures {
  /** The commit of lib/runtime. */
  readonly version: string;
  /** What else the machine did meanwhile. */
  readonly note?: string;
}

/** Refuses runs of another version: a table of two versions says nothing about either. */
export function demandVersion(runs: readonly Run[], version: string): void {
  const other = runs.find((run) => run.version !== version);
  if (other === undefined) return;
  throw new Error(
    `faults-report/runs.jsonl is about lib/runtime at ${other.version}, which is now at ${version}: delete the file to begin anew`,
  );
}

/** The page `docs/explanation/measurements.md`. */
export function measurements(runs: readonly Run[], conditions: string): string {
  const engines = [...new Set(runs.map(({ engine }) => engine))];
  const row = (cells: readonly unknown[]) => `| ${cells.join(' | ')} |`;
  const cells = (engine: string, fault: string) => {
    const found = runs.filter((run) => run.engine === engine && run.fault === fault);
    if (found.length === 0) return ['not measured', '', ''];
    const all = found.reduce((sum, { lost = 0 }) => sum + lost, 0);
    const most = Math.max(...found.map(({ lostByOne = 0 }) => lostByOne));
    return [
      summarize(found.map(({ stall = 0 }) => stall)),
      found.length,
      all === 0 ? 0 : `${all} (${most})`,
    ];
  };
  const rest = engines.flatMap((engine) => {
    const pods = runs.filter((run) => run.engine === engine && run.fault === 'rest');
    const [millicores, processes] = [
      median(pods.map((pod) => pod.millicores ?? 0)),
      median(pods.map((pod) => pod.processes ?? 0)),
    ];
    return pods.length === 0
      ? []
      : [
          `\nAt rest, a pod of ${nameOf(engine)} takes ${millicores} thousandths of a core and starts ${processes} processes a second, probes included.\n`,
        ];
  });
  const notes = Object.entries({ ...FAULTS, rest: { event: 'at rest' } }).flatMap(
    ([fault, { event }]) =>
      [...new Set(runs.flatMap((run) => (run.fault === fault && run.note) || []))].map(
        (note) => `\n- ${event}: ${note}`,
      ),
  );
  return `# Measurements

How long writes stop in each event, and how many acknowledged writes are lost. *Stall* is the longest time without an acknowledged write, in ms: min / median / max.
*Lost* is the sum of all runs, and in brackets the most that one connection lost in one run.

${row(['event', ...engines.flatMap((engine) => [`${nameOf(engine)}: stall`, 'runs', 'lost'])])}
|---|${engines.map(() => '--:|--:|--:|').join('')}
${Object.entries(FAULTS)
  .map(([fault, { event }]) => row([event, ...engines.flatMap((engine) => cells(engine, fault))]))
  .join('\n')}
${rest.join('')}
**Conditions**: ${conditions}
${notes.join('')}

\`npm run faults\` measured this, with \`lib/runtime\` of commit ${runs[0]?.version}.
`;
}

/** The file `measurements.json`, for a plot: of each engine and fault, the run with the median stall. */
export function timelines(runs: readonly Run[]): string {
  const played = runs.filter(({ timeline }) => timeline !== undefined);
  const nameOfRun = ({ engine, fault }: Run) => `${engine} ${fault}`;
  const lines = [...new Set(played.map(nameOfRun))].map((name) => {
    const sorted = played
      .filter((run) => nameOfRun(run) === name)
      .sort((one, other) => (one.stall ?? 0) - (other.stall ?? 0));
    const { engine, fault, stall = 0, timeline } = sorted[sorted.length >> 1];
    return JSON.stringify({ engine, fault, stall: Math.round(stall), writesPer100Ms: timeline });
  });
  return `[\n  ${lines.join(',\n  ')}\n]\n`;
}

const nameOf = (engine: string) => engine.replace('-', ' ');

function median(figures: readonly number[]): string {
  return [...figures].sort((one, other) => one - other)[figures.length >> 1]?.toFixed(1);
}
