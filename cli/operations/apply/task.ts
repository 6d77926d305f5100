import type { Kubectl } from '../../kube';
import type { RenderedRelease } from '../../release';
import type { Progress } from '../../terminal';

/** The shared context of an apply. */
export interface Context {
  /** Scoped to the release's namespace. */
  readonly kubectl: Kubectl;
  /**
   * The release as defined in the file. If it has several replica groups, such as shards, fields
   * like `members` and `memberNames` describe only one of them, and `groups` lists them all.
   */
  readonly release: RenderedRelease;
  /** How long to wait without any progress. */
  readonly timeoutSeconds: number;
  /**
   * Skips the checks of nodes, objects, passwords and members, and accepts a slow switchover. The
   * members' Secrets must still exist.
   */
  readonly force: boolean;
}

/** One step of an apply. It is safe to run again, even if its last run was interrupted. */
export interface Task {
  /** The sentence that describes it in the preview. */
  readonly text: string;
  /** Shown while it runs. */
  readonly title?: string;
  /** The required permissions, as arguments for `kubectl auth can-i`, such as `delete pods`. */
  readonly needs?: readonly string[];
  /** Absent for a manual step. */
  readonly run?: (progress: Progress) => Promise<unknown>;
  /** What the user must know once it has run, even if a later task fails. */
  readonly describeResult?: (result: unknown) => string;
  /**
   * True for a task that needs no mention, such as "Apply the manifests." If a change has only such
   * tasks, its preview omits the list of steps.
   */
  readonly isRoutine?: boolean;
  /** Whether the user must have done it before anything changes. */
  readonly isPrerequisite?: boolean;
}

/** A manual step that the user must confirm before anything changes. */
export const prerequisite = (text: string): Task => ({ text, isPrerequisite: true });
