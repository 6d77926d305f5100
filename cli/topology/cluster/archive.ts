import { CommandError } from '../../errors';
import type { ArchivePart } from '../topology';

/** The first file of an archive. It has a line for each of the others: FILE USED_MEMORY SLOTS. */
const INDEX = 'shards.txt';
const INDEX_LINE = /^(\w+\.rdb) (\d+) ([\d,-]+)$/;

/** The file with which an archive of these parts begins. */
export function formatIndex(parts: readonly ArchivePart[]) {
  const lines = parts.map(({ file, memory, slots }) => `${file} ${memory} ${slots}\n`);
  return { path: INDEX, content: lines.join('') };
}

/** @throws CommandError if the first file of an archive is not its index */
export function parseIndex(name: string, first: { path: string; content: Buffer }): ArchivePart[] {
  return String(first.content)
    .trim()
    .split('\n')
    .map((line) => {
      const [, file, memory, slots] = INDEX_LINE.exec(line) ?? [];
      if (first.path !== INDEX || file === undefined)
        throw new CommandError(`${name} is not a backup: it does not begin with a valid ${INDEX}`);
      return { file, memory: Number(memory), slots };
    });
}
