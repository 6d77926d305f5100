import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { until } from '../servers/poll';
import type { TestRelease } from './test-release';

const COLUMNS = [
  '{.metadata.name}',
  '{.metadata.deletionTimestamp}',
  '{.status.conditions[?(@.type=="Ready")].status}',
  '{.status.containerStatuses[*].restartCount}',
];

export interface Outages {
  /** The most members that were terminating, missing or unready at the same time. */
  readonly mostOut: number;
  /** The members in which a container has restarted. */
  readonly restarted: readonly string[];
}

/** Watches every change of the member pods during an event. */
export async function watchOutages(
  { namespace, members }: TestRelease,
  event: () => Promise<unknown>,
): Promise<Outages> {
  const output = `--output=jsonpath=${COLUMNS.join(',')}{"\\n"}`;
  const watch = spawn('kubectl', ['-n', namespace, 'get', 'pods', '--watch', output]);
  const isOut = new Map<string, boolean>();
  const restarted = new Set<string>();
  let mostOut = 0;
  createInterface(watch.stdout).on('line', (line) => {
    const [name, deletedAt, ready, restartCounts] = line.split(',');
    if (!members.includes(name)) return;
    isOut.set(name, deletedAt !== '' || ready !== 'True');
    mostOut = Math.max(mostOut, members.filter((member) => isOut.get(member)).length);
    if (/[1-9]/.test(restartCounts)) restarted.add(name);
  });
  try {
    await until('the watch lists all members', 60, () => isOut.size === members.length);
    await event();
    if (watch.exitCode !== null) throw new Error('the watch ended early');
    return { mostOut, restarted: [...restarted] };
  } finally {
    watch.kill();
  }
}
