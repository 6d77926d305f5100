import type { Tree } from '../tree';
import type { Keys } from './rule';

/** What the importer knows about a chart. */
export interface Chart {
  /** The name for `--chart`. */
  readonly name: string;
  /** The name in Chart.yaml, which `helm list` shows and the object names contain. */
  readonly helmName: string;
  /** Matches the publisher's name in the chart's repository, home page or source address. */
  readonly publisher: RegExp;
  /**
   * From this version on, the version identifies the chart among those with its `helmName`, because
   * the others have no version this high.
   */
  readonly uniqueSince?: string;
  /** The newest major version whose keys and defaults import knows. */
  readonly newestMajor: number;
  readonly family: 'redis' | 'valkey';
  /** The suffix of the name of the Secret that the chart creates. */
  readonly secretSuffix?: string;
  /** The password's key in that Secret. */
  readonly secretKey: string;
  /** The key of the values that replaces `secretKey`. */
  readonly secretKeySetting?: string;
  /** Whether the chart runs Bitnami's images, which work only with its scripts. */
  readonly hasBitnamiImages?: boolean;
  /** Whether its pods get the annotation `prometheus.io/scrape` by default, with an exporter. */
  readonly hasScrapeAnnotations?: boolean;
  /** Whether our Helm chart can take its place, and its data, with `adopt`. */
  readonly isAdoptable?: boolean;
  /** How the chart's NetworkPolicy differs from the usual one, which is Bitnami's. */
  readonly policy?: PolicyTraits;
  /** The chart's version ranges, newest first. The oldest range begins at version 0. */
  readonly ranges: readonly VersionRange[];
  /** Returns the keys and defaults for the mode that the values select, such as standalone. */
  selectMode(range: VersionRange, values: Tree): Mode;
}

export interface PolicyTraits {
  /** Whether a rule without ports opens only the server and Sentinel, rather than every port. */
  readonly hasDefaultPorts?: boolean;
  /** Whether `allowExternal: false` admits the namespace, rather than pods with a client label. */
  readonly admitsNamespace?: boolean;
  /** Whether the chart ignores the clients' pod labels unless their namespace labels are set. */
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
  readonly defaultEngineReadsData?: boolean;
}

/** What clients use one of a chart's hosts for. */
export type HostRole =
  /** A Service for writes. */
  | 'master'
  /** A Service for writes that exists only if the values ask for it. */
  | 'optionalMaster'
  /** The pod that is always the master. Its host is in the domain of the headless Service. */
  | 'masterPod'
  /** A Service for reads. */
  | 'reads'
  /** Without Sentinel, `<name>` or `<name>-headless`, if it leads to every server of the chart. */
  | 'anyServer'
  /** With Sentinel or shards, a Service that leads to any pod. Writers only ask it for a master. */
  | 'discovery'
  /** With Sentinel or shards, the headless Service. */
  | 'headless'
  /** Each pod with Sentinel, or its own Service. */
  | 'member'
  /** Each pod of a cluster. */
  | 'shardMember';

export type Hosts = { readonly [suffix: string]: HostRole };

/** What a chart reads and creates in one of its modes. */
export interface Mode extends VersionRange {
  readonly name: 'standalone' | 'replication' | 'Sentinel' | 'cluster';
  /**
   * The hosts that clients use, by their suffix: `-haproxy` stands for redis-haproxy, the empty
   * suffix for redis, and `N` for a pod's number.
   */
  readonly hosts: Hosts;
  /**
   * Defaults of the chart that import ignores if the values repeat them. Such values are rarely a
   * choice: users copy the chart's values.yaml, and Helm stores a subchart's defaults together with
   * its parent's values. Each key here matches every key that ends with it, so `runAsUser` also
   * matches `containerSecurityContext.runAsUser`.
   */
  readonly boilerplate?: Tree;
  /** The suffix of the Service for writes, such as `-primary`, if a release may keep that name. */
  readonly masterSuffix?: string;
  /** The sections for the master's pod and for the replicas' pods, if the chart reads both. */
  readonly roleSections?: { readonly master: string; readonly replica: string };
  /** Whether the chart's StatefulSet has no suffix, and so has the same name as a release's. */
  readonly hasSameStatefulSetName?: boolean;
}
