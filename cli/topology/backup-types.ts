// What a topology tells `backup` and `restore`.

import type { MemberStatus } from '../release';
import type { Progress, Steps } from '../terminal';

/** One shard's RDB file in the tar archive that is the backup of a cluster. */
export interface ArchivePart {
  readonly file: string;
  /** The used memory of the server that wrote it, in bytes. */
  readonly memory: number;
  /** The slots whose keys it has: `0-99,200`. */
  readonly slots: string;
}

/** The pod to take a snapshot from, and the command that prints one there. */
export interface BackupSource {
  readonly pod: string;
  readonly command: readonly string[];
  /** Set if the snapshot is only a part of the data. */
  readonly part?: ArchivePart;
}

/** What the beginning of a backup says about it. */
export interface BackupHeader {
  /** When it was written, in milliseconds since 1970. */
  readonly time?: number;
  /** The used memory of the fullest server that wrote it, in bytes. */
  readonly memory?: number;
  readonly engine?: { readonly family: string; readonly version: string };
  /** Whether it is the base of an append-only file, and so lacks the later writes. */
  readonly isAofBase?: boolean;
  /** Undefined for a plain RDB file. */
  readonly parts?: readonly ArchivePart[];
}

export interface BackupFile extends BackupHeader {
  readonly name: string;
  readonly bytes: number;
}

/** The groups that the user has limited a restore to, by name. Undefined for the whole release. */
export type RestoreScope = readonly string[] | undefined;

/** What the helper pod needs. That is a temporary server, which loads a backup for `restore`. */
export interface HelperServer {
  /** False if it is the members that connect to the helper pod. */
  readonly connectsToMembers: boolean;
  /** As a Kubernetes quantity. Undefined for the memory of a member. */
  readonly memory?: string;
  /** The member whose PVC the helper mounts, at /run/volume. */
  readonly volumeOf?: Pick<MemberStatus, 'name' | 'node'>;
}

export interface RestorePlan {
  /** What is replaced: `all data of redis`. */
  readonly subject: string;
  /** The masters whose data is replaced. */
  readonly masters: readonly MemberStatus[];
  /** The snapshots that save the current data first. Empty if there is nothing to lose. */
  readonly sources: readonly BackupSource[];
  /** What clients can't do meanwhile: `Writes`. */
  readonly blockedOperations: string;
  /** A rough rate, if the keys are sent one by one. */
  readonly keysPerSecond?: number;
  /** What else the user should know before agreeing. */
  readonly notes: readonly string[];
  readonly server: HelperServer;
  /**
   * Test-loads the backup from standard input, in the helper. Prints keys=COUNT, and
   * used_memory=BYTES for the fullest master. With shards, master_keys=COUNT,COUNT,... follows.
   */
  readonly loadCommand: readonly string[];
  /** The slots of each master. If a later plan has another layout, the test load is out of date. */
  readonly layout?: string;
  /** Performs the restore. */
  replace(replacement: Replacement, steps: Steps): Promise<void>;
}

/** The data that a restore brings, and the way to keep the data that it replaces. */
export interface Replacement {
  /** The pod that has test-loaded the backup. */
  readonly helper: { readonly pod: string; readonly address: string };
  /** Saves the current data to `savedTo`, if there is any. Call it once writes have stopped. */
  save(progress: Progress): Promise<unknown>;
  /** The file for the current data. Undefined if there is no data to save. */
  readonly savedTo?: string;
}
