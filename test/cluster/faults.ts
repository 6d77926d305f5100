import { setTimeout as sleep } from 'node:timers/promises';
import { type LoadOptions, openPlainWriter } from '../support/load';
import { run } from './command';
import type { ClusterRelease } from './release';
import type { TestRelease } from './test-release';

/** Something that happens to a release while clients write. */
export interface Fault {
  /** As the published table says it. */
  readonly event: string;
  inject(release: TestRelease, master: string): Promise<unknown>;
  /** What the release promises: writes that each connection may lose. */
  readonly lost: 0 | 1;
  /** The longest time without writes that a test allows, in ms. It has room for slow machines. */
  readonly limit: number;
}

const deleted: Fault = {
  event: "the master's pod is deleted",
  inject: (release, master) => release.deletePods([master]),
  lost: 0,
  limit: 3500, // Sentinel alone would need more than 4 s
};

const cutOff = (seconds: number): Fault => ({
  event: `the master's node is cut off for ${seconds} s`,
  inject: async (release, master) => {
    const node = await release.field(`pod/${master}`, '.spec.nodeName');
    await plug('CLUSTER_CUT_NODE', node);
    await sleep(seconds * 1000).finally(() => plug('CLUSTER_JOIN_NODE', node));
  },
  lost: 1,
  limit: 10_000,
});

export const FAULTS = {
  deleted,
  killed: {
    event: "the master's Redis is killed",
    inject: (release, master) => release.signal(master, 'kill -KILL $pid'),
    lost: 1,
    limit: 3500,
  },
  forced: {
    event: "the master's pod is force-deleted",
    inject: (release, master) => release.deletePods([master], '--force'),
    lost: 0,
    limit: 3500,
  },
  rollout: {
    event: 'rolling update',
    inject: async (release) => {
      await release.kubectl('rollout restart statefulset');
      await release.rolledOut();
    },
    lost: 0,
    limit: 3500,
  },
  hangs: {
    event: 'the master hangs for 12 s',
    inject: (release, master) =>
      release.signal(master, 'kill -STOP $pid', 'sleep 12', 'kill -CONT $pid'),
    lost: 1,
    limit: 10_000,
  },
  unplugged: cutOff(10),
  // The node returns while the failover is under way.
  blip: cutOff(5),
  all: {
    event: 'all pods are deleted at once',
    inject: (release) => release.deletePods(release.members),
    lost: 0,
    limit: 40_000,
  },
  'all-forced': {
    event: 'all pods are force-deleted at once',
    inject: (release) => release.deletePods(release.members, '--force'),
    lost: 1,
    limit: 40_000,
  },
  proxy: { ...deleted, event: `${deleted.event} (clients use the proxy)` },
} satisfies Record<string, Fault>;

/**
 * Kubernetes can't unplug a node. These variables have the commands that do it on this cluster; the
 * name of the node follows.
 */
export async function plug(variable: string, node: string): Promise<void> {
  const command = process.env[variable];
  if (command === undefined)
    throw new Error(`${variable} is not set: the command that cuts a node off, or joins it again`);
  await run('sh', ['-c', `${command} ${node}`]);
}

/** Clients that don't speak Sentinel, and connect to the proxy. */
export async function throughProxy(release: ClusterRelease): Promise<Pick<LoadOptions, 'connect'>> {
  const address = { host: await release.address('redis-master'), port: 6379 };
  return { connect: () => openPlainWriter(address, release.connection) };
}
