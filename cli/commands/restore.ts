import { type Command, formatJson, JSON_OPTION, RELEASE_ARGUMENT } from '../command';
import { restoreRelease, timestamp } from '../operations/backup';
import { findRelease } from '../release';
import { counted } from '../terminal';

/** Replaces a running release's data. */
export const restore: Command = {
  name: 'restore',
  summary: 'Replace the data with a backup or a dump.rdb',
  description: `Replace all data in a running release with one of its backups, or with a local RDB
file. The release keeps its name, addresses and passwords, so applications need no changes.

The command test-loads the file in a temporary pod, shows what the restore costs, and asks. It then
saves the current data to this machine, and replaces it. Meanwhile, writes fail, and scheduled
backups are suspended.

"latest" is the newest backup. If that was taken after most keys were lost, the command lets you
choose between it and the last good one.`,
  arguments: {
    '<backup>': 'a name from backup list, "latest", or a local file',
    ...RELEASE_ARGUMENT,
  },
  options: {
    '--save-to <file>': 'save the old data here (default: NAME-before-restore-TIME.rdb)',
    ...JSON_OPTION,
  },
  changes: true,
  examples: {
    'Undo a FLUSHALL': 'restore latest -n shop',
    'Restore an older backup': 'restore 2026-12-24T02-00-10Z -n shop',
    'Load a file from this machine': 'restore dump.rdb -n shop',
  },
  run: async ([wanted, name], { saveTo, output }, session) => {
    const release = await findRelease(session.kubectl, name);
    const saved = (saveTo as string) ?? `${release.name}-before-restore-${timestamp()}.rdb`;
    const result = await restoreRelease(release, wanted, saved, session);
    if (output) return { output: formatJson(result) };
    if (result.dryRun) return {};
    const restored = `Restored ${counted(result.keys, 'key')} from ${result.backup}.`;
    return { output: `${restored}\nThe previous data is in ${saved}.\n` };
  },
};
