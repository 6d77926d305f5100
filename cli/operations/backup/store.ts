// Lists and reads the backups in a release's store: the bucket or PVC that its CronJob uploads to.

import { PassThrough, type Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { CommandError, NeedsAttentionError } from '../../errors';
import { rewordFailure } from '../../kube';
import {
  acceptsFewerKeys,
  type InstalledRelease,
  parseBackupName,
  rcloneCause,
} from '../../release';
import type { Session } from '../../session';
import type { Steps } from '../../terminal';
import { selectTopology } from '../../topology';
import { counted } from '../../units';
import { isPlainName } from '../../untrusted-text';
import type { Helper, Helpers } from './helper';
import { execWhole } from './whole-output';

/** A file in the store, as `backup list --output json` prints it. */
export interface StoredBackup {
  /**
   * The name for `restore` and `backup download`. For a backup of this release, it is the
   * timestamp. For any other file, it is the filename.
   */
  readonly id: string;
  readonly file: string;
  readonly bytes: number;
  /**
   * Whether this release created it, in this namespace and cluster. It is false for the backups of
   * an earlier release that had the same name but another topology.
   */
  readonly own: boolean;
  /** In ISO 8601. `time` and `keys` come from the filename, so other files have neither. */
  readonly time?: string;
  readonly keys?: number;
  /** Whether it has less than half the keys of the last good backup. */
  readonly suspect: boolean;
}

/**
 * Prints the prefix of the names of this release's backups, and then a line for each file. It
 * brings its own store.sh, because the release may have that of another version.
 */
export const LIST_SCRIPT = `${SCRIPTS['store.sh']}
files=$(list_store --format sp) || exit 1
printf '%s\\n' "$NAMESPACE.$RELEASE.$(cluster_id)" "$files"`;

/** A line in the output of LIST_SCRIPT with a backup's size and name: `1048576;dump.rdb`. */
const LISTED_BACKUP = /^(\d+);(.+\.(?:rdb|tar))$/;

/** The advice for a release that has no backups set up. */
export const NO_BACKUPS_HINT =
  'add "backup" to its settings, or save its data with backup download';

/** Part of a timestamp: the `4T0` in `2026-12-24T02-00-10Z`. */
const TIMESTAMP_PART = /\dT\d/;

/**
 * Whether an argument looks like a backup name: `latest`, `dump.rdb` or `2026-12-24T02-00-10Z`. A
 * release name has neither a dot nor a capital letter.
 */
export const isBackupName = (word: string) =>
  word === 'latest' || word.includes('.') || TIMESTAMP_PART.test(word);

/** @throws CommandError if the release has no backups set up */
export async function getBackupCronJob(release: InstalledRelease, noBackupsHint: string) {
  const cronJob = await release.kubectl.get('cronjobs.batch', `${release.name}-backup`);
  if (cronJob === undefined)
    throw new CommandError(`${release.name} has no backups set up; ${noBackupsHint}`);
  return cronJob;
}

/** A release's backup store, accessed through a pod with the backup CronJob's credentials. */
export class Store {
  private constructor(
    private readonly release: InstalledRelease,
    public readonly helper: Helper,
    /** Newest first. */
    public readonly backups: readonly StoredBackup[],
  ) {}

  /** @param noBackupsHint what to do if the release has no backups */
  public static async open(helpers: Helpers, noBackupsHint: string, steps: Steps): Promise<Store> {
    const { release } = helpers;
    const cronJob = await getBackupCronJob(release, noBackupsHint);
    return steps.step('Reading the store', async (progress) => {
      const { template } = cronJob.spec.jobTemplate.spec;
      const plan = { template, container: 'upload', scratch: 'backup' };
      const helper = await helpers.start(plan, progress);
      const output = new PassThrough();
      const options = { container: 'helper', output, seconds: 300 };
      const [listing] = await Promise.all([
        text(output),
        execWhole(release.kubectl, helper.pod, ['sh', '-c', LIST_SCRIPT], options),
      ]).catch(rewordFailure((reason) => `cannot list the store: ${rcloneCause(reason)}`));
      // A file keeps its name from before `backup.acceptFewerKeys` was set.
      const backups = parseListing(release, listing).map((backup) =>
        backup.own && acceptsFewerKeys(cronJob) ? { ...backup, suspect: false } : backup,
      );
      return new Store(release, helper, backups);
    });
  }

  /** @param count how many bytes to read; -1 makes rclone read all of them */
  public async read({ file }: StoredBackup, output: Writable, signal?: AbortSignal, count = -1) {
    const command = ['sh', '-c', 'rclone cat --count "$2" "$STORE/$1"', 'sh', file, String(count)];
    const options = { container: 'helper', output, signal, seconds: Infinity };
    await execWhole(this.release.kubectl, this.helper.pod, command, options).catch(
      rewordFailure((reason) => `cannot read ${file} from the store: ${rcloneCause(reason)}`),
    );
  }
}

/** Parses the output of LIST_SCRIPT, whose names can become local files. Newest first. */
function parseListing(release: InstalledRelease, listing: string): StoredBackup[] {
  const [ownPrefix, ...lines] = listing.trim().split('\n');
  return lines
    .map((line) => LISTED_BACKUP.exec(line))
    .filter((match) => match !== null)
    .map(([, bytes, file]) => toStoredBackup(release, ownPrefix, file, Number(bytes)))
    .filter(({ file }) => isPlainName(file))
    .sort((a, b) => (b.time ?? '').localeCompare(a.time ?? ''));
}

/** @param ownPrefix the prefix of the names of this release's backups */
export function toStoredBackup(
  { descriptor }: InstalledRelease,
  ownPrefix: string | undefined,
  file: string,
  bytes: number,
): StoredBackup {
  const name = parseBackupName(file);
  if (name === undefined) return { id: file, file, bytes, own: false, suspect: false };
  const { backupExtension } = selectTopology(descriptor);
  const { series, id, time, keys, suspect } = name;
  const own = series === ownPrefix && file.endsWith(`.${backupExtension}`);
  return { id: own ? id : file, file, bytes, own, time, keys, suspect };
}

/**
 * Finds a backup by its name, or `latest`. If the latest backup is suspect, the user must
 * choose between it and the last good one.
 *
 * @param session for asking the user to choose
 * @throws CommandError if there is no such backup, or if the user must choose and cannot be asked
 */
export async function chooseBackup(
  backups: readonly StoredBackup[],
  backupName: string,
  session?: Session,
): Promise<StoredBackup> {
  if (backupName === 'latest') return chooseLatest(backups, session);
  const found = backups.find(({ id, file }) => backupName === id || backupName === file);
  if (found) return found;
  throw new CommandError(`the store has no backup ${backupName}; see backup list`);
}

async function chooseLatest(
  backups: readonly StoredBackup[],
  session: Session | undefined,
): Promise<StoredBackup> {
  const latest = backups.find(({ own }) => own);
  if (latest === undefined)
    throw new CommandError(
      'the store has no backup of this release from this cluster; ' +
        'backup list --all shows the others',
    );
  if (!latest.suspect) return latest;

  const lastGood = backups.find(({ own, suspect }) => own && !suspect);
  const candidates = lastGood ? [latest, lastGood] : [latest];
  const choices = candidates.map((backup) => {
    const keys = counted(backup.keys ?? 0, 'key');
    const when = backup.suspect ? 'if a queue drained or keys expired' : 'only if they were lost';
    return { value: backup, label: `${backup.id} (${keys}, ${when})` };
  });
  if (session?.mayAsk)
    return session.terminal.select(
      'The latest backup has far fewer keys. Which backup do you want?',
      choices,
    );
  const labels = choices.map(({ label }) => label).join(' or ');
  throw new NeedsAttentionError(`the latest backup has far fewer keys; specify ${labels}`);
}
