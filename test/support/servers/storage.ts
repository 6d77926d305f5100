import type { LocalRelease } from './release';

export const VOLUMES = { volumeMegabytes: 256 };

export async function whileFrozen(
  release: LocalRelease,
  ordinals: number[],
  wait: () => Promise<void>,
) {
  for (const ordinal of ordinals) release.freeze(ordinal);
  try {
    await wait();
  } finally {
    for (const ordinal of ordinals) release.thaw(ordinal);
  }
}
