import { gzipSync } from 'node:zlib';
import { TAR_END, tarEntry } from '../../tar';

/** Builds a .tar.gz of text files. */
export function createArchive(files: ReadonlyMap<string, string>): Buffer {
  const entries = [...files].map(([path, text]) => tarEntry(path, Buffer.from(text)));
  return gzipSync(Buffer.concat([...entries, TAR_END]));
}
