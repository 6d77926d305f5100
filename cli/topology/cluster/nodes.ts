export const SLOT_COUNT = 16384;

/** Consecutive slots, including both ends. */
export type SlotRange = readonly [first: number, last: number];

/** A line of CLUSTER NODES. */
export interface ClusterNode {
  readonly id: string;
  /** Empty once another node answers at its address. */
  readonly address: string;
  readonly flags: readonly string[];
  /** For a replica: the ID of its master. */
  readonly follows?: string;
  readonly ranges: readonly SlotRange[];
}

/** What one member knows of the cluster. Empty if its reply was an error. */
export type View = readonly ClusterNode[];

export function parseNodes(reply: string): View {
  return (reply.match(/^[0-9a-f]{40} .*/gm) ?? [])
    .map((line): ClusterNode => {
      const [id, endpoint, flags, follows, , , , , ...slots] = line.trim().split(' ');
      return {
        id,
        address: endpoint.replace(/:\d+@.*/, ''),
        flags: flags.split(','),
        follows: follows === '-' ? undefined : follows,
        ranges: slots
          .filter((each) => /^\d/.test(each))
          .map((each) => each.split('-').map(Number))
          .map(([first, last = first]) => [first, last]),
      };
    })
    .filter(({ flags }) => !flags.includes('handshake'));
}

export const findSelf = (view: View) => view.find(({ flags }) => flags.includes('myself'));

export const countSlots = (ranges: readonly SlotRange[]) =>
  ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);

/** Equal for two views that give each slot to the same node. */
export const describeOwners = (view: View) =>
  view
    .filter(({ ranges }) => ranges.length > 0)
    .map(({ id, ranges }) => `${id} ${ranges}`)
    .sort()
    .join();

/** The most common of the views that know the most slots. A new member knows none. */
export function chooseView(views: readonly View[]): View {
  const owners = views.map(describeOwners);
  const ranked = views.map((view, index) => ({
    view,
    slots: countSlots(view.flatMap(({ ranges }) => ranges)),
    votes: owners.filter((each) => each === owners[index]).length,
  }));
  ranked.sort((one, other) => other.slots - one.slots || other.votes - one.votes);
  return ranked[0]?.view ?? [];
}
