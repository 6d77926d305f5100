// Reads the metadata at the start of a backup. A backup is an RDB file, or a tar archive with an
// index and several RDB files.

import { extract } from 'tar-stream';
import { CommandError } from '../../errors';
import { type BackupHeader, parseIndex } from '../../topology';

/** How much of a backup `parseHeader` needs. The index of an archive is at most 100 kB. */
export const HEADER_BYTES = 128 * 1024;
const TAR_HEADER_BYTES = 512;

/** @throws CommandError for an archive that is not a backup */
export async function parseHeader(name: string, start: Buffer): Promise<BackupHeader> {
  if (!isTar(start)) return parseRdb(start);
  const [index, firstRdbFile] = await readFirstFiles(start).catch((error) => {
    throw new CommandError(`${name} is a damaged archive: ${error.message}`);
  });
  const parts = parseIndex(name, index);
  const header = parseRdb(firstRdbFile?.content ?? Buffer.alloc(0));
  // An archive has one part for each shard. Report the memory of the largest.
  const memory = Math.max(header.memory ?? 0, ...parts.map((part) => part.memory));
  return { ...header, memory, parts };
}

/** A tar archive has this magic word at offset 257. */
const isTar = (start: Buffer) => start.toString('latin1', 257, 262) === 'ustar';

/** The first two files of a tar archive. Their content is cut off where `start` ends. */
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
  const field = (name: string) => readAuxField(head, name);
  const family = field('valkey-ver') ? 'valkey' : 'redis';
  // Only the numbers: `8.2.0` of `8.2.0-rc1`.
  const version = field(`${family}-ver`)?.match(/^[\d.]+/)?.[0];
  // A missing field gives NaN, which `||` turns into undefined.
  return {
    time: Number(field('ctime')) * 1000 || undefined,
    memory: Number(field('used-mem')) || undefined,
    engine: version === undefined ? undefined : { family, version },
    isAofBase: field('aof-base') === '1' || field('aof-preamble') === '1',
  };
}

/**
 * An auxiliary field is the byte 0xfa, the length of its name, the name, and then its value. For
 * example, `\xfa\x09redis-ver\x058.2.1` gives `8.2.1` for the name `redis-ver`.
 */
function readAuxField(head: Buffer, name: string): string | undefined {
  const prefix = `\xfa${String.fromCharCode(name.length)}${name}`;
  const offset = head.indexOf(prefix, 0, 'latin1');
  if (offset < 0) return undefined;
  return readValue(head.subarray(offset + prefix.length));
}

/**
 * The first byte of a value says how it is encoded. Each of these bytes starts a little-endian
 * integer of so many bytes: `\xc1\x00\x01` is 256. A byte below 0xc0 is the length of a string.
 */
const INTEGER_BYTES = new Map([
  [0xc0, 1],
  [0xc1, 2],
  [0xc2, 4],
]);

/** Undefined if the value is truncated or compressed. */
function readValue(encoded: Buffer): string | undefined {
  if (encoded.length === 0) return undefined;
  const [firstByte] = encoded;
  const content = encoded.subarray(1);
  const isString = firstByte < 0xc0;
  const length = isString ? firstByte : INTEGER_BYTES.get(firstByte);
  if (length === undefined || length > content.length) return undefined;
  return isString ? content.toString('latin1', 0, length) : String(content.readUIntLE(0, length));
}
