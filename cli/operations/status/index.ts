import type { InstalledRelease } from '../../release';
import { selectTopology } from '../../topology';
import type { StatusReading } from './text';

export * from './text';

export async function readReleaseStatus(release: InstalledRelease): Promise<StatusReading> {
  const topology = selectTopology(release.descriptor);
  return { topology, status: await topology.readStatus(release) };
}
