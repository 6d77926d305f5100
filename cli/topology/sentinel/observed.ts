// What `status` reports about a release with Sentinel, besides what all topologies have in common.

import { isUnseen, type MemberStatus, type Observed, type Usage } from '../../release';

export interface SentinelMember extends MemberStatus {
  /** A replica's `replica-priority`. Sentinel prefers 10 to 99, and never promotes 0. */
  readonly priority?: number;
  /** Whether Sentinel may promote a replica. */
  readonly promotable?: boolean;
  /** Whether the pod's scripts keep Sentinel from promoting it until it has been in sync. */
  readonly heldBack?: boolean;
  /** While it has not started Redis: whether its volume is `empty`, `incomplete` or `complete`. */
  readonly disk?: string;
  /** Whether its Sentinel reports the same master as the majority, and takes it for down. */
  readonly seesMasterDown?: boolean;
  /** The error that its Sentinel returns instead of naming a master. */
  readonly sentinelError?: string;
}

/** Whether its Sentinel may be running, but did not say which member is the master. */
export const isVoteUnknown = (member: SentinelMember) =>
  isUnseen(member) || member.sentinelError !== undefined;

/** The connections to a proxy's busiest port. Those beyond the limit are waiting. */
export interface ProxyConnections extends Usage {
  readonly pod: string;
}

export interface SentinelObserved extends Observed<SentinelMember> {
  /** Whether the release is one server, and so has neither Sentinel nor failover. */
  readonly isOneServer: boolean;
  /** Whether the first member still runs as one server, while an update adds the others. */
  readonly isGrowing: boolean;
  /** The Service for writes, as HOST:PORT. Only one server and a release with a proxy have it. */
  readonly masterAddress?: string;
  /** The master that a majority of Sentinels report, or the server that has no Sentinel. */
  readonly master?: string;
  /** For at least how many seconds that member has been the master. */
  readonly masterFor: number;
  /** How many reachable Sentinels report this master, and how many could fail over now. */
  readonly sentinels: { readonly agree: number; readonly canFailOver: number };
  /** Set in a migration, until the takeover. */
  readonly replicatesFrom?: {
    /** The external server, as HOST:PORT. */
    readonly source: string;
    /** The most seconds since a member last heard from it. Negative if none is connected. */
    readonly heard: number;
  };
  readonly proxies?: {
    readonly ready: number;
    readonly wanted: number;
    readonly connections: readonly ProxyConnections[];
  };
}
