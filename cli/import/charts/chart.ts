import type { Tree } from '../tree';
import type { ChartVersion } from '../version';
import type { Keys } from './rule';

/** What the importer knows about a chart. */
export interface Chart {
  /** The name for `--chart`. */
  readonly name: string;
  /** Matches the name or the repository of the chart. */
  readonly origin: RegExp;
  /** The server: `redis` or `valkey`. */
  readonly family: 'redis' | 'valkey';
  /** The chart's own name, which is part of its object names. */
  readonly chart: string;
  /**
   * The suffix of the chart's Secret name.
   *
   * @default - nothing
   */
  readonly secretSuffix?: string;
  /** The password's key in the Secret that the chart creates. */
  readonly secretKey: string;
  /**
   * The default engine can read the data of chart versions before this major version.
   *
   * @default - unknown
   */
  readonly olderServerBefore?: number;
  /**
   * Whether the chart's StatefulSet has no name suffix, like a release's: always, or only if it has
   * replicas.
   *
   * @default - never
   */
  readonly plainStatefulSet?: 'always' | 'replicated';
  /** Whether the images depend on the chart's scripts. */
  readonly hasCustomImages: boolean;
  /** Keys that distinguish the chart from others. */
  readonly distinctiveKeys: readonly string[];
  /**
   * Keys that no other chart has: one of them identifies the chart.
   *
   * @default - none
   */
  readonly exclusiveKeys?: readonly string[];
  /**
   * How the chart's NetworkPolicy differs from Bitnami's.
   *
   * @default - it does not
   */
  readonly policy?: PolicyTraits;
  /** The chart's version ranges, newest first. */
  readonly ranges: readonly VersionRange[];
  /** The objects whose names change in the release. */
  readonly renamed: readonly Renamed[];
}

export interface PolicyTraits {
  /** Before this version, the chart creates a policy only if the values enable it. */
  readonly optionalBefore?: ChartVersion;
  /** Whether a rule without ports opens only the server and Sentinel, rather than every port. */
  readonly hasDefaultPorts?: boolean;
  /** Whether a closed policy admits the whole namespace, rather than pods with the client label. */
  readonly admitsNamespace?: boolean;
  /** Whether the chart ignores pod labels without namespace labels. */
  readonly needsNamespaceLabels?: boolean;
}

/** The old and new name suffixes, and the prop that the new name requires. */
export type Renamed = readonly [old: string, now: string, prop?: string];

/** The versions of a chart that read the same keys, and have the same defaults. */
export interface VersionRange {
  /** A human-readable description of the range. */
  readonly name: string;
  /** The first major version. */
  readonly since: number;
  /** The chart's version, if the user or the file names it. */
  readonly version?: ChartVersion;
  /** The oldest server release line in these versions' images. */
  readonly server?: number;
  /** The rule for each key. */
  readonly keys: Keys;
  /** The chart's defaults, where the release would otherwise behave differently. */
  readonly defaults: { readonly [key: string]: unknown };
  /**
   * Whether the chart version implies that the default engine can read its data.
   *
   * @default false
   */
  readonly hasOlderServer?: boolean;
  /**
   * Whether the chart runs a single server.
   *
   * @default false
   */
  readonly isStandalone?: boolean;
  /**
   * The suffix of the single server's Service, unless it is `-master`.
   *
   * @default - none
   */
  readonly masterSuffix?: string;
  /** Overrides for the mode that the values select, if the chart reads other keys in that mode. */
  readonly variant?: (range: VersionRange, values: Tree) => Variant | undefined;
}

/** A mode of a chart: standalone, or replication with or without Sentinel. */
export type Variant = Pick<
  VersionRange,
  'name' | 'keys' | 'defaults' | 'isStandalone' | 'masterSuffix'
> &
  Pick<Chart, 'renamed'>;
