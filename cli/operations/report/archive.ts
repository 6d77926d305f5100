import { gzipSync } from 'node:zlib';

const BLOCK = 512;

/** Builds a .tar.gz of text files. Directories are limited to 155 bytes and filenames to 100. */
export function createArchive(files: ReadonlyMap<string, string>): Buffer {
  const entries = [...files].flatMap(([path, text]) => {
    const content = Buffer.from(text);
    const padding = Buffer.alloc((BLOCK - (content.length % BLOCK)) % BLOCK);
    return [tarHeader(path, content.length), content, padding];
  });
  return gzipSync(Buffer.concat([...entries, Buffer.alloc(2 * BLOCK)]));
}

/** A POSIX ustar header. */
function tarHeader(path: string, size: number): Buffer {
  const header = Buffer.alloc(BLOCK);
  const octal = (value: number, offset: number, digits: number) =>
    header.write(`${value.toString(8).padStart(digits, '0')}\0`, offset);
  const slash = path.lastIndexOf('/');
  header.write(path.slice(slash + 1), 0, 100);
  octal(0o644, 100, 7); // mode
  octal(0, 108, 7); // user
  octal(0, 116, 7); // group
  octal(size, 124, 11);
  octal(Math.floor(Date.now() / 1000), 136, 11);
  header.write('        0', 148); // the checksum counts as spaces; the type is a regular file
  header.write('ustar\u000000', 257);
  header.write(path.slice(0, slash), 345, 155);
  octal(
    header.reduce((sum, byte) => sum + byte),
    148,
    6,
  );
  return header;
}
