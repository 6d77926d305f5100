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
