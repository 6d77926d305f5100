import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { BackupStore, MaxmemoryPolicy } from '../../lib';
import { notRun } from '../not-run';
import { Authority } from './certificates';
import { programFolder } from './engines';
import { writeFiles } from './kubelet';
import { until } from './poll';
import { JOB, type LocalRelease, type LocalReleaseProps } from './release';
import { withRelease } from './with-release';

// Backups on a server that speaks S3, which is rclone too.

const rclone = programFolder('rclone');

const folder = mkdtempSync(join(tmpdir(), 'store-'));
const bucket = join(folder, 'backups');
afterAll(() => rmSync(folder, { recursive: true }));
const authority = new Authority(folder);
const KEYS = {
  'access-key-id': 'a-name-of-some-length',
  'secret-access-key': 'a-secret-of-some-length',
};

/** Runs a container of a Job until it ends, and returns what it says. `interfere` is asked again and again until it has done its part. */
async function run(
  release: LocalRelease,
  job: string,
  name: string,
  files?: string,
  interfere: (log: string) => boolean = () => true,
): Promise<string> {
  const template =
    job === 'redis-backup'
      ? release.manifest('CronJob', job).spec.jobTemplate
      : release.manifest('Job', job);
  const { spec } = template.spec.template;
  const containers = [...spec.initContainers, ...spec.containers].filter(
    (each) => each.name === name,
  );
  // The containers of a pod share the folder with the file.
  const volumes = spec.volumes.filter(
    (each: { name: string }) => files === undefined || each.name !== 'backup',
  );
  const pod = release.run(
    `${job}-x7k2p`,
    JOB,
    { ...spec, containers, volumes },
    files === undefined ? {} : { backup: files },
  );
  const container = pod.container(name);
  container.shouldRestart = false;
  await until('the moment to interfere', 20, () => interfere(container.log), undefined, 10);
  await until(
    `the end of ${name}`,
    60,
    () => !container.isUp,
    () => container.log,
  );
  await pod.crash();
  return `${container.log}\n${pod.volume('backup')}`;
}

/** The two containers of a backup, one after the other. */
async function backUp(release: LocalRelease): Promise<string> {
  const saved = await run(release, 'redis-backup', 'backup');
  return saved.includes('ended with 0')
    ? run(release, 'redis-backup', 'upload', saved.split('\n').at(-1))
    : saved;
}

function backups(): void {
  let server: ChildProcess;
  /** Whether the next apply has a restore. */
  let restores: boolean;
  afterEach(() => server?.kill());

  /** Starts the store. With a limit, it can't write a larger file, as if its disk were full. */
  function startStore(release: LocalRelease, limit = 'unlimited'): void {
    server?.kill();
    const address = `${release.network.address(253)}:9000`;
    const certificate = authority.sign({ name: release.network.address(253), serial: 1 });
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
  }

  async function withStore(
    play: (release: LocalRelease) => Promise<void>,
    redis: LocalReleaseProps['redis'] = {},
  ): Promise<void> {
    restores = false;
    const jobs: LocalReleaseProps['jobs'] = (network) => {
      const store = BackupStore.s3({
        bucket: 'backups',
        endpoint: `https://${network.address(253)}:9000`,
        secret: 'store',
        caSecret: { secret: 'authority', key: 'certificate' },
      });
      // In most tests nobody listens at this address, which must not fail a backup.
      const backup = {
        schedule: '@daily',
        to: store,
        retention: 2,
        pushgateway: `http://${network.address(253)}:9091`,
      };
      return { backup, restore: restores ? { from: store } : undefined };
    };
    rmSync(bucket, { recursive: true, force: true });
    mkdirSync(bucket, { recursive: true });
    const secrets = {
      redis: { 'redis-password': 'password' },
      store: { ...KEYS },
      authority: { certificate: authority.certificate },
    };
    await withRelease(
      'redis-8.6',
      { redis, jobs, secrets, client: { password: 'password' }, programs: rclone },
      async (release) => {
        startStore(release);
        await play(release);
      },
    );
  }

  test('a backup is stored, the oldest goes, and whatever fails, the others stay', async () => {
    await withStore(async (release) => {
      const master = await release.settled();
      await release.ask(master, (redis) => redis.set('greeting', 'hello'));
      for (let count = 0; count < 3; count++)
        expect(await backUp(release)).toContain('ended with 0');
      const stored = readdirSync(bucket);
      expect(stored).toHaveLength(2);

      release.secrets.redis = { 'redis-password': 'wrong' };
      expect(await backUp(release)).toMatch(/No backup: .*WRONGPASS/);
      release.secrets.redis = { 'redis-password': 'password' };
      release.secrets.store = { ...KEYS, 'secret-access-key': 'wrong' };
      expect(await backUp(release)).toContain('No backup: the store did not take the file');
      release.secrets.store = { ...KEYS };
      expect(readdirSync(bucket)).toEqual(stored);

      // A store that takes connections, and answers nothing
      server.kill('SIGSTOP');
      expect(await backUp(release).finally(() => server.kill('SIGCONT'))).toContain(
        'No backup: the store did not take the file',
      );

      startStore(release, '1');
      await release.ask(master, (redis) => redis.set('noise', randomBytes(100_000)));
      expect(await backUp(release)).toContain('No backup: the store did not take the file');
      expect(readdirSync(bucket)).toEqual(stored);
      startStore(release);

      // The Job loses the member that it copies.
      for (let part = 0; part < 100; part++)
        await release.ask(master, (redis) => redis.set(`noise:${part}`, randomBytes(1_000_000)));
      const lost = await run(release, 'redis-backup', 'backup', undefined, (log) => {
        const source = /copying (\S+)/.exec(log)?.[1];
        const member = [0, 1, 2].find((ordinal) => release.network.address(ordinal) === source);
        if (member !== undefined) release.network.cut(JOB, [member]);
        return member !== undefined;
      });
      expect(lost).toMatch(/No backup: \S+ does not answer any more/);
      expect(await backUp(release)).toContain('ended with 0');
      release.network.heal();

      await release.ask(master, (redis) => redis.flushall());
      expect(await backUp(release)).toContain('No backup: the release has no keys');
      await release.ask(master, (redis) => redis.set('greeting', 'hello'));
      server.kill();
      expect(await backUp(release)).toContain('No backup: the store did not take the file');
    });
  }, 240_000);

  test('a backup tells its figures, a restore fetches it, and no backup is made of half a copy', async () => {
    await withStore(async (release) => {
      const master = await release.settled();
      const call = (command: string, ...words: (string | number)[]) =>
        release.ask(master, (redis) => redis.call(command, ...words));
      restores = true;
      release.apply({});
      expect(await run(release, 'redis-restore', 'download')).toMatch(
        /The store has no backup.*It has: nothing\n.*ended with 3/,
      );
      await call('VADD', 'vectors', 'VALUES', 2, 1, 2, 'one');
      await call('EXPIRE', 'vectors', 900);
      const saved = await run(release, 'redis-backup', 'backup');
      expect(saved).toContain('1 vectorset; 1 of them expire');
      let pushed = '';
      const gateway = createServer(async (request, response) => {
        pushed = `${request.method} ${request.url}\n${await text(request)}`;
        response.end();
      });
      gateway.listen(9091, release.network.address(253)).unref();
      const [result] = /^\{.*/m.exec(
        await run(release, 'redis-backup', 'upload', saved.split('\n').at(-1)),
      ) ?? [''];
      const [file] = readdirSync(bucket);
      const bytes = statSync(join(bucket, file)).size;
      gateway.close();
      expect(JSON.parse(result)).toMatchObject({ keys: 1, file, bytes });
      expect(pushed).toContain(
        `POST /metrics/job/redis-backup/namespace/shop\nredis_backup_keys 1\nredis_backup_size_bytes ${bytes}\n`,
      );
      await call('SET', 'cdk8s-redis-ha:copy', 'copy');
      expect(await backUp(release)).toContain('No backup: a copy');

      const fetched = String((await run(release, 'redis-restore', 'download')).split('\n').at(-1));
      expect(readFileSync(join(fetched, 'dump.rdb'))).toEqual(readFileSync(join(bucket, file)));
    });
  }, 120_000);

  test('a backup of a cache evicts nothing, even if somebody has raised the limit of the members while they run', async () => {
    await withStore(
      async (release) => {
        const master = await release.settled();
        for (const ordinal of [0, 1, 2])
          await release.ask(ordinal, (client) => client.config('SET', 'maxmemory', '100mb'));
        const fill =
          "for key = 1, 2000 do redis.call('SET', ARGV[1] .. ':' .. key, string.rep('x', 100)) end";
        for (let part = 0; part < 80; part++)
          await release.ask(master, (client) => client.eval(fill, 0, part));
        expect(await run(release, 'redis-backup', 'backup')).toContain(
          'saved and loaded 160000 keys',
        );
      },
      {
        maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
        resources: { redis: { memoryLimit: '64Mi' } },
      },
    );
  }, 60_000);
}

if (rclone === undefined) notRun('backups: install rclone 1.65 or newer');
else describe('backups', backups);
