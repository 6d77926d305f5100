import { parseBytes } from '../../../lib/core';
import { createCpuCgroup, MemoryCgroup, removeCgroup } from './cgroup';
import { requireEngine } from './engines';
import { LocalRelease, type LocalReleaseProps } from './release';
import { tlsSetup } from './tls';

type Props = Omit<LocalReleaseProps, 'engine'>;
type TestBody = (release: LocalRelease) => Promise<void>;

/** Runs a test with a healthy release, and stops the release. */
export function withRelease(engineName: string, props: Props, body: TestBody): Promise<void> {
  return withStartingRelease(engineName, props, async (release) => {
    await release.settled();
    await body(release);
  });
}

/** The same with each container's memory limit. Fails if the kernel kills a process. */
export async function withMemoryLimits(engineName: string, props: Props, body: TestBody) {
  const cgroups: Record<string, MemoryCgroup> = {};
  const cgroup: Props['cgroup'] = (pod, { name, resources }) => {
    cgroups[`${pod} ${name}`] ??= new MemoryCgroup(parseBytes(String(resources?.limits?.memory)));
    return cgroups[`${pod} ${name}`].folder;
  };
  try {
    await withRelease(engineName, { ...props, cgroup }, body);
    expect(Object.keys(cgroups).filter((container) => cgroups[container].kills > 0)).toEqual([]);
  } finally {
    for (const { folder } of Object.values(cgroups)) await removeCgroup(folder);
  }
}

/** The same with TLS, and a CPU limit of 100m for each Sentinel's container. */
export async function withStarvedTls(engineName: string, props: Props, body: TestBody) {
  const cgroups: Record<string, string> = {};
  const cgroup: Props['cgroup'] = (pod, { name }) => {
    if (name !== 'sentinel') return undefined;
    cgroups[pod] ??= createCpuCgroup(100);
    return cgroups[pod];
  };
  const tls = tlsSetup();
  const redis = { ...props.redis, ...tls.redis };
  try {
    await withRelease(engineName, { ...props, ...tls, redis, cgroup }, body);
  } finally {
    for (const folder of Object.values(cgroups)) await removeCgroup(folder);
  }
}

/** Runs a test with a release whose pods have just started, and stops the release. */
export async function withStartingRelease(
  engineName: string,
  props: Props,
  body: TestBody,
): Promise<void> {
  const release = new LocalRelease({ engine: requireEngine(engineName), ...props });
  try {
    release.start();
    await withLogs(release, () => body(release));
  } finally {
    await release.close();
  }
}

/** If the body fails, prints what the containers logged. */
export async function withLogs<T>(release: LocalRelease, body: () => Promise<T>): Promise<T> {
  try {
    return await body();
  } catch (error) {
    process.stderr.write(
      `${expect.getState().currentTestName} failed: ${error}\n${release.logs()}\n`,
    );
    throw error;
  }
}
