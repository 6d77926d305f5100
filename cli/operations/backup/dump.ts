// Writes backups to local files, so that an incomplete one never has its final name.

import { randomBytes } from 'node:crypto';
import {
  createReadStream,
  createWriteStream,
  existsSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { PassThrough, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type Pack, pack } from 'tar-stream';
import { CommandError } from '../../errors';
import { partialPath } from '../../files';
import { onExit } from '../../interruption';
import { rewordFailure } from '../../kube';
import type { InstalledRelease } from '../../release';
import type { Progress } from '../../terminal';
import { type ArchivePart, type BackupSource, formatIndex } from '../../topology';
import { size } from '../../units';
import { execWhole } from './whole-output';

const PROGRESS_INTERVAL_MS = 2000;

/** An RDB file ends with this byte and a checksum of 8 bytes. */
const RDB_EOF = 0xff;
const RDB_TRAILER_BYTES = 9;
/**
 * A server that streams a snapshot (diskless replication) does not know its size beforehand. It
 * marks the end with 40 random hexadecimal digits, which are not part of the RDB file.
 */
const EOF_MARKER = /^[0-9a-f]{40}$/;
const EOF_MARKER_BYTES = 40;

/** A UTC timestamp for filenames: `2026-12-24T02-00-10Z`. */
export function timestamp(): string {
  const withoutMilliseconds = new Date().toISOString().replace(/\.\d+/, '');
  return withoutMilliseconds.replaceAll(':', '-');
}

/** @throws CommandError if the file exists, and Node's error if its directory does not */
export function checkFileIsNew(file: string): void {
  statSync(dirname(file));
  if (existsSync(file))
    throw new CommandError(`${file} already exists and was not changed; choose another file`);
}

/** A pass-through stream that reports progress every two seconds. */
export function createProgressStream(progress: Progress, total?: number): PassThrough {
  let bytes = 0;
  let reportedAt = Date.now();
  return new PassThrough({
    transform(chunk, _, done) {
      bytes += chunk.length;
      if (Date.now() - reportedAt > PROGRESS_INTERVAL_MS) {
        reportedAt = Date.now();
        progress(total === undefined ? size(bytes) : `${size(bytes)} of ${size(total)}`);
      }
      done(null, chunk);
    },
  });
}

/** Runs work that may create this file, and removes it afterward, even if the process exits. */
async function withTemporaryFile<T>(path: string, work: () => Promise<T>): Promise<T> {
  const remove = () => rmSync(path, { force: true });
  const cancel = onExit(remove);
  try {
    return await work();
  } finally {
    remove();
    cancel();
  }
}

const randomSuffix = () => randomBytes(3).toString('hex');

/**
 * Writes a whole backup to a stream, or fails. It returns the expected size, by which the copy is
 * checked. For a member's RDB file it returns undefined, and its last bytes show where it ends.
 */
type Transfer = (output: Writable) => Promise<number | undefined>;

/**
 * Writes a backup that only the user can read. It is renamed into place once it is complete and
 * synced, and never overwrites a file.
 *
 * @param total the size to show in the progress display, if it is known beforehand
 * @returns the size of the file
 */
export function saveDump(
  file: string,
  transfer: Transfer,
  progress: Progress,
  total?: number,
): Promise<number> {
  const partial = partialPath(`${file}.${randomSuffix()}`);
  return withTemporaryFile(partial, async () => {
    const handle = await open(partial, 'wx+', 0o600);
    try {
      const progressStream = createProgressStream(progress, total);
      const writing = pipeline(progressStream, createWriteStream(partial, { flags: 'r+' }));
      const [, expectedBytes] = await Promise.all([writing, transfer(progressStream)]);
      const bytes = await findBackupLength(handle, expectedBytes);
      if (bytes === undefined)
        throw new CommandError('the transfer failed, so no file was written; try again');
      await handle.truncate(bytes); // cuts off any EOF marker
      await handle.sync();
      checkFileIsNew(file);
      renameSync(partial, file);
      return bytes;
    } finally {
      await handle.close();
    }
  });
}

/** The length of the backup in a file, without any EOF marker. Undefined if it is incomplete. */
async function findBackupLength(
  handle: FileHandle,
  expected?: number,
): Promise<number | undefined> {
  const { size: received } = await handle.stat();
  if (expected !== undefined) return received === expected ? received : undefined;

  // A complete file ends with `0xff CHECKSUM MARKER`, or with only `0xff CHECKSUM`.
  const tail = Buffer.alloc(Math.min(received, RDB_TRAILER_BYTES + EOF_MARKER_BYTES));
  await handle.read(tail, 0, tail.length, received - tail.length);
  const endsWithMarker =
    tail[0] === RDB_EOF && EOF_MARKER.test(tail.toString('latin1', RDB_TRAILER_BYTES));
  if (endsWithMarker) return received - EOF_MARKER_BYTES;
  const endsWithTrailer = tail.at(-RDB_TRAILER_BYTES) === RDB_EOF;
  return endsWithTrailer ? received : undefined;
}

/**
 * Saves the current data: as an RDB file if one member has all of it, and otherwise as a tar
 * archive with an RDB file for each shard.
 */
export function saveData(
  release: InstalledRelease,
  sources: readonly BackupSource[],
  file: string,
  progress: Progress,
): Promise<number> {
  const partSources = sources.filter(isPartSource);
  if (partSources.length === 0) return saveMember(release, sources[0], file, progress);

  const partFile = partialPath(`${file}.${randomSuffix()}.rdb`);
  const transfer = (output: Writable) => writeArchive(release, partSources, partFile, output);
  return withTemporaryFile(partFile, () => saveDump(file, transfer, progress));
}

/** A member that has only a part of the data, such as one shard. */
type PartSource = BackupSource & { readonly part: ArchivePart };

const isPartSource = (source: BackupSource): source is PartSource => source.part !== undefined;

/** @returns the size of the archive */
async function writeArchive(
  release: InstalledRelease,
  sources: readonly PartSource[],
  partFile: string,
  output: Writable,
): Promise<number> {
  const archive = pack();
  // Not awaited, because the archive is filled while the pipeline below reads it. If filling fails,
  // destroying the archive makes the pipeline fail with that error.
  addParts(archive, release, sources, partFile).catch((error) => archive.destroy(error));
  let bytes = 0;
  async function* countedChunks() {
    for await (const chunk of archive as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      yield chunk;
    }
  }
  await pipeline(countedChunks, output);
  return bytes;
}

/** A tar entry begins with its size, so each part is saved to `partFile` before it is added. */
async function addParts(
  archive: Pack,
  release: InstalledRelease,
  sources: readonly PartSource[],
  partFile: string,
): Promise<void> {
  const index = formatIndex(sources.map(({ part }) => part));
  archive.entry({ name: index.path }, index.content);
  for (const source of sources) {
    try {
      const bytes = await saveMember(release, source, partFile, () => {});
      const entry = archive.entry({ name: source.part.file, size: bytes });
      // The streams of tar-stream work like Node's, but have another type.
      await pipeline(createReadStream(partFile), entry as unknown as Writable);
    } finally {
      rmSync(partFile, { force: true });
    }
  }
  archive.finalize();
}

export function saveMember(
  { kubectl }: InstalledRelease,
  { pod, command }: BackupSource,
  file: string,
  progress: Progress,
): Promise<number> {
  const transfer: Transfer = async (output) => {
    await execWhole(kubectl, pod, command, { output, seconds: Infinity }).catch(
      rewordFailure((reason) => `${pod} did not send its data: ${reason}`),
    );
    return undefined;
  };
  return saveDump(file, transfer, progress);
}
