// The BullMQ client of test/nightly/e2e-uses/queue.mjs.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Running } from '../clients/running';
import { until } from '../servers/poll';

/** Stops the producer, releases its backlog, and waits until every job has run. */
export async function drainQueue(folder: string, client: Running): Promise<void> {
  writeFileSync(join(folder, 'stop'), '');
  await until('the last job', 60, () => client.errors.includes('stopped\n'));
  const listUndone = () => client.wrote.filter((job) => !client.did.has(job));
  // BullMQ takes up to a minute to redeliver a job whose reply was lost.
  await until(
    'all jobs',
    240,
    () => listUndone().length === 0,
    () => `not done: ${listUndone()}`,
  );
}
