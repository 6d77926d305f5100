import type { Tree } from '../tree';
import type { Keys } from './rule';

/** What the importer knows about a chart. */
export interface Chart {
  /** The name for `--chart`. */
  readonly name: string;
  /** The name in Chart.yaml, which `helm list` shows and the object names contain. */
  readonly helmName: string;
  /** Finds the publisher's name in the chart's repository, home page or source address. */
  readonly origin: RegExp;
  /** From this version on, no other chart has the same `helmName`. */
  readonly uniqueSince?: string;
  readonly family: 'redis' | 'valkey';
  /** The suffix of the name of the Secret that the chart creates. */
  readonly secretSuffix?: string;
  /** The password's key in that Secret. */
  readonly secretKey: string;
  /** Whether the chart has its own images, which work only with its scripts. */
  readonly hasCustomImages?: boolean;
  /** Whether our Helm chart can take its place, and its data, with `adopt`. */
  readonly isAdoptable?: boolean;
  /** How the chart's NetworkPolicy differs from Bitnami's. */
  readonly policy?: PolicyTraits;
  /** The chart's version ranges, newest first. The last one begins at 0. */
  readonly ranges: readonly VersionRange[];
  /** Adapts a range to the mode that the values select. */
  selectMode(range: VersionRange, values: Tree): Mode;
}

export interface PolicyTraits {
  /** Whether a rule without ports opens only the server and Sentinel, rather than every port. */
  readonly hasDefaultPorts?: boolean;
  /** Whether a closed policy admits the whole namespace, rather than pods with the client label. */
  readonly admitsNamespace?: boolean;
  /** Whether the chart ignores pod labels without namespace labels. */
  readonly needsNamespaceLabels?: boolean;
}

/** The versions of a chart that read the same keys, and have the same defaults. */
export interface VersionRange {
  /** The first version, such as `18.11`. */
  readonly since: string;
  readonly keys: Keys;
  /** The chart's defaults that the clients, the data or the scheduling of pods depend on. */
  readonly defaults: Tree;
  /** Whether the chart's default image is old enough for our default engine to read its data. */
  readonly hasOlderServer?: boolean;
}

/** What a chart reads and creates in one of its modes. */
export interface Mode extends VersionRange {
  readonly name: 'standalone' | 'replication' | 'Sentinel' | 'cluster';
  /** For each name that clients use and that changes: the chart's suffix, and the release's. */
  readonly renamed: { readonly [suffix: string]: string };
  /**
   * Defaults of the chart that count as unset where the values repeat them, by the end of their
   * keys. They are rarely a choice: users copy the chart's values.yaml, and Helm stores a
   * subchart's defaults together with its parent's values.
   */
  readonly boilerplate?: Tree;
  /** The suffix of the single server's Service, unless it is `-master`. */
  readonly masterSuffix?: string;
  /** Whether the chart's StatefulSet has no name suffix, like a release's. */
  readonly hasSameStatefulSet?: boolean;
}
