import { accessSync, constants, createReadStream, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { textFile } from '../../../lib/internal';
import { CommandError } from '../../errors';
import { explain, KubectlError } from '../../kube';
import {
  checkProbed,
  type InstalledRelease,
  parseFields,
  pollHealth,
  type ReleaseStatus,
  shellCommand,
} from '../../release';
import type { Session } from '../../session';
import { counted, type Progress, type Steps, size, type Terminal } from '../../terminal';
import { selectTopology, type Topology } from '../../topology';
import { checkNew, metered, saveMember } from './dump';
import { Helpers } from './helper';
import { chooseBackup, isBackupName, Store } from './store';

// A helper pod loads and serves the file, and the master briefly replicates from it. None of the
// release's objects change and no pod restarts, so a GitOps tool has nothing to revert.

const SETTLE_SECONDS = 60;
/** The exit code after a SIGKILL, as for exceeding the memory limit. */
const KILLED = 137;

/** The file to restore. */
interface Origin {
  readonly name: string;
  readonly bytes: number;
  readonly keys?: number;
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
  const status = await waitUntilRestorable(release, topology, terminal);
  const master = status.members.find(({ role }) => role === 'master');

  return Helpers.during(release, async (helpers) => {
    const origin = local ?? (await storedFile(wanted, helpers, terminal));
    const plan = { backup: origin.name, keys: origin.keys, saved, dryRun: session.dryRun };
    const content = origin.keys === undefined ? size(origin.bytes) : counted(origin.keys, 'key');
    const action =
      `Replace all data of ${release.name} (${counted(master?.keys ?? 0, 'key')}) ` +
      `with ${origin.name} (${content})`;
    if (!(await session.confirm(action, { ...release, typed: release.name }))) return plan;

    const { source, keys } = await terminal.step('Test-loading the backup', (progress) =>
      load(origin, master?.memory?.limit, helpers, progress),
    );
    const current = topology.backupSource(status);
    const save = (progress: Progress) => saveMember(release, current, saved, progress);
    await topology.replaceData(release, status, { source, save, savedTo: saved }, terminal);
    return { ...plan, keys };
  });
}

function localFile(file: string): Origin | undefined {
  const isPath = /[/\\]/.test(file) || !isBackupName(file);
  // A stray local file must not shadow the latest backup. Use ./latest to name such a file.
  const found = file === 'latest' ? undefined : statSync(file, { throwIfNoEntry: isPath });
  if (found === undefined) return undefined;
  if (!found.isFile() || found.size === 0) throw new CommandError(`${file} is not an RDB file`);
  accessSync(file, constants.R_OK);
  return {
    name: file,
    bytes: found.size,
    read: (output, signal) => pipeline(createReadStream(file), output, { signal }),
  };
}

async function storedFile(wanted: string, helpers: Helpers, steps: Steps): Promise<Origin> {
  const hint =
    wanted === 'latest'
      ? 'specify a local RDB file instead, such as one from backup download'
      : `there is no local file ${wanted} either`;
  const store = await Store.open(helpers, hint, steps);
  const backup = chooseBackup(store.backups, wanted);
  const read = async (output: Writable, signal: AbortSignal) => {
    await store.read(backup, output, signal);
    await store.helper.stop(); // a scheduled backup may need its volume
  };
  return { name: backup.id, bytes: backup.bytes, keys: backup.keys, read };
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

  const fields = parseFields(output);
  const [keys, memory] = [fields.keys, fields.used_memory].map(Number);
  if (Number.isNaN(keys + memory)) throw new CommandError(refusal('the helper did not respond'));
  if (limit && memory > limit)
    throw new CommandError(
      refusal(`it needs ${size(memory)} and maxmemory is ${size(limit)}; raise the memory limit`),
    );
  return { source: helper.address, keys };
}
