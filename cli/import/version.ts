/** The version at the start of an image tag: `7.2.4` in `v7.2.4-debian-12-r9`. */
export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch?: number;
  /** The version as text, without a suffix. */
  readonly text: string;
}

/** The version in a tag; undefined for a tag like `latest`. */
export function versionOf(tag: string): Version | undefined {
  const [, text, major, minor, patch] = /^v?((\d+)\.(\d+)(?:\.(\d+))?)/.exec(tag) ?? [];
  if (text === undefined) return undefined;
  return {
    text,
    major: Number(major),
    minor: Number(minor),
    patch: patch === undefined ? undefined : Number(patch),
  };
}

export type ChartVersion = Pick<Version, 'major' | 'minor'>;

/**
 * The chart version that Helm installs for `17.3.0`, `~17.3.0`, `^17.3.0` or `17.x`; undefined for
 * a constraint that may span major versions.
 */
export function chartVersionOf(constraint: string): ChartVersion | undefined {
  const [, operator, major, minor] =
    /^([=~^]?)v?(\d+)(?:\.(\d+|[x*])(?:\.\S+)?)?$/i.exec(constraint.trim()) ?? [];
  if (major === undefined) return undefined;
  const isNewest = operator === '^' || !/^\d/.test(minor ?? '');
  return { major: Number(major), minor: isNewest ? Number.POSITIVE_INFINITY : Number(minor) };
}
