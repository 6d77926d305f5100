import type { Facts } from '../diff';
import type { Kubectl } from '../kubectl';
import type { Terminal } from '../terminal';

/** What every part of an apply works with. */
export interface Context {
  readonly terminal: Terminal;
  /** For the namespace of the release. */
  readonly kubectl: Kubectl;
  /** The release as the file has it. */
  readonly release: Facts;
  /** How long a wait may go without progress. */
  readonly seconds: number;
  /** Skips the checks of nodes, StorageClass and members, and accepts a slow switchover. */
  readonly force: boolean;
}

/** A step of an apply. It is safe to run again, also after it was interrupted. */
export interface Task {
  /** How the plan describes it. */
  readonly text: string;
  /** The permissions that it needs, as `kubectl auth can-i` takes them. */
  readonly needs?: readonly string[];
  /** Absent if the step is up to the user. */
  readonly run?: () => Promise<unknown>;
}

export const EXEC = 'create pods --subresource=exec';
