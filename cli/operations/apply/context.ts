import type { Kubectl } from '../../kube';
import type { RenderedRelease } from '../../release';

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
