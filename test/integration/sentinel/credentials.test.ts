import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import { ClientAuthentication, RedisStorage, Tls } from '../../../lib';
import { runAgainst } from '../../support/cli/real-pods';
import { findLivenessCommand } from '../../support/liveness';
import { LOGGED } from '../../support/logged';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { Controller } from '../../support/servers/controller';
import { requireEngine, TLS_ENGINE } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import {
  awaitServers,
  fetchFromProxy,
  HAPROXY,
  WITHOUT_HAPROXY,
} from '../../support/servers/proxy';
import { LocalRelease, PASSWORD } from '../../support/servers/release';
import { withLogs, withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

// Passwords and certificates that change while clients write.

test('a password changes while clients write, by restarts alone', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const secret = release.secrets.redis;
    const restartAll = async () => {
      for (const ordinal of [2, 1, 0]) {
        await release.warmedUp(ordinal);
        await release.restart(ordinal);
        await release.settled();
      }
    };
    const load = await release.load();
    secret['redis-password-other'] = 'the new one';
    await restartAll();
    Object.assign(secret, { 'redis-password': 'the new one', 'redis-password-other': PASSWORD });
    await restartAll();
    release.client.password = 'the new one';
    await load.steady();
    const report = await load.finish();
    expect(report.lost).toBe(0);
    expect(release.elections).toBe(0);
    delete secret['redis-password-other'];
    await release.restart(0);
    await release.settled();
    await expect(release.ask(0, (redis) => redis.ping(), { password: PASSWORD })).rejects.toThrow();
  });
});

test.each(enginesForTier('redis-8.2', 'valkey-9.1'))('%s: a password may end in CRLF', (engine) => {
  const secrets = { redis: { 'redis-password': `${PASSWORD}\r\n` } };
  const client = { password: `${PASSWORD}\r\n` };
  return withRelease(engine, { secrets, client }, async (release) => {
    // The proxy and the exporter send all of it, and the scripts drop only the LF.
    for (const password of [PASSWORD, `${PASSWORD}\r`, `${PASSWORD}\r\n`])
      for (const port of [6379, 26379]) {
        const host = release.network.address(0);
        expect(await release.askAt(host, port, (redis) => redis.ping(), { password })).toBe('PONG');
      }
  });
});

function createTlsSetup() {
  const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
  const certificate = (serial: number) => ({
    ...authority.sign({ name: 'redis.shop.svc', serial }),
  });
  const props = {
    redis: { tls: Tls.fromSecret('redis-tls') },
    secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': certificate(1) },
    client: { password: PASSWORD, tls: authority.client('redis.shop.svc') },
  };
  const serial = (release: LocalRelease, port: number, ordinal = 1) =>
    new Promise<string>((resolve, reject) => {
      const socket = connect(
        { host: release.network.address(ordinal), port, ...props.client.tls },
        () => {
          resolve(socket.getPeerCertificate().serialNumber);
          socket.destroy();
        },
      );
      socket.on('error', reject);
    });
  return { certificate, props, serial };
}

test('a renewed certificate reaches the one server, which keeps running', async () => {
  const { certificate, props, serial } = createTlsSetup();
  const redis = { ...props.redis, members: 1 };
  await withRelease(TLS_ENGINE, { ...props, redis }, async (release) => {
    expect(await serial(release, 6379, 0)).toBe('01');
    release.changeSecret('redis-tls', certificate(2));
    await until('the new certificate', 60, async () => (await serial(release, 6379, 0)) === '02');
    expect(release.pod(0).container('redis').restarts).toBe(0);
  });
});

test('a renewed certificate reaches Redis and Sentinel, and clients do not notice', async () => {
  const { certificate, props, serial } = createTlsSetup();
  await withRelease(TLS_ENGINE, props, async (release) => {
    const load = await release.load({ isPatient: true });
    expect(await serial(release, 6379)).toBe('01');
    release.changeSecret('redis-tls', certificate(2));
    // Redis reads it at its restart, which must not hide the renewal from Sentinel.
    release.pod(1).container('redis').signal('KILL');
    await until(
      'both servers have the new certificate',
      60,
      async () => (await serial(release, 6379)) === '02' && (await serial(release, 26379)) === '02',
    );
    await until(
      'so has a Redis that kept running',
      60,
      async () => (await serial(release, 6379, 0)) === '02',
    );
    await release.settled();
    // One that does not fit its key stops nothing.
    release.changeSecret('redis-tls', { ...certificate(3), 'tls.key': certificate(4)['tls.key'] });
    const status = async () => String((await runAgainst(release, {}, ['status'])).output);
    await until('a report', 60, async () => /redis-1 has not loaded/.test(await status()));
    expect(release.pod(1).container('redis').log).toContain(LOGGED.certificateNotLoaded);
    await sleep(5000); // tls.sh has looked too
    expect(await serial(release, 26379)).toBe('02');
    const report = await load.finish();
    expect(report.lost).toBe(0);
    expect(report.errorKinds).toEqual({});
  });
});

test('with client certificates, a renewal with the wrong key fails no probe or script', () => {
  const { certificate, props, serial } = createTlsSetup();
  const clientAuthentication = ClientAuthentication.REQUIRED;
  const redis = { tls: Tls.fromSecret('redis-tls', { clientAuthentication }) };
  return withRelease(TLS_ENGINE, { ...props, redis }, async (release) => {
    const breakKey = async () => {
      const containers = release.numbers.flatMap((number) => release.pod(number).containers);
      const lengths = containers.map(({ log }) => log.length);
      release.changeSecret('redis-tls', {
        ...certificate(8),
        'tls.key': certificate(9)['tls.key'],
      });
      await until('a report from each container', 60, () =>
        containers.every(({ log }, index) =>
          [LOGGED.certificateNotLoaded, LOGGED.certificateKept].some((line) =>
            log.includes(line, lengths[index]),
          ),
        ),
      );
      for (const container of containers) {
        expect(await container.exec(findLivenessCommand(container))).toMatchObject({ code: 0 });
        const { output } = await container.exec(['sh', '/etc/redis/cli.sh', 'PING']);
        expect(output).toContain('PONG');
      }
      for (const number of release.numbers) expect(await release.probe(number)).toBe(true);
    };
    await breakKey();
    release.changeSecret('redis-tls', certificate(2));
    for (const number of release.numbers)
      for (const port of [6379, 26379])
        await until('the renewal', 60, async () => (await serial(release, port, number)) === '02');
    await release.settled();
    await breakKey();
  });
});

/** A release whose certificate will be renewed by another CA. Its clients trust both. */
function createNewCaSetup(clientAuthentication?: ClientAuthentication) {
  const { props, serial } = createTlsSetup();
  const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')), 'new');
  const renewed = { ...authority.sign({ name: 'redis.shop.svc', serial: 2 }) };
  const { tls } = props.client;
  Object.assign(tls, { ca: `${tls.ca}${authority.certificate}` });
  props.redis.tls = Tls.fromSecret('redis-tls', { clientAuthentication });
  return { props, serial, renewed };
}

test('a certificate from a new CA reaches the members one by one, and no write is lost', async () => {
  const { props, serial, renewed } = createNewCaSetup();
  const redis = { ...props.redis, failover: { downAfter: '4s' } };
  await withRelease(TLS_ENGINE, { ...props, redis }, async (release) => {
    const master = await release.settled();
    const replicas = release.numbers.filter((number) => number !== master);
    const awaitRenewal = async (numbers: number[], port: number) => {
      for (const number of numbers)
        await until('the renewal', 60, async () => (await serial(release, port, number)) === '02');
    };
    await release.warmedUp(master);
    const { failovers } = release;
    const load = await release.load({ isPatient: true });
    const replicaPods = replicas.map((number) => release.pod(number));
    release.changeSecret('redis-tls', renewed, replicaPods);
    await awaitRenewal(replicas, 6379);
    await sleep(12_000); // restarted Sentinels would have replaced the master by now
    release.changeSecret('redis-tls', renewed);
    await awaitRenewal(release.numbers, 6379);
    await awaitRenewal(release.numbers, 26379);
    expect(await release.settled()).toBe(master);
    for (const number of release.numbers) expect(await release.probe(number)).toBe(true);
    expect(release.failovers).toBe(failovers);
    expect(await load.finish()).toMatchObject({ lost: 0, errors: 0 });
  });
});

test('a server that requires client certificates loads one from a new CA', async () => {
  const { props, renewed } = createNewCaSetup(ClientAuthentication.REQUIRED);
  const redis = { ...props.redis, members: 1 };
  await withRelease(TLS_ENGINE, { ...props, redis }, async (release) => {
    release.changeSecret('redis-tls', renewed);
    // The probe uses the new files, so it passes only once the server has them too.
    await until('a ready server', 60, () => release.probe(0));
    expect(release.pod(0).container('redis').restarts).toBe(0);
  });
});

if (HAPROXY === undefined) notRun(WITHOUT_HAPROXY);
else
  test('the proxy has itself restarted once all members have a certificate from a new CA', () => {
    const { props, renewed } = createNewCaSetup();
    const redis = { ...props.redis, proxy: {} };
    return withRelease(TLS_ENGINE, { ...props, redis, programs: HAPROXY }, async (release) => {
      const haproxy = release.runProxy().container('haproxy');
      const liveness = async () => (await fetchFromProxy(release, '/alive')).status;
      await awaitServers(release, 'master', 1);
      expect(await liveness()).toBe(200);
      release.changeSecret('redis-tls', renewed);
      await until('a failed probe', 60, async () => (await liveness()) === 503);
      haproxy.end('KILL'); // as the kubelet does
      await awaitServers(release, 'master', 1);
      expect(await liveness()).toBe(200);
    });
  });

test('a renewal during a rollout stops no second member', async () => {
  const { certificate, props, serial } = createTlsSetup();
  const redis = { ...props.redis, storage: RedisStorage.emptyDir() };
  const release = new LocalRelease({ ...props, redis, engine: requireEngine(TLS_ENGINE) });
  const controller = new Controller(release);
  await withLogs(release, async () => {
    await controller.roll();
    const load = await release.load();
    // The rollout stays at its first pod, until the two others have the new certificate.
    const first = release.pod(2).container('redis');
    first.signal('STOP');
    const rollout = controller.restartAll();
    release.changeSecret('redis-tls', certificate(2));
    const isRenewed = async (ordinal: number) => (await serial(release, 26379, ordinal)) === '02';
    try {
      for (const ordinal of [0, 1]) await until('the renewal', 40, () => isRenewed(ordinal));
      first.signal('CONT');
    } finally {
      await rollout; // or it would start pods after the test
    }
    expect(controller.mostOut).toBe(1);
    await load.steady();
    expect((await load.finish()).lost).toBe(0);
  }).finally(() => release.close());
});

test('after a renewal, Sentinel has its helpers again, and a crash ends its container', async () => {
  const { certificate, props, serial } = createTlsSetup();
  await withRelease(TLS_ENGINE, props, async (release) => {
    const sentinel = release.pod(0).container('sentinel');
    const listProcesses = async () => (await sentinel.exec(['ps', '-e', '-o', 'args='])).output;
    for (const number of [2, 3]) {
      release.changeSecret('redis-tls', certificate(number));
      await until(
        'the renewal',
        60,
        async () => Number(await serial(release, 26379, 0)) === number,
      );
    }
    await release.settled();
    await until('failover.sh waits', 60, async () => /^flock/m.test(await listProcesses()));
    expect((await listProcesses()).match(/^flock/gm)).toHaveLength(1);
    expect(String(await release.askSentinel(0, 'DEBUG'))).toContain('INFO-PERIOD,1000,');
    expect(sentinel.restarts).toBe(0);

    process.kill(Number(sentinel.serverProcessId()), 'SIGKILL');
    await until('the end of the container', 60, () => sentinel.restarts === 1);
  });
});
