/** The state of a release, as `status --output json` prints it. Sizes are in bytes, times in seconds. */
export interface ReleaseState {
  readonly name: string;
  readonly namespace: string;
  /** For example `redis 8.6.6`. */
  readonly engine?: string;
  /** The master that most sentinels name. */
  readonly master?: string;
  /** For how long at least it has been the master. */
  readonly masterFor?: number;
  /** For a standby: the server that it follows, and how many seconds ago all members had heard of it. */
  readonly follows?: { readonly source: string; readonly heard: number };
  /** For a release that a standby follows: how far each member of the standby is behind the master. */
  readonly standbyLags: readonly number[];
  /** How many of the sentinels that could be asked name this master, and how many say that they could replace it now. */
  readonly sentinels: { readonly agree: number; readonly canFailOver: number };
  readonly members: readonly MemberState[];
  readonly proxies?: { readonly ready: number; readonly wanted: number };
  /** When the certificate or its authority ends, in ISO 8601. */
  readonly certificateEnds?: string;
  /** Undefined if the release makes no backups. */
  readonly backups?: {
    /** When one last succeeded, in ISO 8601. */
    readonly last?: string;
    /** What that one has reported, while its pod exists. */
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
  /** Whether a member waits for a backup, or copies one. Until it has it, the release has no master. */
  readonly takesBackup: boolean;
  /** A rolling update that has not finished: how many pods are new and ready, and which is stuck. */
  readonly update?: { readonly updated: number; readonly total: number; readonly stuckAt?: string };
  /** The Secrets that pods need and that do not exist, or that lack these keys. */
  readonly missingSecrets: readonly {
    readonly secret: string;
    readonly keys?: readonly string[];
  }[];
  /** The PVCs that are smaller than the release says, with both sizes as Kubernetes quantities. */
  readonly smallClaims: readonly {
    readonly name: string;
    readonly capacity: string;
    readonly wanted: string;
  }[];
  readonly problems: readonly Problem[];
  /** What deserves attention although the release works, such as a vulnerable version. */
  readonly warnings: readonly string[];
  /** What kubectl could not read, each with the reason. */
  readonly unseen: readonly string[];
}

export interface MemberState {
  /** The name of its pod. */
  readonly name: string;
  /** `Running`, or why it does not run. */
  readonly pod: string;
  /** Whether kubectl could ask its servers. */
  readonly asked: boolean;
  /** Whether its Service has another address than a pod has started with, or is gone. */
  readonly moved: boolean;
  /** The error with which its redis answers. */
  readonly error?: string;
  /** Whether it gets clients. */
  readonly ready: boolean;
  /** Whether it is not going to become ready by itself. */
  readonly stuck: boolean;
  /** For a pod that is not ready: the end of its log, or the last warning of Kubernetes. */
  readonly lastWords?: readonly string[];
  /** Whether it and a pod that starts now would reject each other's internal password. */
  readonly hasOldPassword?: boolean;
  readonly node?: string;
  readonly zone?: string;
  readonly restarts: number;
  /** `master`, `replica`, or undefined if redis does not answer. */
  readonly role?: string;
  /** Whether a replica is connected to its master. */
  readonly connected?: boolean;
  /** What a replica has not received yet. */
  readonly lag?: number;
  /** Whether Sentinel may promote a replica. */
  readonly promotable?: boolean;
  /** Sentinel promotes the replica with the lowest `replica-priority` above 0. */
  readonly priority?: number;
  /** How many replicas it needs to take writes as master. */
  readonly minReplicas?: number;
  /** Whether it deletes any key to make room, so that a full memory is normal. */
  readonly evicts?: boolean;
  readonly keys?: number;
  readonly memory?: Share;
  readonly volume?: Share;
  readonly clients?: Share;
  /** Whether the last write into the files of its data failed. */
  readonly persistenceFails?: boolean;
}

export interface JobState {
  readonly state: 'under way' | 'complete' | 'failed';
  /** Why its last try failed, or can't start. */
  readonly reason?: string;
  /** What it has reported when it succeeded, while its pod exists. */
  readonly result?: string;
}

export interface Share {
  readonly used: number;
  readonly limit: number;
}

export interface Problem {
  readonly what: string;
  /** Those of the pod that it is about. */
  readonly lastWords?: readonly string[];
  /** The page of the documentation that helps. */
  readonly page: string;
}
