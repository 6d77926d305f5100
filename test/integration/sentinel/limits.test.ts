// Each limit strikes on real servers. Then `status` names it, the real metrics fire its alert, and
// the cure works.

import { connect, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { AlertFormat, MaxmemoryPolicy, type RedisProps } from '../../../lib';
import { MEBIBYTE } from '../../../lib/core';
import { type Samples, toSeries } from '../../support/alerts/model';
import { expectAlerts } from '../../support/alerts/promtool';
import { ONE_SERVER } from '../../support/cli/cluster';
import { runAgainst } from '../../support/cli/real-pods';
import { notRun } from '../../support/not-run';
import { programFolder } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

const metrics = { alerts: { format: AlertFormat.CONFIG_MAP } };
const PATIENT = { connectTimeout: 30_000, commandTimeout: 30_000 };
const oneServer = (memoryLimit: string): RedisProps => ({
  members: 1,
  metrics,
  resources: { redis: { memoryLimit } },
});

const sockets: Socket[] = [];
function closeSockets(): void {
  for (const socket of sockets.splice(0)) socket.destroy();
}
afterEach(closeSockets);

/** Opens connections that log in, and then send this. */
function open(host: string, port: number, count: number, text = ''): Socket[] {
  return Array.from({ length: count }, () => {
    const socket = connect(port, host).on('error', () => undefined);
    socket.write(`AUTH ${JSON.stringify(PASSWORD)}\r\n${text}`);
    sockets.push(socket);
    return socket;
  });
}

/** Waits until `status` matches, and exits with this code. */
async function expectStatus(release: LocalRelease, pattern: RegExp, code = 0): Promise<string> {
  let text = '';
  const matches = async () => {
    const result = await runAgainst(release, release.members === 1 ? ONE_SERVER : {}, ['status']);
    text = String(result.output).replace(/\s+/g, ' ');
    return pattern.test(text) && result.code === code;
  };
  await until(`status says ${pattern}`, 60, matches, () => text, 500);
  return text;
}

async function scrape(address: string, job: string): Promise<Samples> {
  const read = async () => {
    const text = await (await fetch(`http://${address}/metrics`)).text();
    return !text.includes('\nredis_up 0') && text;
  };
  const lines = (await until('metrics', 60, read)).matchAll(/^(\w+)(?:\{(.*)\})? (\d+)$/gm);
  const samples: Samples = {};
  for (const [, name, labels = '', value] of lines)
    samples[`${name}{namespace="shop",job="${job}",${labels}}`] = Number(value);
  return samples;
}

/** Expects that an alert is silent with the metrics from before its cause, and fires after it. */
async function expectAlert(
  release: LocalRelease,
  { alert, address, job = 'redis-metrics' }: { alert: string; address: string; job?: string },
  cause: () => Promise<unknown>,
): Promise<void> {
  const before = await scrape(address, job);
  await cause();
  const after = await scrape(address, job);
  const file = release.manifest('ConfigMap', 'redis-alerts').data['shop-redis.rules.yaml'];
  const groups: { rules: { alert: string }[] }[] = parse(file).groups;
  const rules = groups.flatMap((group) => group.rules).filter((rule) => rule.alert === alert);
  const onlyRule = stringify({ groups: [{ name: alert, rules }] });
  const endingWith = (last: Samples) =>
    toSeries(
      [
        [4, before],
        [4, last],
      ],
      (samples) => samples,
    );
  expectAlerts(onlyRule, 30, endingWith(before), []);
  expectAlerts(onlyRule, 30, endingWith(after), [alert]);
}

const exporterFolder = programFolder('redis_exporter');
const haproxy = process.env.TEST_HAPROXY;
if (exporterFolder === undefined || haproxy === undefined)
  notRun('the reports of limits: install redis_exporter, and haproxy, by TEST_HAPROXY');
else {
  const exporter = join(exporterFolder, 'redis_exporter');
  const alert = 'RedisClientsDisconnected';

  test.each(enginesForTier('valkey-9.1', 'redis-8.2'))(
    '%s: the limits that follow from memory',
    (engine) =>
      withRelease(engine, { exporter, redis: oneServer('64Mi') }, async (release) => {
        const host = release.network.address(0);
        const target = { alert, address: `${host}:9121` };
        const send = (command: string, ...args: (string | number)[]) =>
          release.ask(0, (client) => client.call(command, ...args), PATIENT);
        const readMuch = () => send('SRANDMEMBER', 'set', -20_000);
        const writeLargeValue = () => send('SET', 'large', 'x'.repeat(7 * MEBIBYTE));
        const fill = async () => {
          for (let key = 0; key < 30; key++) await send('SETRANGE', key, 1_000_000, 'x');
        };
        await send('SADD', 'set', 'x'.repeat(1000));

        await expect(writeLargeValue()).rejects.toThrow();
        expect(await expectStatus(release, /values up to 6(\.0)? MiB/)).not.toMatch(
          /since it started/,
        );
        await expectAlert(release, target, async () => {
          await expect(readMuch()).rejects.toThrow('Connection is closed');
          await expectStatus(release, /client-output-buffer-limit.* resources.redis.memoryLimit/);
        });
        await expectAlert(release, target, async () => {
          open(host, 6379, 5, 'SRANDMEMBER set -12000\r\n');
          await until('an eviction', 60, () => release.logs().includes('Evicting client'));
          closeSockets();
          await expectStatus(release, /maxmemory-clients/);
        });
        await expect(fill()).rejects.toThrow('OOM');
        await send('UNLINK', ...Array(30).keys());
        await expectStatus(release, /rejected a command at maxmemory/);

        release.apply(oneServer('256Mi'));
        await release.restart(0);
        await release.settled();
        expect(await readMuch()).toHaveLength(20_000);
        await writeLargeValue();
        await fill();
        expect(await expectStatus(release, /values up to 24 MiB/)).not.toMatch(/since it started/);
      }),
  );

  test('a Sentinel evicts clients, and a proxy is full', () => {
    const withProxy = (memoryLimit: string) => ({ metrics, proxy: { resources: { memoryLimit } } });
    const props = { exporter, programs: dirname(haproxy), redis: withProxy('50Mi') };
    return withRelease('redis-8.2', props, async (release) => {
      release.runProxy();
      const host = release.network.address(1);
      await expectAlert(release, { alert, address: `${host}:9122` }, async () => {
        const unfinishedCommand = `*2\r\n$900000\r\n${'x'.repeat(800_000)}`;
        open(host, 26379, 100, unfinishedCommand);
        await expectStatus(release, /sentinel of redis-1 .* resources.sentinel.memoryLimit/);
      });

      const { proxyAddress } = release;
      const connectClients = async (answered: number) => {
        const ping = () => release.askAt(proxyAddress, 6379, (client) => client.ping());
        await until('the proxy has a master', 60, ping);
        const clients = open(proxyAddress, 6379, 30);
        const countAnswered = () => clients.filter(({ bytesRead }) => bytesRead > 0).length;
        await until(`${answered} answers`, 60, () => countAnswered() === answered);
      };
      const target = { address: `${proxyAddress}:8405`, job: 'redis-proxy-metrics' };
      await expectAlert(release, { alert: 'RedisProxyFull', ...target }, () => connectClients(25));
      await expectStatus(release, /30 connections, and beyond 25.*proxy.resources.memoryLimit/, 2);

      closeSockets();
      release.apply(withProxy('64Mi'));
      await release.rollDeployments();
      await connectClients(30);
      await expectStatus(release, /proxies 1 of 1/);
    });
  });
}

test('status names evicted keys, and a long script', () => {
  const maxmemoryPolicy = MaxmemoryPolicy.ALLKEYS_LRU;
  const redis = {
    ...oneServer('64Mi'),
    maxmemoryPolicy,
    redisConfig: { 'busy-reply-threshold': 100 },
  };
  return withRelease('redis-8.2', { redis }, async (release) => {
    await release.burst(0, 300, 100_000);
    await expectStatus(release, /evicted a key at maxmemory/);
    open(release.network.address(0), 6379, 1, 'EVAL "while true do end" 0\r\n');
    await expectStatus(release, /BUSY/, 2);
    await release.script(0, 'cli.sh', 'SCRIPT', 'KILL');
    await expectStatus(release, /long script.*busy-reply-threshold/);
  });
});

test('at maxclients, one server stays ready, so that clients do not get ECONNREFUSED', () => {
  const redis = { members: 1, redisConfig: { maxclients: 32 } };
  return withRelease('redis-8.2', { redis }, async (release) => {
    // A probe may hold one of the connections for a moment, so fill up until the probe is rejected.
    await until('a full server', 60, async () => {
      open(release.network.address(0), 6379, 32);
      return (await release.script(0, 'cli.sh', 'PING')).output.includes('max number of clients');
    });
    expect(await release.probe(0)).toBe(true);
    closeSockets();
    await expectStatus(release, /rejected a connection at maxclients/);
  });
});

test('while one server loads, status does not say that appendonly was turned off', () => {
  const redisConfig = { 'key-load-delay': 50_000, 'loading-process-events-interval-bytes': 1024 };
  return withRelease('redis-8.2', { redis: { members: 1, redisConfig } }, async (release) => {
    await release.burst(0, 3400, 1800);
    await release.ask(0, (client) => client.bgrewriteaof());
    await until('the rewrite', 60, () => release.logs().includes('rewrite finished successfully'));
    await release.restart(0);
    expect(await expectStatus(release, /LOADING/, 2)).not.toContain('appendonly');
  });
});
