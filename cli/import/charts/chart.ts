import type { Tree } from '../tree';
import type { Keys } from './rule';

/** What the importer knows about a chart. */
export interface Chart {
  /** The name for `--chart`. */
  readonly name: string;
  /** The name in Chart.yaml, which `helm list` shows and the object names contain. */
  readonly helmName: string;
  /** Matches the chart's repository, home page or source address. */
  readonly origin: RegExp;
  /** From this version on, no other chart has the same `helmName`. */
  readonly uniqueSince?: string;
  readonly family: 'redis' | 'valkey';
  /** The suffix of the name of the Secret that the chart creates. */
  readonly secretSuffix?: string;
  /** The password's key in that Secret. */
  readonly secretKey: string;
  /** Whether the images depend on the chart's scripts. */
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
  /** Whether the default engine can read the data of these versions' default image. */
  readonly hasOlderServer?: boolean;
}

/** What a chart reads and creates in one of its modes. */
export interface Mode extends VersionRange {
  readonly name: 'standalone' | 'replication' | 'Sentinel' | 'cluster';
  /** The suffixes of the names that clients use, and what they are in a release. */
  readonly renamed: { readonly [suffix: string]: string };
  /**
   * The chart's defaults that are nobody's choice, by the end of their keys. Users copy them, and
   * Helm stores a subchart's defaults mixed with its parent's.
   */
  readonly stock?: Tree;
  /** The suffix of the single server's Service, unless it is `-master`. */
  readonly masterSuffix?: string;
  /** Whether the chart's StatefulSet has no name suffix, like a release's. */
  readonly hasSameStatefulSet?: boolean;
}
