// The backup that a restore reads: a local file, or one in a release's store.

import { accessSync, constants, createReadStream, statSync } from 'node:fs';
import { PassThrough, type Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { guide } from '../../command-lines';
import { CommandError } from '../../errors';
import type { Session } from '../../session';
import type { BackupFile } from '../../topology';
import { HEADER_BYTES, parseHeader } from './header';
import type { Helpers } from './helper';
import { chooseBackup, isBackupName, Store } from './store';

export interface ReadableBackup extends BackupFile {
  read(output: Writable, signal: AbortSignal): Promise<void>;
}

/**
 * An append-only file consists of a snapshot, such as `appendonly.aof.1.base.rdb`, and of logs with
 * the writes since then. That base snapshot looks like a backup, but lacks those writes.
 */
export const aofBaseError = (name: string) =>
  new CommandError(
    `nothing was changed: ${name} is only the base of an append-only file, without the writes ` +
      'since its last rewrite. To make an RDB file of the whole directory, see ' +
      guide('troubleshooting/undo-a-flushall-from-the-append-only-file'),
  );

/**
 * Opens a backup on this machine. If the file does not exist, it returns undefined for a name that
 * could be a stored backup's, such as `2026-12-24T02-00-10Z` or `dump.rdb`. It throws for any other
 * name, such as `./dump.rdb`.
 */
export async function openLocalBackup(file: string): Promise<ReadableBackup | undefined> {
  // A stray local file must not shadow the latest backup. Use ./latest to name such a file.
  if (file === 'latest') return undefined;
  const mustBeLocal = file.includes('/') || file.includes('\\') || !isBackupName(file);
  const stats = statSync(file, { throwIfNoEntry: mustBeLocal });
  if (stats === undefined) return undefined;
  if (!stats.isFile() || stats.size === 0) throw new CommandError(`${file} is not an RDB file`);
  accessSync(file, constants.R_OK);
  // The header usually marks the base of an append-only file. But a replica may reuse its master's
  // snapshot as the base, and then only the file name tells.
  if (file.endsWith('.base.rdb')) throw aofBaseError(file);

  const start = await buffer(createReadStream(file, { end: HEADER_BYTES }));
  return {
    ...(await parseHeader(file, start)),
    name: file,
    bytes: Number(stats.size),
    read: (output, signal) => pipeline(createReadStream(file), output, { signal }),
  };
}

/** @param helpers starts the helper pod, for the release whose store has the backup */
export async function openStoredBackup(
  backupName: string,
  helpers: Helpers,
  session: Session,
): Promise<ReadableBackup> {
  const noBackupsHint =
    backupName === 'latest'
      ? 'specify a local RDB file instead, such as one from backup download'
      : `there is no local file ${backupName} either`;
  const store = await Store.open(helpers, noBackupsHint, session.terminal);
  const backup = await chooseBackup(store.backups, backupName, session);

  const headerStream = new PassThrough();
  const [start] = await Promise.all([
    buffer(headerStream),
    store.read(backup, headerStream, undefined, HEADER_BYTES),
  ]);
  return {
    ...(await parseHeader(backup.id, start)),
    name: backup.id,
    bytes: backup.bytes,
    read: async (output, signal) => {
      await store.read(backup, output, signal);
      // Stop the helper early, because it may have mounted a volume that a scheduled backup needs.
      await store.helper.stop();
    },
  };
}
