import type { Kubectl } from '../../kube';
import type { RenderedRelease } from '../../release';
import type { Progress } from '../../terminal';

/** The shared context of an apply. */
export interface Context {
  /** Scoped to the release's namespace. */
  readonly kubectl: Kubectl;
  /** The release as defined in the file. Work on members concerns only its own group. */
  readonly release: RenderedRelease;
  /** The timeout for a wait without progress. */
  readonly seconds: number;
  /** Skips the node, StorageClass, password and member checks, and accepts a slow switchover. */
  readonly force: boolean;
}

/** One step of an apply. It is idempotent, even after an interruption. */
export interface Task {
  /** Its description in the plan. */
  readonly text: string;
  /** Shown while it runs. */
  readonly title?: string;
  /** The required permissions, as arguments for `kubectl auth can-i`. */
  readonly needs?: readonly string[];
  /** Absent for a manual step. */
  readonly run?: (progress: Progress) => Promise<unknown>;
  /** Whether every change has this task. The plan lists its steps only if one is not routine. */
  readonly isRoutine?: boolean;
  /** Whether the user must have done it before anything changes. */
  readonly isPrerequisite?: boolean;
}

export const prerequisite = (text: string): Task => ({ text, isPrerequisite: true });
