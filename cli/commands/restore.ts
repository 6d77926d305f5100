import {
  dryRunOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  releaseArgument,
  yesOption,
} from '../command';
import { restoreRelease } from '../operations/backup';
import { findRelease } from '../release';
import { counted } from '../units';

/** Replaces a running release's data. */
export function addRestore(parent: Parent, run: Runner): void {
  parent
    .command('restore')
    .summary('Replace the data with a backup or a dump.rdb')
    .description(`Replace all data in a running release with one of its backups, or with a local RDB
file. The release keeps its name, addresses and passwords, so applications need no changes.

The command test-loads the file in a temporary pod, shows what the restore costs, and asks. It then
saves the current data to this machine, and replaces it. Meanwhile, writes fail, and scheduled
backups are suspended. If the only server can't start, its old files stay on its volume instead.

"latest" is the newest backup. If that has less than half the keys of the last good one, the command
lets you choose between the two, unless the release has the setting backup.acceptFewerKeys.

A RedisCluster takes the backup of any number of shards, or an RDB file that uses only database 0.
Reads fail too while it loads. With --shard, only the keys of that shard are replaced. If the shard
has lost all its volumes, it also gets its slots back; "empty" does that without a backup.`)
    .argument('<backup>', 'a name from backup list, "latest", a local file, or "empty"')
    .addArgument(releaseArgument())
    .option(
      '--save-to <file>',
      'save the old data here (default: NAME-before-restore-TIME.rdb or .tar)',
    )
    .option('--from <name>', 'read the backup from the store of another release in the namespace')
    .option('--shard <numbers>', 'restore only this shard, or these: 1,2')
    .option('--allow-empty-shards', 'restore although a shard gets no keys, and another gets many')
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addHelpText(
      'after',
      formatExamples({
        'Undo a FLUSHALL': 'restore latest -n shop',
        'Restore an older backup': 'restore 2026-12-24T02-00-10Z -n shop',
        'Load a file from this machine': 'restore dump.rdb -n shop',
        'Move the data of the release redis into shards':
          'restore latest cache --from redis -n shop',
        'Bring back a lost shard': 'restore latest cache --shard 1 -n shop',
      }),
    )
    .action(
      run(async (session, backupName, name, { saveTo, shard, from, allowEmptyShards, output }) => {
        const release = await findRelease(session.kubectl, name);
        const options = {
          saveTo,
          shards: shard,
          allowEmptyShards,
          from: from === undefined ? undefined : await findRelease(session.kubectl, from),
        };
        const result = await restoreRelease(release, backupName, options, session);
        if (output) return { json: result };
        const { dryRun, keys, backup, saved } = result;
        if (dryRun) return {};
        // There is no backup if the user has restored "empty".
        if (backup === undefined)
          return { output: 'The release serves again, without the lost keys.\n' };
        const restored = `Restored ${counted(keys, 'key')} from ${backup}.\n`;
        return { output: saved ? `${restored}The previous data is in ${saved}.\n` : restored };
      }),
    );
}
