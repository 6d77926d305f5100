import type { Path } from './tree';

/** What a report entry is about: a key of the chart's values, or a part of that key's value. */
export interface Subject {
  readonly key: string;
  /** A part of the value with its own outcome, such as a redis.conf directive. */
  readonly part?: string;
  /** Whether the value is the chart's default, rather than the user's. */
  readonly isChartDefault?: boolean;
}

export type Outcome =
  /** The key sets a prop. */
  | 'converted'
  /** A release cannot have the value, and import made the only safe change. */
  | 'adjusted'
  /** The key is left out, and nothing is lost. */
  | 'harmless'
  /** The release would behave differently than the chart, so the user must decide. */
  | 'dangerous'
  /** The key is dangerous, and the user passed it to `--accept`. */
  | 'accepted';

/** An entry of the import report: what became of a key. */
export interface Entry extends Subject {
  readonly outcome: Outcome;
  /** The prop that a converted key sets. */
  readonly prop?: Path;
  /** Why the key has this outcome and, if it is dangerous, what to do. */
  readonly reason?: string;
}
