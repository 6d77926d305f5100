import { execFileSync } from 'node:child_process';
import { mkdtempSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { busybox } from './engines';
import { writeFiles } from './kubelet';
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

/** Runs a wrapper's program as a pod's user would, who can set modes and times only as the owner. */
export const AS_USER = 'exec setpriv --bounding-set=-fowner "/bin/$(basename "$0")" "$@"';

/** The same on a volume where every file belongs to someone else, as on an SMB share. */
export const AS_STRANGER = `chown -R 1234 /data; ${AS_USER}`;

/** A folder in which each of these programs is this script. */
export function wrapPrograms(names: string[], script: string): string {
  const files = Object.fromEntries(names.map((name) => [name, `#!/bin/sh\n${script}\n`]));
  return writeFiles(mkdtempSync(join(tmpdir(), 'programs-')), files, 0o755);
}
