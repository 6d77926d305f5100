import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { BackupStore, MaxmemoryPolicy } from '../../../lib';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { vanishingHashes } from '../../support/servers/copied-data';
import { programFolder } from '../../support/servers/engines';
import { type JobOptions, type JobResult, runJob, startJob } from '../../support/servers/job';
import { writeFiles } from '../../support/servers/kubelet';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { JOB, type LocalRelease, type LocalReleaseProps } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

// Backups on a server that speaks S3, which is rclone too.

const rclone = programFolder('rclone');

const folder = mkdtempSync(join(tmpdir(), 'store-'));
/** The prefix does not exist before the first backup. */
const bucket = join(folder, 'backups', 'redis', 'shop');
afterAll(() => rmSync(folder, { recursive: true }));
const authority = new Authority(folder);
const KEYS = {
  'access-key-id': 'a-name-of-some-length',
  'secret-access-key': 'a-secret-of-some-length',
};

const backUp = (release: LocalRelease, options?: JobOptions) => runJob(release, 'backup', options);

/** Expects that a backup fails for this reason. */
async function failsWith(reason: RegExp, job: Promise<JobResult>): Promise<void> {
  expect(await job).toMatchObject({ code: 1, log: expect.stringMatching(reason) });
}

function backups(): void {
  let server: ChildProcess;
  /** Whether the next apply has a restore. */
  let restores: boolean;
  afterEach(() => server?.kill());

  /** Starts the store. With a limit, it can't write a larger file, as if its disk were full. */
  async function startStore(release: LocalRelease, limit = 'unlimited'): Promise<void> {
    server?.kill('SIGKILL');
    const address = `${release.network.address(TEST_HOST)}:9000`;
    const certificate = authority.sign({ name: release.network.address(TEST_HOST), serial: 1 });
    const files = writeFiles(join(folder, 'certificate'), { ...certificate });
    const tls = ['--cert', join(files, 'tls.crt'), '--key', join(files, 'tls.key')];
    const options = [
      '--addr',
      address,
      ...tls,
      '--auth-key',
      Object.values(KEYS).join(),
      '--vfs-cache-mode',
      'off',
    ];
    const command = `ulimit -f ${limit} && exec "$@"`;
    server = spawn('sh', [
      '-c',
      command,
      'sh',
      join(String(rclone), 'rclone'),
      'serve',
      's3',
      folder,
      ...options,
    ]);
    let said = '';
    server.stderr?.on('data', (data) => (said += data));
    await until(
      'the store listens',
      60,
      () => said.includes('Starting s3 server'),
      () => said,
    );
  }

  async function withStore(
    body: (release: LocalRelease) => Promise<void>,
    redis: LocalReleaseProps['redis'] = {},
  ): Promise<void> {
    restores = false;
    const jobs: LocalReleaseProps['jobs'] = (network) => {
      const store = BackupStore.s3({
        bucket: 'backups',
        prefix: 'redis/shop',
        endpoint: `https://${network.address(TEST_HOST)}:9000`,
        secret: 'store',
        caSecret: { secret: 'authority', key: 'certificate' },
      });
      // In most tests nobody listens at this address, which must not fail a backup.
      const backup = {
        schedule: '@daily',
        to: store,
        retention: 2,
        pushgateway: `http://${network.address(TEST_HOST)}:9091`,
      };
      return { backup, restore: restores ? { from: store } : undefined };
    };
    rmSync(join(folder, 'backups'), { recursive: true, force: true });
    mkdirSync(join(folder, 'backups'));
    const secrets = {
      redis: { 'redis-password': 'password' },
      store: { ...KEYS },
      authority: { certificate: authority.certificate },
    };
    await withRelease(
      'redis-8.2',
      { redis, jobs, secrets, client: { password: 'password' } },
      async (release) => {
        await startStore(release);
        await body(release);
      },
    );
  }

  test('whatever fails, earlier backups stay', async () => {
    await withStore(async (release) => {
      const master = await release.settled();
      await release.ask(master, (redis) => redis.set('noise', randomBytes(100_000)));
      const backup = mkdtempSync(join(folder, 'dump-'));
      const upload = () => backUp(release, { volumes: { backup }, only: ['upload'] });
      expect(await backUp(release, { volumes: { backup } })).toMatchObject({ code: 0 });
      const stored = readdirSync(bucket);
      expect(stored).toHaveLength(1);

      release.secrets.redis = { 'redis-password': 'wrong' };
      await failsWith(/No backup: .*WRONGPASS/, backUp(release));
      release.secrets.redis = { 'redis-password': 'password' };
      release.secrets.store = { ...KEYS, 'secret-access-key': 'wrong' };
      await failsWith(/No backup: .*the store/, upload());
      release.secrets.store = { ...KEYS };

      // A store that accepts connections, and never answers.
      server.kill('SIGSTOP');
      await failsWith(
        /No backup: .*the store/,
        upload().finally(() => server.kill('SIGCONT')),
      );

      await startStore(release, '1');
      await failsWith(/No backup: the store did not accept the file/, upload());

      await release.ask(master, (redis) => redis.set('cdk8s-redis-ha:copy', 'copy'));
      await failsWith(/No backup: a copy/, backUp(release));
      expect(readdirSync(bucket)).toEqual(stored);
    });
  });

  test('a backup has the newest writes despite a stale replica, and reports metrics', async () => {
    await withStore(async (release) => {
      const master = await release.settled();
      const call = (command: string, ...words: (string | number)[]) =>
        release.ask(master, (redis) => redis.call(command, ...words));
      // Until its timeout, this replica still says that its link is up.
      release.network.cut(master === 2 ? 1 : 2, [master]);
      await call('VADD', 'vectors', 'VALUES', 2, 1, 2, 'one');
      let pushed = '';
      const gateway = createServer(async (request, response) => {
        pushed = `${request.method} ${request.url}\n${await text(request)}`;
        response.end();
      });
      gateway.listen(9091, release.network.address(TEST_HOST)).unref();
      const { message, log } = await backUp(release);
      expect(log).toContain('1 vectorset');
      const [file] = readdirSync(bucket);
      const bytes = statSync(join(bucket, file)).size;
      expect(JSON.parse(String(message))).toMatchObject({ keys: 1, file, bytes });
      expect(pushed).toContain(
        'POST /metrics/job/redis-backup/namespace/shop\nredis_backup_keys 1\n' +
          `redis_backup_size_bytes ${bytes}\n`,
      );
      expect(pushed).toContain('redis_backup_suspect 0\n');

      restores = true;
      release.apply({});
      const backup = mkdtempSync(join(folder, 'dump-'));
      await runJob(release, 'restore', { volumes: { backup }, only: ['download'] });
      expect(readFileSync(join(backup, 'dump.rdb'))).toEqual(readFileSync(join(bucket, file)));

      await call('FLUSHALL');
      const flushed = JSON.parse(String((await backUp(release)).message));
      gateway.close();
      expect(flushed).toMatchObject({ keys: 0, lastGood: file });
      expect(pushed).toContain('redis_backup_suspect 1\n');
      expect(readdirSync(bucket)).toEqual([file, flushed.file]);
    });
  });

  test.each(enginesForTier('redis-8.2', 'valkey-9.1'))(
    '%s: a backup copes with vanishing hashes and a stalled source',
    async (engine) => {
      const redis = {
        members: 1,
        backup: { schedule: '@daily', to: BackupStore.volume('backups') },
        redisConfig: { save: '900 1' },
      };
      await withRelease(engine, { redis }, async (release) => {
        await release.ask(0, (client) => vanishingHashes(client, 20));
        const saved = await backUp(release, { only: ['backup'] });
        expect(saved).toMatchObject({ code: 0, log: expect.stringMatching(/\d+ hash/) });

        // The source answers, and takes ten seconds for each key.
        await release.ask(0, (client) => client.config('SET', 'rdb-key-save-delay', 10_000_000));
        const env = { SYNC_TIMEOUT_SECONDS: '3' };
        await failsWith(/did not send its data/, backUp(release, { env }));
        if (engine !== 'redis-8.2') return;

        const job = startJob(release, 'backup');
        await until('the sync', 60, () => job.log().includes('copying'));
        release.network.cut(JOB, [0]);
        await failsWith(/stopped answering/, job.ended);
      });
    },
  );

  test('Sentinel never sees a backup, even one that copies the master', async () => {
    const redis = { backup: { schedule: '@daily', to: BackupStore.volume('backups') } };
    await withRelease('redis-8.2', { redis }, async (release) => {
      const master = await release.settled();
      await release.askSentinel(master, 'DEBUG', 'info-period', '100');
      await release.ask(master, (client) => client.set('key', 1));
      await release.ask(master, (client) => client.config('SET', 'rdb-key-save-delay', 2_000_000));
      const env = { MEMBERS: release.network.address(master) };
      expect(await backUp(release, { only: ['backup'], env })).toMatchObject({ code: 0 });
      const known = await release.askSentinel(master, 'MASTER', 'redis');
      expect(String(known)).toContain('num-slaves,2,');
    });
  });

  test('a backup of a cache evicts nothing, even if maxmemory was raised at run time', async () => {
    await withStore(
      async (release) => {
        const master = await release.settled();
        for (const ordinal of [0, 1, 2])
          await release.ask(ordinal, (client) => client.config('SET', 'maxmemory', '100mb'));
        const fill =
          "for key = 1, 2000 do redis.call('SET', ARGV[1] .. ':' .. key, string.rep('x', 100)) end";
        for (let part = 0; part < 110; part++)
          await release.ask(master, (client) => client.eval(fill, 0, part));
        expect((await backUp(release, { only: ['backup'] })).log).toContain(
          'saved and loaded 220000 keys',
        );
      },
      {
        maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
        resources: { redis: { memoryLimit: '64Mi' } },
      },
    );
  });
}

if (rclone === undefined) notRun('backups: install rclone 1.65 or newer');
else describe('backups', backups);
