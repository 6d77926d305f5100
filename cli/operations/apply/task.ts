import type { Kubectl } from '../../kube';
import type { RenderedRelease } from '../../release';
import type { Progress } from '../../terminal';

/** The shared context of an apply. */
export interface Context {
  /** Scoped to the release's namespace. */
  readonly kubectl: Kubectl;
  /** The release as defined in the file. Its members are those of one replica group. */
  readonly release: RenderedRelease;
  /** How long to wait without any progress. */
  readonly timeoutSeconds: number;
  /** Skips the node, StorageClass, password and member checks, and accepts a slow switchover. */
  readonly force: boolean;
}

/** One step of an apply. It is idempotent, even after an interruption. */
export interface Task {
  /** The sentence that describes it in the preview. */
  readonly text: string;
  /** Shown while it runs. */
  readonly title?: string;
  /** The required permissions, as arguments for `kubectl auth can-i`. */
  readonly needs?: readonly string[];
  /** Absent for a manual step. */
  readonly run?: (progress: Progress) => Promise<unknown>;
  /** Whether most changes have this task. The preview omits the steps if all are routine. */
  readonly isRoutine?: boolean;
  /** Whether the user must have done it before anything changes. */
  readonly isPrerequisite?: boolean;
}

/** A manual step that the user must confirm before anything changes. */
export const prerequisite = (text: string): Task => ({ text, isPrerequisite: true });
