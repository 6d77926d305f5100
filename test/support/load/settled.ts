import { setTimeout as sleep } from 'node:timers/promises';
import type { Address, ConnectionOptions, Credentials } from './connection';
import { asking, field, findMaster } from './topology';

/**
 * Waits until a release could lose its master now: one master, all replicas in sync, and all
 * sentinels know that they may promote them. Returns the address of the master.
 */
export async function settled(
  options: ConnectionOptions,
  deadlineMilliseconds = 90_000,
): Promise<Address> {
  const end = Date.now() + deadlineMilliseconds;
  for (;;) {
    const result = await inspect(options).catch((error: Error) => error);
    if (!(result instanceof Error)) return result;
    if (Date.now() > end)
      throw new Error(
        `the release is not well after ${deadlineMilliseconds / 1000} s: ${result.message}`,
      );
    await sleep(250);
  }
}

/** The master of a release that is well, or else an error that says what is wrong. */
async function inspect(options: ConnectionOptions): Promise<Address> {
  const master = await findMaster(options, 0);
  const replicas = options.sentinels.length - 1;
  for (const { host } of options.sentinels) {
    const info = await asking({ host, port: master.port }, options, (redis) => redis.info());
    const wanted: Record<string, string> =
      host === master.host
        ? { role: 'master', connected_slaves: `${replicas}` }
        : {
            role: 'slave',
            master_host: master.host,
            master_link_status: 'up',
            replica_announced: '1',
          };
    for (const [name, value] of Object.entries(wanted))
      if (field(info, name) !== value)
        throw new Error(`${host} has ${name}:${field(info, name)}, not ${value}`);
  }
  for (const sentinel of options.sentinels) {
    const known = (await asking(sentinel, sentinelLogin(options), (redis) =>
      redis.call('SENTINEL', 'REPLICAS', options.masterName),
    )) as string[][];
    const ready = known.filter(
      (fields) =>
        fieldValue(fields, 'flags') === 'slave' && fieldValue(fields, 'slave-priority') !== '0',
    ).length;
    // Valkey's stale votes are about to expire, or valkey.sh is about to restart that Sentinel.
    const peers = (await asking(sentinel, sentinelLogin(options), (redis) =>
      redis.call('SENTINEL', 'SENTINELS', options.masterName),
    )) as string[][];
    if (peers.length < replicas || String(peers).includes('master_down'))
      throw new Error(`the sentinel ${sentinel.host} has stale votes, or lacks a peer`);
    if (ready !== replicas)
      throw new Error(
        `the sentinel ${sentinel.host} could promote ${ready} of ${replicas} replicas`,
      );
  }
  return master;
}

function sentinelLogin({
  sentinelUsername,
  sentinelPassword,
  tls,
}: ConnectionOptions): Credentials {
  return { username: sentinelUsername, password: sentinelPassword, tls };
}

/** The value of a field in an answer of Sentinel: names and values take turns. */
function fieldValue(fields: string[], name: string): string {
  return fields[fields.indexOf(name) + 1];
}
