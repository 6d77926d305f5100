import type { Kubectl } from '../../kube/kubectl';
import type { Terminal } from '../../terminal';
import type { Facts } from '../diff';

/** The shared context of an apply. */
export interface Context {
  readonly terminal: Terminal;
  /** Scoped to the release's namespace. */
  readonly kubectl: Kubectl;
  /** The release as defined in the file. */
  readonly release: Facts;
  /** The timeout for a wait without progress. */
  readonly seconds: number;
  /** Skips the node, StorageClass, password and member checks, and accepts a slow switchover. */
  readonly force: boolean;
}

/** One step of an apply. It is idempotent, even after an interruption. */
export interface Task {
  /** Its description in the plan. */
  readonly text: string;
  /** The required permissions, as arguments for `kubectl auth can-i`. */
  readonly needs?: readonly string[];
  /** Absent for a manual step. */
  readonly run?: () => Promise<unknown>;
  /** Whether the user must have done it before anything changes. */
  readonly isPrerequisite?: boolean;
}

export const EXEC = 'create pods --subresource=exec';
