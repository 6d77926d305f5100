import { execFileSync } from 'node:child_process';
import { readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { busybox } from './engines';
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

/** A folder with the programs of BusyBox, whose flock finds the rules of NFS under /data. */
export function busyboxOnNfs(): string {
  const folder = busybox();
  const library = join(folder, 'nfs-locks.so');
  execFileSync('gcc', ['-shared', '-fPIC', '-o', library, join(__dirname, 'nfs-locks.c')]);
  const flock = join(folder, 'flock');
  const script = `#!/bin/sh\nLD_PRELOAD=${library} exec ${readlinkSync(flock)} flock "$@"\n`;
  rmSync(flock);
  writeFileSync(flock, script, { mode: 0o755 });
  return folder;
}
