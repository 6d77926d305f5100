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
import { pack } from 'tar-stream';
import { CommandError } from '../../errors';
import { partialPath } from '../../files';
import { explain } from '../../kube';
import type { InstalledRelease } from '../../release';
import { type Progress, size } from '../../terminal';
import { type BackupSource, formatIndex } from '../../topology';

/** The length of the EOF marker that follows a diskless snapshot. */
const MARK = 40;
/** An RDB file ends with the byte 0xff and a checksum. */
const TRAILER = 9;

/** A UTC timestamp for filenames: `2026-12-24T02-00-10Z`. */
export const timestamp = () => new Date().toISOString().replace(/\.\d+/, '').replaceAll(':', '-');

/** @throws CommandError if the file exists, and Node's error if its directory does not */
export function checkNew(file: string): void {
  statSync(dirname(file));
  if (existsSync(file))
    throw new CommandError(`${file} already exists and was not changed; choose another file`);
}

/** A pass-through stream that reports progress every two seconds. */
export function metered(progress: Progress, total?: number): PassThrough {
  let [bytes, reported] = [0, Date.now()];
  return new PassThrough({
    transform(chunk, _, done) {
      bytes += chunk.length;
      if (Date.now() - reported > 2000) {
        reported = Date.now();
        progress(total === undefined ? size(bytes) : `${size(bytes)} of ${size(total)}`);
      }
      done(null, chunk);
    },
  });
}

/**
 * Writes a backup that only the user can read. It is renamed into place once it is complete and
 * synced, and never overwrites a file.
 *
 * @param total its size, if that is known; else it must be an RDB file, or `read` must return it
 * @returns its size
 */
export async function saveDump(
  file: string,
  read: (output: Writable) => Promise<unknown>,
  progress: Progress,
  total?: number,
): Promise<number> {
  const partial = partialPath(`${file}.${randomBytes(3).toString('hex')}`);
  const discard = () => rmSync(partial, { force: true });
  process.on('exit', discard);
  let handle: FileHandle | undefined;
  try {
    handle = await open(partial, 'wx+', 0o600);
    const meter = metered(progress, total);
    const written = pipeline(meter, createWriteStream(partial, { flags: 'r+' }));
    const [, sent] = await Promise.all([written, read(meter)]);
    const expected = typeof sent === 'number' ? sent : total;
    const { size: received } = await handle.stat();
    const bytes = expected ?? (await snapshotLength(handle, received));
    if (bytes === undefined || (expected !== undefined && received !== expected))
      throw new CommandError('the transfer failed, so no file was written; try again');
    await handle.truncate(bytes);
    await handle.sync();
    checkNew(file);
    renameSync(partial, file);
    return bytes;
  } finally {
    await handle?.close();
    discard();
    process.off('exit', discard);
  }
}

/** The snapshot's length within redis-cli's output; undefined if it is truncated. */
async function snapshotLength(handle: FileHandle, received: number): Promise<number | undefined> {
  const tail = Buffer.alloc(Math.min(received, TRAILER + MARK));
  await handle.read(tail, 0, tail.length, received - tail.length);
  if (tail[0] === 0xff && /^[0-9a-f]{40}$/.test(tail.toString('latin1', TRAILER)))
    return received - MARK;
  return tail.at(-TRAILER) === 0xff ? received : undefined;
}

/** Saves the current data: one member's as an RDB file, or the parts of it as an archive. */
export function saveData(
  release: InstalledRelease,
  sources: readonly BackupSource[],
  file: string,
  progress: Progress,
): Promise<number> {
  const parts = sources.flatMap(({ part }) => part ?? []);
  if (parts.length === 0) return saveMember(release, sources[0], file, progress);

  // A file's header has its size, so each part is saved before it is added.
  const temporary = partialPath(`${file}.${randomBytes(3).toString('hex')}.rdb`);
  const discard = () => rmSync(temporary, { force: true });
  const archive = pack();
  async function addFiles() {
    const index = formatIndex(parts);
    archive.entry({ name: index.path }, index.content);
    for (const [position, source] of sources.entries()) {
      const bytes = await saveMember(release, source, temporary, () => {});
      const entry = archive.entry({ name: parts[position].file, size: bytes });
      // Its stream works like Node's, but has another type.
      await pipeline(createReadStream(temporary), entry as unknown as Writable);
      discard();
    }
    archive.finalize();
  }
  let total = 0;
  async function* chunks() {
    addFiles()
      .catch((error) => archive.destroy(error))
      .finally(discard);
    for await (const chunk of archive as AsyncIterable<Buffer>) {
      total += chunk.length;
      yield chunk;
    }
  }
  const read = (output: Writable) => pipeline(chunks, output).then(() => total);
  process.on('exit', discard);
  return saveDump(file, read, progress).finally(() => {
    discard();
    process.off('exit', discard);
  });
}

function saveMember(
  { kubectl }: InstalledRelease,
  { pod, command }: BackupSource,
  file: string,
  progress: Progress,
): Promise<number> {
  const read = (output: Writable) =>
    kubectl
      .exec(pod, command, { output, seconds: Infinity })
      .catch(explain((reason) => `${pod} did not send its data: ${reason}`));
  return saveDump(file, read, progress);
}
