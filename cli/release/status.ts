// A release's status. `status --output json` prints it, so the names of its fields are public.

import type { PlacementConflict, PodState, ReadError } from '../kube';
import { size } from '../units';

/** What every topology observes about a release. Sizes are in bytes, times in seconds. */
export interface Observed<Member = MemberStatus> {
  readonly name: string;
  readonly namespace: string;
  /** Argo CD, Flux or Helm, if one of them manages the release. */
  readonly managedBy?: string;
  readonly helmRelease?: string;
  /** A StatefulSet whose pod template was last changed by hand. */
  readonly editedGroup?: string;
  /** For example `redis 8.6.6`. */
  readonly engine?: string;
  readonly members: readonly Member[];
  /** The groups whose StatefulSet has another number of replicas than was declared. */
  readonly scaled: readonly { group: string; replicas: number; declared: number }[];
  /** The Services that do not exist, or select no pod. */
  readonly brokenServices: readonly string[];
  /** When the certificate or its CA expires, in ISO 8601. */
  readonly certificateEnds?: string;
  /** Undefined if backups are not configured. */
  readonly backups?: {
    /** The time of the last successful backup, in ISO 8601. */
    readonly last?: string;
    /** That backup's result, while its pod exists. */
    readonly result?: BackupResult;
    /** Whether `restore` has replaced the data since that backup. */
    readonly isBeforeRestore: boolean;
    /** Whether the number of keys swings by design, so that a drop is no problem. */
    readonly acceptsFewerKeys: boolean;
    readonly suspended: boolean;
    /** The newest Job. */
    readonly job?: JobStatus;
  };
  /** The Job that restores a backup, if there is one. */
  readonly restore?: JobStatus;
  /** Whether a member is waiting for or loading a backup. Until then, the release has no master. */
  readonly waitsForBackup: boolean;
  /** An unfinished rolling update: how many pods are new and ready, and which is stuck. */
  readonly update?: {
    readonly updated: number;
    readonly total: number;
    readonly stuckAt?: string;
    /** The old pods that hold up the update. None of them has started its server. */
    readonly blockedBy?: readonly string[];
  };
  readonly missingObjects: readonly MissingObject[];
  /** The storage that each member requests, as a Kubernetes quantity; absent with an emptyDir. */
  readonly volumeSize?: string;
  /** The PVCs that are smaller than `volumeSize`. */
  readonly smallClaims: readonly { name: string; capacity: string; wanted: string }[];
  /** The PVCs that were deleted, and last only as long as their pods. */
  readonly deletedClaims: readonly string[];
  /** Warnings about a working release, such as a vulnerable version. */
  readonly warnings: readonly string[];
  readonly readErrors: readonly ReadError[];
}

/** An object that a pod needs to start, and that does not exist or lacks keys. */
export interface MissingObject {
  readonly kind:
    | 'Secret'
    | 'ConfigMap'
    | 'PersistentVolumeClaim'
    | 'ServiceAccount'
    | 'PriorityClass'
    | 'RuntimeClass';
  readonly name: string;
  /** Undefined if the object does not exist. */
  readonly missingKeys?: readonly string[];
  /** Whose pods need it, such as `database` for the members, or `proxy`. */
  readonly components: readonly string[];
}

/** What a topology concludes from its observations. */
export interface Diagnosis {
  /** Worst first. */
  readonly problems: readonly Problem[];
  /** Why the release could not lose a member right now; undefined if it is healthy. */
  readonly unhealthy?: string;
  /**
   * What the release is still doing by itself, other than a rolling update. For example `4096 slots
   * left to move`.
   */
  readonly underWay?: string;
}

/** What `status --output json` prints. A topology adds fields of its own. */
export type ReleaseStatus = Observed & Diagnosis;

export interface MemberStatus extends PodState {
  /** The name of its pod. */
  readonly name: string;
  /** The name of its replica group. */
  readonly group: string;
  /** The address at which the servers know it. */
  readonly address?: string;
  /** Whether `kubectl exec` worked in its pod. Redis may still not have responded. */
  readonly probed: boolean;
  /** Whether its Service is gone, or has a new address that a running pod does not know. */
  readonly moved: boolean;
  /** The error that its Redis returns to any command, or as a master to a write. */
  readonly error?: string;
  /** Set while its start script waits, or its server has failed and not started again. */
  readonly startup?: 'waiting' | 'crashed' | 'out-of-memory';
  /** Whether the pod is ready. */
  readonly ready: boolean;
  /** Whether it is not going to become ready by itself. */
  readonly stuck: boolean;
  /** Set if it is unscheduled because it may not share a node with another member. */
  readonly placementConflict?: PlacementConflict;
  /** For an unready pod: the end of its log, or its latest warning event. */
  readonly logTail?: readonly string[];
  /** Whether the Secret's password has changed so that a new pod could not replicate with it. */
  readonly hasOldPassword?: boolean;
  /** Why its server has not loaded the certificate that the Secret has now. */
  readonly certificateError?: string;
  readonly node?: string;
  readonly zone?: string;
  readonly restarts: number;
  /** Undefined if Redis does not respond. */
  readonly role?: 'master' | 'replica';
  /** Whether a replica is connected to its master. Undefined unless `role` is `replica`. */
  readonly connected?: boolean;
  /** How many bytes a replica is behind its master. */
  readonly lag?: number;
  /** How many replicas it needs to accept writes as master. */
  readonly minReplicas?: number;
  /** Whether it can evict any key, so that full memory is normal. */
  readonly evicts?: boolean;
  readonly keys?: number;
  readonly memory?: Usage;
  /** What the server's process occupies of its container's memory limit. */
  readonly residentMemory?: Usage;
  readonly volume?: Usage;
  readonly clients?: Usage;
  /** `proto-max-bulk-len`. */
  readonly largestValue?: number;
  /** Whether a restore into it is running, or has stopped halfway. */
  readonly hasUnfinishedRestore?: boolean;
  /** Whether the last AOF or RDB write failed. */
  readonly persistenceFails?: boolean;
  /** Whether it is a master that no longer writes the append-only file that it would start from. */
  readonly isAofTurnedOff?: boolean;
}

/** The termination message of upload.sh. */
export interface BackupResult {
  readonly file: string;
  readonly keys: number;
  readonly bytes: number;
  readonly seconds: number;
  /** How many backups beyond the retention could not be deleted. */
  readonly undeleted?: number;
  /** The file of the last good backup. Set only if the new one has less than half as many keys. */
  readonly lastGood?: string;
}

export interface JobStatus {
  readonly state: 'under way' | 'complete' | 'failed';
  /** Why its last attempt failed or can't start. */
  readonly reason?: string;
  /** Its result on success, while its pod exists. */
  readonly result?: string;
}

export interface Usage {
  readonly used: number;
  /** 0 for no limit. */
  readonly limit: number;
}

export const formatUsage = (usage: Usage | undefined) =>
  usage && `${size(usage.used)} of ${size(usage.limit)}`;

export interface Problem {
  /** What is wrong, as a sentence without a period. */
  readonly what: string;
  /** The last log lines of the affected pod. */
  readonly logTail?: readonly string[];
  /** The relevant topic of the command `docs`. */
  readonly page: string;
  /** The command that usually solves it. */
  readonly next?: string;
  /** What is at fault, if the problem makes it unsafe to stop a pod. */
  readonly risk?: 'object' | 'password' | 'address' | 'node' | 'member' | 'disk' | 'failover';
  /** The member that it is about. */
  readonly subject?: string;
}
