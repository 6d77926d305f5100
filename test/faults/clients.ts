// A planned stop as five client libraries see it. Their programs write side by side, with the
// settings of examples/clients ("advice") or with none ("defaults").

import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { install, installJava, java, programNamed, python } from '../support/clients/programs';
import { Running } from '../support/clients/running';
import type { SentinelRelease } from '../support/e2e/sentinel-release';
import { PASSWORD } from '../support/e2e/test-release';
import { findMaster } from '../support/load';
import { asking } from '../support/load/topology';
import { root } from '../support/releases';
import { runWith } from '../support/run';

export const CLIENT_SETTINGS = ['defaults', 'advice'] as const;
type ClientSettings = (typeof CLIENT_SETTINGS)[number];

/** The libraries, by their names in `PROGRAMS`, and the programs that use their defaults. */
export const CLIENTS = [
  { name: 'go-redis', title: 'go-redis', defaults: ['go-redis/bin/defaults'] },
  { name: 'redis-py', title: 'redis-py', defaults: [python, 'defaults/redis_py.py'] },
  { name: 'ioredis', title: 'ioredis', defaults: ['node', 'defaults/ioredis.mjs'] },
  { name: 'node-redis', title: 'node-redis', defaults: ['node', 'defaults/node-redis.mjs'] },
  { name: 'lettuce', title: 'Lettuce', defaults: [...java, 'LettuceDefaults'] },
];

const FOLDER = join(root, 'faults-report', 'clients');
const INSTALLED = join(FOLDER, 'installed');

export function installClients(): void {
  cpSync(join(__dirname, 'default-clients'), FOLDER, { recursive: true });
  install(FOLDER);
  installJava(FOLDER);
  writeFileSync(INSTALLED, hashSources());
}

/** False after an edit too, or the page would show the figures of an older program. */
function areClientsInstalled(): boolean {
  return existsSync(INSTALLED) && readFileSync(INSTALLED, 'utf8') === hashSources();
}

function hashSources(): string {
  const folders = ['examples/clients', 'test/faults/default-clients'];
  const files = runWith(root, {}, 'git', 'ls-files', ...folders);
  const hash = createHash('sha256');
  for (const file of files.trim().split('\n')) hash.update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/** Deletes the master's pod this many times, and yields the figures of each client in each run. */
export async function* measureClients(
  release: SentinelRelease,
  settings: ClientSettings,
  runs: number,
) {
  if (!areClientsInstalled()) installClients();
  const clients = startClients(release, settings);
  try {
    for (let run = 0; run < runs; run++) yield* await measureStop(release, clients);
  } finally {
    for (const client of clients) client.end();
  }
}

function startClients({ connection }: SentinelRelease, settings: ClientSettings): Running[] {
  const env = {
    REDIS_SENTINELS: connection.sentinels.map(({ host, port }) => `${host}:${port}`).join(','),
    REDIS_SENTINEL_MASTER: connection.masterName,
    REDIS_PASSWORD: PASSWORD,
    REDIS_SENTINEL_PASSWORD: PASSWORD,
  };
  return CLIENTS.map(({ name, defaults }) => {
    const example = programNamed(name);
    const write = settings === 'defaults' ? defaults : example.write;
    return new Running(FOLDER, { ...example, write }, env);
  });
}

async function measureStop(release: SentinelRelease, clients: readonly Running[]) {
  await waitForWrites(clients);
  const master = await release.readyForFault();
  const before = clients.map(({ wrote, failedWrites }) => ({ count: wrote.length, failedWrites }));
  for (const client of clients) client.longest = 0;

  await release.deletePods([master]);
  await waitForWrites(clients);
  const stalls = clients.map(({ longest }) => longest);
  if ((await release.settled()) === master) throw new Error(`${master} stayed the master`);

  const figures = [];
  for (const [index, client] of clients.entries()) {
    const { count, failedWrites } = before[index];
    const errors = client.failedWrites - failedWrites;
    const lost = await countLost(release, client, client.wrote.slice(count));
    figures.push({ client: client.program.name, stall: stalls[index], errors, lost });
    process.stderr.write(`figure: ${JSON.stringify(figures.at(-1))}\n${describeErrors(client)}`);
    client.errors = '';
  }
  return figures;
}

async function waitForWrites(clients: readonly Running[]): Promise<void> {
  await Promise.all(clients.map((client) => client.writes()));
  for (const { failure } of clients) if (failure) throw failure;
}

/** Deletes the keys of these numbers, so that no later run finds them, and counts the missing. */
async function countLost(release: SentinelRelease, { program }: Running, numbers: number[]) {
  const keys = numbers.map((number) => program.key?.(number) ?? '');
  const master = await findMaster(release.connection);
  return keys.length - (await asking(master, release.connection, (redis) => redis.del(keys)));
}

/** Each different line that the program has logged. */
function describeErrors({ errors }: Running): string {
  return [...new Set(errors.split('\n'))].join('\n');
}
