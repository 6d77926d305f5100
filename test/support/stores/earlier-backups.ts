// The folder b2387555/ has the files that the backup Job of that commit wrote, with Redis 8.2, for
// the release shop/redis: two good backups of 10 and 12 keys, and then a suspect one of 1 key.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseBackupName } from '../../../cli/release';
import type { StoreClient } from './store-client';

export const EARLIER_FOLDER = join(__dirname, 'b2387555');
const FILES = readdirSync(EARLIER_FOLDER).sort();

/** Expects that a store with these files lists, restores and rotates them. */
export async function expectEarlierBackupsToWork(client: StoreClient): Promise<void> {
  const [, newestGood, suspect] = FILES;
  expect(await client.list()).toEqual(FILES);
  expect(FILES.map(parseBackupName)).toMatchObject([
    { keys: 10, suspect: false },
    { keys: 12, suspect: false },
    { keys: 1, suspect: true },
  ]);

  expect(await client.download()).toMatchObject({ code: 3, files: [] });
  const { content, folder } = await client.download(newestGood);
  expect(content).toEqual(readFileSync(join(EARLIER_FOLDER, newestGood)));
  expect(await client.startFrom(folder)).toBe(12);

  const loss = await client.backUp(5, 'a loss');
  expect(loss.lastGood).toBe(newestGood);
  // In the same data format, so that no backup is spared as the way back from an upgrade.
  const good = await client.backUp(12, 'REDIS0012 good again');
  expect(await client.list()).toEqual([newestGood, suspect, loss.file, good.file]);
}
