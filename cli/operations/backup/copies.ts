// Saves the members' own copies of the data, before `promote` overwrites them.

import { Transform, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { CommandError } from '../../errors';
import type { InstalledRelease, ReleaseStatus } from '../../release';
import type { Progress, Terminal } from '../../terminal';
import { type Copy, selectTopology } from '../../topology';
import { saveDump, saveMember, timestamp } from './dump';
import { execWhole } from './whole-output';

const ARCHIVE_FILES = 'cd /data && tar -cf - $(ls -d appendonlydir dump.rdb 2> /dev/null)';

/**
 * Saves a snapshot of each running server that has keys, and the files of each that waits to start.
 *
 * @returns the names of the files
 * @throws CommandError if a member that can be reached does not send its copy
 */
export async function saveCopies(
  release: InstalledRelease,
  { members }: ReleaseStatus,
  copies: readonly Copy[],
  terminal: Terminal,
): Promise<string[]> {
  const command = selectTopology(release.descriptor).dumpCommand();
  const files: string[] = [];
  for (const { pod, keys = 0, disk } of copies) {
    const member = members.find(({ name }) => name === pod);
    const isServing = member?.role !== undefined;
    const hasData = isServing ? keys > 0 : disk === 'complete';
    if (!member?.probed || !hasData) continue;
    const file = `${pod}-before-promote-${timestamp()}.${isServing ? 'rdb' : 'files.tar'}`;
    const save = (progress: Progress) =>
      isServing
        ? saveMember(release, { pod, command }, file, progress)
        : saveDump(file, (output) => sendFiles(release, pod, output), progress);
    await terminal.step(`Saving the copy of ${pod} to ${file}`, save).catch(adviseNoSave);
    files.push(file);
  }
  return files;
}

/** @returns the size of the archive */
async function sendFiles(
  { kubectl, descriptor }: InstalledRelease,
  pod: string,
  output: Writable,
): Promise<number> {
  let bytes = 0;
  const counter = new Transform({
    transform(chunk, _, done) {
      bytes += chunk.length;
      done(null, chunk);
    },
  });
  // The container `redis` may keep crashing. Any other with a server sees the same volume.
  const container = Object.keys(selectTopology(descriptor).servers).find(
    (name) => name !== 'redis',
  );
  const options = { container, output: counter, seconds: Infinity };
  await Promise.all([
    execWhole(kubectl, pod, ['sh', '-c', ARCHIVE_FILES], options),
    pipeline(counter, output),
  ]);
  return bytes;
}

function adviseNoSave(error: unknown): never {
  if (!(error instanceof CommandError)) throw error;
  throw new CommandError(`nothing was changed: ${error.message}. To go on anyway, add --no-save`);
}
