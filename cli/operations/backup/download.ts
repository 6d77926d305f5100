// Saves a release's current data, or one of its stored backups, to a local file.

import { rmSync } from 'node:fs';
import { extname } from 'node:path';
import type { Writable } from 'node:stream';
import { CommandError } from '../../errors';
import { findUnfinishedRestore, type InstalledRelease } from '../../release';
import type { Steps } from '../../terminal';
import { selectTopology } from '../../topology';
import { checkFileIsNew, saveData, saveDump, timestamp } from './dump';
import { Helpers } from './helper';
import { chooseBackup, NO_BACKUPS_HINT, Store, type StoredBackup } from './store';

export function listBackups(
  release: InstalledRelease,
  steps: Steps,
): Promise<readonly StoredBackup[]> {
  return Helpers.during(release, async (helpers) => {
    const store = await Store.open(helpers, NO_BACKUPS_HINT, steps);
    return store.backups;
  });
}

export async function downloadCurrent(
  release: InstalledRelease,
  steps: Steps,
  outputFile?: string,
) {
  const topology = selectTopology(release.descriptor);
  const status = await topology.readStatus(release);
  const [unfinished] = findUnfinishedRestore(status);
  if (unfinished) throw new CommandError(unfinished.what);
  const sources = topology.backupSources(status);
  const file = outputFile ?? `${release.name}-${timestamp()}.${topology.backupExtension}`;
  const bytes = await steps.step('Downloading', (progress) =>
    saveData(release, sources, file, progress),
  );
  // Shards are saved one after another. If keys have moved between them meanwhile, their snapshots
  // do not fit together, and the file is useless.
  await topology.checkSnapshots?.(release, sources).catch((error) => {
    rmSync(file);
    throw error;
  });
  return { file, bytes, from: sources.map(({ pod }) => pod).join(', ') };
}

export function downloadStored(
  release: InstalledRelease,
  backupName: string,
  steps: Steps,
  outputFile?: string,
) {
  return Helpers.during(release, async (helpers) => {
    const noBackupsHint = `omit ${backupName} to save its current data`;
    const store = await Store.open(helpers, noBackupsHint, steps);
    const backup = await chooseBackup(store.backups, backupName);
    // The release's own backup gets a short name, such as `redis-2026-12-24T02-00-10Z.rdb`. Any
    // other keeps its name from the store, which says where it comes from.
    const shortName = `${release.name}-${backup.id}${extname(backup.file)}`;
    const file = outputFile ?? (backup.own ? shortName : backup.file);
    checkFileIsNew(file);
    const transfer = async (output: Writable) => {
      await store.read(backup, output);
      return backup.bytes;
    };
    const bytes = await steps.step('Downloading', (progress) =>
      saveDump(file, transfer, progress, backup.bytes),
    );
    return { file, bytes, from: backup.id };
  });
}
