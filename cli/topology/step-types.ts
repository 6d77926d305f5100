// The steps of a change, and what they act on. changes/steps.ts has the steps that all topologies
// share.

import type { Claim, Kubectl, KubeObject } from '../kube';
import type { SecretKey } from '../release';

/**
 * One operation on a cluster. changes/commands.ts prints each kind as shell commands, and
 * operations/apply/perform.ts performs each kind. It is safe to repeat.
 */
export type Action =
  /** Runs in the release's namespace, unless it has another one. */
  | { readonly kind: 'kubectl'; readonly args: readonly string[]; readonly namespace?: string }
  | {
      readonly kind: 'apply';
      /** Whether it takes fields from other owners. */
      readonly serverSide?: boolean;
      /** The StatefulSets to mark, so that a later run finds an unfinished move of their volumes. */
      readonly movingGroups?: readonly string[];
    }
  /** Creates an object that no file declares. One of that name stays as it is. */
  | { readonly kind: 'create'; readonly object: KubeObject }
  /** Applies these objects of the user. */
  | { readonly kind: 'apply-own'; readonly objects: readonly KubeObject[] }
  /** Waits until a workload has only new pods. `consequence` says what a failure means for it. */
  | { readonly kind: 'old-pods'; readonly workload: KubeObject; readonly consequence: string }
  /** Waits until a rollout would stop these members one at a time. */
  | { readonly kind: 'available'; readonly group: string; readonly pods: readonly string[] }
  /** Waits until these members are up to date and ready. */
  | { readonly kind: 'rollout'; readonly group: string; readonly pods: readonly string[] }
  /** Waits until `readPending` finds nothing, which is when this Deployment is ready. */
  | {
      readonly kind: 'wait';
      readonly deployment: string;
      readPending(kubectl: Kubectl): Promise<Pending | undefined>;
    }
  | { readonly kind: 'backup'; readonly release: string }
  /** Makes the first of these members the master. */
  | { readonly kind: 'switchover'; readonly pods: readonly string[] }
  | {
      readonly kind: 'replace-volumes';
      readonly group: string;
      readonly pods: readonly string[];
      readonly volumes: readonly MemberVolume[];
    }
  | PasswordAction
  /** Deletes the ConfigMaps of earlier revisions. */
  | { readonly kind: 'prune'; readonly configMaps: readonly string[] };

/** Adds a missing key: the value of `sameAs`, or else a random password. */
export interface PasswordAction {
  readonly kind: 'password';
  readonly key: SecretKey;
  readonly sameAs?: SecretKey;
  /** Whether the new value is the key of a cluster's bus instead. */
  readonly isBusKey?: boolean;
}

/** What a release still has to do by itself. */
export interface Pending {
  /** A description for the user, which changes whenever there is progress. */
  readonly text: string;
  /** Whether a person must act first. */
  readonly isBlocked?: boolean;
}

/** The volume of a member that gets a new one. */
export interface MemberVolume {
  readonly pod: string;
  /** The PVC to delete. Undefined if there is none. */
  readonly claim?: Claim;
  readonly isOnEmptyDir: boolean;
  /** Whether it cannot start, so that the release is not healthy until it is replaced. */
  readonly isStuck?: boolean;
  /** Whether its PVC was kept at an earlier move to an emptyDir. */
  readonly isEarlier?: boolean;
}

/** What a replica group on a cluster still needs. After an interruption, that is the rest. */
export interface GroupState {
  readonly replacesPods: boolean;
  /** Whether the members that the change removes, if any, may still be there. */
  readonly mustScale: boolean;
  /** Whether the StatefulSet has immutable fields that differ from the file. */
  readonly mustRecreate: boolean;
  /** Whether the StatefulSet has an engine that cannot read the data of the new one. */
  readonly hasOldEngine: boolean;
  /** Whether the members may have snapshots, although persistence is now off. */
  readonly hasOldSnapshots: boolean;
  /** The members that keep running with a lower `min-replicas-to-write` than the file has. */
  readonly loweredPods: readonly string[];
  /** The members whose PVCs are too small, and can be expanded. */
  readonly toExpand: readonly string[];
  readonly toReplace: readonly MemberVolume[];
  /** Whether those get another kind of volume, instead of only a larger one. */
  readonly isMove: boolean;
  readonly areAllReady: boolean;
  /** The names of all PVCs of the release. */
  readonly claims: readonly string[];
}

/** What the table of changes asks of a step. */
export interface StepRequest<Input> {
  readonly change: Input;
  /** The steps that the matching rows ask for. */
  readonly askedIds: readonly string[];
  /** Whether this step is one of those, and is needed. */
  readonly isAsked: boolean;
}

/** The one record of a step, for `diff`, `apply` and the Helm chart. */
export interface StepType<Input, Subject = Input> {
  readonly text: string | ((subject: Subject) => string);
  /** Whether a change needs it, if a row of the table of changes asks for it. */
  readonly isNeeded?: (input: Input) => boolean;
  /** Overrules the rows on a cluster, where an earlier run may have done it, or left it undone. */
  readonly isDue?: (state: GroupState, request: StepRequest<Input>) => boolean;
  /** A step with nothing to do is left out. One without `actions` is up to the user. */
  readonly actions?: (subject: Subject) => Action[];
  /** Whether it is up to the user, although it has `actions`. */
  readonly isManual?: boolean;
  /** A command of this program that helps with a manual step, without the release's name. */
  readonly verb?: readonly string[];
  /** Shown while `apply` performs it. */
  readonly title?: string;
  /** The required permissions, as arguments for `kubectl auth can-i`. */
  readonly needs?: readonly string[];
  /** Whether every change has it, so that it needs no mention. */
  readonly isRoutine?: boolean;
  /** Whether `apply` holds the rollout until its end, so that each pod restarts only once. */
  readonly holdsRollout?: boolean;
  /** Whether it makes the release take over from the source of its migration. */
  readonly endsMigration?: boolean;
  /** What a script checks first, mostly for a step that would do harm if it ran again. */
  readonly onlyIf?: 'at-rest' | 'may-exec' | 'not-applied' | 'pods-are-outdated';
  /** The kind that it deletes for the apply to recreate. A script checks that this is still needed. */
  readonly recreates?: 'Job' | 'Service' | 'StatefulSet';
  /** Whether the user of a script may skip it, because a change that repairs a release must. */
  readonly isSkippable?: boolean;
  /** What `apply` tells the user afterward, from the result of the last action. */
  readonly describeResult?: (result: unknown) => string;
  /** The error of a step whose failure leaves the change itself done, so that no way back is due. */
  readonly describeFailure?: (cause: string) => string;
}

/** Other steps, such as those for the user's workloads, go between the phases (schedule.ts). */
export type Phase = 'prepare' | 'change' | 'roll' | 'finish' | 'verify' | 'afterward';

/** A step with what it does in one change. */
export interface Step extends Omit<StepType<never>, 'text' | 'actions' | 'isNeeded' | 'isDue'> {
  readonly id: string;
  readonly phase: Phase;
  readonly text: string;
  readonly actions: readonly Action[];
  /** For a manual step that a script asks for only if this StatefulSet would adopt such a PVC. */
  readonly adopts?: { readonly group: string; readonly claims: readonly string[] };
}
