import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Auth } from '../../../lib';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

const ONE = { members: 1 };

// Secrets, ACL patterns and clients that try to open or kill a server.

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

/**
 * Each of these asks for at least twice the free memory of the container. No client reads replies.
 */
const attacks = (mebibytes: number): Record<string, Attack> => ({
  'one huge argument': {
    connections: 2,
    first: `${LOGIN}*2\r\n$4\r\nPING\r\n$${500 * MEBIBYTE}\r\n`,
    rest: ['x'.repeat(MEBIBYTE), 499],
  },
  'unfinished commands': {
    connections: mebibytes,
    first: `${LOGIN}*10\r\n${bulk('x'.repeat(900_000))}`,
  },
  'endless tiny arguments': {
    connections: 1,
    first: `${LOGIN}*2000000000\r\n`,
    rest: [bulk('x').repeat(150_000), mebibytes / 4],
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

function peakMebibytes(release: LocalRelease, container: string): number {
  const status = readFileSync(
    `/proc/${release.pod(0).container(container).serverProcessId()}/status`,
  );
  return Math.round(Number(/VmHWM:\s*(\d+)/.exec(String(status))?.[1]) / 1024);
}

const WITHOUT_LOGIN: Attack = {
  connections: 1500,
  first: `*10\r\n${bulk('x'.repeat(16_000)).repeat(9)}`,
};

const SERVERS: [string, Auth][] = [
  ['redis-8.2', Auth.fromSecret()],
  ['redis-7.0', Auth.none()],
  ['valkey-9.1', Auth.fromSecret()],
];

/** The reserve is for the scripts, and for the kernel's socket buffers. */
const SENTINEL = { container: 'sentinel', port: 26379, limit: 128, reserve: 20 };
const REDIS = { container: 'redis', port: 6379, limit: 1024, reserve: 100 };
type Victim = typeof REDIS;

function expectWithinLimit(release: LocalRelease, victim: Victim, event: string): void {
  const peak = peakMebibytes(release, victim.container);
  if (peak > victim.limit - victim.reserve) throw new Error(`${event}: a peak of ${peak} MiB`);
  expect(release.pod(0).container(victim.container).restarts).toBe(0);
}

async function runAttacks(release: LocalRelease, victim: Victim): Promise<void> {
  const all = { 'no login': WITHOUT_LOGIN, ...attacks(victim.limit) };
  for (const [name, each] of Object.entries(all)) {
    (await attack(release.network.address(0), victim.port, each))();
    expectWithinLimit(release, victim, name);
  }
}

test.each(SERVERS)('%s: client buffers do not take Sentinel to its memory limit', (engine, auth) =>
  withRelease(engine, { redis: { auth } }, async (release) => {
    await runAttacks(release, SENTINEL);
    await release.settled();
  }),
);

test.each(SERVERS)('%s: nor do they take a full Redis to its limit', async (engine, auth) => {
  const redis = { ...ONE, auth, redisConfig: { appendonly: false } };
  await withRelease(engine, { redis }, async (release) => {
    const ask = (...words: [string, ...(string | number)[]]) =>
      release.ask(0, (client) => client.call(...words), { commandTimeout: 20_000 });
    await expect(ask('SETRANGE', 'huge', 500 * MEBIBYTE, 'x')).rejects.toThrow();
    await ask('SADD', 'set', 'x'.repeat(1000));
    const fill = async () => {
      for (let key = 0; key < 100; key++) await ask('SETRANGE', `key:${key}`, 8_000_000, 'x');
    };
    await expect(fill()).rejects.toThrow('OOM');

    await runAttacks(release, REDIS);
    await expect(ask('SRANDMEMBER', 'set', -1_000_000)).rejects.toThrow();
    expectWithinLimit(release, REDIS, 'one huge reply');
    const subscribe = { connections: 100, first: LOGIN + command('SUBSCRIBE', 'news') };
    const close = await attack(release.network.address(0), REDIS.port, subscribe);
    for (let sent = 0; sent < 30; sent++) await ask('PUBLISH', 'news', 'x'.repeat(MEBIBYTE));
    close();
    expectWithinLimit(release, REDIS, 'slow subscribers');
    await release.settled();
  });
});
