// `Topology` is the interface between the commands and the topology of a release.
// The types below it describe a change, and refer back to it. A group is one master with its replicas: the
// whole of a `Redis`, and one shard of a `RedisCluster`.

import type { ExecOptions, Kubectl, KubeObject, Pod } from '../kube';
import type {
  InstalledGroup,
  InstalledRelease,
  MemberStatus,
  ReleaseStatus,
  RenderedRelease,
  SecretKey,
} from '../release';
import type { Steps } from '../terminal';
import type { BackupFile, BackupSource, RestorePlan, RestoreScope } from './backup-types';
import type {
  PromotionOptions,
  PromotionPlan,
  SwitchoverPlan,
  SwitchoverRequest,
  SwitchoverResult,
} from './master-types';
import type { Action, GroupState, Step, StepType } from './step-types';
import type { Summary } from './summary-types';

/**
 * All that differs between topologies. A method that takes a status gets one from the same
 * topology's `readStatus`. All methods throw a CommandError for anything that the user can fix.
 */
export interface Topology<Status extends ReleaseStatus = ReleaseStatus> {
  /** The port of each container in a member's pod that answers INFO. */
  readonly servers: { readonly [container: string]: number | undefined };
  /** A user that a master refuses on purpose, until it is fit to have replicas. */
  readonly replicationUser?: string;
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
  /** Prints a snapshot of the server in whose pod it runs, even of a replica without a master. */
  dumpCommand(): string[];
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
  /** The members that an abandoned scale-down has left with a lower `min-replicas-to-write`. */
  readLoweredPods?(
    kubectl: Kubectl,
    release: RenderedRelease,
    pods: readonly Pod[],
  ): Promise<string[]>;
  /**
   * The steps for objects that are in no manifest, such as those of a migration's source.
   *
   * @param change undefined for an install
   * @param installed includes the objects that the release's manifests replace
   */
  readSurroundingSteps?(
    kubectl: Kubectl,
    release: RenderedRelease,
    change: Change | undefined,
    installed: readonly KubeObject[],
  ): Promise<Step[]>;
  /** For two files: the steps in place of those that only a cluster shows to be due. */
  listPrecautions?(release: RenderedRelease, change: Change | undefined): Step[];
  /** Waits for what the release still has to do once its pods are ready, such as moving slots. */
  awaitData?(release: RenderedRelease): Extract<Action, { kind: 'wait' }>;
  /** The steps that its `changeRows` need, in execution order. They run before shared steps. */
  readonly changeSteps: { readonly [id: string]: StepType<Change> };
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
  /** By the name of a StatefulSet. */
  readonly groups?: ReadonlyMap<string, GroupState>;
  /** Whether the manifests overwrite objects of another owner. */
  readonly takesOver?: boolean;
  /** Whether `before` only stands in for a release that does not exist yet. */
  readonly isInstall?: boolean;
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
  /** Whether that risk is the deletion of keys or backups, which `apply` must have confirmed. */
  readonly deletesData?: boolean;
  /** Whether the release's own settings accept that risk, so that it needs no approval. */
  readonly acceptsDataRisk?: (change: Change) => boolean;
  /** Whether it is only about carrying the data over, which a server that starts empty does not. */
  readonly concernsOldData?: boolean;
  /** The steps besides `apply` and `wait`, which every change has. */
  readonly steps?: readonly StepId[];
  /** What to do instead of a change that is impossible. */
  readonly alternative?: string;
};
