// `Topology` is the interface between the commands and the topology of a release.
// The other types are its parameters and results. A group is one master with its replicas: the
// whole of a `Redis`, and one shard of a `RedisCluster`.

import type { ExecOptions, Kubectl, Pod } from '../kube';
import type {
  InstalledGroup,
  InstalledRelease,
  MemberStatus,
  Problem,
  ReleaseStatus,
  RenderedRelease,
  SecretKey,
} from '../release';
import type { Progress, Steps } from '../terminal';

/** A line at the top of `status`: `['proxies', '2 of 2 ready']`. Left out if it has no text. */
export type SummaryLine = readonly [title: string, text: string | undefined];

/** What a topology adds to the output of `status`. */
export interface Summary {
  /** The MASTER column of `status --all-namespaces`. */
  readonly master: string;
  /** The lines about the masters and failover. */
  readonly roles: readonly SummaryLine[];
  /** The lines about optional features, such as the proxy. */
  readonly features: readonly SummaryLine[];
  /** Replaces the table of the members. Its first row has the titles. */
  readonly table?: readonly string[][];
}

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
   * used_memory=BYTES for the fullest master.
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

/**
 * All that differs between topologies. A method that takes a status gets one from the same
 * topology's `readStatus`. All methods throw a CommandError for anything that the user can fix.
 */
export interface Topology<Status extends ReleaseStatus = ReleaseStatus> {
  /** The port of each container in a member's pod that answers INFO. */
  readonly servers: { readonly [container: string]: number | undefined };
  /**
   * The names of the containers that the topology adds, by the component label of their pods: `{
   * proxy: ['haproxy'] }`.
   */
  readonly containers: { readonly [component: string]: readonly string[] | undefined };
  /** The options with which redis-cli reaches any key from any master: `-c` in a cluster. */
  readonly clientOptions: readonly string[];
  /**
   * The commands that `report` sends to each member besides INFO, by the file for the reply: `{
   * 'cluster.info': ['CLUSTER', 'INFO'] }`.
   */
  readonly reportCommands: { readonly [file: string]: readonly string[] };
  /**
   * A regular expression for what follows the release's name in the name of a replica group, such
   * as `-shard2` in `cache-shard2`. Empty if the group has the release's name.
   */
  readonly groupSuffix: string;

  /** The group that the option --shard names. */
  selectGroup(release: InstalledRelease, option: string): InstalledGroup;
  /**
   * Checks the arguments of redis-cli when the user has not chosen a group. Throws for a command
   * whose result depends on which master gets it, such as DBSIZE.
   */
  checkUntargetedCommand?(words: readonly string[]): void;
  /** The warning above the interactive prompt of redis-cli when the user has not chosen a group. */
  readonly untargetedPromptWarning?: string;

  /** Reads a release's status, as far as the user's permissions allow. */
  readStatus(release: InstalledRelease): Promise<Status>;
  summarize(status: Status): Summary;
  /** Those of the status's warnings that name a node or zone whose loss would stop the release. */
  findPlacementWarnings(status: Status): string[];

  /** The master of a replica group, if the topology has agreed on one. */
  electedMaster(status: Status, group: string): string | undefined;
  /** A member's role; undefined if it can't serve clients. Much faster than `readStatus`. */
  readRole(
    release: InstalledRelease,
    pod: Pod,
    options: ExecOptions,
  ): Promise<'master' | 'replica' | undefined>;

  /** Plans a move of a group's master. Changes nothing. */
  planSwitchover(status: Status, request: SwitchoverRequest): SwitchoverPlan;
  /** Moves the master, and waits until the release is healthy again. */
  switchOver(
    release: InstalledRelease,
    plan: SwitchoverPlan,
    steps?: Steps,
  ): Promise<SwitchoverResult>;

  /** Compares the members' data, for a release that has lost its master. Changes nothing. */
  planPromotion(
    release: InstalledRelease,
    status: Status,
    options: PromotionOptions,
  ): Promise<PromotionPlan>;
  /** Makes a member the master. */
  promote(release: InstalledRelease, pod: string, steps: Steps): Promise<void>;

  /** The file name extension of its backups. */
  readonly backupExtension: 'rdb' | 'tar';
  /** The snapshots that together have all data. */
  backupSources(status: Status): readonly BackupSource[];
  /** Throws if the snapshots that were just taken do not fit together. */
  checkSnapshots?(release: InstalledRelease, sources: readonly BackupSource[]): Promise<void>;
  /** What the user should know about each backup. */
  readonly backupNote?: string;
  /** The member that can't start, if a restore can write to its volume instead. */
  findOfflineMember?(status: Status): MemberStatus | undefined;
  /** Says why a restore must wait, if it must. Throws if waiting would not help. */
  findRestoreObstacle(status: Status, scope: RestoreScope): string | undefined;
  /**
   * Plans a restore, once `findRestoreObstacle` finds no obstacle. Changes nothing.
   *
   * @param backup undefined for `restore empty`, which goes on without the keys of a lost shard
   */
  planRestore(
    release: InstalledRelease,
    status: Status,
    scope: RestoreScope,
    backup: BackupFile | undefined,
  ): RestorePlan;

  /** The topology's rows in the table of changes, from which `diff` and `apply` plan a change. */
  readonly changeRows: readonly Row[];
  /** The topology's overrides for the rows that all topologies share, by row ID. */
  readonly revisedRows?: { readonly [id: string]: Partial<Row> };
  /** How to get the data into a new release, as the end of a sentence that begins "Or". */
  readonly dataTransfer: string;
  /** Like `dataTransfer`, for data that comes from a release of another topology. */
  readonly conversion: string;
  /** Reads the facts about the running release that only its `changeRows` need. */
  readLiveState?(kubectl: Kubectl, change: Change): Promise<LiveState>;
  /** What the release still has to do once its pods are ready, such as moving slots. */
  readPending?(kubectl: Kubectl, release: string): Promise<Pending | undefined>;
  /** The steps that its `changeRows` need, in execution order. They run before shared steps. */
  readonly changeSteps: { readonly [id: string]: StepType };
  /**
   * One flag for each protection of the endpoints that the topology adds, such as whether a port
   * requires a password. `diff` compares the flags before and after a change by position.
   */
  accessRequirements(release: RenderedRelease): boolean[];
  /** The settings that clients need, each as a title and a text: `['Master name', 'mymaster']`. */
  describeConnection(release: RenderedRelease): string[][];
  /** The users that only the release's own pods log in as. */
  readonly internalUsers: readonly string[];
  /** The variables that `connect()` can set, after its `prefix`. A test checks that none is missing. */
  readonly connectVariables: readonly RegExp[];
  /** The one of them that has the release's address. It captures the `prefix`. */
  readonly addressVariable: RegExp;
}

/** What only a running release can tell. Anything that could not be read is absent. */
export interface LiveState {
  /** The bytes that count toward `maxmemory`. */
  readonly usedMemory?: number;
  /** The keys of Secrets that are known to exist. */
  readonly secrets?: readonly SecretKey[];
  /** Whether the groups that the change removes still have data of their own. */
  readonly removesData?: boolean;
  /** An estimate of `usedMemory` in the fullest group, after the data has moved to fewer groups. */
  readonly memoryAfterMove?: number;
}

/** What a release still has to do by itself. */
export interface Pending {
  /** A description for the user, which changes whenever there is progress. */
  readonly text: string;
  /** Whether a person must act first. */
  readonly isBlocked?: boolean;
}

/** A release before and after an apply. Rows and steps see it once for each group that stays. */
export interface Change {
  readonly before: RenderedRelease;
  readonly after: RenderedRelease;
  readonly topology: Topology;
  readonly live: LiveState;
}

/**
 * A row of the table of changes: a kind of change, and its verdict. With `alternative`, the change
 * is impossible. With `steps`, it needs more than an apply. Otherwise, an apply is enough.
 */
export type Row<StepId extends string = string> = {
  readonly id: string;
  readonly title: string;
  /** The props that can trigger this row, as paths in a release file. `a.{b,c}` is two paths. */
  readonly props: readonly string[];
  /** The reason for the verdict, or what to expect. It must hold for every change of this kind. */
  readonly reason: string;
  /** What only the reference page says. */
  readonly background?: string;
  /** For the reference page: whether it restarts no member. */
  readonly keepsMembers?: boolean;
  /**
   * Whether a change is of this kind. Rows without `when` are the ordinary case, which `diff` does
   * not comment on.
   */
  readonly when?: (change: Change) => boolean;
  /** The details of a change of this kind, such as `3 -> 5`, which `diff` adds to the title. */
  readonly describe?: (change: Change) => string;
  /** What clients notice, if that is more than the usual pause for each replaced member. */
  readonly describeCost?: (change: Change) => string;
  /** The risk to the data that remains even if the steps are followed. */
  readonly dataRisk?: string;
  /** Whether the release's own settings accept that risk, so that it needs no approval. */
  readonly acceptsDataRisk?: (change: Change) => boolean;
  /** Whether it is only about carrying the data over, which a server that starts empty does not. */
  readonly concernsOldData?: boolean;
  /** The steps besides `apply` and `wait`, which every change has. */
  readonly steps?: readonly StepId[];
  /** What to do instead of a change that is impossible. */
  readonly alternative?: string;
};

/** One operation on a release. `diff` prints it as a command, and `apply` performs it. */
export type Action =
  | { readonly kind: 'kubectl'; readonly args: readonly string[] }
  | { readonly kind: 'apply'; readonly serverSide?: boolean }
  | { readonly kind: 'switchover'; readonly to: string }
  /**
   * Waits until `readPending` finds nothing. `args` is a similar kubectl command, such as `rollout
   * status`, for users who perform the steps by hand.
   */
  | {
      readonly kind: 'wait';
      readonly args: readonly string[];
      readPending(kubectl: Kubectl): Promise<Pending | undefined>;
    }
  /** The key must exist, with the value of `sameAs` if that is given. */
  | { readonly kind: 'secret'; readonly key: SecretKey; readonly sameAs?: SecretKey };

/** A step that rows can ask for. */
export interface StepType {
  readonly text: string;
  /** Absent for a manual step. A step with nothing to do for a change is left out. */
  readonly actions?: (change: Change) => Action[];
  readonly isNeeded?: (change: Change) => boolean;
  /** Shown while `apply` performs it. */
  readonly title?: string;
  /** The required permissions, as arguments for `kubectl auth can-i`. */
  readonly needs?: readonly string[];
  /** Whether this step makes the release take over from the source of its migration. */
  readonly endsMigration?: boolean;
}
