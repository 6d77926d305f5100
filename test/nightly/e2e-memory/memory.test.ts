// The memory rule in real pods: under each workload, no process is OOM-killed, and no write is
// refused below the room for data. Each workload runs alone: a stalled replica together with a
// rewrite has killed a member, which the sizing guide warns of.

import { Engine, MaxmemoryPolicy } from '../../../lib';
import { MEBIBYTE } from '../../../lib/core';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import type { TestRelease } from '../../support/e2e/test-release';
import { until } from '../../support/servers/poll';
import { Master, openClient, TAG } from './master';
import { CACHE_WORKLOADS, DATABASE_WORKLOADS } from './workloads';

jest.setTimeout(600_000);

class SingleServer extends SentinelRelease {
  override readonly members = ['redis-0'];

  override apply(props: object): Promise<void> {
    return super.apply({ ...props, members: 1 });
  }

  override async settled(): Promise<string> {
    await this.rolledOut();
    return 'redis-0';
  }
}

const REDIS = Engine.redis('8.2');
const VALKEY = Engine.valkey('9.1');
const RELEASES: [name: string, mebibytes: number, create: () => TestRelease][] = [
  ['one server', 64, () => new SingleServer(REDIS)],
  ['one Valkey server', 64, () => new SingleServer(VALKEY)],
  ['one server', 256, () => new SingleServer(REDIS)],
  ['one server', 1024, () => new SingleServer(REDIS)],
  ['three members', 64, () => new SentinelRelease(REDIS)],
  ['three members', 128, () => new SentinelRelease(REDIS)],
  ['three members', 256, () => new SentinelRelease(REDIS)],
  ['shards', 256, () => new ShardedRelease(VALKEY)],
];
const REDIS_STATUS = '.status.containerStatuses[?(@.name=="redis")]';

async function send(host: string, command: string, ...args: string[]) {
  const client = openClient(host);
  return client.call(command, ...args).finally(() => client.disconnect());
}

/** The pods that hold the keys of a workload, with their master first. */
async function findGroup(release: TestRelease): Promise<string[]> {
  await release.settled();
  const master = await until('a member takes writes', 60, () =>
    Promise.any(
      release.members.map(async (pod) => {
        await send(await release.address(pod), 'DEL', TAG);
        return pod;
      }),
    ),
  );
  const prefix = master.replace(/\d+$/, '');
  return [master, ...release.members.filter((pod) => pod !== master && pod.startsWith(prefix))];
}

async function restart(release: TestRelease, pod: string): Promise<void> {
  const host = await release.address(pod);
  const keys = await send(host, 'DBSIZE');
  await expect(send(host, 'SHUTDOWN')).rejects.toThrow(/closed/);
  await until('it has its keys again', 300, async () => (await send(host, 'DBSIZE')) === keys);
  await release.settled();
}

/**
 * Watches the cgroups of a pod's containers, and returns a function that stops it. The peak is
 * anonymous memory, because the kernel can drop the page cache. With cgroup v1, Kubernetes does not
 * notice if only a fork is killed.
 */
async function watchMemory(release: TestRelease, pod: string) {
  const node = await release.field(`pod/${pod}`, '.spec.nodeName');
  const id = (await release.field(`pod/${pod}`, '.metadata.uid')).slice(-12);
  const samples = release.outside.run(
    `cd /cgroup/memory || cd /cgroup
    cd "$(find . -name '*pod*${id}*' -print -quit)"
    until [ -e /tmp/${id} ]; do
      sleep 0.2
      grep -shE '^(rss|anon|oom_kill) ' */memory.{stat,oom_control,events}
    done
    rm /tmp/${id}`,
    node,
  );
  return async () => {
    await release.outside.run(`touch /tmp/${id}`, node);
    const text = await samples;
    const lastEnd = await release.field(`pod/${pod}`, `${REDIS_STATUS}..terminated.reason`);
    const sizes = [...text.matchAll(/^(?:rss|anon) (\d+)/gm)].map(([, bytes]) => Number(bytes));
    const isKilled = /^oom_kill [1-9]/m.test(text) || lastEnd.includes('OOMKilled');
    return { pod, peak: Math.max(...sizes), isKilled };
  };
}

describe.each(RELEASES)('%s at %dMi', (name, mebibytes, create) => {
  const limit = mebibytes * MEBIBYTE;
  const room = limit / 2 - 8 * MEBIBYTE;

  describe.each([
    [MaxmemoryPolicy.ALLKEYS_LRU, CACHE_WORKLOADS],
    [MaxmemoryPolicy.NOEVICTION, DATABASE_WORKLOADS],
  ])('with %s', (maxmemoryPolicy, workloads) => {
    const release = create();
    const resources = { redis: { memoryLimit: `${mebibytes}Mi` } };
    beforeAll(async () => {
      await release.install({ maxmemoryPolicy, resources });
      // A workload connects to one master, so wait until the manager has finished moving them.
      if (release instanceof ShardedRelease) await release.findFinalMasters();
    });
    afterAll(() => release.delete());

    it.each(Object.entries(workloads))('survives: %s', async (title, workload) => {
      const pods = await findGroup(release);
      const [masterPod, replicaPod] = pods;
      const master = new Master(await release.address(masterPod), pods.length - 1);
      await master.saved();
      await master.client.pipeline().flushall('SYNC').config('RESETSTAT').exec();
      const watchers = await Promise.all(pods.map((pod) => watchMemory(release, pod)));

      const failure = await workload({
        master,
        limit,
        room,
        size: mebibytes < 1024 ? 500 : 1000,
        configure: async (...directive) => {
          for (const pod of pods)
            await send(await release.address(pod), 'CONFIG', 'SET', ...directive);
        },
        restartMaster: () => restart(release, masterPod),
        restartReplica: replicaPod ? () => restart(release, replicaPod) : undefined,
      }).catch((error: Error) => error);
      master.close();

      const usage = await Promise.all(watchers.map((stop) => stop()));
      const peaks = usage.map(({ peak }) => `${Math.round((100 * peak) / limit)}%`).join(' ');
      const rate = master.rate === undefined ? '' : `, ${master.rate} writes/s`;
      process.stderr.write(`figure: ${name} at ${mebibytes}Mi: ${title}: peak ${peaks}${rate}\n`);
      expect(usage.filter(({ isKilled }) => isKilled)).toEqual([]);
      if (failure) throw failure;
      expect(usage[0].peak).toBeGreaterThan(0.9 * room);
    });
  });
});
