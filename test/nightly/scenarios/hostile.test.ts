// Clients that misbehave must not get a container OOM-killed. One that has logged in can always do
// that on purpose, as the threat model says.

import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { withMemoryLimits } from '../../support/servers/with-release';

const MEBIBYTE = 1024 * 1024;

const bulk = (text: string) => `$${Buffer.byteLength(text)}\r\n${text}\r\n`;
const command = (...words: string[]) => `*${words.length}\r\n${words.map(bulk).join('')}`;
const LOGIN = command('AUTH', PASSWORD);

interface Attack {
  readonly connections: number;
  readonly first: string;
  /** Sent after `first`, until the connection has sent that many MiB or is closed. */
  readonly rest?: [chunk: string, mebibytes: number];
}

/** Before the login, a command may have ten arguments of 16 kB, or one line of 64 kB. */
const FLOODS: Record<string, Attack> = {
  'unfinished commands': {
    connections: 9000,
    first: `*10\r\n${bulk('x'.repeat(16_000)).repeat(9)}`,
  },
  'unfinished lines': { connections: 9000, first: 'x'.repeat(60_000) },
  'idle connections': { connections: 11_000, first: '' },
};

/** The limits in MiB for which docs/explanation/security.md promises that a flood does no harm. */
const SURVIVES_FLOODS = { redis: 1024, sentinel: 256 };

const WITHOUT_LOGIN: Record<string, Attack> = {
  'unread errors': { connections: 20, first: '', rest: ['PING\r\n'.repeat(10_000), 2] },
};

/** For a container with this limit. No client reads replies. */
const withLogin = (mebibytes: number): Record<string, Attack> => ({
  'one huge argument': {
    connections: 2,
    first: `${LOGIN}*2\r\n$4\r\nPING\r\n$${500 * MEBIBYTE}\r\n`,
    rest: ['x'.repeat(MEBIBYTE), 499],
  },
  'unfinished large commands': {
    connections: mebibytes,
    first: `${LOGIN}*10\r\n${bulk('x'.repeat(900_000))}`,
  },
  'unread replies': { connections: 4, first: LOGIN, rest: [command('COMMAND').repeat(500), 1] },
});

/** Sends the attack, and returns when the server has taken it all or closed the connections. */
async function attack(host: string, port: number, { connections, first, rest }: Attack) {
  const sockets: Socket[] = [];
  const send = (socket: Socket, data: Buffer) =>
    new Promise<boolean>((resolve) => socket.write(data, (error) => resolve(!error)));
  const [opening, chunk] = [Buffer.from(first), Buffer.from(rest?.[0] ?? '')];
  const one = async () => {
    const socket = connect(port, host).on('error', () => undefined);
    sockets.push(socket);
    let open = await send(socket, opening);
    for (let sent = 0; open && sent < (rest?.[1] ?? 0) * MEBIBYTE; sent += chunk.length)
      open = await send(socket, chunk);
  };
  for (let made = 0; made < connections; made += 100)
    await Promise.all(Array.from({ length: Math.min(100, connections - made) }, one));
  await sleep(300);
  return () => {
    for (const socket of sockets) socket.destroy();
  };
}

const ENGINES = ['redis-8.2', 'redis-7.0', 'valkey-9.1'];
const PORTS = { redis: 6379, sentinel: 26379 };
const PATIENT = { connectTimeout: 60_000, commandTimeout: 60_000 };

async function runAttacks(release: LocalRelease, victim: keyof typeof PORTS, mebibytes: number) {
  const container = release.pod(0).container(victim);
  const floods = mebibytes >= SURVIVES_FLOODS[victim] ? FLOODS : {};
  const attacks = { ...floods, ...WITHOUT_LOGIN, ...withLogin(mebibytes) };
  for (const [name, each] of Object.entries(attacks)) {
    const close = await attack(release.network.address(0), PORTS[victim], each);
    close();
    expect({ name, restarts: container.restarts }).toEqual({ name, restarts: 0 });
  }
  expect(container.log.includes('Evicting client')).toBe(true);
}

type Send = (command: string, ...args: (string | number)[]) => Promise<unknown>;

/** The server is full, and has the set `set` with one member of 1 kB, and `hash` with 2.5 MB. */
function withFullServer(
  engine: string,
  mebibytes: number,
  body: (release: LocalRelease, send: Send) => Promise<void>,
) {
  const resources = { redis: { memoryLimit: `${mebibytes}Mi` } };
  const redis = { members: 1, resources, redisConfig: { appendonly: false } };
  return withMemoryLimits(engine, { redis }, async (release) => {
    const send: Send = (...words) => release.ask(0, (client) => client.call(...words), PATIENT);
    const kilobyte = 'x'.repeat(1000);
    await send('SADD', 'set', kilobyte);
    await send('HSET', 'hash', ...[...Array(2500).keys()].flatMap((field) => [field, kilobyte]));
    const fill = async () => {
      const value = 'x'.repeat(mebibytes * 4000);
      for (let key = 0; key < 200; key++) await send('SET', key, value);
    };
    await expect(fill()).rejects.toThrow('OOM');
    await body(release, send);
    await release.settled();
  });
}

describe.each(ENGINES)('%s', (engine) => {
  test.each([64, 256, 1024])('clients do not kill a Sentinel at %dMi', (mebibytes) => {
    const resources = { sentinel: { memoryLimit: `${mebibytes}Mi` } };
    return withMemoryLimits(engine, { redis: { resources } }, async (release) => {
      await runAttacks(release, 'sentinel', mebibytes);
      await release.settled();
    });
  });

  test.each([engine === 'redis-7.0' ? 128 : 64, 1024])('nor a full server at %dMi', (mebibytes) =>
    withFullServer(engine, mebibytes, async (release, send) => {
      await runAttacks(release, 'redis', mebibytes);
      await expect(send('SRANDMEMBER', 'set', -1_000_000)).rejects.toThrow();
      const subscribe = { connections: 100, first: LOGIN + command('SUBSCRIBE', 'news') };
      const close = await attack(release.network.address(0), PORTS.redis, subscribe);
      for (let sent = 0; sent < 30; sent++)
        await send('PUBLISH', 'news', 'x'.repeat(mebibytes * 1024));
      close();
    }),
  );

  // 150 readers would not reach the limit of 1Gi.
  test.each([
    [150, 64],
    [150, 256],
    [450, 1024],
  ])('nor do %d readers of one hash of 2.5 MB at %dMi', (connections, mebibytes) =>
    withFullServer(engine, mebibytes, async (release) => {
      const readers = { connections, first: LOGIN + command('HGETALL', 'hash') };
      const container = release.pod(0).container('redis');
      for (let round = 0; round < 2; round++) {
        // So that the server finds all requests at once.
        container.signal('STOP');
        const close = await attack(release.network.address(0), PORTS.redis, readers);
        container.signal('CONT');
        await release.settled();
        close();
      }
      expect(container.log.includes('Evicting client')).toBe(true);
    }),
  );
});
