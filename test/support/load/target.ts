import type { Cluster } from 'ioredis';
import {
  type Address,
  type ConnectionOptions,
  createWitness,
  followMaster,
  openPlainClient,
  openPlainWriter,
  openWriter,
  type Writer,
} from './connection';
import { type Ledger, now } from './ledger';
import { type CopyReport, compare, readBack, removeKeys } from './readback';
import type { Setback } from './report';
import { askingCluster, openCluster, type ShardsConnection, shardsSettled } from './shards';
import { findMaster, inSync } from './topology';
import type { OpenClient } from './workers';

export interface FinishOptions {
  /** Replicas of each master that must be in sync and are read back. @default all */
  readonly replicas?: number;
  /** The members of a cluster, if it was scaled. @default those at the start of the load */
  readonly nodes?: ShardsConnection['nodes'];
  readonly deadlineMilliseconds?: number;
  /** The codes of further errors that workers may have got. */
  readonly workerErrors?: readonly string[];
}

/** What the servers hold after a load. */
interface Findings {
  readonly master: CopyReport;
  readonly replicas: readonly CopyReport[];
  readonly setbacks: readonly Setback[];
}

/** The servers that a load writes to. */
export interface Target {
  /** Whether a writer repeats a write that failed, instead of going on to the next key. */
  readonly repeats: boolean;
  connect(writer: number): Writer;
  connectWitness(): Writer;
  readonly connectWorker: OpenClient;
  /** Reads every acknowledged write back, and deletes the keys of the run. */
  collect(attempted: number, options: FinishOptions): Promise<Findings>;
}

export function sentinelTarget(connection: ConnectionOptions, ledger: Ledger): Target {
  return {
    repeats: false,
    connect: () => openWriter(connection),
    connectWitness: () => createWitness(followMaster(connection)),
    connectWorker: (options) => followMaster(connection, options),
    async collect(attempted, options) {
      const { replicas = connection.sentinels.length - 1, deadlineMilliseconds = 60_000 } = options;
      const synced = replicas === 0 ? [] : await inSync(connection, replicas, deadlineMilliseconds);
      const address = await findMaster(connection, deadlineMilliseconds);
      const master = await readBack(ledger, address, connection);
      const copies = await Promise.all(synced.map((each) => readBack(ledger, each, connection)));
      await removeKeys(ledger, attempted, address, connection);
      return { master, replicas: copies, setbacks: [] };
    },
  };
}

/** A release with one server, which has no Sentinel to ask and no replica to confirm a write. */
export function serverTarget(
  server: Address,
  connection: ConnectionOptions,
  ledger: Ledger,
): Target {
  const connect = () => openPlainWriter(server, connection);
  return {
    repeats: false,
    connect,
    connectWitness: connect,
    connectWorker: (options) => openPlainClient(server, connection, options),
    async collect(attempted) {
      const master = await readBack(ledger, server, connection);
      await removeKeys(ledger, attempted, server, connection);
      return { master, replicas: [], setbacks: [] };
    },
  };
}

const COUNTERS_PER_WRITER = 50;

/**
 * Each write also increments a counter, which shows an older copy of a key that still exists. A
 * writer repeats a write until it is acknowledged, so that one shard's outage is a stall of all.
 */
export function shardsTarget(connection: ShardsConnection, ledger: Ledger): Target {
  /** The last acknowledged value of each counter. Each has one writer, so they come in order. */
  const counters = new Map<string, number>();
  const setbacks: Setback[] = [];
  const observe = (key: string, found: number) => {
    const acknowledged = counters.get(key) ?? 0;
    const writer = Number(key.split(':').at(-2));
    if (found < acknowledged) setbacks.push({ key, writer, acknowledged, found, time: now() });
  };
  const read = (redis: Cluster) =>
    compare(ledger, (keys) => Promise.all(keys.map((key) => redis.get(key))));
  return {
    repeats: true,
    connect(writer) {
      const redis = openCluster(connection);
      let increments = 0;
      let writtenKey = '';
      const write = async (key: string, value: string) => {
        // Once for each key: a repeated increment would hide the loss of the one before.
        if (key !== writtenKey) {
          const counter = `${ledger.prefix}:counter:${writer}:${increments % COUNTERS_PER_WRITER}`;
          const count = await redis.incr(counter);
          observe(counter, count - 1);
          counters.set(counter, count);
          increments += 1;
          writtenKey = key;
        }
        await redis.set(key, value);
      };
      return refreshOnError(redis, write);
    },
    connectWitness() {
      const redis = openCluster(connection);
      return refreshOnError(redis, createWitness(redis).write);
    },
    connectWorker: (redisOptions) => openCluster(connection, { redisOptions }),
    async collect(attempted, { nodes = connection.nodes, replicas, deadlineMilliseconds }) {
      const current = { ...connection, nodes };
      const shards = replicas === 0 ? [] : await shardsSettled(current, deadlineMilliseconds);
      const copies: CopyReport[] = [];
      for (let copy = 1; copy <= (replicas ?? shards[0].replicas.length); copy++)
        copies.push(await askingCluster(current, read, copy));
      return askingCluster(current, async (redis) => {
        const master = await read(redis);
        for (const key of counters.keys()) observe(key, Number(await redis.getdel(key)));
        for (const keys of ledger.batches(attempted))
          await Promise.all(keys.map((key) => redis.unlink(key)));
        return { master, replicas: copies, setbacks };
      });
    },
  };
}

/** After a timeout, ioredis would ask the same server again. */
function refreshOnError(redis: Cluster, write: Writer['write']): Writer {
  return {
    write: (key, value) =>
      write(key, value).catch((error) => {
        redis.refreshSlotsCache();
        throw error;
      }),
    close: () => redis.disconnect(),
  };
}
