import { FAULTS } from '../support/e2e/faults';
import { capitalized, describeSetup, downtimeCells, engineTitle, table } from './markdown';
import { KEYS, type Result } from './results';
import { SCALING_KEYS, THROUGHPUT_CPU } from './scale';

/** The events that are measured under load, in the order of the page. */
export const EVENTS = {
  deleted: FAULTS.deleted.event,
  rollout: FAULTS.rollout.event,
  killed: FAULTS.killed.event,
  forced: FAULTS.forced.event,
  hangs: FAULTS.hangs.event,
  unplugged: "the master's node is cut off for 10 s",
  all: FAULTS.all.event,
};

const whole = (figure = 0) => Math.round(figure).toLocaleString('en');

/** The section on shards of `docs/explanation/measurements.md`. */
export function renderShards(results: readonly Result[]): string {
  const select = (name: string) => results.filter(({ fault }) => fault === name);
  const events = Object.entries(EVENTS).flatMap(([name, event]) =>
    select(name).map((result) => [
      capitalized(event),
      engineTitle(result.engine),
      ...downtimeCells(result),
      result.errors,
    ]),
  );
  const rows = (name: string, cells: (result: Result) => string[]) => select(name).map(cells);
  const sizes = [
    ...rows('scaling', ({ engine, shards, seconds, stall, lost }) => [
      `${shards === 4 ? 'Adding' : 'Draining'} a fourth shard, with ${whole(SCALING_KEYS)} small keys on ` +
        `${engineTitle(engine)}, while four clients write`,
      `${whole(seconds)} s; downtime ${whole(stall)} ms; ${lost} lost`,
    ]),
    ...rows('move', ({ seconds, stall, lost }) => [
      'Draining a shard with 1 GB of incompressible 1 KB values, while one client writes',
      `${whole(seconds)} s; downtime ${whole(stall)} ms; ${lost} lost`,
    ]),
    ...rows('throughput', ({ shards, writesPerSecond }) => [
      `Pipelined writes to ${shards} shards, for 30 s`,
      `${whole(writesPerSecond)} a second`,
    ]),
    ...rows('round', ({ shards, seconds = 0 }) => [
      `A round of the manager, with ${shards} idle shards`,
      `${seconds.toFixed(2)} s`,
    ]),
    ...rows('rest', ({ engine, millicores = 0 }) => [
      `An idle member on ${engineTitle(engine)}, with its exporter`,
      `${millicores.toFixed(1)} millicores`,
    ]),
  ];
  return `## Shards

\`npm run faults -- --shards\` measures three shards of two members, with ${whole(KEYS)} keys of every
type. Four ioredis clients write to all shards as fast as they can, and repeat a write that fails.
Each shard also has a client of its own, and the downtime is that of the worst.

${table(['Event', 'Engine', 'Downtime', 'Lost', 'Errors'], events)}

${describeSetup(Object.keys(EVENTS).flatMap(select))}

![Writes per second around each event](../pictures/failover-shards.svg)

For throughput, each member has a CPU limit of ${THROUGHPUT_CPU}, so that one machine can stand in for many:
only the ratio is meaningful. The manager's rounds are timed on local processes, without Kubernetes.

${table(['Measurement', 'Result'], sizes)}`;
}
