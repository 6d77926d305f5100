import { FAULTS } from '../support/e2e/faults';
import {
  capitalized,
  describeSetups,
  downtimeCells,
  engineTitle,
  KEYS,
  type Result,
  table,
} from './page';
import { THROUGHPUT_CPU } from './scale';

/** The events that are measured under load, in the order of the page. */
export const EVENTS = {
  deleted: FAULTS.deleted.event,
  rollout: FAULTS.rollout.event,
  killed: FAULTS.killed.event,
  forced: FAULTS.forced.event,
  hangs: FAULTS.hangs.event,
  unplugged: FAULTS.unplugged.event,
  all: FAULTS.all.event,
  added: 'a fourth shard is added',
  removed: 'the fourth shard is removed',
};

const whole = (figure = 0) => Math.round(figure).toLocaleString('en');

/** The page `docs/explanation/shard-measurements.md`. */
export function renderShardsPage(results: readonly Result[]): string {
  const select = (name: string) => results.filter(({ fault }) => fault === name);
  const rows = (name: string, cells: (result: Result) => unknown[]) =>
    select(name).map((result) => [engineTitle(result.engine), ...cells(result)]);
  const events = Object.entries(EVENTS).flatMap(([name, event]) =>
    rows(name, (result) => [
      ...downtimeCells(result),
      result.errors,
      result.shardStalls?.join(', '),
    ]).map((row) => [capitalized(event), ...row]),
  );
  const eventColumns = ['Downtime (min / median / max)', 'Runs', 'Lost', 'Errors', 'By shard'];
  const moves = rows('move', ({ seconds, stall, lost }) => [
    `${whole(seconds)} s`,
    `${whole(stall)} ms`,
    lost,
  ]);
  const [{ writesPerSecond: base = 0 } = {}] = select('throughput');
  const writes = rows('throughput', ({ shards, writesPerSecond = 0 }) => [
    shards,
    whole(writesPerSecond),
    (writesPerSecond / base).toFixed(2),
  ]);
  const rounds = rows('round', ({ shards, seconds = 0 }) => [shards, `${seconds.toFixed(2)} s`]);
  const idle = rows('rest', ({ millicores = 0 }) => [millicores.toFixed(1)]);
  const binaries = results.flatMap(({ engine, server }) =>
    server ? [`- Server binary: ${engineTitle(engine.replace(/[\d.]+$/, server))}.`] : [],
  );
  const conditions = [describeSetups(results, FAULTS), ...binaries];
  const section = (head: string[], body: unknown[][]) =>
    body.length > 0 ? table(head, body) : 'Not measured yet.';
  return `# Measurements of shards

\`npm run faults -- --shards\` takes these measurements of \`RedisCluster\` and generates this page.

## Failover and scaling

![Writes per second around each event](../pictures/failover-shards.svg)

Three shards of two members hold ${whole(KEYS)} keys of every type. Four ioredis clients write to all
shards as fast as they can, and repeat a write that fails. Each shard also has a client of its own,
which writes about 100 times a second. Each run waits until the manager has spread the masters:
[losing two at once](sharding.md#what-is-not-promised) stops all shards.

*Downtime* is the longest time without an acknowledged write, in ms, on the worst shard or for the
four clients together. *By shard* lists it for each shard in the median run; a fault of one master
hits the first. *Lost* counts acknowledged writes, old keys and counters that went back, and
*errors* those that reached the four clients, each summed over all runs.

${section(['Event', 'Engine', ...eventColumns], events)}

## Moving 1 GB

One run: a shard with 1 GB of incompressible 1 KB values is drained into three others, while one
client writes. The time begins with the apply, and ends when the manager is ready.

${section(['Engine', 'Duration', 'Longest write downtime', 'Lost'], moves)}

## Throughput

One run of each size: one connection to each master sends pipelines of SET commands for 30 seconds.
Each member has a CPU limit of ${THROUGHPUT_CPU}, so that one machine can stand in for many. Only the ratio
is meaningful.

${section(['Engine', 'Shards', 'Writes per second', 'Ratio'], writes)}

## A round of the manager

The median of three rounds in an idle cluster with two members per shard, all on one machine without
Kubernetes. At rest, the manager pauses for 10 seconds between rounds.

${section(['Engine', 'Shards', 'Duration'], rounds)}

## An idle member

The median of six pods, each with its exporter, measured for one minute.

${section(['Engine', 'CPU, millicores'], idle)}

## Conditions

${[...new Set(conditions)].sort().join('\n')}
`;
}
