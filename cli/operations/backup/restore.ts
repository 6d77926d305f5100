import { accessSync, constants, createReadStream, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { PassThrough, type Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { guide, ownLine } from '../../command';
import { CommandError } from '../../errors';
import { explain, KubectlError } from '../../kube';
import {
  checkProbed,
  type InstalledRelease,
  type MemberStatus,
  parseFields,
  pollHealth,
  type ReleaseStatus,
} from '../../release';
import type { Session } from '../../session';
import { counted, duration, type Progress, size, type Terminal } from '../../terminal';
import {
  type BackupFile,
  type RestorePlan,
  type RestoreScope,
  selectShard,
  selectTopology,
} from '../../topology';
import { checkNew, metered, saveData, timestamp } from './dump';
import { HEADER_BYTES, parseHeader } from './header';
import { Helpers } from './helper';
import { whileSuspended } from './schedule';
import { chooseBackup, isBackupName, Store } from './store';

// A helper pod loads the backup, and the topology brings the data from there to the members. No pod
// restarts, and no field of a manifest changes, so a GitOps tool has nothing to revert.

const SETTLE_SECONDS = 60;
/** The exit code after a SIGKILL, as for exceeding the memory limit. */
const KILLED = 137;
/** Instead of a backup: gives up data that is lost. */
const EMPTY = 'empty';

/** The file to restore. */
interface Origin extends BackupFile {
  read(output: Writable, signal: AbortSignal): Promise<void>;
}

export interface RestoreOptions {
  /** The new file for the data that it replaces. */
  readonly saveTo?: string;
  /** The option --shard: numbers, with commas. */
  readonly shards?: string;
  /** The release whose store has the backup, if it is another one. */
  readonly from?: InstalledRelease;
}

/**
 * Replaces a running release's data.
 *
 * @param wanted a stored backup or a local file
 */
export async function restoreRelease(
  release: InstalledRelease,
  wanted: string,
  { saveTo, shards, from }: RestoreOptions,
  session: Session,
) {
  const { terminal } = session;
  const { name, namespace } = release;
  const topology = selectTopology(release.descriptor);
  const file = saveTo ?? `${name}-before-restore-${timestamp()}.${topology.backupExtension}`;
  checkNew(file);
  accessSync(dirname(file), constants.W_OK);
  const scope = shards
    ?.split(',')
    .flatMap((shard) => selectShard(release, shard)?.statefulSet.metadata.name ?? []);
  const local = wanted === EMPTY ? undefined : await localFile(wanted);
  const isStored = wanted !== EMPTY && local === undefined;
  if (from && !isStored)
    throw new CommandError(`${wanted} is not a stored backup of ${from.name}; omit --from`);
  const readStatus = () => waitUntilRestorable(release, scope, terminal);
  const first = await readStatus();

  const restore = async (helpers: Helpers, origin?: Origin) => {
    if (origin?.isAofBase) throw aofBaseError(origin.name);
    const tested = topology.planRestore(release, first, scope, origin);
    const { helper, keys } = await terminal.step(
      origin ? 'Test-loading the backup' : 'Starting a helper pod',
      (progress) => load(origin, tested, helpers, progress),
    );
    // Both the test load and the question can take a while.
    const planAgain = async () => {
      const status = await readStatus();
      const plan = topology.planRestore(release, status, scope, origin);
      if (plan.layout !== tested.layout || plan.sources.length !== tested.sources.length)
        throw new CommandError('nothing was changed: keys have moved meanwhile; try again');
      return { status, plan };
    };
    const current = await planAgain();
    const saved = tested.sources.length > 0 ? file : undefined;
    const result = { backup: origin?.name, keys, saved, dryRun: session.dryRun };
    terminal.info(describeCost(current.plan, origin, keys, saved));
    if (!(await session.confirm(`Replace ${tested.subject}`, { ...release, typed: name })))
      return result;

    const { status, plan } = session.yes ? current : await planAgain();
    const save = async (progress: Progress) => {
      if (saved) await saveData(release, plan.sources, saved, progress);
      // Without its source, a master that has begun to sync would stay a replica until a timeout.
      helper.detach();
    };
    await whileSuspended(release, status, () =>
      plan.replace({ helper, save, savedTo: saved }, terminal),
    );
    const undo = ownLine(
      namespace,
      'restore',
      file,
      name,
      ...(shards ? [`--shard=${shards}`] : []),
    );
    if (saved) terminal.info(`To undo this restore: \`${undo}\``);
    const backUp = ownLine(namespace, 'backup', 'create', name);
    if (status.backups) terminal.info(`Once you have checked the data, back it up: \`${backUp}\``);
    return result;
  };
  return Helpers.during(release, (helpers) =>
    isStored
      ? Helpers.during(from ?? release, async (readers) =>
          restore(helpers, await storedFile(wanted, readers, session)),
        )
      : restore(helpers, local),
  );
}

/** A rough rate for the download, the sync and the load, which all happen while writes fail. */
const BYTES_PER_SECOND = 20e6;

function describeCost(
  { masters, stops, notes, keysPerSecond = Infinity }: RestorePlan,
  origin: Origin | undefined,
  keys: number,
  saved: string | undefined,
): string {
  const sum = (value: (member: MemberStatus) => number | undefined) =>
    masters.reduce((total, each) => total + (value(each) ?? 0), 0);
  const { name, bytes = 0, time } = origin ?? {};
  const age = time ? `, taken ${duration((Date.now() - time) / 1000)} ago` : '';
  const seconds =
    5 + (bytes + sum(({ memory }) => memory?.used)) / BYTES_PER_SECOND + keys / keysPerSecond;
  const saving = [
    'Every write since the backup was taken is discarded.',
    `${stops} stop for about ${duration(seconds)}, or longer on a slow connection to the cluster.`,
    `The current data is saved first, to ${saved}. Restoring that file undoes this restore.`,
  ];
  const lost = origin ? 'Every write since the backup was taken' : 'Every key that it had';
  return [
    `Now:        ${counted(
      sum((each) => each.keys),
      'key',
    )}`,
    `Backup:     ${origin ? `${counted(keys, 'key')} in ${name}${age}` : 'none'}`,
    '',
    ...(saved ? saving : [`${lost} stays lost.`]),
    ...notes,
    '',
  ].join('\n');
}

/** The start of an append-only file has a plausible number of keys, but not the later writes. */
const aofBaseError = (name: string) =>
  new CommandError(
    `nothing was changed: ${name} is only the base of an append-only file, without the writes ` +
      `since its last rewrite. To make an RDB file of the whole directory, see ` +
      guide('troubleshooting/undo-a-flushall-from-the-append-only-file'),
  );

async function localFile(file: string): Promise<Origin | undefined> {
  const isPath = /[/\\]/.test(file) || !isBackupName(file);
  // A stray local file must not shadow the latest backup. Use ./latest to name such a file.
  const found = file === 'latest' ? undefined : statSync(file, { throwIfNoEntry: isPath });
  if (found === undefined) return undefined;
  if (!found.isFile() || found.size === 0) throw new CommandError(`${file} is not an RDB file`);
  accessSync(file, constants.R_OK);
  // A replica may reuse its master's snapshot as the base, which then has no mark in its header.
  if (file.endsWith('.base.rdb')) throw aofBaseError(file);
  return {
    ...(await parseHeader(file, await buffer(createReadStream(file, { end: HEADER_BYTES })))),
    name: file,
    bytes: found.size,
    read: (output, signal) => pipeline(createReadStream(file), output, { signal }),
  };
}

async function storedFile(wanted: string, helpers: Helpers, session: Session): Promise<Origin> {
  const hint =
    wanted === 'latest'
      ? 'specify a local RDB file instead, such as one from backup download'
      : `there is no local file ${wanted} either`;
  const store = await Store.open(helpers, hint, session.terminal);
  const backup = await chooseBackup(store.backups, wanted, session);
  const read = async (output: Writable, signal: AbortSignal) => {
    await store.read(backup, output, signal);
    await store.helper.stop(); // a scheduled backup may need its volume
  };
  const output = new PassThrough();
  const [start] = await Promise.all([
    buffer(output),
    store.read(backup, output, undefined, HEADER_BYTES),
  ]);
  return { ...(await parseHeader(backup.id, start)), name: backup.id, bytes: backup.bytes, read };
}

/**
 * Waits until the release is healthy, as after an interrupted restore.
 *
 * @throws CommandError if a member is missing: it might be promoted, with the old data
 */
async function waitUntilRestorable(
  release: InstalledRelease,
  scope: RestoreScope,
  terminal: Terminal,
): Promise<ReleaseStatus> {
  const topology = selectTopology(release.descriptor);
  const refusal = (reason: string) =>
    new CommandError(`a restore needs every member, and ${reason}`);
  const read = async () => {
    const status = await topology.readStatus(release);
    if (!status.readErrors.some(({ failure }) => failure === 'timeout')) checkProbed(status);
    const unhealthy = topology.findRestoreObstacle(status, scope);
    const down = status.members.find(({ state }) => state !== 'running');
    if (down) throw refusal(`${down.name} is unavailable (${down.pod})`);
    // The helper has the new pod template. A master that can't load what the helper could is empty.
    if (status.update)
      throw new CommandError('an update is under way; finish it or roll it back before a restore');
    return { ...status, unhealthy };
  };
  let status = await read();
  if (status.unhealthy) {
    terminal.info('Waiting for all members to be in sync...');
    status = await pollHealth(SETTLE_SECONDS, read);
  }
  if (status.unhealthy) throw refusal(`${status.unhealthy}; run status to see why`);
  return status;
}

/** Verifies that the release can load the file, and leaves a helper that has it. */
async function load(
  origin: Origin | undefined,
  { server, loadCommand, masters }: RestorePlan,
  helpers: Helpers,
  progress: Progress,
) {
  const { release } = helpers;
  const { template } = release.groups[0].statefulSet.spec;
  const plan = { template, container: 'redis', scratch: 'data', server };
  const helper = await helpers.start(plan, progress);
  const refusal = (reason: string) =>
    `nothing was changed: ${origin ? `cannot load ${origin.name}: ` : ''}${reason}`;

  progress('loading');
  const input = metered(progress, origin?.bytes);
  const abort = new AbortController();
  const options = { container: 'helper', input, seconds: Infinity, signal: abort.signal };
  const [output] = await Promise.all([
    release.kubectl.exec(helper.pod, loadCommand, options),
    origin ? origin.read(input, abort.signal) : input.end(),
  ])
    .finally(() => abort.abort())
    .catch((error) => {
      const wasKilled = error instanceof KubectlError && error.podExitCode === KILLED;
      if (wasKilled) throw new CommandError(refusal("it exceeds the release's memory limit"));
      return explain(refusal)(error);
    });

  const fields = parseFields(output);
  const [keys, memory] = [fields.keys, fields.used_memory].map(Number);
  if (Number.isNaN(keys + memory)) throw new CommandError(refusal('the helper did not respond'));
  const limit = masters[0]?.memory?.limit;
  if (limit && memory > limit)
    throw new CommandError(
      refusal(
        `a master needs ${size(memory)} and maxmemory is ${size(limit)}; raise the memory limit`,
      ),
    );
  return { helper, keys };
}
