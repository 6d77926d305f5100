// The requests, plans and results of a switchover and of a promotion.

import type { Problem } from '../release';

export interface SwitchoverRequest {
  /** The pod that should become the master. Without it, any replica may. */
  readonly to?: string;
  /** Whether to accept a longer write pause. */
  readonly force: boolean;
  /** The replica group, for a release that has several. */
  readonly group?: string;
}

/** A move of the master role. If `from` and `to` are the same pod, there is nothing to move. */
export interface SwitchoverPlan {
  readonly from: string;
  readonly to: string;
  /** Whether the user has passed --force, which accepts a longer write pause. */
  readonly force: boolean;
  /** Whether the old master's pod is deleted. */
  readonly deletesPod?: boolean;
  /** What the user should know beforehand. */
  readonly note?: string;
  /** Runs once the new master accepts writes, while the old one may still be stopping. */
  afterHandover?(): Promise<void>;
}

export interface SwitchoverResult {
  readonly master?: string;
  /** How long writes were paused. Undefined if the master did not have to move. */
  readonly pauseMilliseconds?: number;
  /** Why the release has not ended up as planned. */
  readonly problem?: string;
  /** What `status` reports afterward. */
  readonly problems: readonly Problem[];
}

/** One member's copy of the data. */
export interface Copy {
  readonly pod: string;
  /** A word for the user, such as `replica` or `stale`. */
  readonly state: string;
  readonly keys?: number;
  /** The time of its last write, in ISO 8601. */
  readonly asOf?: string;
  /** Whether its volume is `empty`, `incomplete` or `complete`. */
  readonly disk?: string;
}

export interface PromotionOptions {
  /** The pod that the user has chosen. */
  readonly to?: string;
  /** The replica group that the user has chosen. */
  readonly group?: string;
}

export type PromotionPlan =
  | { readonly kind: 'has-master'; readonly master: string }
  | {
      readonly kind: 'promote';
      readonly copies: readonly Copy[];
      /** What the user should know before choosing. */
      readonly notes: readonly string[];
      /** The pods to offer: those with data, unless they provably lack writes that another has. */
      readonly candidates: readonly string[];
    };
