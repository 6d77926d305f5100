import type { Info } from './info';

/** `null` is a timeout. */
export type Reply = string | Info | null;

/** A reply that changes once the trace has a line that starts with `after`. */
export interface ChangingReply {
  readonly first: Reply;
  readonly after: string;
  readonly later: Reply;
}

/** By the pattern of the command. The first match counts. */
export type Replies = Record<string, Reply | ChangingReply>;

/** What a script finds when it runs. */
export interface Scene {
  /** @default - OK, for any command that a real server has */
  readonly replies?: Replies;
  /** Shell commands that run first, in /data. */
  readonly before?: string;
  /** Shell commands that run last, and may add to the trace. */
  readonly finally?: string;
  /** Shell code to add to library.sh. A wait that it sets to `forever` ends the script. */
  readonly stubs?: string;
  readonly env?: Record<string, string>;
  readonly args?: string;
  readonly input?: string;
  /** The script is killed if it sleeps more often. Each time takes ten seconds. @default 12 */
  readonly sleeps?: number;
}

/** The time at which each script starts. */
export const NOW = 1_000_000;
