import { createHash } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis as Client } from 'ioredis';
import { Auth, ExternalRedis, Tls } from '../../../lib';
import { Authority } from '../../support/servers/certificates';
import { fill, picture, vanishingHashes } from '../../support/servers/copied-data';
import { busybox, requireEngine } from '../../support/servers/engines';
import { type Component, startJob } from '../../support/servers/job';
import type { Pod } from '../../support/servers/kubelet';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { LocalRelease, type LocalReleaseProps, PASSWORD } from '../../support/servers/release';

// The Jobs of a release, each with another engine, shell and login. The source of the copy is
// another server, which runs beside the release.

const folder = mkdtempSync(join(tmpdir(), 'jobs-'));

const authority = new Authority(folder);
const tls = Tls.fromSecret('redis-tls', { acceptRemoteCodeExecution: true });
const secrets = {
  redis: {
    'redis-password': `${PASSWORD}\n`,
    'internal-password': PASSWORD,
    'exporter-password': 'exporter',
  },
  'redis-tls': { ...authority.sign({ name: 'redis', serial: 1 }) },
  old: { password: `${PASSWORD}\n`, 'ca.pem': authority.certificate },
};
const client = { tls: authority.client('redis') };

interface Case {
  readonly release: string;
  readonly source: string;
  readonly sourceTls?: boolean;
  /** Whether a sentinel names the source. It has no password, as often. */
  readonly sentinel?: boolean;
  readonly props: Partial<LocalReleaseProps>;
}

const cases: Case[] = [
  { release: 'redis-8.2', source: 'redis-7.0', props: {} },
  {
    release: 'valkey-9.1',
    source: 'redis-8.6',
    sentinel: true,
    props: {
      redis: { auth: Auth.acl(), tls },
      client: { ...client, password: PASSWORD },
      programs: busybox(),
    },
  },
  {
    release: 'redis-8.0',
    source: 'redis-8.0',
    sourceTls: true,
    props: { redis: { auth: Auth.none(), tls }, client },
  },
];

/** Where the source runs in the network of the release. */
const SOURCE = 100;

function startSource(release: LocalRelease, { source, sourceTls }: Case): Pod {
  const container = (name: string, conf: string, option = '') => ({
    name,
    command: [
      'sh',
      '-c',
      `printf %s "$CONF" > /run/conf; exec ${requireEngine(source).programs}/redis-server ` +
        `/run/conf ${option}`,
    ],
    env: [{ name: 'CONF', value: `protected-mode no\ndir /run\n${conf}` }],
    volumeMounts: [{ name: 'tls', mountPath: '/run/tls' }],
  });
  const password = JSON.stringify(PASSWORD);
  const files =
    'tls-cert-file /run/tls/tls.crt\ntls-key-file /run/tls/tls.key\n' +
    'tls-ca-cert-file /run/tls/ca.crt\n';
  const port = sourceTls ? `port 0\ntls-port 6379\ntls-auth-clients no\n${files}` : '';
  const monitor =
    `sentinel monitor mymaster ${release.network.address(SOURCE)} 6379 1\n` +
    `sentinel auth-pass mymaster ${password}\n`;
  const items = ['tls.crt', 'tls.key', 'ca.crt'].map((key) => ({ key, path: key }));
  return release.run('source', SOURCE, {
    containers: [
      container('redis', `requirepass ${password}\nsave ""\n${port}`),
      container('sentinel', monitor, '--sentinel'),
    ],
    volumes: [{ name: 'tls', secret: { secretName: 'redis-tls', items } }],
  });
}

describe.each(cases)('$release, and a copy from $source', (each) => {
  let release: LocalRelease;
  let source: Pod;
  let metrics: Server;

  beforeAll(() => {
    const { release: name, sentinel, sourceTls, props } = each;
    release = new LocalRelease({
      secrets,
      ...props,
      engine: requireEngine(name),
      jobs: (network) => {
        const host = network.address(SOURCE);
        const login = { passwordSecret: { secret: 'old', key: 'password' }, tls: sourceTls };
        const from = sentinel
          ? ExternalRedis.sentinel({ hosts: ['127.0.0.1', host], ...login })
          : ExternalRedis.server({ host, ...login });
        const caSecret = sourceTls ? { secret: 'old', key: 'ca.pem' } : undefined;
        return { verification: {}, copy: { from, caSecret } };
      },
    });
    metrics = createServer((_, answer) => answer.end('redis_up 1\n')).listen(
      9121,
      release.network.address(TEST_HOST),
    );
    source = startSource(release, each);
    release.start();
  });

  afterAll(async () => {
    metrics.close();
    await source.crash();
    await release.close();
  });

  /** Starts a Job, which runs once. */
  function start(component: Component) {
    const env = release.pods.includes(undefined) ? { WAIT_SECONDS: '1' } : undefined;
    const job = startJob(release, component, { env });
    return {
      crash: () => job.crash().then(() => job.ended),
      end: async () => (await job.ended).log,
    };
  }

  /** Asks the source. */
  const asked = <T>(question: (client: Client) => Promise<T>, options = {}) =>
    release.askAt(release.network.address(SOURCE), 6379, question, {
      ...options,
      password: PASSWORD,
      tls: each.sourceTls ? client.tls : undefined,
    });

  async function empty(): Promise<void> {
    const command = '. /etc/redis/library.sh; redis "$(current_master)" FLUSHALL';
    expect((await release.pod(1).container('redis').exec(['sh', '-c', command])).output).toBe(
      'OK\n',
    );
  }

  const succeeded = expect.stringMatching(/ended with 0 at/);

  test('is verified as soon as it works', async () => {
    expect(await start('verification').end()).toEqual(succeeded);
  });

  test('gets every type from the source, with each time of expiry', async () => {
    await asked((client) => fill(client, each.source !== 'redis-7.0'));
    expect(await start('copy').end()).toEqual(succeeded);
    expect(await release.ask(0, picture)).toEqual(await asked(picture));
  });

  test('gets the functions of the source', async () => {
    const library = (name: string) =>
      `#!lua name=${name}\n-- "library_code","\\ é\n` +
      `redis.register_function('${name}_greet', function() return "a, \\"é\\"" end)`;
    await empty();
    await asked((client) => client.flushall());
    for (const name of ['shop', 'cart'])
      await asked((client) => client.call('FUNCTION', 'LOAD', library(name)));
    expect(await start('copy').end()).toEqual(succeeded);
    for (const name of ['shop', 'cart'])
      expect(await release.ask(0, (client) => client.fcall(`${name}_greet`, 0))).toBe('a, "é"');
    await asked((client) => client.call('FUNCTION', 'FLUSH'));
    await asked((client) => fill(client, each.source !== 'redis-7.0'));
  });

  if (each.release === 'valkey-9.1')
    test('fails to copy a type that it does not know, and names the key', async () => {
      await empty();
      await asked((client) => client.call('VADD', 'vectors', 'VALUES', 2, 1, 2, 'one'));
      const log = await start('copy').end();
      expect(log).toMatch(/"vectors"[\s\S]*ended with 3 at/);
      expect(await release.ask(0, (client) => client.get(''))).toBe('');
    });

  if (each.source !== 'redis-7.0')
    test('copies hashes that vanish meanwhile, and finds both sides equal', async () => {
      await empty();
      await asked((client) => client.flushall());
      await asked((client) => vanishingHashes(client, 20));
      expect(await start('copy').end()).toEqual(succeeded);
    });

  if (each.release === 'redis-8.0')
    test('fails if the release evicts a key that cannot be compared', async () => {
      const limit = (maxmemory: string, policy: string) =>
        release.ask(0, (client) =>
          client.call('CONFIG', 'SET', 'maxmemory', maxmemory, 'maxmemory-policy', policy),
        );
      const hashes = `for key = 1, 3 do
        for field = 1, 20001 do redis.call('HSET', key, field, string.rep('x', 200)) end
        redis.call('HEXPIRE', key, 900, 'FIELDS', 1, 1)
        redis.call('EXPIRE', key, 900)
      end`;
      await empty();
      await asked((client) => client.flushall());
      await asked((client) => client.eval(hashes, 0), { commandTimeout: 20_000 });
      await release.ask(0, (client) => client.config('SET', 'repl-backlog-size', '1mb'));
      await limit('16mb', 'volatile-lru');
      const { code } = await startJob(release, 'copy').ended;
      await limit('0', 'noeviction');
      expect(code).toBe(3);
    });

  if (each.release !== 'redis-8.2') return;

  test.each(['set', 'rpush'])('names a key whose value is too large: %s', async (write) => {
    await empty();
    const [, largest] = (await release.ask(0, (client) =>
      client.config('GET', 'proto-max-bulk-len'),
    )) as string[];
    await asked((client) => client.call(write, 'report', Buffer.alloc(Number(largest) + 1)));
    const log = await start('copy').end();
    await asked((client) => client.del('report'));
    expect(log).toMatch(/"report" in database 0 .*Raise the memory limit[\s\S]*ended with 3 at/);
  });

  test('fails to copy into a release that has keys', async () => {
    await empty();
    await release.ask(0, (client) => client.set('large', 'mine'));
    expect(await start('copy').end()).toMatch(/already has keys[\s\S]*ended with 3 at/);
    expect(await release.ask(0, (client) => client.get('large'))).toBe('mine');
  });

  test('needs no right to list functions, unless the source has some', async () => {
    const setRight = (rule: string) =>
      asked((client) => client.call('ACL', 'SETUSER', 'default', rule));
    await empty();
    await asked((client) => client.flushall());
    await setRight('-function|list');
    expect(await start('copy').end()).toEqual(succeeded);
    const library = "#!lua name=late\nredis.register_function('late', function() end)";
    await asked((client) => client.call('FUNCTION', 'LOAD', library));
    const log = await start('copy').end();
    await setRight('+@all');
    expect(log).toMatch(/FUNCTION LIST[\s\S]*ended with 1 at/);
  });

  test('fails to copy from itself, instead of finding both sides equal', async () => {
    await empty();
    const env = { SOURCE_HOSTS: release.network.address(1) };
    expect((await startJob(release, 'copy', { env }).ended).code).toBe(3);
  });

  test('keys that expire during a copy do not stay for ever', async () => {
    await empty();
    await asked((client) => client.flushall());
    const script = (text: string) =>
      asked((client) => client.eval(text, 0), { commandTimeout: 20_000 });
    await script("for i = 1, 50000 do redis.call('RPUSH', 'queue', string.rep('x', 100)) end");
    // Ten in each millisecond, so the Job reads some in their last one.
    await script("for i = 10, 30000 do redis.call('SET', i, 1, 'PX', math.floor(i / 10)) end");
    const { end } = start('copy');
    const hasBegun = async () => (await release.ask(0, (client) => client.llen('queue'))) > 0;
    await until('the first part of the list', 60, hasBegun, undefined, 10);
    await asked((client) => client.pexpire('queue', 1));
    expect(await end()).toEqual(succeeded);
  });

  test('fails to copy from a replica that has lost its master', async () => {
    await empty();
    await asked((client) => client.replicaof('127.0.0.1', 1));
    const { code } = await startJob(release, 'copy').ended;
    await asked((client) => client.replicaof('NO', 'ONE'));
    expect(code).toBe(3);
  });

  test('fails to copy from a cluster that does not tell its size', async () => {
    await empty();
    const server = `${requireEngine(each.source).programs}/redis-server`;
    const hash = createHash('sha256').update(PASSWORD).digest('hex');
    const user = `user default on "#${hash}" ~* +@all`;
    const cluster = 'cluster-enabled yes\ncluster-require-full-coverage no';
    const conf = `dir /run\n${cluster}\n${user} -cluster|info`;
    const command = ['sh', '-c', `printf %s "$0" > /run/conf; exec ${server} /run/conf`, conf];
    const shard = release.run('shard', SOURCE + 1, {
      containers: [{ name: 'redis', command }],
      volumes: [],
    });
    const host = release.network.address(SOURCE + 1);
    const write = (client: Client) =>
      client.pipeline().call('CLUSTER', 'ADDSLOTSRANGE', 0, 8000).set('b', 1).exec();
    try {
      await until('the shard', 60, async () => {
        return (await release.askAt(host, 6379, write))?.[1][1] === 'OK';
      });
      expect((await startJob(release, 'copy', { env: { SOURCE_HOSTS: host } }).ended).code).toBe(3);
    } finally {
      await shard.crash();
    }
  });

  describe('with thousands of keys', () => {
    const size = () => release.ask(0, (client) => client.dbsize());
    const arrives = (count: number) =>
      until(`${count} keys arrive`, 60, async () => (await size()) > count, undefined, 10);

    beforeAll(async () => {
      await asked((client) => client.flushall());
      await asked((client) =>
        client.eval(
          "for i = 1, 2000 do redis.call('SET', 'key:' .. i, string.rep('x', 5000), 'EX', 900) end",
          0,
        ),
      );
    });
    beforeEach(empty);

    test('a copy fails if somebody else writes meanwhile, and names the keys', async () => {
      const { end } = start('copy');
      await arrives(500);
      const [one, other] = await release.ask(0, (client) => client.keys('key:*'));
      await release.ask(0, (client) =>
        client.pipeline().setrange(one, 7, 'y').persist(other).set('mine', 1).exec(),
      );
      const log = await end();
      expect(log).toContain(`"${one}" (value)`);
      expect(log).toContain(`"${other}" (expiry time)`);
      expect(log).toMatch(/db0: 0 in the source, 2 in the release[\s\S]*ended with 3 at/);
    });

    test('a copy goes on after an interruption', async () => {
      await asked((client) => client.config('RESETSTAT'));
      const { crash } = start('copy');
      await arrives(1000);
      await crash();
      expect(await size()).toBeLessThan(2000);
      expect(await start('copy').end()).toEqual(succeeded);
      expect(await size()).toBe(2000);
      // Each key is read once for the copy, and once for the comparison.
      const reads = /cmdstat_get:calls=(\d+)/.exec(
        await asked((client) => client.info('commandstats')),
      )?.[1];
      expect(Number(reads)).toBeLessThan(4500);
    });
  });

  test('fails to be verified without a member and without metrics, and says so', async () => {
    metrics.close();
    await release.crash(2);
    const log = await start('verification').end();
    expect(log.match(/FAILED.*/g)).toEqual([
      expect.stringContaining(`Sentinel at ${release.network.address(2)}`),
      expect.stringContaining(`Sentinel at ${release.network.address(2)}`),
      expect.stringContaining(`read from ${release.network.address(2)}`),
      expect.stringContaining('metrics'),
    ]);
    expect(log).toMatch(/ended with 1 at/);
  });
});
