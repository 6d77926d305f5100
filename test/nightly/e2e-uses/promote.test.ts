// A queue loses its master for good while a BullMQ worker runs: `promote`, with an interruption and
// the way back.

import { readdirSync } from 'node:fs';
import { Engine } from '../../../lib';
import { Running } from '../../support/clients/running';
import { installQueueClients } from '../../support/e2e/applications';
import { sessionWith } from '../../support/e2e/cli-session';
import { drainQueue } from '../../support/e2e/queue';
import { MEMBERS, SentinelRelease } from '../../support/e2e/sentinel-release';
import { until } from '../../support/servers/poll';

const { release, folder, edit, attempt, command, interrupt, step } = sessionWith(
  new SentinelRelease(Engine.redis('8.2')),
  { name: 'redis', engine: { redis: '8.2' }, resources: { redis: { memoryLimit: '256Mi' } } },
);

/** The jobs that wait until the end. */
const BACKLOG = 500;

let client: Running;
afterAll(() => client?.end());

async function expectWrites(): Promise<void> {
  await client.writes(120);
  if (client.failure) throw client.failure;
}

let chosen: string;
let other: { pod: string; keys: number };
let savedCopy: string;

step('a queue is installed', async () => {
  installQueueClients(folder);
  await command('apply', edit({}), '--yes');
  await release.locate();
  const { sentinels, masterName, password = '' } = release.connection;
  client = new Running(
    folder,
    { name: 'BullMQ', user: {}, write: ['node', 'queue.mjs'] },
    {
      REDIS_SENTINELS: sentinels.map(({ host, port }) => `${host}:${port}`).join(','),
      REDIS_SENTINEL_MASTER: masterName,
      REDIS_PASSWORD: password,
      REDIS_SENTINEL_PASSWORD: password,
      BACKLOG: String(BACKLOG),
    },
  );
  await expectWrites();
});

step('its master is lost for good', async () => {
  const lost = await release.settled();
  await release.loseVolumeOf(lost);
  const survivors = MEMBERS.filter((member) => member !== lost);
  const readCopies = async () => {
    const plan = JSON.parse((await attempt('promote', '--dry-run', '--output', 'json')).stdout);
    return String(plan.candidates) === String(survivors) && plan.copies;
  };
  const copies = await until('two copies to choose from', 120, readCopies, undefined, 1000);
  chosen = survivors[0];
  other = copies.find(({ pod }: { pod: string }) => pod === survivors[1]);
  expect(other.keys).toBeGreaterThan(BACKLOG);
});

step('a promotion that is killed while it saves a copy changes nothing', async () => {
  const isSaving = () => readdirSync(folder).some((file) => file.includes('before-promote'));
  await interrupt(['promote', '--to', chosen, '--yes'], isSaving, 10);
  const { copies } = JSON.parse(await command('promote', '--dry-run', '--output', 'json'));
  expect(copies).toContainEqual(expect.objectContaining({ pod: other.pod, keys: other.keys }));
});

step('the same command finishes it, and every job runs', async () => {
  const { saved } = JSON.parse(await command('promote', '--to', chosen, '--yes', '-o', 'json'));
  expect(saved).toEqual([expect.stringContaining(other.pod)]);
  [savedCopy] = saved;
  expect(await release.settled()).toBe(chosen);
  await expectWrites();
  await drainQueue(folder, client);
});

step('a restore of the saved copy is the way back', async () => {
  const { keys } = JSON.parse(await command('restore', savedCopy, '--yes', '--output', 'json'));
  // The worker's locks have expired since.
  expect(other.keys - keys).toBeLessThan(5);
  expect(keys).toBeLessThanOrEqual(other.keys);
});
