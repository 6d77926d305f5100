import type { Path } from './tree';

/** The outcome of importing a value. */
export type Outcome =
  /** The value was copied to a prop. */
  | 'taken over'
  /** The library rejects the value, so the prop has the nearest valid one. */
  | 'changed'
  /** The release behaves the same by default. */
  | 'default'
  | 'without effect'
  | 'not needed'
  | 'not possible'
  /** Data, clients or a security control may be lost, so the user must accept the key by name. */
  | 'dangerous'
  | 'accepted'
  /** The key is in the file, but it is not one of the chart's values. */
  | 'not a value';

/** A line in the report: a key and its outcome. */
export interface Entry {
  /** The value's dotted path in the file. */
  readonly key: string;
  /** A part of the value with its own outcome, such as a redis.conf directive. */
  readonly part?: string;
  readonly outcome: Outcome;
  /** The path of the resulting prop in the release file. */
  readonly prop?: Path;
  /** The reason, and what to do instead. */
  readonly why?: string;
  /** Whether the value is a chart default rather than from the file. */
  readonly isChartDefault?: boolean;
}
