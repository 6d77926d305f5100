import {
  dryRunOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  releaseArgument,
  yesOption,
} from '../command';
import { cliCommand } from '../command-lines';
import { table } from '../layout';
import {
  checkFileIsNew,
  createBackup,
  downloadCurrent,
  downloadStored,
  isBackupName,
  listBackups,
} from '../operations/backup';
import { findRelease, type InstalledRelease } from '../release';
import type { Terminal } from '../terminal';
import { selectTopology } from '../topology';
import { counted, size } from '../units';

const CREATE_EXAMPLE = { 'Back up before a risky change': 'backup create -n shop' };
const LIST_EXAMPLE = { 'Find the backup to restore': 'backup list -n shop' };
const DOWNLOAD_EXAMPLE = { 'Download the current data': 'backup download -n shop --to dump.rdb' };

/** Prints the topology's note about its backups, if it has one. */
function printBackupNote({ descriptor }: InstalledRelease, terminal: Terminal): void {
  const { backupNote } = selectTopology(descriptor);
  if (backupNote) terminal.info(backupNote);
}

function addCreate(parent: Parent, run: Runner): void {
  parent
    .command('create')
    .summary('Take a backup now')
    .description(`Take a backup now, as the CronJob does: create it, test-restore it, upload it, and
prune old backups. If a backup is already running, wait for it instead.`)
    .addArgument(releaseArgument())
    .option(
      '--accept-fewer-keys',
      'confirm that a large drop in the number of keys was intended, ' +
        'so that pruning of old backups resumes; the setting backup.acceptFewerKeys does so for good',
    )
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addHelpText('after', formatExamples(CREATE_EXAMPLE))
    .action(
      run(async (session, name, { acceptFewerKeys }) => {
        const release = await findRelease(session.kubectl, name);
        const result = await createBackup(release, acceptFewerKeys === true, session);
        const isDryRun = result === undefined;
        if (isDryRun) return { json: { dryRun: true } };
        const { backup, lastGood } = result;
        if (backup.suspect)
          session.terminal.warn(
            `this backup has less than half the keys of ${lastGood}, so all good backups are kept. ` +
              'If a queue has drained or keys have expired, set backup.acceptFewerKeys. If you ' +
              'deleted them on purpose, add --accept-fewer-keys.',
          );
        printBackupNote(release, session.terminal);
        const content = `${counted(backup.keys ?? 0, 'key')}, ${size(backup.bytes)}`;
        return { json: backup, output: `Stored backup ${backup.id}: ${content}.\n` };
      }),
    );
}

function addList(parent: Parent, run: Runner): void {
  parent
    .command('list')
    .summary('List the stored backups')
    .description(`List the backups of a release, newest first, named by UTC timestamp. A temporary
pod reads the backup bucket or PVC, so you need no direct access to that storage.`)
    .addArgument(releaseArgument())
    .option('--all', 'include the files of other releases and clusters')
    .addOption(jsonOption())
    .addHelpText('after', formatExamples(LIST_EXAMPLE))
    .action(
      run(async ({ kubectl, terminal }, name, { all, output }) => {
        const release = await findRelease(kubectl, name);
        const backups = await listBackups(release, terminal);
        const shown = all ? backups : backups.filter(({ own }) => own);
        if (output) return { json: shown };
        const hiddenCount = backups.length - shown.length;
        const createCommand = cliCommand(release.namespace, 'backup', 'create', release.name);
        if (shown.length === 0) terminal.info(`No backups yet: run \`${createCommand}\`.`);
        if (hiddenCount > 0)
          terminal.info(`--all shows ${counted(hiddenCount, 'other file')} in the store.`);
        const rows = shown.map(({ id, keys, bytes, suspect }) => [
          id,
          String(keys ?? '?'),
          size(bytes),
          suspect ? 'suspect: far fewer keys' : '',
        ]);
        const lines = rows.length > 0 ? table([['BACKUP', 'KEYS', 'SIZE', 'NOTE'], ...rows]) : [];
        return { output: lines.map((line) => `${line}\n`).join('') };
      }),
    );
}

function addDownload(parent: Parent, run: Runner): void {
  parent
    .command('download')
    .summary('Save a backup, or the current data, as a local file')
    .description(`Save a stored backup as an RDB file on this machine. If you name no backup, save
the current data, even if backups are not configured. An existing file is never overwritten.
The backup of a RedisCluster is a tar archive, with an RDB file for each shard and its slots.`)
    .argument('[backup]', 'a name from backup list, or "latest" (default: the current data)')
    .addArgument(releaseArgument())
    .option('--to <file>', 'the new file (default: NAME-TIME.rdb or .tar)')
    .addOption(jsonOption())
    .addHelpText(
      'after',
      formatExamples({
        ...DOWNLOAD_EXAMPLE,
        'Download the latest backup': 'backup download latest -n shop',
        'Download the current data of the release named orders': 'backup download orders -n shop',
      }),
    )
    .action(
      run(async ({ kubectl, terminal }, first, second, { to: file }) => {
        const { backupName, name } = parseDownloadArguments(first, second);
        if (file !== undefined) checkFileIsNew(file);
        const release = await findRelease(kubectl, name);
        const saved = await (backupName === undefined
          ? downloadCurrent(release, terminal, file)
          : downloadStored(release, backupName, terminal, file));
        printBackupNote(release, terminal);
        return {
          json: saved,
          output: `Saved ${saved.file} (${size(saved.bytes)}) from ${saved.from}.\n`,
        };
      }),
    );
}

/**
 * Parses the arguments `[backup] [name]`, either of which may be omitted. A single argument is told
 * by its form: `latest` is a backup, and `orders` is a release.
 */
function parseDownloadArguments(
  first?: string,
  second?: string,
): { backupName?: string; name?: string } {
  if (second !== undefined) return { backupName: first, name: second };
  return isBackupName(first ?? '') ? { backupName: first } : { name: first };
}

/** Creates, lists and downloads backups. */
export function addBackup(parent: Parent, run: Runner): void {
  const backup = parent
    .command('backup')
    .summary('Create, list and download backups')
    .description('Create, list and download backups. To load one, use restore.')
    .helpCommand(false)
    .addHelpText(
      'after',
      formatExamples({ ...CREATE_EXAMPLE, ...LIST_EXAMPLE, ...DOWNLOAD_EXAMPLE }),
    );
  for (const add of [addCreate, addList, addDownload]) add(backup, run);
}
