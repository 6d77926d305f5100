// Reads the input files of commands, and writes their output files without overwriting user data.

import {
  createReadStream,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { TextDecoder } from 'node:util';
import { CommandError } from './errors';
import { onExit } from './interruption';
import { describeLengthLimit } from './release-file';

/** PowerShell writes `helm get values redis > values.yaml` in UTF-16. */
const ENCODINGS_BY_MARK: { readonly [hex: string]: string } = {
  fffe: 'utf-16le',
  feff: 'utf-16be',
};

/**
 * Reads a text file, or standard input for `-`.
 *
 * @throws CommandError if it is not text, or as soon as it has more than `maxLength` characters
 */
export async function readInput(file: string, maxLength: number): Promise<string> {
  const name = file === '-' ? 'standard input' : file;
  const notText = new CommandError(`${name}: the file is not UTF-8 text; save it as UTF-8`);
  let decoder: TextDecoder | undefined;
  let text = '';
  try {
    for await (const bytes of file === '-' ? process.stdin : createReadStream(file)) {
      const encoding = ENCODINGS_BY_MARK[bytes.toString('hex', 0, 2)] ?? 'utf-8';
      decoder ??= new TextDecoder(encoding, { fatal: true });
      text += decoder.decode(bytes, { stream: true });
      if (text.length > maxLength)
        throw new CommandError(`${name}: ${describeLengthLimit(maxLength)}`);
    }
    text += decoder?.decode() ?? '';
  } catch (error) {
    throw Object(error).code === 'ERR_ENCODING_INVALID_ENCODED_DATA' ? notText : error;
  }
  // YAML allows no NUL, of which UTF-16 without a byte order mark is full.
  if (text.includes('\0')) throw notText;
  return text;
}

export interface WriteOptions {
  /** The command's input files, which are never overwritten, even through a link. */
  readonly inputs?: readonly string[];
  /**
   * Whether an existing file with this content may be overwritten, as the command's earlier output.
   *
   * @default - no file is overwritten
   */
  readonly mayOverwrite?: (existing: string) => boolean;
}

/** @throws CommandError if writing the file would destroy the user's work */
export function checkOutput(file: string, { inputs = [], mayOverwrite }: WriteOptions = {}): void {
  const existing = statSync(file, { throwIfNoEntry: false });
  if (existing === undefined) {
    statSync(dirname(file)); // throws if the directory does not exist
    return;
  }
  if (existing.isDirectory()) throw new CommandError(`${file}: is a directory, not a file`);
  // A device or an empty file has no content to lose.
  if (!existing.isFile() || existing.size === 0) return;
  const isInput = inputs.some((input) => isSameFile(input, existing));
  if (isInput) throw new CommandError(`${file} is an input of this command; choose another file`);
  if (!mayOverwrite?.(readFileSync(file, 'utf8')))
    throw new CommandError(
      `${file} already exists and was not changed; delete it or choose another file`,
    );
}

/** Whether a path leads to the file with these stats, directly or through a link. */
function isSameFile(path: string, file: Stats): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && stats.ino === file.ino && stats.dev === file.dev;
}

/** Writes a file atomically, after `checkOutput`. */
export function writeOutput(
  file: string,
  content: string | Buffer,
  options: WriteOptions = {},
): void {
  checkOutput(file, options);
  const existing = statSync(file, { throwIfNoEntry: false });
  // A device such as /dev/stdout can't be replaced by renaming.
  if (existing && !existing.isFile()) {
    writeFileSync(file, content);
    return;
  }
  const target = existing ? realpathSync(file) : file;
  const partial = partialPath(target);
  const remove = () => rmSync(partial, { force: true });
  const forget = onExit(remove);
  try {
    writeFileSync(partial, content, { mode: existing?.mode });
    renameSync(partial, target);
  } finally {
    remove();
    forget();
  }
}

/**
 * The temporary path for a file, so that a partial write is never mistaken for the result:
 * `out/.dump.rdb.partial` for `out/dump.rdb`.
 */
export const partialPath = (file: string) => join(dirname(file), `.${basename(file)}.partial`);
