import {
  type Command,
  CommandError,
  type CommandGroup,
  JSON_OPTION,
  jsonOf,
  PROGRAM,
  RELEASE_ARGUMENT,
} from '../command';
import type { Json } from '../kube/kubectl';
import { checkNew, saveDump, saveMember, sourceOf, timestamp } from '../operations/backup/dump';
import { Helpers, silentNodeOf, whyWaiting } from '../operations/backup/helper';
import { withoutPrefix } from '../operations/backup/scripts';
import {
  backupCronJob,
  backupsIn,
  causeIn,
  chooseBackup,
  isBackupName,
  Store,
} from '../operations/backup/store';
import { look } from '../operations/status';
import { findRelease, type InstalledRelease } from '../release/discovery';
import { counted, size, type Terminal, table } from '../terminal';
import { waitFor } from '../wait';

const NO_BACKUPS = 'add "backup" to its release file, or save its data with backup download';

/** upload.sh accepts a backup with fewer keys if its Job name has this prefix. */
const ACCEPTING = 'accept-fewer-keys';
const STUCK_SECONDS = 120;

const create: Command = {
  name: 'create',
  summary: 'Take a backup now',
  description:
    'Take a backup now, as the CronJob does: create it, test-restore it, upload it, and prune old backups. If a backup is already running, wait for it instead.',
  arguments: RELEASE_ARGUMENT,
  options: {
    '--accept-fewer-keys':
      'confirm that a large drop in the number of keys was intended, so that pruning of old backups resumes',
    ...JSON_OPTION,
  },
  changes: true,
  examples: { 'Back up before a risky change': 'backup create -n shop' },
  run: async ([name], { acceptFewerKeys, output }, session) => {
    const release = await findRelease(session.kubectl, name);
    const { kubectl } = release;
    const cronJob: string = (await backupCronJob(release, NO_BACKUPS)).metadata.name;
    const prefix = acceptFewerKeys ? ACCEPTING : cronJob;
    const running = (await kubectl.list('jobs.batch', release.selector)).find(
      (job) => job.metadata.name.startsWith(`${prefix}-`) && !endOf(job),
    );
    const job: string = running?.metadata.name ?? `${prefix}-${Date.now().toString(36)}`;
    const start = ['create', 'job', job, `--from=cronjob/${cronJob}`];
    if (!running) await kubectl.run([...start, '--dry-run=server']);
    const action = running
      ? `Wait for the backup started at ${running.metadata.creationTimestamp}`
      : `Back up ${release.name}`;
    if (!(await session.confirm(action, release))) return {};
    if (!running) await kubectl.run(start);

    const result = await session.terminal.step('Backing up', (progress) =>
      resultOf(release, job, progress),
    );
    const series = result.file.split('.', 3).join('.');
    const [backup] = backupsIn(`${series}\n${result.bytes};${result.file}`);
    if (backup.suspect)
      session.terminal.warn(
        `this backup has less than half the keys of ${result.lastGood}, so all good backups are kept. If you deleted the keys on purpose, add --accept-fewer-keys.`,
      );
    const text = `Stored backup ${backup.id}: ${counted(result.keys, 'key')}, ${size(result.bytes)}.\n`;
    return { output: output ? jsonOf(backup) : text };
  },
};

const endOf = (job: Json): Json =>
  job.status?.conditions?.find(
    ({ type, status }: Json) => ['Complete', 'Failed'].includes(type) && status === 'True',
  );

const containersOf = ({ status }: Json): Json[] => [
  ...(status.initContainerStatuses ?? []),
  ...(status.containerStatuses ?? []),
];

/** Waits for a backup Job, and returns the result that upload.sh reported. */
async function resultOf(
  { kubectl }: InstalledRelease,
  name: string,
  progress: (text: string) => void,
): Promise<Json> {
  let movedAt = Date.now();
  return waitFor(Infinity, async () => {
    const job = await kubectl.get('jobs.batch', name);
    if (job === undefined) throw new CommandError(`no backup: the Job ${name} was deleted`);
    const pods = await kubectl.list(
      'pods',
      `--selector=job-name=${name}`,
      '--sort-by=.metadata.creationTimestamp',
    );
    const done = pods.find(({ status }) => status.phase === 'Succeeded');
    if (done) return JSON.parse(containersOf(done).at(-1).state.terminated.message);

    const failure = pods.map(lastWordsOf).filter(Boolean).at(-1);
    if (endOf(job)) throw new CommandError(`no backup: ${failure ?? endOf(job).message}`);
    const pod = pods.at(-1);
    const active = pod && containersOf(pod).find(({ state }) => state.running)?.name;
    const node = silentNodeOf(pod);
    const waiting =
      whyWaiting(pod) ?? (node ? `its node ${node} is not responding` : 'waiting for its pod');
    if (active) movedAt = Date.now();
    if (Date.now() - movedAt > STUCK_SECONDS * 1000)
      throw new CommandError(
        `the Job ${name} has not started (${waiting}); it keeps retrying; rerun this command to wait for it`,
      );
    const doing = active === 'upload' ? 'uploading' : 'copying and test-restoring the data';
    if (active) progress(doing);
    else if (failure) progress(`retrying after: ${failure}`);
    else if (whyWaiting(pod)) progress(waiting);
    return undefined;
  });
}

function lastWordsOf(pod: Json): string | undefined {
  const ended = containersOf(pod).find(({ state }) => state.terminated?.exitCode > 0);
  const { reason, message } = ended?.state.terminated ?? {};
  if (reason === 'OOMKilled' || !message) return reason;
  const [last, before = ''] = message.trim().split('\n').reverse();
  const words = withoutPrefix(last).replace(/^No backup: /, '');
  // rclone logs the cause, then upload.sh logs what failed.
  const cause = causeIn(before);
  return cause === before ? words : words.replace(/(?=\. |\.?$)/, () => ` (${cause})`);
}

const list: Command = {
  name: 'list',
  summary: 'List the stored backups',
  description:
    'List the backups of a release, newest first, named by UTC timestamp. A temporary pod reads the backup bucket or PVC, so you need no direct access to that storage.',
  arguments: RELEASE_ARGUMENT,
  options: { '--all': 'include the files of other releases and clusters', ...JSON_OPTION },
  examples: { 'Find the backup to restore': 'backup list -n shop' },
  run: async ([name], { all, output }, { kubectl, terminal }) => {
    const release = await findRelease(kubectl, name);
    const cronJob = await backupCronJob(release, NO_BACKUPS);
    const { backups } = await Helpers.during(release, (helpers) =>
      Store.open(release, cronJob, helpers, terminal),
    );
    const shown = backups.filter(({ own }) => own || all);
    if (output) return { output: jsonOf(shown) };
    const hidden = backups.length - shown.length;
    if (shown.length === 0) terminal.info(`No backups yet: run ${PROGRAM} backup create.`);
    if (hidden > 0) terminal.info(`--all shows ${counted(hidden, 'other file')} in the store.`);
    const rows = shown.map(({ id, keys, bytes, suspect }) => [
      id,
      String(keys ?? '?'),
      size(bytes),
      suspect ? 'suspect: most keys are gone' : '',
    ]);
    const lines = rows.length > 0 ? table([['BACKUP', 'KEYS', 'SIZE', 'NOTE'], ...rows]) : [];
    return { output: lines.map((line) => `${line}\n`).join('') };
  },
};

const download: Command = {
  name: 'download',
  summary: 'Save a backup, or the current data, as a local file',
  description:
    'Save a stored backup as an RDB file on this machine. If you name no backup, save the current data, even if backups are not configured. An existing file is never overwritten.',
  arguments: {
    '[backup]': 'a name from backup list, or "latest" (default: the current data)',
    ...RELEASE_ARGUMENT,
  },
  options: { '--to <file>': 'the new file (default: NAME-TIME.rdb)', ...JSON_OPTION },
  examples: {
    'Download the current data': 'backup download -n shop --to dump.rdb',
    'Download the latest backup': 'backup download latest -n shop',
    'Download the current data of the release named orders': 'backup download orders -n shop',
  },
  run: async (args, { to, output }, { kubectl, terminal }) => {
    const [wanted, name] =
      args.length === 2 || isBackupName(args[0] ?? '') ? args : [undefined, args[0]];
    const file = to as string | undefined;
    if (file !== undefined) checkNew(file);
    const release = await findRelease(kubectl, name);
    const saved = await (wanted === undefined
      ? fromMember(release, file, terminal)
      : fromStore(release, wanted, file, terminal));
    const text = `Saved ${saved.file} (${size(saved.bytes)}) from ${saved.from}.\n`;
    return { output: output ? jsonOf(saved) : text };
  },
};

async function fromMember(release: InstalledRelease, to: string | undefined, terminal: Terminal) {
  const from = sourceOf(await look(release)).name;
  const file = to ?? `${release.name}-${timestamp()}.rdb`;
  const bytes = await terminal.step('Downloading', (progress) =>
    saveMember(release, from, file, progress),
  );
  return { file, bytes, from };
}

async function fromStore(
  release: InstalledRelease,
  wanted: string,
  to: string | undefined,
  terminal: Terminal,
) {
  const cronJob = await backupCronJob(release, `omit ${wanted} to save its current data`);
  return Helpers.during(release, async (helpers) => {
    const store = await Store.open(release, cronJob, helpers, terminal);
    const backup = chooseBackup(store.backups, wanted);
    const file = to ?? (backup.own ? `${release.name}-${backup.id}.rdb` : backup.file);
    checkNew(file);
    const bytes = await terminal.step('Downloading', (progress) =>
      saveDump(file, (output) => store.read(backup, output), progress, backup.bytes),
    );
    return { file, bytes, from: backup.file };
  });
}

/** Creates, lists and downloads backups. */
export const backup: CommandGroup = {
  name: 'backup',
  summary: 'Create, list and download backups',
  description: 'Create, list and download backups. To load one, use restore.',
  commands: [create, list, download],
};
