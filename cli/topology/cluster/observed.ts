import type { MemberStatus, Observed, Usage } from '../../release';
import type { ManagerStatus } from './manager';
import type { SlotRange } from './nodes';

export interface ClusterMember extends MemberStatus {
  /** Its node ID, which is new after the loss of its volume. */
  readonly id?: string;
  /** Whether the scripts keep it from being elected. */
  readonly heldBack?: boolean;
  /** Whether it is sending or receiving slots. */
  readonly moving?: boolean;
  /** For a replica that has lost its master: when that was, in ISO 8601. */
  readonly disconnectedAt?: string;
  /** Whether it disagrees with most members on who owns some slots. */
  readonly disagrees?: boolean;
}

export interface ShardStatus {
  readonly shard: number;
  /** The name of its StatefulSet. */
  readonly group: string;
  /** Whether it is to give up all its slots. */
  readonly draining: boolean;
  /** How many slots it owns. Undefined if no member that would know has responded. */
  readonly slots?: number;
  readonly ranges: readonly SlotRange[];
  /** How many slots it is to own. Undefined if the manager's Deployment was not seen. */
  readonly share?: number;
  /** Whether a move from or to it is running at this moment. */
  readonly moving: boolean;
  /** The pod that the cluster takes for its master, which may be down. */
  readonly master?: string;
  /** Whether that pod responds as a master: to kubectl, or else to the other members. */
  readonly serving: boolean;
  /** `node`, `keys` and `memory` are those of the master. */
  readonly node?: string;
  readonly keys?: number;
  readonly memory?: Usage;
  /** All other members. One that is `inSync` is connected, and can be elected. */
  readonly replicas: readonly { name: string; lag?: number; inSync: boolean }[];
}

export interface ClusterObserved extends Observed<ClusterMember> {
  /** Sorted by number. */
  readonly shards: readonly ShardStatus[];
  /** How many slots have yet to move until each shard has its share. */
  readonly slotsToMove: number;
  /** How many slots belong to no shard. Undefined if no member that would know has responded. */
  readonly straySlots?: number;
  readonly manager: ManagerStatus;
}
