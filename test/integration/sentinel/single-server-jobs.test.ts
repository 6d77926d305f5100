import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BackupStore, ExternalRedis } from '../../../lib';
import { template } from '../../support/chart/helm';
import { LOGGED } from '../../support/logged';
import { fill, picture } from '../../support/servers/copied-data';
import { runJob } from '../../support/servers/job';
import { until } from '../../support/servers/poll';
import { JOB } from '../../support/servers/release';
import { withRelease, withStartingRelease } from '../../support/servers/with-release';

// The Jobs of a release with one server. restore.test.ts, operations.test.ts and adopt.test.ts have
// more cases with one member.

const ONE = { members: 1, metrics: { enabled: false } };

const folder = mkdtempSync(join(tmpdir(), 'single-server-jobs-'));

test('a new server takes no write before it has the backup, and later keeps its data', async () => {
  const store = BackupStore.volume('backups');
  const claims = { backups: folder };
  let keys: unknown;
  const backedUp = { ...ONE, backup: { schedule: '@daily', to: store } };
  await withRelease('redis-8.2', { redis: backedUp }, async (release) => {
    await release.ask(0, (client) => fill(client, false));
    keys = await release.ask(0, picture);
    expect(await runJob(release, 'backup', { claims })).toMatchObject({ code: 0 });
  });

  const redis = { ...ONE, restore: { from: store } };
  await withStartingRelease('redis-8.2', { redis }, async (release) => {
    const write = () => release.ask(0, (client) => client.set('later', 1));
    await until('the wait', 60, () => release.logs().includes(LOGGED.waitingForBackup));
    await expect(write()).rejects.toThrow();

    expect(await runJob(release, 'restore', { claims })).toMatchObject({ code: 0 });
    expect(await release.ask(await release.settled(), picture)).toEqual(keys);

    await write();
    await release.restart(0);
    expect(await runJob(release, 'restore', { claims })).toMatchObject({
      code: 3,
      log: expect.stringContaining('Nothing changed'),
    });
    await release.settled();
    expect(await release.ask(0, (client) => client.get('later'))).toBe('1');
  });
});

test('a copy from one server into another has every key, and replaces none', () =>
  withRelease('valkey-9.1', { redis: ONE }, async (release) => {
    // The source is another pod from the same manifests, at another address.
    const { spec } = release.manifest('StatefulSet', 'redis').spec.template;
    const source = release.run('source-0', 100, spec, { data: join(release.folder, 'source') });
    try {
      const host = release.network.address(100);
      await until('the source', 60, () => release.askAt(host, 6379, (client) => client.ping()));
      await release.askAt(host, 6379, (client) => fill(client, true));
      const passwordSecret = { secret: 'redis', key: 'redis-password' };
      release.apply({ ...ONE, copy: { from: ExternalRedis.server({ host, passwordSecret }) } });

      expect(await runJob(release, 'copy')).toMatchObject({ code: 0 });
      expect(await release.ask(0, picture)).toEqual(await release.askAt(host, 6379, picture));
      expect(await runJob(release, 'copy')).toMatchObject({ code: 3 });
    } finally {
      await source.crash();
    }
  }));

test('the verification passes only while the server accepts writes', () =>
  withRelease('redis-7.0', { redis: { ...ONE, verification: {} } }, async (release) => {
    expect(await runJob(release, 'verification')).toMatchObject({
      code: 0,
      log: expect.stringMatching(/ok +write through the master Service/),
    });
    await release.ask(0, (client) => client.config('SET', 'min-replicas-to-write', 1));
    expect(await runJob(release, 'verification', { env: { WAIT_SECONDS: '1' } })).toMatchObject({
      code: 1,
      log: expect.stringMatching(/FAILED +write through the master Service: NOREPLICAS/),
    });
  }));

test('`helm test` passes', () =>
  withRelease('redis-8.2', { redis: ONE }, async (release) => {
    const { objects = [] } = await template({ ...ONE, engine: { redis: '8.2' } }, { flags: [] });
    expect(JSON.stringify(objects)).not.toContain('26379');
    release.manifests = objects;
    const pod = release.run('redis-test', JOB, release.manifest('Pod', 'redis-test').spec, {});
    const container = pod.container('verification');
    container.shouldRestart = false;
    await until('the end of the test', 60, () => !container.isUp).finally(() => pod.crash());
    expect(container.log).toMatch(/ok +write through the master Service\n.*ended with 0/);
  }));
