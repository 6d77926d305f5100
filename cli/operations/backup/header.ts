import type { Readable } from 'node:stream';

/** What an RDB file says about itself, in the auxiliary fields at its beginning. */
export interface RdbHeader {
  /** When it was written, in milliseconds since 1970. */
  readonly time?: number;
  /** Whether it begins an append-only file, whose later writes are elsewhere. */
  readonly isAofBase: boolean;
}

const HEADER_BYTES = 512;
/**
 * A field is 0xfa and its name, with the name's length. 0xc0 marks 8-bit values, 0xc2 32-bit ones.
 */
const BASE_FIELDS = ['\xfa\x08aof-base\xc0\x01', '\xfa\x0caof-preamble\xc0\x01'];
const TIME_FIELD = '\xfa\x05ctime\xc2';

/** Watches a stream that has another reader. Call the result once the stream has ended. */
export function watchHeader(stream: Readable): () => RdbHeader {
  let head = Buffer.alloc(0);
  stream.on('data', (chunk: Buffer) => {
    if (head.length < HEADER_BYTES) head = Buffer.concat([head, chunk]).subarray(0, HEADER_BYTES);
  });
  return () => {
    const at = head.indexOf(TIME_FIELD, 0, 'latin1');
    return {
      time: at < 0 ? undefined : head.readUInt32LE(at + TIME_FIELD.length) * 1000,
      isAofBase: BASE_FIELDS.some((field) => head.includes(field, 0, 'latin1')),
    };
  };
}
