// Parses and compares the replies to CLUSTER NODES.

/** Consecutive slots, including both ends. */
export type SlotRange = readonly [first: number, last: number];

/** A line of CLUSTER NODES. */
export interface ClusterNode {
  readonly id: string;
  /** Its IP address. Empty for a lost node whose address another node has taken over. */
  readonly address: string;
  readonly flags: readonly string[];
  /** For a replica: the ID of its master. */
  readonly follows?: string;
  readonly ranges: readonly SlotRange[];
  /** The slots that are being moved key by key. Only a node's own line has them. */
  readonly openSlots: readonly number[];
}

/** What one member knows of the cluster. Empty if its reply was an error. */
export type View = readonly ClusterNode[];

/** A line that begins with a node ID: `07c3…8f0a 10.0.0.7:6379@16379 myself,master - 0 0 …`. */
const NODE_LINE = /^[0-9a-f]{40} .*/gm;

/** What follows the address in `10.0.0.7:6379@16379,hostname`. */
const PORTS_AND_HOSTNAME = /:\d+@.*/;

export function parseNodes(reply: string): View {
  const lines = reply.match(NODE_LINE) ?? [];
  return lines.map(parseNode).filter(({ flags }) => !flags.includes('handshake'));
}

function parseNode(line: string): ClusterNode {
  const fields = line.trim().split(' ');
  const [id, endpoint, flags, master, _ping, _pong, _epoch, _link, ...slots] = fields;
  // A slot that is being moved has an additional entry in brackets: `[93->-07c3…8f0a]`.
  const ownedSlots = slots.filter((entry) => /^\d/.test(entry));
  return {
    id,
    address: endpoint.replace(PORTS_AND_HOSTNAME, ''),
    flags: flags.split(','),
    follows: master === '-' ? undefined : master,
    ranges: ownedSlots.map(parseRange),
    openSlots: slots.flatMap((entry) => /^\[(\d+)/.exec(entry)?.[1] ?? []).map(Number),
  };
}

/** Parses `0-99`, or a single slot such as `200`. */
export function parseRange(text: string): SlotRange {
  const [first, last = first] = text.split('-').map(Number);
  return [first, last];
}

export const findSelf = (view: View) => view.find(({ flags }) => flags.includes('myself'));

export function countSlots(ranges: readonly SlotRange[]): number {
  let count = 0;
  for (const [first, last] of ranges) count += last - first + 1;
  return count;
}

/** A string that is equal for two views if they give each slot to the same node. */
export function ownershipKey(view: View): string {
  const owners = view.filter(({ ranges }) => ranges.length > 0);
  const entries = owners.map(({ id, ranges }) => `${id} ${ranges}`);
  return entries.sort().join();
}

/**
 * The view to trust: the one that knows the owners of the most slots, since a new member knows
 * none. Among equally complete views, it is the one that the most members share.
 */
export function chooseView(views: readonly View[]): View {
  const keys = views.map(ownershipKey);
  const ranked = views.map((view, index) => ({
    view,
    slots: countSlots(view.flatMap(({ ranges }) => ranges)),
    votes: keys.filter((key) => key === keys[index]).length,
  }));
  ranked.sort((a, b) => b.slots - a.slots || b.votes - a.votes);
  return ranked[0]?.view ?? [];
}
