import { rmSync } from 'node:fs';
import { extname } from 'node:path';
import type { InstalledRelease } from '../../release';
import type { Steps } from '../../terminal';
import { selectTopology } from '../../topology';
import { checkNew, saveData, saveDump, timestamp } from './dump';
import { Helpers } from './helper';
import { chooseBackup, NO_BACKUPS, Store } from './store';

export const listBackups = (release: InstalledRelease, steps: Steps) =>
  Helpers.during(
    release,
    async (helpers) => (await Store.open(helpers, NO_BACKUPS, steps)).backups,
  );

export async function downloadCurrent(release: InstalledRelease, steps: Steps, to?: string) {
  const topology = selectTopology(release.descriptor);
  const sources = topology.backupSources(await topology.readStatus(release));
  const file = to ?? `${release.name}-${timestamp()}.${topology.backupExtension}`;
  const bytes = await steps.step('Downloading', (progress) =>
    saveData(release, sources, file, progress),
  );
  await topology.checkCopied?.(release, sources).catch((error) => {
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
    const short = `${release.name}-${backup.id}${extname(backup.file)}`;
    const file = to ?? (backup.own ? short : backup.file);
    checkNew(file);
    const bytes = await steps.step('Downloading', (progress) =>
      saveDump(file, (output) => store.read(backup, output), progress, backup.bytes),
    );
    return { file, bytes, from: backup.id };
  });
}
