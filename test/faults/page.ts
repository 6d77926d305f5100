import { FAULTS } from '../support/e2e/faults';
import { CLIENT_SETTINGS, CLIENTS } from './clients';
import { capitalized, describeSetup, downtimeCells, engineTitle, table } from './markdown';
import { KEYS, type Result } from './results';
import { renderShards } from './shards-page';

/** The page `docs/explanation/measurements.md`. */
export function renderPage(results: readonly Result[], shards: readonly Result[]): string {
  const select = (...faults: readonly string[]) =>
    results.filter(({ fault }) => faults.includes(fault));
  return `# Measurements

\`npm run faults\` takes these measurements on an idle machine, with the default settings, and
generates this page. The servers stand in for the official images. Compare figures only if they are
from the same machine: one can be twice as fast as another.

*Downtime* is the longest time without an acknowledged write, in ms: min/median/max. *Lost* counts
the acknowledged writes that were lost, and *errors* the writes that failed, over all runs.

${renderFailover(select(...Object.keys(FAULTS)))}

${renderClients(select(...CLIENT_SETTINGS))}

${renderUpdates(select('large', 'compressed'))}

${renderIdle(select('rest'))}

${renderShards(shards)}
`;
}

function renderFailover(results: readonly Result[]): string {
  const engines = [...new Set(results.map(({ engine }) => engine))];
  const columns = engines.flatMap((engine) => [
    `Downtime on ${engineTitle(engine)}`,
    'New master',
    'Lost',
    '`NOREPLICAS`',
  ]);
  const rows = Object.entries(FAULTS).map(([name, { event }]) => [
    capitalized(event),
    ...engines.flatMap((engine) =>
      failoverCells(results.find((result) => result.fault === name && result.engine === engine)),
    ),
  ]);
  return `## Failover

Four ioredis clients find the master through Sentinel, write as fast as they can, and reconnect
within 100 ms. When all pods are deleted or the clients use the proxy, Redis holds
${KEYS.toLocaleString('en')} other keys.

*New master* is the time from the old master's last acknowledged write until another member takes
one, in ms. A probe tries a write on each member every 10 ms. The clients can need longer: when a
node fails, they wait for their own timeout of 2 s. A failed node returns after 5 s, and a busy
master is a suspended process. \`NOREPLICAS\` counts the clients' errors of that kind.

${table(['Event', ...columns], rows)}

${describeSetup(results)}

![Writes per second around each event](../pictures/failover-all.svg)`;
}

function failoverCells(result: Result | undefined): unknown[] {
  const [downtime, lost] = downtimeCells(result);
  return [downtime, result && describeNewMaster(result), lost, result?.noReplicas];
}

function describeNewMaster({ newMasters = '', kept = 0, runs }: Result): string {
  if (kept === runs) return 'kept';
  const times = newMasters.replaceAll(' ', '');
  return kept === 0 ? times : `${times}; kept in ${kept}`;
}

function renderClients(results: readonly Result[]): string {
  const columns = CLIENT_SETTINGS.flatMap((name) => [`Downtime with ${name}`, 'Lost', 'Errors']);
  const rows = CLIENTS.map(({ name, title }) => [
    title,
    ...CLIENT_SETTINGS.flatMap((settings) => {
      const result = results.find(({ fault, client }) => fault === settings && client === name);
      return [...downtimeCells(result), result?.errors ?? ''];
    }),
  ]);
  return `## Client libraries

The master's pod is deleted while five libraries write side by side, each on one connection and
with 5 ms between writes. Each runs with its defaults, and with
[our advice](../reference/clients.md#reconnect-quickly).

${table(['Library', ...columns], rows)}

${describeSetup(results)}`;
}

function renderUpdates(results: readonly Result[]): string {
  const rows = results.map(({ fault, gigabytes, seconds = 0, stall = 0, lost }) => [
    `${gigabytes} GB${fault === 'compressed' ? ', with `rdbcompression`' : ''}`,
    `${Math.round(seconds)} s`,
    Math.round(stall),
    lost,
  ]);
  return `## Rolling updates with large datasets

One client writes at a steady rate. The memory limit is 5Gi, and each key holds 1 KB of
incompressible data. Each restarted pod does a full sync and rewrites its append-only file.

${table(['Dataset', 'Duration', 'Downtime', 'Lost'], rows)}

${describeSetup(results)}`;
}

function renderIdle(results: readonly Result[]): string {
  const rows = results.map(({ engine, millicores = 0, processes = 0 }) => [
    engineTitle(engine),
    millicores.toFixed(1),
    processes.toFixed(1),
  ]);
  return `## An idle pod

A run is one minute of one pod, including the processes that its probes and scripts start.

${table(['Engine', 'CPU, millicores', 'New processes per second'], rows)}

${describeSetup(results)}`;
}
