import { extract } from 'tar-stream';
import { CommandError } from '../../errors';
import { type BackupHeader, parseIndex } from '../../topology';

/** How much of a backup `parseHeader` needs. The index of an archive is at most 100 kB. */
export const HEADER_BYTES = 128 * 1024;
const TAR_HEADER_BYTES = 512;

/** @throws CommandError for an archive that is not a backup */
export async function parseHeader(name: string, start: Buffer): Promise<BackupHeader> {
  if (start.toString('latin1', 257, 262) !== 'ustar') return parseRdb(start);
  const [index, dump] = await readFirstFiles(start).catch((error) => {
    throw new CommandError(`${name} is a damaged archive: ${error.message}`);
  });
  const parts = parseIndex(name, index);
  const header = parseRdb(dump?.content ?? Buffer.alloc(0));
  const memory = Math.max(header.memory ?? 0, ...parts.map((part) => part.memory));
  return { ...header, memory, parts };
}

/** The first two files of a tar archive, as far as its start has them. */
async function readFirstFiles(start: Buffer) {
  const files: { path: string; content: Buffer }[] = [];
  for await (const entry of extract().end(start)) {
    const { name, size } = entry.header;
    const offset = entry.offset + TAR_HEADER_BYTES;
    files.push({ path: name, content: start.subarray(offset, offset + size) });
    if (files.length === 2) break;
    entry.resume();
  }
  if (files.length === 0) throw new Error('it has no files');
  return files;
}

/** Reads the auxiliary fields at the beginning of an RDB file. */
function parseRdb(start: Buffer): BackupHeader {
  const head = start.subarray(0, 512);
  // A field is 0xfa, its name and its value. A string begins with its length, and an integer of 1,
  // 2 or 4 bytes with 0xc0, 0xc1 or 0xc2.
  const field = (name: string) => {
    const prefix = `\xfa${String.fromCharCode(name.length)}${name}`;
    const found = head.indexOf(prefix, 0, 'latin1');
    if (found < 0) return undefined;
    const [mark, value] = [head[found + prefix.length], head.subarray(found + prefix.length + 1)];
    const length = mark < 0xc0 ? mark : 2 ** (mark - 0xc0);
    if (!(length <= value.length) || mark > 0xc2) return undefined;
    return mark < 0xc0 ? value.toString('latin1', 0, length) : String(value.readUIntLE(0, length));
  };
  const family = field('valkey-ver') ? 'valkey' : 'redis';
  const version = /^[\d.]+/.exec(field(`${family}-ver`) ?? '')?.[0];
  return {
    time: Number(field('ctime')) * 1000 || undefined,
    memory: Number(field('used-mem')) || undefined,
    engine: version === undefined ? undefined : { family, version },
    isAofBase: field('aof-base') === '1' || field('aof-preamble') === '1',
  };
}
