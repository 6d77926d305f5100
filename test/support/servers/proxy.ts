// For tests of how the proxy holds a new connection until there is a master.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type IncomingMessage, get as plainGet } from 'node:http';
import { get as encryptedGet } from 'node:https';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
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

/** Waits for a value of the metric that the alert, the dashboard and the verification Job read. */
export function awaitServers(release: LocalRelease, port: 'master' | 'replicas', count: number) {
  const line = `haproxy_backend_active_servers{proxy="${port}"} ${count}\n`;
  const hasLine = async () => (await fetchFromProxy(release, '/metrics')).body.includes(line);
  return until(line, 60, hasLine, () => release.logs());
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
