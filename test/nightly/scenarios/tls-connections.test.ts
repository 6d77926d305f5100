// With TLS, ordinary clients got all Sentinels OOMKilled: each connection takes memory in OpenSSL,
// which `maxmemory-clients` does not count.

import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { connect as connectTls, createSecureContext } from 'node:tls';
import type { Redis as Client } from 'ioredis';
import { Tls } from '../../../lib';
import { field } from '../../support/load';
import { Authority } from '../../support/servers/certificates';
import { PASSWORD } from '../../support/servers/release';
import { withMemoryLimits } from '../../support/servers/with-release';

const SERVER_NAME = 'redis.shop.svc';
const SENTINEL_PORT = 26379;
const BATCH = 100;

const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
const certificate = authority.sign({ name: SERVER_NAME, serial: 1 });
const props = {
  redis: { tls: Tls.fromSecret('redis-tls', { acceptRemoteCodeExecution: true }) },
  secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': { ...certificate } },
  client: { password: PASSWORD, tls: authority.client(SERVER_NAME) },
};
const tls = {
  servername: SERVER_NAME,
  secureContext: createSecureContext({ ca: authority.certificate, ecdhCurve: 'X25519' }),
};

/** The first message of a handshake. */
const clientHello = new Promise<Buffer>((resolve) => {
  connectTls({ ...tls, socket: new Duplex({ read: () => undefined, write: resolve }) });
});

/** Each opens a connection, and sends something that Sentinel answers. */
const CLIENTS: Record<string, (host: string) => Promise<Socket>> = {
  finished: async (host) => {
    const socket = connectTls({ ...tls, host, port: SENTINEL_PORT });
    socket.write(`AUTH ${JSON.stringify(PASSWORD)}\r\nSUBSCRIBE +switch-master\r\n`);
    return socket;
  },
  unfinished: async (host) => {
    const hello = await clientHello;
    const socket = connect(SENTINEL_PORT, host);
    socket.write(hello);
    return socket;
  },
};

describe.each(['redis-8.0', 'valkey-9.1'])('%s', (engine) => {
  test.each(Object.entries(CLIENTS))(
    'a Sentinel survives maxclients connections with %s handshakes',
    (_, open) =>
      withMemoryLimits(engine, props, async (release) => {
        const host = release.network.address(0);
        const sockets: Socket[] = [];

        async function addClient(): Promise<void> {
          const socket = (await open(host)).on('error', () => undefined);
          sockets.push(socket);
          const rejected = new Promise((resolve) => socket.once('close', resolve));
          await Promise.race([once(socket, 'data'), rejected]).catch(() => undefined);
        }

        // The observer connects first, because a full Sentinel would reject it.
        async function fill(observer: Client): Promise<void> {
          const read = async (name: string) => Number(field(await observer.info(), name));
          const maxclients = await read('maxclients');
          while (sockets.length < maxclients)
            await Promise.all(Array.from({ length: BATCH }, addClient));
          expect(maxclients).toBe(10_000);
          expect(await read('rejected_connections')).toBeGreaterThan(0);
          expect(await read('evicted_clients')).toBe(0);
        }

        try {
          await release.askAt(host, SENTINEL_PORT, fill, { commandTimeout: 60_000 });
        } finally {
          for (const socket of sockets) socket.destroy();
        }
        await release.settled();
      }),
  );
});
