import type { InstalledRelease } from '../../release';
import { selectTopology } from '../../topology';
import { readAccess } from './access';
import type { StatusReading } from './text';

export { checkClient, formatClientChecks } from './client';
export * from './text';

export async function readReleaseStatus(release: InstalledRelease): Promise<StatusReading> {
  const topology = selectTopology(release.descriptor);
  return { topology, status: await topology.readStatus(release) };
}

/** The same with who may connect, and who was refused. */
export async function readStatusWithAccess(release: InstalledRelease): Promise<StatusReading> {
  const { topology, status } = await readReleaseStatus(release);
  const { access, problems, readErrors } = await readAccess(release, status, topology);
  return {
    topology,
    access,
    status: {
      ...status,
      problems: [...status.problems, ...problems],
      readErrors: [...status.readErrors, ...readErrors],
    },
  };
}
