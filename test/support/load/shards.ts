import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster, type ClusterOptions } from 'ioredis';
import { type Address, type Credentials, TIMEOUTS } from './connection';
import { asking, field } from './topology';

/** How to reach a Redis Cluster. */
export interface ShardsConnection extends Credentials {
  /** The addresses of the members. A client needs only one that answers. */
  readonly nodes: readonly Address[];
}

/** A master and its replicas. */
export interface Shard {
  readonly master: Address;
  readonly replicas: readonly Address[];
  /** The number of its slots. */
  readonly slots: number;
}

/** One line of CLUSTER NODES. */
export interface ClusterNode extends Address {
  readonly id: string;
  readonly flags: readonly string[];
  /** The ID of its master, or `-`. */
  readonly masterId: string;
  /** The first and last slot of each range. */
  readonly ranges: readonly (readonly [number, number])[];
}

export function parseNodes(text: string): ClusterNode[] {
  return text
    .trim()
    .split('\n')
    .map((line) => {
      const [id, address, flags, masterId, , , , , ...slots] = line.trim().split(' ');
      const [, host, port] = /^(.*):(\d+)@/.exec(address) ?? [];
      const ranges = slots
        .filter((range) => !range.startsWith('['))
        .map((range) => range.split('-').map(Number))
        .map(([first, last = first]) => [first, last] as const);
      return { id, host, port: Number(port), flags: flags.split(','), masterId, ranges };
    });
}

export function countSlots({ ranges }: ClusterNode): number {
  return ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
}

/** A client that follows redirects, as an application's does. Always `disconnect()` it. */
export function openCluster(
  { nodes, username, password, tls }: ShardsConnection,
  options: ClusterOptions = {},
): Cluster {
  const { connectTimeout, socketTimeout, commandTimeout, maxLoadingRetryTime } = TIMEOUTS;
  const timeouts = { connectTimeout, socketTimeout, commandTimeout, maxLoadingRetryTime };
  const cluster = new Cluster([...nodes], {
    clusterRetryStrategy: () => 50,
    retryDelayOnFailover: 20,
    retryDelayOnClusterDown: 20,
    slotsRefreshTimeout: 500,
    commandTimeoutIncludesOfflineQueue: true,
    ...options,
    redisOptions: { username, password, tls, ...timeouts, ...options.redisOptions },
  });
  cluster.on('error', () => undefined); // the promise of each command has its error
  return cluster;
}

/**
 * Runs queries while no fault is under way, with time for large batches. `copy` chooses the member
 * of each shard that answers reads: 0 is the master, and 1 its first replica.
 */
export async function askingCluster<T>(
  connection: ShardsConnection,
  ask: (cluster: Cluster) => Promise<T>,
  copy = 0,
): Promise<T> {
  const cluster = openCluster(connection, {
    scaleReads: copy === 0 ? 'master' : (members: unknown[]) => members[copy],
    retryDelayOnFailover: 300,
    retryDelayOnClusterDown: 300,
    slotsRefreshTimeout: 5000,
    redisOptions: { connectTimeout: 5000, socketTimeout: 30_000, commandTimeout: 30_000 },
  } as ClusterOptions);
  try {
    return await ask(cluster);
  } finally {
    cluster.disconnect();
  }
}

/**
 * Waits until the members are one cluster in which each shard could lose its master now: they know
 * each other and nobody else, agree on all slots, and none is held back. Each replica has all that
 * its master had. Returns the shards, in the order of their masters in `nodes`.
 *
 * Between two moves a cluster can look like this. Only the manager knows whether it has finished.
 */
export async function shardsSettled(
  connection: ShardsConnection,
  deadlineMilliseconds = 90_000,
): Promise<Shard[]> {
  const end = Date.now() + deadlineMilliseconds;
  for (;;) {
    const result = await inspect(connection).catch((error: Error) => error);
    if (!(result instanceof Error)) return result;
    if (Date.now() > end)
      throw new Error(
        `the cluster is not well after ${deadlineMilliseconds / 1000} s: ${result.message}`,
      );
    await sleep(250);
  }
}

async function inspect(connection: ShardsConnection): Promise<Shard[]> {
  const { nodes } = connection;
  const views = await Promise.all(
    nodes.map((node) =>
      asking(node, connection, async (redis) => {
        const state = field(await redis.cluster('INFO'), 'cluster_state');
        if (state !== 'ok') throw new Error(`cluster_state is ${state}`);
        return parseNodes((await redis.cluster('NODES')) as string);
      }).catch((error: Error) => {
        throw new Error(`${node.host}: ${error.message}`);
      }),
    ),
  );
  const layout = (view: ClusterNode[]) =>
    String(view.map(({ id, masterId, ranges }) => `${id} ${masterId} ${ranges}`).sort());
  for (const [index, view] of views.entries()) {
    const { host } = nodes[index];
    const unwell = view.find(({ flags }) => !/^(myself,)?(master|slave)$/.test(String(flags)));
    if (unwell) throw new Error(`${host} sees ${unwell.host} as ${unwell.flags}`);
    if (view.length !== nodes.length)
      throw new Error(`${host} knows ${view.length} nodes, not ${nodes.length}`);
    if (layout(view) !== layout(views[0]))
      throw new Error(`${host} and ${nodes[0].host} disagree on the layout`);
  }
  const members = views.map((view) => view.filter(({ flags }) => flags.includes('myself'))[0]);
  const shards = members.flatMap((member, index) => {
    if (member.masterId !== '-') return [];
    const replicas = nodes.filter((_, other) => members[other].masterId === member.id);
    return [{ master: nodes[index], replicas, slots: countSlots(member) }];
  });
  const slots = shards.reduce((sum, shard) => sum + shard.slots, 0);
  if (slots !== 16_384) throw new Error(`${slots} slots have a master`);
  if (shards.some(({ replicas }) => (replicas.length + 1) * shards.length !== nodes.length))
    throw new Error(`the masters have ${shards.map(({ replicas }) => replicas.length)} replicas`);
  await Promise.all(shards.map((shard) => expectInSync(shard, connection)));
  return shards;
}

async function expectInSync({ master, replicas }: Shard, login: Credentials): Promise<void> {
  const replication = (member: Address) =>
    asking(member, login, (redis) => redis.info('replication'));
  const wanted = Number(field(await replication(master), 'master_repl_offset'));
  for (const replica of replicas) {
    const info = await replication(replica);
    const isUp = field(info, 'master_link_status') === 'up';
    if (!isUp || Number(field(info, 'slave_repl_offset')) < wanted)
      throw new Error(`${replica.host} is not in sync with ${master.host}`);
  }
}
