import { Engine } from '../../lib';
import { FAULTS, type Fault } from '../support/e2e/faults';
import { SentinelRelease } from '../support/e2e/sentinel-release';
import type { FaultReport, TestRelease } from '../support/e2e/test-release';
import type { Address, Credentials, LoadOptions } from '../support/load';
import { asking, field } from '../support/load/topology';
import type { Figures } from './results';
import { TakeoverProbe } from './takeover';

/** The measurements of one topology. */
export interface Suite {
  /** The name of its results in docs/explanation/. */
  readonly results: string;
  /** The paths of the scripts and configuration that it measures. */
  readonly scripts: readonly string[];
  /** The default of `--engine`. */
  readonly engines: string;
  readonly names: readonly string[];
  readonly firstEngineOnly: readonly string[];
  /** The number of runs of those for which `--runs` does not apply. */
  readonly runs: { readonly [name: string]: number | undefined };
  /** Measures until no run is missing. */
  measure(
    engine: string,
    names: readonly string[],
    missing: (name: string) => number,
    add: (run: Figures) => void,
  ): Promise<void>;
}

/** The engine for a name such as `redis-8.2`. */
export function engineNamed(name: string): Engine {
  const [family, version] = name.split('-');
  return family === 'valkey' ? Engine.valkey(version) : Engine.redis(version);
}

/** Deletes the release afterward, and prints its state if something fails. */
export async function withRelease<Release extends TestRelease>(
  release: Release,
  use: (release: Release) => Promise<void>,
): Promise<void> {
  process.once('SIGINT', () => release.delete().finally(() => process.exit(130)));
  try {
    await use(release);
  } catch (error) {
    process.stderr.write(`${await release.diagnostics()}\n`);
    throw error;
  } finally {
    await release.delete();
  }
}

/** Injects a fault while clients write as fast as they can. */
export async function measureFault(
  release: TestRelease,
  fault: Fault,
  clients: Partial<LoadOptions> = {},
) {
  const probe =
    release instanceof SentinelRelease ? new TakeoverProbe(release.connection) : undefined;
  let broken = '';
  const inject = async (master: string) => {
    broken = master;
    if (probe) await startProbe(probe, release, master);
    await fault.inject(release, master);
  };
  // Any other fault needs only a settled release, which saves a third of the time.
  const mayRoll = release instanceof SentinelRelease ? fault === FAULTS.rollout : true;
  const report = await release
    .underLoad(fault.event, inject, { pauseMilliseconds: 0, ...clients }, { mayRoll })
    .finally(() => probe?.stop());
  if (!hasHappened(fault, report))
    throw new Error(`${fault.event}: the fault has missed ${broken}`);
  // Kubernetes waits longer before each restart of a container, up to five minutes. A new pod
  // begins anew.
  if ([FAULTS.killed.inject, FAULTS.hangs.inject].includes(fault.inject))
    await release.deletePods([broken]);
  return {
    stall: report.longestStallMs,
    newMaster: probe?.milliseconds,
    kept: report.isMasterNew ? 0 : 1,
    lost: report.lost + report.setbacks.length,
    errors: report.errors,
    noReplicas: report.errorKinds.NOREPLICAS ?? 0,
    timeline: report.timeline,
  };
}

async function startProbe(
  probe: TakeoverProbe,
  release: TestRelease,
  master: string,
): Promise<void> {
  const locate = async (pod: string) => ({ host: await release.address(pod), port: 6379 });
  const others = release.members.filter((pod) => pod !== master);
  const [first, ...rest] = await Promise.all([master, ...others].map(locate));
  await probe.start(first, rest);
}

function hasHappened({ outcome, leastStallMs }: Fault, report: FaultReport): boolean {
  if (report.isMasterNew) return true;
  if (leastStallMs !== undefined) return report.longestStallMs >= leastStallMs;
  return !outcome.isMasterNew;
}

/** The version of the binary, which can differ from the image's tag on a test cluster. */
export async function binaryVersion(server: Address, credentials: Credentials) {
  const info = await asking(server, credentials, (redis) => redis.info('server'));
  return field(info, 'valkey_version') ?? field(info, 'redis_version');
}
