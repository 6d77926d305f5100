import { type Descriptor, type InstalledRelease, tooNew } from '../release';
import { cluster } from './cluster';
import { sentinel } from './sentinel';
import type { Topology } from './topology';

export * from './change';
export type * from './topology';

const TOPOLOGIES: { readonly [name: string]: Topology | undefined } = { sentinel, cluster };

/** @throws CommandError for a topology that is newer than this command line */
export function selectTopology({ topology, group }: Descriptor): Topology {
  const selected = TOPOLOGIES[topology];
  if (selected === undefined) throw tooNew(`${group.name} has the topology ${topology}`);
  return selected;
}

export const readStatus = (release: InstalledRelease) =>
  selectTopology(release.descriptor).readStatus(release);
