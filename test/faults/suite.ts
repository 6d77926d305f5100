import { Engine } from '../../lib';
import { FAULTS, type Fault } from '../support/e2e/faults';
import type { TestRelease } from '../support/e2e/test-release';
import type { Address, Credentials, LoadOptions } from '../support/load';
import { asking, field } from '../support/load/topology';
import type { Figures } from './results';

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
  let broken = '';
  const inject = async (master: string) => {
    broken = master;
    await fault.inject(release, master);
  };
  const report = await release.underLoad(fault.event, inject, { pauseMilliseconds: 0, ...clients });
  if (fault.outcome.isMasterNew && !report.isMasterNew)
    throw new Error(`${fault.event}: ${broken} stayed the master, so the fault has missed it`);
  // Kubernetes waits longer before each restart of a container, up to five minutes. A new pod
  // begins anew.
  if (fault === FAULTS.killed) await release.deletePods([broken]);
  return {
    stall: report.longestStallMs,
    lost: report.lost + report.setbacks.length,
    errors: report.errors,
    timeline: report.timeline,
  };
}

/** The version of the binary, which can differ from the image's tag on a test cluster. */
export async function binaryVersion(server: Address, credentials: Credentials) {
  const info = await asking(server, credentials, (redis) => redis.info('server'));
  return field(info, 'valkey_version') ?? field(info, 'redis_version');
}
