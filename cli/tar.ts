export const BLOCK = 512;

/** The zeros that fill up the last block of a file. */
export const tarPadding = (size: number) => Buffer.alloc((BLOCK - (size % BLOCK)) % BLOCK);

export const TAR_END = Buffer.alloc(2 * BLOCK);

/** A file in a tar archive. Directories are limited to 155 bytes and filenames to 100. */
export const tarEntry = (path: string, content: Buffer) =>
  Buffer.concat([tarHeader(path, content.length), content, tarPadding(content.length)]);

/** A POSIX ustar header. */
export function tarHeader(path: string, size: number): Buffer {
  const header = Buffer.alloc(BLOCK);
  const octal = (value: number, offset: number, digits: number) =>
    header.write(`${value.toString(8).padStart(digits, '0')}\0`, offset);
  const slash = path.lastIndexOf('/');
  header.write(path.slice(slash + 1), 0, 100);
  octal(0o644, 100, 7); // mode
  octal(0, 108, 7); // user
  octal(0, 116, 7); // group
  if (size < 8 ** 11) octal(size, 124, 11);
  else {
    header[124] = 0x80; // from 8 GiB on, the size is binary, as GNU tar and BusyBox write it
    header.writeBigUInt64BE(BigInt(size), 128);
  }
  octal(Math.floor(Date.now() / 1000), 136, 11);
  header.write('        0', 148); // the checksum counts as spaces; the type is a regular file
  header.write('ustar\u000000', 257);
  header.write(path.slice(0, Math.max(slash, 0)), 345, 155);
  octal(
    header.reduce((sum, byte) => sum + byte),
    148,
    6,
  );
  return header;
}

/** Splits the start of a tar archive into its first file, which must be small, and the rest. */
export function readTarEntry(start: Buffer) {
  if (start.toString('latin1', 257, 262) !== 'ustar') return undefined;
  const size = Number.parseInt(start.toString('latin1', 124, 136), 8);
  return {
    path: start.toString('latin1', 0, start.indexOf(0)),
    content: start.subarray(BLOCK, BLOCK + size),
    rest: start.subarray(BLOCK + size + tarPadding(size).length),
  };
}
