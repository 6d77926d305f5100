import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { Auth, ClientAuthentication, ProxyTls, Tls } from '../../../lib';
import { describeReport, openPlainWriter, type TlsOptions } from '../../support/load';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { requireEngine, TLS_ENGINE } from '../../support/servers/engines';
import { expectHandover } from '../../support/servers/events';
import { until } from '../../support/servers/poll';
import {
  awaitServers,
  fetchFromProxy,
  HAPROXY,
  WITHOUT_HAPROXY,
} from '../../support/servers/proxy';
import {
  LocalRelease,
  type LocalReleaseProps,
  PASSWORD,
  PROXY,
} from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

/** The host number of a replica that is not a member. */
const OUTSIDER = 110;

interface Variant extends Omit<LocalReleaseProps, 'engine'> {
  readonly name: string;
  readonly engine: string;
  /** How clients of the proxy encrypt. */
  readonly tls?: TlsOptions;
}

const folder = mkdtempSync(join(tmpdir(), 'proxy-'));
afterAll(() => rmSync(folder, { recursive: true }));
const serverName = 'redis.shop.svc';
const authority = new Authority(folder);
const certificate = authority.sign({ name: serverName, serial: 1 });
const tls = authority.client(serverName);

const VARIANTS: Variant[] = [
  {
    name: 'with one password, which has a line break at its end',
    engine: 'redis-8.6',
    redis: { proxy: {} },
  },
  {
    name: 'with users, and TLS from the client to the member',
    engine: TLS_ENGINE,
    redis: {
      proxy: {},
      auth: Auth.acl({ users: [{ name: 'shop', keys: ['*'], channels: ['*'] }] }),
      tls: Tls.fromSecret('redis-tls', { clientAuthentication: ClientAuthentication.REQUIRED }),
    },
    secrets: {
      redis: {
        'internal-password': `${PASSWORD}1`,
        'proxy-password': `${PASSWORD}2`,
        'exporter-password': '3',
        'shop-password': PASSWORD,
      },
      'redis-tls': { ...certificate },
    },
    client: { username: 'shop', password: PASSWORD, tls },
    tls,
  },
  {
    name: 'without a password, and TLS from the proxy to the member',
    engine: TLS_ENGINE,
    redis: {
      proxy: { tls: ProxyTls.ORIGINATE },
      auth: Auth.none(),
      tls: Tls.fromSecret('redis-tls'),
    },
    secrets: { 'redis-tls': { ...certificate } },
    client: { tls },
  },
];

const programs = HAPROXY;
if (programs === undefined) notRun(WITHOUT_HAPROXY);
else {
  test.each(VARIANTS)(
    'proxy clients lose nothing when the master stops: $engine $name',
    async ({ name, engine, tls: clientTls, ...props }) => {
      const release = new LocalRelease({ engine: requireEngine(engine), programs, ...props });
      const proxy = release.runProxy();
      const host = release.proxyAddress;
      try {
        release.start();
        await release.settled();
        await until(
          'the proxy is ready',
          60,
          async () => (await fetchFromProxy(release, '/ready')).status === 200,
        );
        expect((await fetchFromProxy(release, '/alive')).status).toBe(200);
        const connect = () =>
          openPlainWriter({ host, port: 6379 }, { ...release.connection, tls: clientTls });
        const load = await release.load({ writers: 2, connect });
        await expectHandover(release);
        await load.steady();
        // The promoted replica leaves this port after the next health checks.
        await until('the replicas port leads to a replica', 60, async () => {
          const [role] = await release.askAt(host, 6380, (redis) => redis.role(), {
            tls: clientTls,
          });
          return role === 'slave';
        });
        const plain = await load.finish();
        process.stderr.write(
          `figure: ${engine}: ` +
            `${describeReport(`the master stops, clients of the proxy ${name}`, plain)}\n`,
        );
        expect(plain.lost).toBe(0);
        expect(plain.errorKinds).not.toHaveProperty('READONLY'); // no client was led to a replica
      } catch (error) {
        process.stderr.write(
          `${engine} ${name} failed: ${error}\n${proxy.container('haproxy').log}\n` +
            `${release.logs()}\n`,
        );
        throw error;
      } finally {
        await release.close();
      }
    },
  );

  // With TLS, a command of 1.5 s used to close all connections: "DOWN, reason: Layer6 timeout".
  test.each([undefined, ProxyTls.PASSTHROUGH, ProxyTls.ORIGINATE])(
    'a command that is shorter than downAfter closes no connection (TLS: %s)',
    (mode) => {
      const redis = {
        proxy: { tls: mode },
        auth: Auth.none(),
        tls: mode && Tls.fromSecret('redis-tls'),
        failover: { downAfter: '12s' },
        redisConfig: { 'enable-debug-command': 'yes' },
      };
      const secrets = { 'redis-tls': { ...certificate } };
      const props = { programs, redis, secrets, client: { tls: mode && tls } };
      const clientTls = mode === ProxyTls.PASSTHROUGH ? tls : undefined;
      return withRelease('valkey-9.1', props, async (release) => {
        const haproxy = release.runProxy().container('haproxy');
        await awaitServers(release, 'master', 1);
        await awaitServers(release, 'replicas', 2);
        const logLength = haproxy.log.length;
        const options = { tls: clientTls, connectTimeout: 0, commandTimeout: undefined };
        // Longer than the default downAfter.
        const block = (client: Client) => client.call('DEBUG', 'SLEEP', 7);
        const replies = [6379, 6380].map((port) =>
          release.askAt(release.proxyAddress, port, block, options),
        );
        expect(await Promise.all(replies)).toEqual(['OK', 'OK']);
        expect(haproxy.log.slice(logLength)).not.toMatch(/is DOWN.*timeout/);
        expect(release.failovers).toBe(0);
      });
    },
  );

  test.each(enginesForTier('redis-8.2', 'valkey-9.1'))(
    '%s: a held-back replica gets no readers',
    (engine) =>
      withRelease(engine, { programs, redis: { proxy: {} } }, async (release) => {
        release.runProxy();
        await awaitServers(release, 'replicas', 2);
        const master = await release.settled();
        const [heldBack, released] = release.numbers.filter((number) => number !== master);
        // With this file, the scripts do not release the member again.
        await release
          .pod(heldBack)
          .container('redis')
          .exec(['touch', '/run/redis/shared/stopping']);
        await release.ask(heldBack, (redis) => redis.config('SET', 'replica-announced', 'no'));
        await awaitServers(release, 'replicas', 1);
        const runId = await release.runId(released);
        for (let reader = 0; reader < 4; reader++)
          expect(
            await release.askAt(release.proxyAddress, 6380, (redis) => redis.info()),
          ).toContain(runId);
      }),
  );

  test('a replica behind the proxy does not let a master that is cut off accept writes', () => {
    const redis = { proxy: {}, auth: Auth.none() };
    return withRelease('redis-8.2', { programs, redis }, async (release) => {
      release.runProxy();
      const command = [
        ...['redis-server', '--dir', '/run', '--protected-mode', 'no', '--repl-rdb-channel', 'no'],
        ...['--replicaof', release.proxyAddress, '6380'],
        ...['--replica-announce-ip', 'outsider.invalid'],
      ];
      const containers = [{ name: 'redis', command }];
      const outsider = release.run('outsider', OUTSIDER, { containers, volumes: [] });
      try {
        const readRole = () =>
          release.askAt(release.network.address(OUTSIDER), 6379, (client) => client.role());
        await until(
          'the replica is in sync',
          60,
          async () => (await readRole())[3] === 'connected',
        );
        const master = await release.settled();
        const others = release.numbers.filter((each) => each !== master);
        for (const host of [master, PROXY]) release.network.cut(host, others);
        // Instead of waiting for timeouts. The outsider then reconnects every second.
        const dropReplicas = (client: Client) => client.call('CLIENT', 'KILL', 'TYPE', 'replica');
        for (const ordinal of [master, ...others]) await release.ask(ordinal, dropReplicas);
        for (const end = Date.now() + 7000; Date.now() < end; await sleep(200))
          await expect(release.ask(master, (client) => client.set('lost', 1))).rejects.toThrow(
            'NOREPLICAS',
          );
      } finally {
        await outsider.crash();
      }
    });
  });

  test('the liveness probe restarts the proxy before its certificate expires', async () => {
    const secrets = {
      'redis-tls': { ...authority.sign({ name: serverName, serial: 2, days: 0 }) },
    };
    const redis = { proxy: {}, auth: Auth.none(), tls: Tls.fromSecret('redis-tls') };
    const release = new LocalRelease({
      engine: requireEngine(TLS_ENGINE),
      programs,
      redis,
      secrets,
    });
    release.runProxy();
    try {
      const asked = () => fetchFromProxy(release, '/alive', { ...tls, rejectUnauthorized: false });
      expect((await until('an answer', 60, asked)).status).toBe(503);
    } finally {
      await release.close();
    }
  });
}
