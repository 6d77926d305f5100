import type { Tree } from '../tree';
import type { Keys } from './rule';

/** What the import knows of a chart. */
export interface Chart {
  /** The name for `--chart`. */
  readonly name: string;
  /** Matches the name or the repository of the chart. */
  readonly origin: RegExp;
  /** The server: `redis` or `valkey`. */
  readonly family: 'redis' | 'valkey';
  /** The name of the chart itself, which is part of the names of its objects. */
  readonly chart: string;
  /** What the name of the chart's Secret has after the name of the release. @default - nothing */
  readonly secretSuffix?: string;
  /** The key of the password in the Secret that the chart makes. */
  readonly secretKey: string;
  /** Before this major version of the chart, the default engine reads its data. @default - unknown */
  readonly olderServerBefore?: number;
  /** Whether the images need the scripts of the chart. */
  readonly hasCustomImages: boolean;
  /** Keys by which the chart differs from others. */
  readonly distinctiveKeys: readonly string[];
  /** Keys that no other chart has: one of them identifies the chart. @default - none */
  readonly exclusiveKeys?: readonly string[];
  /** The version ranges of the chart, the newest first. */
  readonly ranges: readonly VersionRange[];
  /** What has another name in the release. */
  readonly renamed: readonly Renamed[];
}

/** The end of an old name and of the new one, and the prop that the release needs for the new name. */
export type Renamed = readonly [old: string, now: string, prop?: string];

/** The versions of a chart that read the same keys, and have the same defaults. */
export interface VersionRange {
  /** The versions in words. */
  readonly name: string;
  /** The first major version. */
  readonly since: number;
  /** The oldest line of the server in the images of these versions. */
  readonly server?: number;
  /** What becomes of the keys. */
  readonly keys: Keys;
  /** The values that the chart uses for keys that are not given, where the release would behave otherwise. */
  readonly defaults: { readonly [key: string]: unknown };
  /** Whether the chart's version says that the default engine reads its data. @default false */
  readonly hasOlderServer?: boolean;
  /** Whether the chart runs a single server. @default false */
  readonly isStandalone?: boolean;
  /** The suffix of the single server's Service, unless it is `-master`. @default - none */
  readonly masterSuffix?: string;
  /** What differs in the mode that the values choose, if the chart then reads other keys. */
  readonly variant?: (range: VersionRange, values: Tree) => Variant | undefined;
}

/** A mode of a chart: standalone, or replication with or without Sentinel. */
export type Variant = Pick<
  VersionRange,
  'name' | 'keys' | 'defaults' | 'isStandalone' | 'masterSuffix'
> &
  Pick<Chart, 'renamed'>;
