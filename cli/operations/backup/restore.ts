import { accessSync, constants, createReadStream, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { textFile } from '../../../lib/internal';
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
  shellCommand,
} from '../../release';
import type { Session } from '../../session';
import { counted, duration, type Progress, size, type Terminal } from '../../terminal';
import { selectTopology, type Topology } from '../../topology';
import { checkNew, metered, saveMember } from './dump';
import { watchHeader } from './header';
import { Helpers } from './helper';
import { whileSuspended } from './schedule';
import { chooseBackup, isBackupName, Store } from './store';

// A helper pod loads and serves the file, and the master briefly replicates from it. No pod
// restarts, and no field of a manifest changes, so a GitOps tool has nothing to revert.

const SETTLE_SECONDS = 60;
/** The exit code after a SIGKILL, as for exceeding the memory limit. */
const KILLED = 137;

/** The file to restore. */
interface Origin {
  readonly name: string;
  readonly bytes: number;
  read(output: Writable, signal: AbortSignal): Promise<void>;
}

/**
 * Replaces a running release's data.
 *
 * @param wanted a stored backup or a local file
 * @param saved the new file for the data that it replaces
 */
export async function restoreRelease(
  release: InstalledRelease,
  wanted: string,
  saved: string,
  session: Session,
) {
  const { terminal } = session;
  checkNew(saved);
  accessSync(dirname(saved), constants.W_OK);
  const local = localFile(wanted);
  const topology = selectTopology(release.descriptor);
  const first = await waitUntilRestorable(release, topology, terminal);

  return Helpers.during(release, async (helpers) => {
    const origin = local ?? (await storedFile(wanted, helpers, session));
    const { helper, keys, time } = await terminal.step('Test-loading the backup', (progress) =>
      load(origin, listMasters(first)[0]?.memory?.limit, helpers, progress),
    );
    const result = { backup: origin.name, keys, saved, dryRun: session.dryRun };
    // Both the test load and the question can take a while.
    const current = await waitUntilRestorable(release, topology, terminal);
    terminal.info(describeCost(current, { ...origin, keys, time }, saved));
    const action = `Replace all data of ${release.name}`;
    if (!(await session.confirm(action, { ...release, typed: release.name }))) return result;

    const status = session.yes ? current : await waitUntilRestorable(release, topology, terminal);
    const save = async (progress: Progress) => {
      await saveMember(release, topology.backupSource(status), saved, progress);
      // Without its source, a master that has begun to sync would stay a replica until a timeout.
      helper.detach();
    };
    const replacement = { source: helper.address, save, savedTo: saved };
    await whileSuspended(release, status, () =>
      topology.replaceData(release, status, replacement, terminal),
    );
    const backUp = ownLine(release.namespace, 'backup', 'create', release.name);
    if (status.backups) terminal.info(`Once you have checked the data, back it up: \`${backUp}\``);
    return result;
  });
}

const listMasters = ({ members }: ReleaseStatus) => members.filter(({ role }) => role === 'master');

/** A rough rate for the download, the sync and the load, which all happen while writes fail. */
const BYTES_PER_SECOND = 20e6;

function describeCost(
  status: ReleaseStatus,
  { name, bytes, keys, time }: Origin & { keys: number; time?: number },
  saved: string,
): string {
  const sum = (value: (member: MemberStatus) => number | undefined) =>
    listMasters(status).reduce((total, each) => total + (value(each) ?? 0), 0);
  const age = time ? `, taken ${duration((Date.now() - time) / 1000)} ago` : '';
  const seconds = 5 + (bytes + sum(({ memory }) => memory?.used)) / BYTES_PER_SECOND;
  return [
    `Now:        ${counted(
      sum((each) => each.keys),
      'key',
    )}`,
    `Backup:     ${counted(keys, 'key')} in ${name}${age}`,
    '',
    'Every write since the backup was taken is discarded.',
    `Writes stop for about ${duration(seconds)}, or longer on a slow connection to the cluster.`,
    `The current data is saved first, to ${saved}. Restoring that file undoes this restore.`,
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

function localFile(file: string): Origin | undefined {
  const isPath = /[/\\]/.test(file) || !isBackupName(file);
  // A stray local file must not shadow the latest backup. Use ./latest to name such a file.
  const found = file === 'latest' ? undefined : statSync(file, { throwIfNoEntry: isPath });
  if (found === undefined) return undefined;
  if (!found.isFile() || found.size === 0) throw new CommandError(`${file} is not an RDB file`);
  accessSync(file, constants.R_OK);
  // A replica may reuse its master's snapshot as the base, which then has no mark in its header.
  if (file.endsWith('.base.rdb')) throw aofBaseError(file);
  return {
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
  return { name: backup.id, bytes: backup.bytes, read };
}

/**
 * Waits until the release is healthy, as after an interrupted restore.
 *
 * @throws CommandError if a member is missing: it might be promoted, with the old data
 */
async function waitUntilRestorable(
  release: InstalledRelease,
  topology: Topology,
  terminal: Terminal,
): Promise<ReleaseStatus> {
  const refusal = (reason: string) =>
    new CommandError(`a restore needs every member, and ${reason}`);
  const read = async () => {
    const status = await topology.readStatus(release);
    if (!status.readErrors.some(({ failure }) => failure === 'timeout')) checkProbed(status);
    topology.checkRestorable(status);
    const down = status.members.find(({ state }) => state !== 'running');
    if (down) throw refusal(`${down.name} is unavailable (${down.pod})`);
    // The helper has the new pod template. A master that can't load what the helper could is empty.
    if (status.update)
      throw new CommandError('an update is under way; finish it or roll it back before a restore');
    return status;
  };
  let status = await read();
  if (status.unhealthy) {
    terminal.info('Waiting for all members to be in sync...');
    status = await pollHealth(SETTLE_SECONDS, read);
  }
  if (status.unhealthy) throw refusal(`${status.unhealthy}; run status to see why`);
  return status;
}

export const loadCommand = (bytes: number) =>
  shellCommand(
    `${textFile('backup', 'server.sh')}\n${textFile('backup', 'load.sh')}`,
    'load.sh',
    String(bytes),
  );

/** Verifies that the release can load the file, and leaves a helper serving it. */
async function load(
  origin: Origin,
  limit: number | undefined,
  helpers: Helpers,
  progress: Progress,
) {
  const { release } = helpers;
  const { template } = release.groups[0].statefulSet.spec;
  const plan = { template, container: 'redis', scratch: 'data', serves: true };
  const helper = await helpers.start(plan, progress);
  const refusal = (reason: string) => `nothing was changed: cannot load ${origin.name}: ${reason}`;

  progress('loading');
  const input = metered(progress, origin.bytes);
  const readHeader = watchHeader(input);
  const abort = new AbortController();
  const options = { container: 'helper', input, seconds: Infinity, signal: abort.signal };
  const [output] = await Promise.all([
    release.kubectl.exec(helper.pod, loadCommand(origin.bytes), options),
    origin.read(input, abort.signal),
  ])
    .finally(() => abort.abort())
    .catch((error) => {
      const wasKilled = error instanceof KubectlError && error.podExitCode === KILLED;
      if (wasKilled) throw new CommandError(refusal("it exceeds the release's memory limit"));
      return explain(refusal)(error);
    });

  const { time, isAofBase } = readHeader();
  if (isAofBase) throw aofBaseError(origin.name);
  const fields = parseFields(output);
  const [keys, memory] = [fields.keys, fields.used_memory].map(Number);
  if (Number.isNaN(keys + memory)) throw new CommandError(refusal('the helper did not respond'));
  if (limit && memory > limit)
    throw new CommandError(
      refusal(`it needs ${size(memory)} and maxmemory is ${size(limit)}; raise the memory limit`),
    );
  return { helper, keys, time };
}
