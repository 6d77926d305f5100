import type { MemberStatus, Observed } from '../../release';

export interface SentinelMember extends MemberStatus {
  /** For a replica. Sentinel promotes the one with the lowest `replica-priority` above 0. */
  readonly priority?: number;
  /** Whether Sentinel may promote a replica. */
  readonly promotable?: boolean;
  /** Whether the scripts, not an operator, keep Sentinel from promoting it. */
  readonly heldBack?: boolean;
  /** While it has not started Redis: whether its volume is `empty`, `incomplete` or `complete`. */
  readonly disk?: string;
  /** How many replicated writes it could not run since it started. */
  readonly skippedWrites?: number;
  /** In a standby: whether it has stopped replicating, because a sync would overwrite its data. */
  readonly paused?: boolean;
}

export interface SentinelObserved extends Observed<SentinelMember> {
  /** The master that a majority of Sentinels report. */
  readonly master?: string;
  /** A lower bound on how long it has been the master. */
  readonly masterFor: number;
  /** How many reachable Sentinels report this master, and how many could fail over now. */
  readonly sentinels: { readonly agree: number; readonly canFailOver: number };
  /** A standby's or migration's source, and the longest time since a member heard from it. */
  readonly replicatesFrom?: { readonly source: string; readonly heard: number };
  /** For a primary: each standby member's lag behind the master. */
  readonly standbyLags: readonly number[];
  readonly proxies?: { readonly ready: number; readonly wanted: number };
}
