// What `status` reports about a cluster, besides what all topologies have in common.

import type { MemberStatus, Observed, Usage } from '../../release';
import type { ManagerStatus } from './manager';
import type { SlotRange } from './nodes';

/** The key of the cluster bus that a member's pod has started with. */
export interface BusKey {
  /** Of its certificate. */
  readonly fingerprint: string;
  /** When that expires, in ISO 8601. */
  readonly ends: string;
  /** Whether the Secret has another by now. */
  readonly isReplaced: boolean;
}

export interface ClusterMember extends MemberStatus {
  readonly busKey?: BusKey;
  /** Its node ID, which is new after the loss of its volume. */
  readonly id?: string;
  /** Whether the pod's scripts keep it from being elected as master for now. */
  readonly heldBack?: boolean;
  /** Whether it is sending or receiving slots. */
  readonly moving?: boolean;
  /** For a master: the slots that are half moved, as by an interrupted `--cluster reshard`. */
  readonly openSlots?: readonly number[];
  /** For a replica that has lost its master: when that was, in ISO 8601. */
  readonly disconnectedAt?: string;
  /** Whether it disagrees with most members on who owns some slots. */
  readonly disagrees?: boolean;
}

export interface ShardStatus {
  readonly shard: number;
  /** The name of its StatefulSet. */
  readonly group: string;
  /** Whether it must give up all its slots, so that it can be removed. */
  readonly draining: boolean;
  /** How many slots it owns. Undefined if no member that would know has responded. */
  readonly slots?: number;
  readonly ranges: readonly SlotRange[];
  /**
   * How many slots it should own, such as 4096 in a cluster of 4 shards. Undefined if the manager's
   * Deployment could not be read.
   */
  readonly share?: number;
  /** Whether it is sending or receiving slots at this moment. */
  readonly moving: boolean;
  /** The pod that the cluster takes for its master, which may be down. */
  readonly master?: string;
  /** Whether that pod responds as a master. If kubectl can't reach it, the other members decide. */
  readonly serving: boolean;
  /** `node`, `keys` and `memory` are those of the master. */
  readonly node?: string;
  readonly keys?: number;
  readonly memory?: Usage;
  /** All other members. One that is `inSync` is connected, and can be elected. */
  readonly replicas: readonly { name: string; lag?: number; inSync: boolean }[];
}

/** False if the number of its slots is unknown. */
export const ownsSlots = ({ slots = 0 }: ShardStatus) => slots > 0;

export interface ClusterObserved extends Observed<ClusterMember> {
  /** Sorted by number. */
  readonly shards: readonly ShardStatus[];
  /** How many slots have yet to move until each shard has its share. */
  readonly slotsToMove: number;
  /** How many slots belong to no shard. Undefined if no member that would know has responded. */
  readonly straySlots?: number;
  readonly manager: ManagerStatus;
}

/** For example `slot 7 is half moved`. Undefined if no slot is. */
export function describeOpenSlots({ members }: ClusterObserved): string | undefined {
  const slots = new Set(members.flatMap(({ openSlots = [] }) => openSlots));
  if (slots.size === 0) return undefined;
  const numbers = [...slots].join(', ');
  return slots.size === 1 ? `slot ${numbers} is half moved` : `slots ${numbers} are half moved`;
}
