import { type Descriptor, type InstalledRelease, tooNew } from '../release';
import { cluster } from './cluster';
import { sentinel } from './sentinel';
import type { Topology } from './topology';

export * from './change';
// A backup is read before it is clear whether the release's topology can take it.
export { formatIndex, parseIndex } from './cluster';
export type * from './topology';

const TOPOLOGIES: { readonly [name: string]: Topology | undefined } = { sentinel, cluster };

/** @throws CommandError for a topology that is newer than this command line */
export function selectTopology({ topology, group }: Descriptor): Topology {
  const selected = TOPOLOGIES[topology];
  if (selected === undefined) throw tooNew(`${group.name} has the topology ${topology}`);
  return selected;
}

/** The `groupSuffix` of any topology, for volumes that have outlived their descriptor. */
export const GROUP_SUFFIX = `(${Object.values(TOPOLOGIES)
  .map((each) => each?.groupSuffix)
  .join('|')})`;

/** The group that the option --shard names. Undefined without the option. */
export const selectShard = (release: InstalledRelease, shard: unknown) =>
  shard === undefined
    ? undefined
    : selectTopology(release.descriptor).selectGroup(release, String(shard));

export const readStatus = (release: InstalledRelease) =>
  selectTopology(release.descriptor).readStatus(release);
