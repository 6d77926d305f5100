import {
  type Descriptor,
  type InstalledGroup,
  type InstalledRelease,
  type ReleaseStatus,
  tooNewError,
} from '../release';
import { cluster } from './cluster';
import { sentinel } from './sentinel';
import type { Topology } from './topology';

export * from './change';
// Only a cluster's backups are archives. Their format is exported because `restore` reads the
// header of any backup first, and only then asks whether the release's topology can restore it.
export { formatIndex, parseIndex } from './cluster';
export type * from './topology';

const TOPOLOGIES: { readonly [name: string]: Topology } = { sentinel, cluster };

/** @throws CommandError for a topology that is newer than this command line */
export function selectTopology({ topology, group }: Descriptor): Topology {
  const selected: Topology | undefined = TOPOLOGIES[topology];
  if (selected === undefined) throw tooNewError(`${group.name} has the topology ${topology}`);
  return selected;
}

const groupSuffixes = Object.values(TOPOLOGIES).map(({ groupSuffix }) => groupSuffix);

/**
 * A regular expression for what follows the release's name in the name of a StatefulSet, in any
 * topology: nothing, or a suffix such as `-shard2`. It finds the PVCs of an uninstalled release,
 * which no longer has a descriptor that names its topology.
 */
export const GROUP_SUFFIX = `(${groupSuffixes.join('|')})`;

/** The group that the option --shard names. Undefined without the option. */
export function selectShard(
  release: InstalledRelease,
  shard: string | undefined,
): InstalledGroup | undefined {
  if (shard === undefined) return undefined;
  return selectTopology(release.descriptor).selectGroup(release, shard);
}

export function readStatus(release: InstalledRelease): Promise<ReleaseStatus> {
  return selectTopology(release.descriptor).readStatus(release);
}
export type * from './backup-types';
export type * from './master-types';
export type * from './step-types';
export type * from './summary-types';
