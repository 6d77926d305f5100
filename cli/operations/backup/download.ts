import type { InstalledRelease } from '../../release';
import type { Steps } from '../../terminal';
import { selectTopology } from '../../topology';
import { checkNew, saveDump, saveMember, timestamp } from './dump';
import { Helpers } from './helper';
import { chooseBackup, NO_BACKUPS, Store } from './store';

export const listBackups = (release: InstalledRelease, steps: Steps) =>
  Helpers.during(
    release,
    async (helpers) => (await Store.open(helpers, NO_BACKUPS, steps)).backups,
  );

export async function downloadCurrent(release: InstalledRelease, steps: Steps, to?: string) {
  const topology = selectTopology(release.descriptor);
  const source = topology.backupSource(await topology.readStatus(release));
  const file = to ?? `${release.name}-${timestamp()}.rdb`;
  const bytes = await steps.step('Downloading', (progress) =>
    saveMember(release, source, file, progress),
  );
  return { file, bytes, from: source.pod };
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
    const file = to ?? (backup.own ? `${release.name}-${backup.id}.rdb` : backup.file);
    checkNew(file);
    const bytes = await steps.step('Downloading', (progress) =>
      saveDump(file, (output) => store.read(backup, output), progress, backup.bytes),
    );
    return { file, bytes, from: backup.id };
  });
}
