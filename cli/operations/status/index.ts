import type { InstalledRelease } from '../../release';
import { selectTopology } from '../../topology';
import { readAccess } from './access';
import type { StatusReading } from './text';

export * from './text';

export async function readReleaseStatus(release: InstalledRelease): Promise<StatusReading> {
  const topology = selectTopology(release.descriptor);
  return { topology, status: await topology.readStatus(release) };
}

/** The same with who may connect, and who was refused. */
export async function readStatusWithAccess(release: InstalledRelease): Promise<StatusReading> {
  const { topology, status } = await readReleaseStatus(release);
  const { access, readErrors } = await readAccess(release, status, topology);
  return {
    topology,
    access,
    status: { ...status, readErrors: [...status.readErrors, ...readErrors] },
  };
}
