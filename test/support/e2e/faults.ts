import { rejects } from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import { type LoadOptions, openPlainWriter } from '../load';
import { asking } from '../load/topology';
import { PROGRAM } from './cli-session';
import { run } from './command';
import type { SentinelRelease } from './sentinel-release';
import type { TestRelease } from './test-release';

/** What a report under load has after a planned stop of the master. */
export const HANDOVER = { isMasterNew: true, lost: 0, elections: 0 };

/** The same after a crash, with a witness. */
const RECOVERY = { isMasterNew: true, lostConfirmed: 0 };

/** The same after a pause that is too short for a failover. */
const KEPT = { isMasterNew: false, lost: 0 };

/** Something that happens to a release while clients write. */
export interface Fault {
  /** As the published table says it. */
  readonly event: string;
  inject(release: TestRelease, master: string): Promise<unknown>;
  /** What proves that it happened, and what the release promises. */
  readonly outcome: { isMasterNew?: boolean; lost?: number; lostConfirmed?: number };
  /** For a fault that may end before a failover: the stall that proves that it happened. */
  readonly leastStallMs?: number;
}

const deleted: Fault = {
  event: "the master's pod is deleted",
  inject: (release, master) => release.deletePods([master]),
  outcome: HANDOVER,
};

const killed: Fault = {
  event: "the master's Redis is killed",
  inject: async (release, master) => {
    // The downtime can depend on the phase of Sentinel's timer, which has a period of a second.
    await sleep(Math.random() * 1000);
    await release.signal(master, 'kill -KILL $pid');
  },
  outcome: RECOVERY,
};

const rollout: Fault = {
  event: 'rolling update',
  inject: async (release) => {
    await release.kubectl('rollout restart statefulset');
    await release.rolledOut();
  },
  outcome: HANDOVER,
};

/** The node is cut off, and returns after this long. */
export const nodeFails = (seconds: number): Fault => ({
  event: "the master's node fails",
  inject: async (release, master) => {
    const node = await release.field(`pod/${master}`, '.spec.nodeName');
    const address = { host: await release.address(master), port: 6379 };
    const ping = () => asking(address, release.connection, (redis) => redis.ping());
    await plug('CLUSTER_CUT_NODE', node);
    try {
      await Promise.all([sleep(seconds * 1000), rejects(ping, `${node} is still reachable`)]);
    } finally {
      await plug('CLUSTER_JOIN_NODE', node);
    }
  },
  outcome: RECOVERY,
  leastStallMs: 500,
});

const unplugged = nodeFails(5);

const BLIP_MILLISECONDS = 800;

const blip: Fault = {
  event: 'the network is gone for 0.8 s',
  inject: async (release, master) => {
    const node = await release.field(`pod/${master}`, '.spec.nodeName');
    // A command takes effect at its end, so the gap includes the time that joining takes.
    const start = performance.now();
    await plug('CLUSTER_JOIN_NODE', node);
    const joinMilliseconds = performance.now() - start;
    await plug('CLUSTER_CUT_NODE', node);
    await sleep(Math.max(0, BLIP_MILLISECONDS - joinMilliseconds));
    await plug('CLUSTER_JOIN_NODE', node);
  },
  outcome: KEPT,
  leastStallMs: 500,
};

// As in a long command, the kernel still accepts connections. A script that counts its CPU time
// would run longer on a busy machine.
const busy: Fault = {
  event: 'the master is busy for 2.8 s',
  inject: (release, master) =>
    release.signal(master, 'kill -STOP $pid', 'sleep 2.8', 'kill -CONT $pid'),
  outcome: KEPT,
  leastStallMs: 1000,
};

const forced: Fault = {
  event: "the master's pod is force-deleted",
  inject: (release, master) => release.deletePods([master], '--force'),
  outcome: RECOVERY,
};

const manual: Fault = {
  event: '`SENTINEL FAILOVER`',
  inject: (release, master) => (release as SentinelRelease).orderFailover(master),
  outcome: HANDOVER,
};

const withTls = (fault: Fault): Fault => ({ ...fault, event: `${fault.event} (with TLS)` });

export const FAULTS = {
  deleted,
  killed,
  forced,
  rollout,
  switchover: {
    event: 'the `switchover` command',
    inject: ({ namespace }) => run('node', [PROGRAM, 'switchover', '--yes', '-n', namespace]),
    outcome: HANDOVER,
  },
  manual,
  hangs: {
    event: 'the master hangs for 12 s',
    // Once it is replaced, it is killed.
    inject: (release, master) =>
      release.signal(master, 'kill -STOP $pid', 'sleep 12', '! kill -0 $pid || kill -CONT $pid'),
    outcome: RECOVERY,
  },
  unplugged,
  busy,
  blip,
  all: {
    event: 'all pods are deleted at once',
    inject: (release) => release.deletePods(release.members),
    outcome: { isMasterNew: true, lost: 0 },
  },
  'all-forced': {
    event: 'all pods are force-deleted at once',
    inject: (release) => release.deletePods(release.members, '--force'),
    outcome: RECOVERY,
  },
  proxy: { ...deleted, event: `${deleted.event} (clients use the proxy)` },
  'proxy-killed': { ...killed, event: `${killed.event} (clients use the proxy)` },
  tls: withTls(deleted),
  'tls-killed': withTls(killed),
  'tls-forced': withTls(forced),
  'tls-manual': withTls(manual),
  'tls-unplugged': withTls(unplugged),
  'tls-busy': withTls(busy),
  throttled: { ...deleted, event: `${deleted.event} (with a CPU limit of 200m)` },
  single: { ...rollout, event: 'one server restarts (with `members: 1`)' },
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
export async function throughProxy(
  release: SentinelRelease,
): Promise<Pick<LoadOptions, 'connect'>> {
  const address = { host: await release.address('redis-master'), port: 6379 };
  return { connect: () => openPlainWriter(address, release.connection) };
}
