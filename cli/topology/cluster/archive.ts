// The backup of a cluster is a tar archive: an index, and then an RDB file for each shard.

import { CommandError } from '../../errors';
import type { ArchivePart } from '../backup-types';

/** The first file of an archive. It has a line for each of the others: FILE USED_MEMORY SLOTS. */
const INDEX_FILE = 'shards.txt';
/** For example `shard0.rdb 1048576 0-99,200`. */
const INDEX_LINE = /^(\w+\.rdb) (\d+) ([\d,-]+)$/;

/** The file with which an archive of these parts begins. */
export function formatIndex(parts: readonly ArchivePart[]): { path: string; content: string } {
  const lines = parts.map(({ file, memory, slots }) => `${file} ${memory} ${slots}\n`);
  return { path: INDEX_FILE, content: lines.join('') };
}

/** @throws CommandError if the first file of an archive is not its index */
export function parseIndex(
  backupName: string,
  firstFile: { path: string; content: Buffer },
): ArchivePart[] {
  const invalid = `${backupName} is not a backup: it does not begin with a valid ${INDEX_FILE}`;
  if (firstFile.path !== INDEX_FILE) throw new CommandError(invalid);
  const lines = String(firstFile.content).trim().split('\n');
  return lines.map((line) => {
    const match = INDEX_LINE.exec(line);
    if (match === null) throw new CommandError(invalid);
    const [, file, memory, slots] = match;
    return { file, memory: Number(memory), slots };
  });
}
