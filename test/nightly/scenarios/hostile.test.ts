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

test.each([
  ['redis-8.2', Auth.fromSecret()],
  ['redis-7.0', Auth.none()],
  ['valkey-9.1', Auth.fromSecret()],
])(
  '%s: client buffers take neither Sentinel nor a full Redis to its default memory limit',
  async (engine, auth) => {
    const redis = { ...ONE, auth, redisConfig: { appendonly: false } };
    await withRelease(engine, { redis }, async (release) => {
      const host = release.network.address(0);
      const ask = (...words: [string, ...(string | number)[]]) =>
        release.ask(0, (client) => client.call(...words), { commandTimeout: 20_000 });
      await expect(ask('SETRANGE', 'huge', 500 * MEBIBYTE, 'x')).rejects.toThrow();
      await ask('SADD', 'set', 'x'.repeat(1000));
      const fill = async () => {
        for (let key = 0; key < 100; key++) await ask('SETRANGE', `key:${key}`, 8_000_000, 'x');
      };
      await expect(fill()).rejects.toThrow('OOM');

      const peaks: string[] = [];
      for (const [container, port, limit, reserve] of [
        ['sentinel', 26379, 128, 20],
        ['redis', 6379, 1024, 100],
      ] as const) {
        const check = (name: string) => {
          peaks.push(`${container}, ${name}: ${peakMebibytes(release, container)}`);
          // The reserve is for the scripts, and for the kernel's socket buffers.
          if (peakMebibytes(release, container) > limit - reserve)
            throw new Error(peaks.join('; '));
        };
        for (const [name, each] of Object.entries({
          'no login': WITHOUT_LOGIN,
          ...attacks(limit),
        })) {
          (await attack(host, port, each))();
          check(name);
        }
        if (container === 'sentinel') continue;
        await expect(ask('SRANDMEMBER', 'set', -1_000_000)).rejects.toThrow();
        check('one huge reply');
        const subscribe = { connections: 100, first: LOGIN + command('SUBSCRIBE', 'news') };
        const close = await attack(host, port, subscribe);
        for (let sent = 0; sent < 30; sent++) await ask('PUBLISH', 'news', 'x'.repeat(MEBIBYTE));
        close();
        check('slow subscribers');
      }
      process.stderr.write(`figure: ${engine}: peak RSS in MiB: ${peaks.join('; ')}\n`);
      expect(await release.settled()).toBe(0);
      for (const name of ['redis', 'sentinel'])
        expect(release.pod(0).container(name).restarts).toBe(0);
    });
  },
);
