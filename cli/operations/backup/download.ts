// Saves a release's current data, or one of its stored backups, to a local file.

import { rmSync } from 'node:fs';
import { extname } from 'node:path';
import type { Writable } from 'node:stream';
import type { InstalledRelease } from '../../release';
import type { Steps } from '../../terminal';
import { selectTopology } from '../../topology';
import { checkNew, saveData, saveDump, timestamp } from './dump';
import { Helpers } from './helper';
import { chooseBackup, NO_BACKUPS, Store, type StoredBackup } from './store';

export function listBackups(
  release: InstalledRelease,
  steps: Steps,
): Promise<readonly StoredBackup[]> {
  return Helpers.during(release, async (helpers) => {
    const store = await Store.open(helpers, NO_BACKUPS, steps);
    return store.backups;
  });
}

export async function downloadCurrent(release: InstalledRelease, steps: Steps, to?: string) {
  const topology = selectTopology(release.descriptor);
  const sources = topology.backupSources(await topology.readStatus(release));
  const file = to ?? `${release.name}-${timestamp()}.${topology.backupExtension}`;
  const bytes = await steps.step('Downloading', (progress) =>
    saveData(release, sources, file, progress),
  );
  await topology.checkSnapshots?.(release, sources).catch((error) => {
    rmSync(file);
    throw error;
  });
  return { file, bytes, from: sources.map(({ pod }) => pod).join(', ') };
}

export function downloadStored(
  release: InstalledRelease,
  wanted: string,
  steps: Steps,
  to?: string,
) {
  return Helpers.during(release, async (helpers) => {
    const store = await Store.open(helpers, `omit ${wanted} to save its current data`, steps);
    const backup = await chooseBackup(store.backups, wanted);
    const shortName = `${release.name}-${backup.id}${extname(backup.file)}`;
    const file = to ?? (backup.own ? shortName : backup.file);
    checkNew(file);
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
