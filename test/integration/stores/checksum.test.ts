// rclone does not check what it downloads from a bucket, so the file's own checksum must.

import { readFileSync, writeFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { BackupStore } from '../../../lib';
import { runJob } from '../../support/servers/job';
import { withRelease } from '../../support/servers/with-release';

test('a restore detects a changed bit, even if the release has turned checksums off', () => {
  const store = BackupStore.volume('backups');
  const backup = { schedule: '@daily', to: store };
  const redis = { members: 1, backup, redisConfig: { rdbchecksum: false } };
  return withRelease('redis-8.2', { redis }, async (release) => {
    await release.ask(0, (client) => client.set('account', 'balance=100'));
    const volumes = { backup: await mkdtemp(join(release.folder, 'dump-')) };
    expect(await runJob(release, 'backup', { volumes, only: ['backup'] })).toMatchObject({
      code: 0,
    });
    const file = join(volumes.backup, 'dump.rdb');
    const dump = readFileSync(file);
    dump.write('balance=900', dump.indexOf('balance=100'));
    writeFileSync(file, dump);

    release.apply({ ...redis, restore: { from: store } });
    const { code, log } = await runJob(release, 'restore', { volumes, only: ['restore'] });
    expect(log).toMatch(/checksum|CRC/);
    expect(code).toBe(3);
  });
});
