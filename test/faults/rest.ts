import { setTimeout as sleep } from 'node:timers/promises';
import { kubectl } from '../support/e2e/command';
import type { TestRelease } from '../support/e2e/test-release';

interface Sample {
  /** When the kubelet looked, in ms. */
  readonly time: number;
  readonly nanoseconds: number;
  readonly processes: number;
}

/**
 * What each pod takes in a minute without clients: thousandths of a core, and processes started a
 * second.
 */
export async function atRest(
  release: TestRelease,
  containers: readonly string[],
): Promise<{ millicores: number; processes: number }[]> {
  await sleep(30_000); // after an install
  const before = await samples(release, containers);
  await sleep(60_000);
  const after = await samples(release, containers);
  return after.map(({ time, nanoseconds, processes }, pod) => ({
    millicores: (nanoseconds - before[pod].nanoseconds) / 1000 / (time - before[pod].time),
    processes: (processes - before[pod].processes - containers.length) / 60, // less our own
  }));
}

function samples(release: TestRelease, containers: readonly string[]): Promise<Sample[]> {
  return Promise.all(
    release.members.map(async (name) => {
      const node = await release.field(`pod/${name}`, '.spec.nodeName');
      const { pods } = JSON.parse(
        await kubectl(`get --raw /api/v1/nodes/${node}/proxy/stats/summary`),
      );
      const isThis = ({ podRef }: { podRef: { name: string; namespace: string } }) =>
        podRef.name === name && podRef.namespace === release.namespace;
      const { cpu } = pods.find(isThis);
      // The last word of this file is the number of the newest process of the container.
      const newest = await Promise.all(
        containers.map((each) => release.kubectl(`exec ${name} -c ${each} -- cat /proc/loadavg`)),
      );
      const processes = newest.reduce(
        (sum, text) => sum + Number(text.trim().split(' ').at(-1)),
        0,
      );
      return { time: Date.parse(cpu.time), nanoseconds: cpu.usageCoreNanoSeconds, processes };
    }),
  );
}
