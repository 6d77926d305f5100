import type { Path } from './tree';

/** What becomes of a value. */
export type Outcome =
  /** The value is the value of a prop. */
  | 'taken over'
  /** The library refuses the value: the prop has the nearest value that works. */
  | 'changed'
  /** The release does the same without a line in its file. */
  | 'default'
  | 'without effect'
  | 'not needed'
  | 'not possible'
  /** Data, clients or a protection may be lost: the user accepts the key by name. */
  | 'dangerous'
  | 'accepted'
  /** The key is in the file, but it is not one of the chart's values. */
  | 'not a value';

/** A line of the report: a key, and what becomes of its value. */
export interface Entry {
  /** The keys that lead to the value in the file, with dots. */
  readonly key: string;
  /** A part of the value with an outcome of its own: a directive of redis.conf. */
  readonly part?: string;
  readonly outcome: Outcome;
  /** The path in the release file of the prop that has the value now. */
  readonly prop?: Path;
  /** The reason, and what to do instead. */
  readonly why?: string;
  /** Whether the value is the default of the chart, because the file does not have the key. */
  readonly isChartDefault?: boolean;
}
