import { accessSync, constants, createReadStream, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { PassThrough, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type Command, CommandError, JSON_OPTION, jsonOf, RELEASE_ARGUMENT } from '../command';
import { KubectlError } from '../kube/kubectl';
import {
  checkAsked,
  checkNew,
  metered,
  saveMember,
  sourceOf,
  timestamp,
} from '../operations/backup/dump';
import { type Helper, Helpers } from '../operations/backup/helper';
import { explain, script, withoutPrefix } from '../operations/backup/scripts';
import { backupCronJob, chooseBackup, isBackupName, Store } from '../operations/backup/store';
import { look, type MemberState, type ReleaseState } from '../operations/status';
import { findRelease, type InstalledRelease } from '../release/discovery';
import { counted, size, type Terminal } from '../terminal';
import { waitFor } from '../wait';

// A helper pod loads and serves the file, and the master briefly replicates from it. None of the
// release's objects change and no pod restarts, so a GitOps tool has nothing to revert.

const SETTLE_SECONDS = 60;
const HEARTBEAT_MS = 3000;

/** The file to restore. */
interface Origin {
  readonly name: string;
  readonly bytes: number;
  readonly keys?: number;
  read(output: Writable, signal: AbortSignal): Promise<void>;
}

/** Replaces a running release's data. */
export const restore: Command = {
  name: 'restore',
  summary: 'Replace the data with a backup or a dump.rdb',
  description: `Replace all data in a running release with one of its backups, or with a local RDB file. The release keeps its name, addresses and passwords, so applications need no changes.

Before anything is deleted, the command test-loads the file in a temporary pod, and downloads the current data to this machine. Writes fail from the start of that download until the new data is in place.`,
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
    const { terminal } = session;
    const release = await findRelease(session.kubectl, name);
    const saved = (saveTo as string) ?? `${release.name}-before-restore-${timestamp()}.rdb`;
    checkNew(saved);
    accessSync(dirname(saved), constants.W_OK);
    const local = localFile(wanted);
    const { state, master } = await whole(release, terminal);

    return Helpers.during(release, async (helpers) => {
      const origin = local ?? (await storedFile(release, wanted, helpers, terminal));
      const content = origin.keys === undefined ? size(origin.bytes) : counted(origin.keys, 'key');
      const action = `Replace all data of ${release.name} (${counted(master.keys ?? 0, 'key')}) with ${origin.name} (${content})`;
      if (!(await session.confirm(action, { ...release, typed: release.name }))) return {};

      const { helper, keys } = await terminal.step('Test-loading the backup', (progress) =>
        load(release, origin, master, helpers, progress),
      );
      const pods = { master: master.name, source: sourceOf(state).name };
      await replace(release, pods, helper, saved, terminal);
      const text = `Restored ${counted(keys, 'key')} from ${origin.name}.\nThe previous data is in ${saved}.\n`;
      return { output: output ? jsonOf({ backup: origin.name, keys, saved }) : text };
    });
  },
};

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

async function storedFile(
  release: InstalledRelease,
  wanted: string,
  helpers: Helpers,
  terminal: Terminal,
): Promise<Origin> {
  const hint =
    wanted === 'latest'
      ? 'specify a local RDB file instead, such as one from backup download'
      : `there is no local file ${wanted} either`;
  const cronJob = await backupCronJob(release, hint);
  const store = await Store.open(release, cronJob, helpers, terminal);
  const backup = chooseBackup(store.backups, wanted);
  const read = async (output: Writable, signal: AbortSignal) => {
    await store.read(backup, output, signal);
    await helpers.stop(store.helper); // a scheduled backup may need its volume
  };
  return { name: backup.id, bytes: backup.bytes, keys: backup.keys, read };
}

/**
 * Waits until every member is in sync, as after an interrupted restore.
 *
 * @throws CommandError if one is missing: Sentinel might promote it, with the old data
 */
async function whole(
  release: InstalledRelease,
  terminal: Terminal,
): Promise<{ state: ReleaseState; master: MemberState }> {
  let lacking: string | undefined;
  const found = await waitFor(SETTLE_SECONDS, async () => {
    const state = await look(release);
    if (!state.unseen.some((reason) => /got no answer/.test(reason))) checkAsked(state);
    if (state.follows)
      throw new CommandError(
        `${release.name} replicates from ${state.follows.source}, which would overwrite a restore`,
      );
    const down = state.members.find(({ pod }) => pod !== 'Running');
    if (down)
      throw new CommandError(
        `a restore needs every member, and ${down.name} is unavailable (${down.pod})`,
      );
    // The helper has the new pod template. A master that can't load what the helper could is empty.
    if (state.update)
      throw new CommandError('an update is under way; finish it or roll it back before a restore');
    const master = state.members.find((each) => each.name === state.master);
    const behind = state.members.find((each) => each !== master && !each.connected);
    if (master?.role === 'master' && behind === undefined) return { state, master };
    if (lacking === undefined) terminal.info('Waiting for all members to be in sync...');
    const silent = state.members.find(({ asked }) => !asked);
    lacking = master?.role === 'master' ? `${behind?.name} is not in sync` : 'there is no master';
    if (silent) lacking = `${silent.name} is not responding`;
    return undefined;
  });
  if (found === undefined)
    throw new CommandError(`a restore needs every member, and ${lacking}; run status to see why`);
  return found;
}

/** Verifies that the release can load the file, and leaves a helper serving it. */
async function load(
  release: InstalledRelease,
  origin: Origin,
  master: MemberState,
  helpers: Helpers,
  progress: (text: string) => void,
): Promise<{ helper: Helper; keys: number }> {
  const { template } = release.statefulSet.spec;
  const plan = { template, container: 'redis', scratch: 'data', serves: true };
  const helper = await helpers.start(plan, progress);
  const refusal = (reason: string) => `nothing was changed: cannot load ${origin.name}: ${reason}`;

  progress('loading');
  const input = metered(progress, origin.bytes);
  const abort = new AbortController();
  const options = { container: 'helper', input, seconds: Infinity, signal: abort.signal };
  const [answer] = await Promise.all([
    release.kubectl.exec(helper.pod, script('load', String(origin.bytes)), options),
    origin.read(input, abort.signal),
  ])
    .finally(() => abort.abort())
    .catch((error) => {
      const wasKilled = error instanceof KubectlError && /exit code 137/.test(error.stderr);
      if (wasKilled) throw new CommandError(refusal("it exceeds the release's memory limit"));
      return explain(refusal)(error);
    });

  const [keys, memory] = answer.trim().split(' ').map(Number);
  if (Number.isNaN(keys + memory)) throw new CommandError(refusal('the helper did not respond'));
  const limit = master.memory?.limit;
  if (limit && memory > limit)
    throw new CommandError(
      refusal(`it needs ${size(memory)} and maxmemory is ${size(limit)}; raise the memory limit`),
    );
  return { helper, keys };
}

/** Stops writes and saves the current data, and only then has the master sync from the helper. */
async function replace(
  release: InstalledRelease,
  { master, source }: { readonly master: string; readonly source: string },
  helper: Helper,
  saved: string,
  terminal: Terminal,
): Promise<void> {
  const input = new PassThrough();
  const heartbeat = setInterval(() => input.write('.'), HEARTBEAT_MS);
  const said: string[] = [];
  let onLine = () => {};
  const ended = release.kubectl.exec(master, script('replace', helper.address), {
    input,
    seconds: Infinity,
    onLine: (line) => {
      said.push(line);
      onLine();
    },
  });
  ended.catch(() => {}); // it may fail while nothing awaits it
  const reached = (stage: string) =>
    new Promise<void>((resolve, reject) => {
      onLine = () => said.includes(stage) && resolve();
      onLine();
      const silent = () => reject(new KubectlError('other', 'the connection was lost'));
      ended.then(silent, reject);
    });

  let isOrdered = false;
  try {
    await terminal.step('Stopping writes and saving the current data', async (progress) => {
      await reached('frozen');
      await saveMember(release, source, saved, progress);
    });
    isOrdered = true;
    input.write('r');
    clearInterval(heartbeat);
    await terminal.step('Replacing the data', () => reached('replaced'));
    await terminal.step('Waiting for all members to sync', () => ended);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const reason = withoutPrefix(error.message);
    if (!isOrdered) throw new CommandError(`nothing was changed: ${reason}`);
    const outcome = said.includes('replaced')
      ? `the backup is restored, but ${reason}; see status`
      : `the restore did not finish (${reason}); run it again`;
    throw new CommandError(`${outcome}. The previous data is in ${saved}`);
  } finally {
    clearInterval(heartbeat);
    input.end();
  }
}
