// The proxy holds a new connection until there is a master. test/nightly/scenarios/proxy.test.ts
// has TLS, CPU limits and latency.

import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Auth } from '../../../lib';
import { notRun } from '../../support/not-run';
import { requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import {
  awaitServers,
  expectOneFailedCommand,
  fetchFromProxy,
  HAPROXY,
  WITHOUT_HAPROXY,
  whileRefusing,
} from '../../support/servers/proxy';
import { LocalRelease, PROXY } from '../../support/servers/release';
import { replicasOf } from '../../support/servers/shortcut';

let release: LocalRelease;
let master: number;

const encode = (...words: string[]) =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

/** Sends bytes without waiting for a handshake. `replies` resolves when the connection ends. */
async function send(bytes: string, { port = 6379, idleMilliseconds = 0 } = {}) {
  const socket = connect(port, release.proxyAddress);
  let received = '';
  socket.on('error', () => undefined).on('data', (data) => (received += data));
  const replies = new Promise<string>((resolve) => socket.on('close', () => resolve(received)));
  await once(socket, 'connect');
  if (idleMilliseconds > 0) await sleep(idleMilliseconds);
  socket.write(bytes);
  return { socket, replies };
}

const read = (key: string) => release.ask(master, (redis) => redis.get(key));

/** How often a connection has waited 50 ms. A busy machine can only lower this. */
async function countPauses(): Promise<number> {
  const { body } = await fetchFromProxy(release, '/metrics');
  return Number(/^haproxy_frontend_connections_total\{proxy="pause"\} (\d+)/m.exec(body)?.[1]);
}

if (HAPROXY === undefined) notRun(WITHOUT_HAPROXY);
else {
  beforeAll(() => {
    const redis = { proxy: {}, auth: Auth.none() };
    release = new LocalRelease({ engine: requireEngine('redis-8.2'), programs: HAPROXY, redis });
    release.start();
    release.runProxy();
  });
  afterAll(() => release.close());
  afterEach(() => release.network.heal());
  beforeEach(async () => {
    master = await release.settled();
    await awaitServers(release, 'master', 1);
    await awaitServers(release, 'replicas', 2);
  });

  test('while the proxy still offers the old master, a command waits', async () => {
    const patient = await whileRefusing(release, master, async () => {
      const waiting = await send(encode('INCR', 'on its way') + encode('QUIT'));
      await sleep(100);
      return waiting;
    });
    expect(await patient.replies).toBe(':1\r\n+OK\r\n');
    expect(await read('on its way')).toBe('1');
  });

  test('a command whose client closed on its way does not outlast the wait', async () => {
    await whileRefusing(release, master, async () => {
      const { socket, replies } = await send(encode('INCR', 'too late'));
      socket.end();
      expect(await replies).toBe('');
    });
    await awaitServers(release, 'master', 1);
    expect(await read('too late')).toBeNull();
  });

  test('while the proxy has no master, a command waits, unless its client closes', async () => {
    const key = 'held';
    const patient = await whileRefusing(release, master, async () => {
      await awaitServers(release, 'master', 0);
      const abandoned = encode('INCR', 'abandoned');
      const closed = [
        await send(abandoned),
        await send(abandoned + encode('SET', 'large', 'x'.repeat(40_000))),
        await send(abandoned, { idleMilliseconds: 70 }),
      ];
      const reset = await send(abandoned);
      const waiting = await send(encode('INCR', key) + encode('QUIT'));
      await sleep(100);
      for (const { socket } of closed) socket.destroy();
      reset.socket.resetAndDestroy();
      return waiting;
    });
    expect(await patient.replies).toBe(':1\r\n+OK\r\n');
    await sleep(500);
    expect([await read(key), await read('abandoned')]).toEqual(['1', null]);
  });

  test('a command that ran, but got no reply, is not sent again', async () => {
    const { replies } = await send(encode('CLIENT', 'REPLY', 'OFF') + encode('INCR', 'once'));
    await until('the command', 60, () => read('once'));
    await release.ask(master, async (redis) => {
      const [, id] = /^id=(\d+) .* cmd=incr /m.exec(String(await redis.client('LIST'))) ?? [];
      await redis.client('KILL', 'ID', id);
    });
    expect(await replies).toBe('');
    expect(await read('once')).toBe('1');
  });

  test('with a master, the commands of a client that closes at once are run', async () => {
    // Without latency, the proxy would be connected before it sees the close.
    release.network.delay([PROXY], release.numbers, 10);
    const increment = encode('INCR', 'early');
    const requests = [increment, 'INCR early\n', encode('SET', 'large', 'x'.repeat(40_000))];
    for (let count = 0; count < 10; count++) {
      for (const request of requests) {
        // As `nc` does: it closes its side, and still reads.
        const socket = connect(6379, release.proxyAddress).end(request);
        expect(String(await socket.toArray())).toMatch(/^(:\d+|\+OK)\r\n$/);
      }
      (await send(increment)).socket.destroySoon();
      await until('the command', 30, async () => Number(await read('early')) === 3 * (count + 1));
    }
  });

  test('the end of the wait does not apply to an idle or a blocked client', async () => {
    const blocked = await send(encode('BLPOP', 'empty', '3') + encode('QUIT'));
    const inline = await send('BLPOP empty 3\nQUIT\n');
    const idle = await send(encode('QUIT'), { idleMilliseconds: 3000 });
    for (const { replies } of [blocked, inline, idle]) expect(await replies).toContain('+OK');
  });

  test("the replicas' port tries another replica", () =>
    whileRefusing(release, replicasOf(release, master)[0], async () => {
      const clients = await Promise.all(
        [1, 2, 3, 4].map(() => send(encode('QUIT'), { port: 6380 })),
      );
      for (const { replies } of clients) expect(await replies).toBe('+OK\r\n');
    }));

  test('without any member, the wait ends, and the probe and the metrics say so', async () => {
    release.network.cut(PROXY, release.numbers);
    await awaitServers(release, 'master', 0);
    await awaitServers(release, 'replicas', 0);
    expect((await fetchFromProxy(release, '/ready')).status).toBe(503);
    const pauses = await countPauses();
    const { replies } = await send(encode('PING'));
    expect(await replies).toBe('');
    expect((await countPauses()) - pauses).toBeLessThan(45);
  });

  test('a planned stop costs a client at most one command', () =>
    expectOneFailedCommand(release, (ordinal) => release.restart(ordinal)));

  test('a crash costs a client at most one command', () =>
    expectOneFailedCommand(release, (ordinal) => release.killRedis(ordinal)));
}
