// The proxy's wait for a master, where connecting is slow.

import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Redis as Client, Command } from 'ioredis';
import { ClientAuthentication, ProxyTls, type RedisProps, Tls } from '../../../lib';
import { Crowd } from '../../support/load/crowd';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { createCpuCgroup, removeCgroup } from '../../support/servers/cgroup';
import { TLS_ENGINE } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import {
  awaitServers,
  expectOneFailedCommand,
  expectOnlyDeadClientsDropped,
  HAPROXY,
  increment,
  WITHOUT_HAPROXY,
  whileRefusing,
} from '../../support/servers/proxy';
import { PASSWORD, PROXY } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

const folder = mkdtempSync(join(tmpdir(), 'proxy-'));
afterAll(() => rmSync(folder, { recursive: true }));
const serverName = 'redis.shop.svc';
const authority = new Authority(folder);
const secrets = {
  redis: { 'redis-password': PASSWORD },
  'redis-tls': { ...authority.sign({ name: serverName, serial: 1 }) },
};

const tls = Tls.fromSecret('redis-tls');
const mutual = Tls.fromSecret('redis-tls', { clientAuthentication: ClientAuthentication.REQUIRED });

const KINDS: Record<string, RedisProps> = {
  'no TLS': { proxy: {} },
  'TLS from the client': { proxy: {}, tls },
  'mutual TLS from the client': { proxy: {}, tls: mutual },
  'mutual TLS from the proxy': { proxy: { tls: ProxyTls.ORIGINATE }, tls: mutual },
};

if (HAPROXY === undefined) notRun(WITHOUT_HAPROXY);
else
  describe.each(Object.entries(KINDS))('with %s', (_, redis) => {
    const client = { password: PASSWORD, tls: redis.tls && authority.client(serverName) };
    const props = { programs: HAPROXY, redis, secrets, client };
    const proxyTls = redis.proxy?.tls === ProxyTls.ORIGINATE ? undefined : client.tls;

    test('a failover costs one command, with the proxy at 200m', async () => {
      const limit = createCpuCgroup(200);
      const cgroup = (pod: string) => (pod === 'redis-proxy' ? limit : undefined);
      try {
        await withRelease(TLS_ENGINE, { ...props, cgroup }, async (release) => {
          release.runProxy();
          await expectOneFailedCommand(release, (master) => release.restart(master), proxyTls);
          await expectOneFailedCommand(release, (master) => release.killRedis(master), proxyTls);
        });
      } finally {
        await removeCgroup(limit);
      }
    });

    test('a dead client is dropped, and an idle one is kept', () => {
      const impatient = { ...redis, redisConfig: { 'tcp-keepalive': 3 } };
      return withRelease(TLS_ENGINE, { ...props, redis: impatient }, (release) => {
        release.runProxy();
        return expectOnlyDeadClientsDropped(release, proxyTls);
      });
    });

    test('the clients of a silent master are disconnected', () =>
      withRelease(TLS_ENGINE, props, async (release) => {
        release.runProxy();
        await awaitServers(release, 'master', 1);
        const master = await release.settled();
        const waitForReply = async (client: Client) => {
          await client.ping();
          release.network.cut(PROXY, [master]);
          await client.ping();
        };
        const options = { tls: proxyTls, connectTimeout: 0, commandTimeout: 60_000 };
        await expect(
          release.askAt(release.proxyAddress, 6379, waitForReply, options),
        ).rejects.toThrow('closed');
      }));

    if (redis.proxy?.tls === ProxyTls.ORIGINATE)
      test('clients with the recommended timeouts get through the rate limit after an outage', () =>
        withRelease(TLS_ENGINE, props, async (release) => {
          release.runProxy();
          await awaitServers(release, 'master', 1);
          const master = await release.settled();
          const timeouts = { connectTimeout: 500, socketTimeout: 2000, retryStrategy: () => 50 };
          const crowd = new Crowd();
          try {
            await crowd.connect(400, {
              host: release.proxyAddress,
              password: PASSWORD,
              ...timeouts,
            });
            await crowd.watch(() => whileRefusing(release, master, () => sleep(6000)));
          } finally {
            crowd.disconnect();
          }
        }));

    if (redis.proxy?.tls === ProxyTls.ORIGINATE)
      test('the commands of a client that closes during the handshake are run', () =>
        withRelease(TLS_ENGINE, props, async (release) => {
          release.network.delay([PROXY], release.numbers, 10);
          release.runProxy();
          await awaitServers(release, 'master', 1);
          const master = await release.settled();
          for (let count = 0; count < 20; count++) {
            const socket = connect(6379, release.proxyAddress);
            const commands = [new Command('auth', [PASSWORD]), new Command('incr', ['early'])];
            socket.write(commands.map((command) => command.toWritable(socket)).join(''));
            await once(socket, 'connect');
            socket.destroySoon();
          }
          const read = () => release.ask(master, (client) => client.get('early'));
          await until('all commands', 30, async () => (await read()) === '20');
        }));

    test('100 ms of latency fail no connection, and one waits for the master', () =>
      withRelease(TLS_ENGINE, props, async (release) => {
        release.network.delay([PROXY], release.numbers, 100);
        release.runProxy();
        await awaitServers(release, 'master', 1);
        await awaitServers(release, 'replicas', 2);
        for (let count = 0; count < 10; count++)
          expect(await increment(release, 'slow', proxyTls)).toBe(true);

        const { waiting } = await whileRefusing(release, await release.settled(), async () => {
          await awaitServers(release, 'master', 0);
          return { waiting: increment(release, 'held', proxyTls) };
        });
        expect(await waiting).toBe(true);
      }));
  });
