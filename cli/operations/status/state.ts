/**
 * The state of a release, as `status --output json` prints it. Sizes are in bytes, times in
 * seconds.
 */
export interface ReleaseState {
  readonly name: string;
  readonly namespace: string;
  /** For example `redis 8.6.6`. */
  readonly engine?: string;
  /** The master that a majority of Sentinels report. */
  readonly master?: string;
  /** A lower bound on how long it has been the master. */
  readonly masterFor?: number;
  /** For a standby: its source, and the longest time since a member last heard from it. */
  readonly follows?: { readonly source: string; readonly heard: number };
  /** For a primary: each standby member's lag behind the master. */
  readonly standbyLags: readonly number[];
  /** How many reachable Sentinels report this master, and how many could fail over now. */
  readonly sentinels: { readonly agree: number; readonly canFailOver: number };
  readonly members: readonly MemberState[];
  readonly proxies?: { readonly ready: number; readonly wanted: number };
  /** When the certificate or its CA expires, in ISO 8601. */
  readonly certificateEnds?: string;
  /** Undefined if backups are not configured. */
  readonly backups?: {
    /** The time of the last successful backup, in ISO 8601. */
    readonly last?: string;
    /** That backup's result, while its pod exists. */
    readonly result?: {
      readonly file: string;
      readonly keys: number;
      readonly bytes: number;
      readonly seconds: number;
      /** Set if the backup is suspect: it has less than half the keys of this earlier one. */
      readonly lastGood?: string;
    };
    readonly suspended: boolean;
    /** The newest Job. */
    readonly job?: JobState;
  };
  /** The Job that restores a backup, if there is one. */
  readonly restore?: JobState;
  /** Whether a member is waiting for or loading a backup. Until then, the release has no master. */
  readonly takesBackup: boolean;
  /**
   * A rolling update that has not finished: how many pods are new and ready, and which is stuck.
   */
  readonly update?: { readonly updated: number; readonly total: number; readonly stuckAt?: string };
  /** The required Secrets that do not exist or lack these keys. */
  readonly missingSecrets: readonly {
    readonly secret: string;
    readonly keys?: readonly string[];
  }[];
  /** The storage that each member requests, as a Kubernetes quantity; absent with an emptyDir. */
  readonly volumeSize?: string;
  /**
   * The PVCs that are smaller than the release requests, with both sizes as Kubernetes quantities.
   */
  readonly smallClaims: readonly {
    readonly name: string;
    readonly capacity: string;
    readonly wanted: string;
  }[];
  readonly problems: readonly Problem[];
  /** Warnings about a working release, such as a vulnerable version. */
  readonly warnings: readonly string[];
  /** What kubectl could not read, each with the reason. */
  readonly unseen: readonly string[];
}

export interface MemberState {
  /** The name of its pod. */
  readonly name: string;
  /** `Running`, or why it does not run. */
  readonly pod: string;
  /** Whether kubectl could query its servers. */
  readonly asked: boolean;
  /** Whether its Service is gone, or has a different address than a pod started with. */
  readonly moved: boolean;
  /** The error that its Redis returns. */
  readonly error?: string;
  /** Whether the pod is ready. */
  readonly ready: boolean;
  /** Whether it is not going to become ready by itself. */
  readonly stuck: boolean;
  /** For an unready pod: the end of its log, or its latest warning event. */
  readonly lastWords?: readonly string[];
  /** Whether it and a pod that starts now would reject each other's internal password. */
  readonly hasOldPassword?: boolean;
  readonly node?: string;
  readonly zone?: string;
  readonly restarts: number;
  /** `master`, `replica`, or undefined if Redis does not respond. */
  readonly role?: string;
  /** Whether a replica is connected to its master. */
  readonly connected?: boolean;
  /** A replica's replication lag, in bytes. */
  readonly lag?: number;
  /** Whether Sentinel may promote a replica. */
  readonly promotable?: boolean;
  /** Sentinel promotes the replica with the lowest `replica-priority` above 0. */
  readonly priority?: number;
  /** How many replicas it needs to accept writes as master. */
  readonly minReplicas?: number;
  /** How many replicated writes it could not run since it started. */
  readonly skippedWrites?: number;
  /** Whether a standby's member has stopped replicating, because the primary lost most keys. */
  readonly keepsCopy?: boolean;
  /** Whether it can evict any key, so that full memory is normal. */
  readonly evicts?: boolean;
  readonly keys?: number;
  readonly memory?: Share;
  readonly volume?: Share;
  readonly clients?: Share;
  /** Whether the last AOF or RDB write failed. */
  readonly persistenceFails?: boolean;
}

export interface JobState {
  readonly state: 'under way' | 'complete' | 'failed';
  /** Why its last attempt failed or can't start. */
  readonly reason?: string;
  /** Its result on success, while its pod exists. */
  readonly result?: string;
}

export interface Share {
  readonly used: number;
  readonly limit: number;
}

export interface Problem {
  readonly what: string;
  /** The last log lines of the affected pod. */
  readonly lastWords?: readonly string[];
  /** The relevant documentation page. */
  readonly page: string;
}
