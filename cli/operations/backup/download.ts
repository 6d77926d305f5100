import { rmSync } from 'node:fs';
import { extname } from 'node:path';
import { CommandError } from '../../errors';
import type { InstalledRelease } from '../../release';
import type { Steps } from '../../terminal';
import { type BackupSource, selectTopology } from '../../topology';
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
  const findSources = async () => topology.backupSources(await topology.readStatus(release));
  const sources = await findSources();
  const file = to ?? `${release.name}-${timestamp()}.${topology.backupExtension}`;
  const bytes = await steps.step('Downloading', (progress) =>
    saveData(release, sources, file, progress),
  );
  // Keys that moved from one part to another would be in both, or in none.
  const layout = (all: readonly BackupSource[]) => all.map(({ part }) => part?.slots).join(' ');
  const after = sources.length > 1 ? await findSources().catch(() => []) : sources;
  if (layout(after) !== layout(sources)) {
    rmSync(file);
    throw new CommandError('slots moved or a master changed, so no file was written; try again');
  }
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
