// What a topology tells `status`.

/** A line at the top of `status`: `['proxies', '2 of 2 ready']`. Left out if it has no text. */
export type SummaryLine = readonly [title: string, text: string | undefined];

/** What a topology adds to the output of `status`. */
export interface Summary {
  /** The MASTER column of `status --all-namespaces`. */
  readonly master: string;
  /** The lines about the masters and failover. */
  readonly roles: readonly SummaryLine[];
  /** The lines about optional features, such as the proxy. */
  readonly features: readonly SummaryLine[];
  /** Replaces the table of the members. Its first row has the titles. */
  readonly table?: readonly string[][];
}
