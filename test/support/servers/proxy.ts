// For tests of the proxy.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type IncomingMessage, get as plainGet } from 'node:http';
import { get as encryptedGet } from 'node:https';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis as Client } from 'ioredis';
import type { TlsOptions } from '../load';
import { programFolder } from './engines';
import { until } from './poll';
import type { LocalRelease } from './release';

/** The folder with HAProxy, if that is installed. */
export const HAPROXY = process.env.TEST_HAPROXY
  ? dirname(process.env.TEST_HAPROXY)
  : programFolder('haproxy');

export const WITHOUT_HAPROXY =
  'the proxy: install haproxy 3.2, or name the program by TEST_HAPROXY=/folder/haproxy';

/** A command that fails this late was held. On a starved machine, a failover outlasts the wait. */
const HELD_MILLISECONDS = 1500;

/** What a probe or Prometheus gets, with the port for metrics encrypted or not. */
export async function fetchFromProxy(
  release: LocalRelease,
  path: string,
  tls: (TlsOptions & { rejectUnauthorized?: boolean }) | undefined = release.client.tls,
) {
  const options = { host: release.proxyAddress, port: 8405, path, agent: false };
  const request = tls ? encryptedGet({ ...options, ...tls }) : plainGet(options);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  return { status: response.statusCode, body: await text(response) };
}

/**
 * Waits for a value of the metric that the alert, the dashboard and the verification Job read, and
 * until the backends that carry the clients agree.
 */
export function awaitServers(release: LocalRelease, port: 'master' | 'replicas', count: number) {
  const line = (backend: string, servers: number) =>
    `haproxy_backend_active_servers{proxy="${backend}"} ${servers}\n`;
  const lines = [line(port, count)];
  // These also have two servers that pass the time.
  if (port === 'master')
    lines.push(line('to-master', count + 2), line('wait-for-master', count + 2));
  const hasLines = async () => {
    const { body } = await fetchFromProxy(release, '/metrics');
    return lines.every((each) => body.includes(each));
  };
  return until(lines.join(''), 60, hasLines, () => release.logs());
}

/** Meanwhile, a member refuses new connections. Sentinel keeps its own, and starts no failover. */
export function whileRefusing<T>(release: LocalRelease, member: number, body: () => Promise<T>) {
  return release.ask(member, async (redis) => {
    const [, addresses] = (await redis.config('GET', 'bind')) as string[];
    await redis.config('SET', 'bind', '127.0.0.1');
    try {
      return await body();
    } finally {
      await redis.config('SET', 'bind', addresses);
    }
  });
}

/**
 * On both ports, the servers lose the clients whose packets have stopped, and keep those that are
 * only idle. The release needs a short `tcp-keepalive`.
 */
export async function expectOnlyDeadClientsDropped(release: LocalRelease, tls?: TlsOptions) {
  await awaitServers(release, 'master', 1);
  await awaitServers(release, 'replicas', 2);
  const clients: Client[] = [];
  const subscribe = async (port: number, channel: string) => {
    const options = { ...release.client, tls, retryStrategy: () => null };
    const client = new Client(port, release.proxyAddress, options).on('error', () => undefined);
    clients.push(client);
    await client.subscribe(channel);
    return client.stream;
  };
  const countSubscribers = async (channel: string) => {
    let count = 0;
    for (const number of release.numbers) {
      const reply = await release.ask(number, (redis) => redis.pubsub('NUMSUB', channel));
      count += Number(reply[1]);
    }
    return count;
  };
  try {
    for (const port of [6379, 6380]) await subscribe(port, 'idle');
    const doomed = [await subscribe(6379, 'dead'), await subscribe(6380, 'dead')];
    // Keepalives start only once the client has acknowledged the last reply.
    await sleep(1000);
    assert.equal(await countSubscribers('dead'), 2);
    for (const { localAddress, localPort } of doomed)
      release.network.dropConnection(String(localAddress), String(localPort));
    await until('the drop', 40, async () => (await countSubscribers('dead')) === 0);
    assert.equal(await countSubscribers('idle'), 2);
  } finally {
    release.network.heal();
    for (const client of clients) client.disconnect();
  }
}

/** Increments a key on a new connection to the proxy, without a retry. False if that fails. */
export function increment(release: LocalRelease, key: string, tls?: TlsOptions): Promise<boolean> {
  const options = { tls, connectTimeout: 0, commandTimeout: undefined };
  return release
    .askAt(release.proxyAddress, 6379, (redis) => redis.incr(key), options)
    .then(
      () => true,
      () => false,
    );
}

/**
 * A client that connects for each command, as PHP does, loses at most the one in flight. Without
 * the proxy's wait, it would lose dozens in every failover.
 */
export async function expectOneFailedCommand(
  release: LocalRelease,
  event: (master: number) => Promise<unknown>,
  tls?: TlsOptions,
): Promise<void> {
  let failed = await countFailedCommands(release, event, tls);
  // Rarely, the next connection is on its way to the old master just as HAProxy drops that.
  if (failed === 2) failed = await countFailedCommands(release, event, tls);
  assert(failed <= 1, `${failed} commands failed`);
}

async function countFailedCommands(
  release: LocalRelease,
  event: (master: number) => Promise<unknown>,
  tls?: TlsOptions,
): Promise<number> {
  const master = await release.settled();
  await Promise.all([release.warmedUp(master), awaitServers(release, 'master', 1)]);
  const prefix = await release.runId(master);
  const results: ('done' | 'failed' | 'expired')[] = [];
  let isOver = false;
  const write = async () => {
    while (!isOver) {
      const start = Date.now();
      if (await increment(release, `${prefix}:${results.length}`, tls)) results.push('done');
      else results.push(Date.now() - start < HELD_MILLISECONDS ? 'failed' : 'expired');
      await sleep(10);
    }
  };
  const writing = write();
  try {
    await event(master);
    await until('another master', 90, async () => (await release.settled()) !== master);
  } finally {
    isOver = true;
    await writing;
  }
  assert.equal(results.at(-1), 'done', 'the last command failed');
  const keys = results.map((_, index) => `${prefix}:${index}`);
  const values = await release.ask(await release.settled(), (redis) => redis.mget(keys));
  assert(Math.max(...values.map(Number)) === 1, 'a command ran twice');
  return results.filter((result) => result === 'failed').length;
}
