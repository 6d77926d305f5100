// Each of these worked on a stock server, and once failed here, at a limit for client buffers.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { MEBIBYTE } from '../../../lib/core';
import { ENGINES, installBullMq, installRedisPy, withApplication } from '../../support/traffic';

const PAGE = randomBytes(580_000);
const SMALL = { memoryLimit: '128Mi' };

beforeAll(installRedisPy);
beforeAll(installBullMq);

async function expectValue(client: Redis, value: Buffer): Promise<void> {
  expect((await client.getBuffer('key'))?.equals(value)).toBe(true);
}

/** Each client sends one request after the other. */
async function repeat(clients: Redis[], times: number, send: (client: Redis) => Promise<unknown>) {
  await Promise.all(
    clients.map(async (client) => {
      for (let time = 0; time < times; time++) await send(client);
    }),
  );
}

describe.each(ENGINES)('%s', (engine) => {
  test.each([
    { requests: 20, ...SMALL },
    { requests: 100, memoryLimit: '1Gi', members: 3 },
  ])('ioredis neither hangs nor counts twice: %j', ({ requests, ...props }) =>
    withApplication(engine, props, async (application) => {
      expect(await application.countVisits(requests, PAGE.length)).toBe(requests);
    }),
  );

  test("BullMQ's getJobs() returns 100 jobs of 100 kB", () =>
    withApplication(engine, SMALL, async (application) => {
      expect(await application.runBullMq(100)).toBe(100);
    }));

  test.each([
    ['drain', 10_000, '64Mi'],
    ['multi_and_mget', 15_000, '128Mi'],
    ['late_subscriber', 400, '128Mi'],
    ['keys', 150_000, '128Mi'],
    ['enqueue_many', 10_000, '128Mi'],
  ])('redis-py and RQ: %s of %d at %s', (name, count, memoryLimit) =>
    withApplication(engine, { memoryLimit }, async (application) => {
      expect(await application.runRedisPy(name, count)).toBe(count);
    }),
  );

  test.each(['64Mi', '128Mi'])('100 subscribers get a message of 100 kB at %s', (memoryLimit) =>
    withApplication(engine, { memoryLimit }, async (application) => {
      const [publisher, ...subscribers] = await application.connect(101);
      await Promise.all(subscribers.map((client) => client.subscribe('news')));
      const received = Promise.all(subscribers.map((client) => once(client, 'message')));
      const message = 'x'.repeat(100_000);
      await publisher.publish('news', message);
      expect((await received).filter(([, text]) => text === message).length).toBe(100);
    }),
  );

  test.each([
    [20, '64Mi'],
    [20, '128Mi'],
    [50, '256Mi'],
    [100, '1Gi'],
  ])('%d connections read 580 kB at %s', (count, memoryLimit) =>
    withApplication(engine, { memoryLimit }, async (application) => {
      const clients = await application.connect(count);
      await clients[0].set('key', PAGE);
      await repeat(clients, 10, (client) => expectValue(client, PAGE));
    }),
  );

  test.each(['128Mi', '256Mi'])('30 connections write 580 kB at %s', (memoryLimit) =>
    withApplication(engine, { memoryLimit }, async (application) => {
      const clients = await application.connect(30);
      await repeat(clients, 3, (client) => client.set('key', PAGE));
      await expectValue(clients[0], PAGE);
    }),
  );

  // At 342Mi, the allocator rounds the value up the most: from 32 to 40 MiB.
  test.each([
    [6, '64Mi'],
    [12, '128Mi'],
    [32, '342Mi'],
    [96, '1Gi'],
  ])('the largest value, %d MiB at %s, is written, read and replicated', (size, memoryLimit) =>
    withApplication(engine, { memoryLimit, members: 3 }, async (application) => {
      const [client] = await application.connect(1);
      const value = randomBytes(size * MEBIBYTE);
      for (let time = 0; time < 2; time++) {
        await client.set('key', value);
        await expectValue(client, value);
        expect(await client.call('WAITAOF', 1, 2, 0)).toEqual([1, 2]);
      }
      await expect(client.append('key', 'x')).rejects.toThrow('proto-max-bulk-len');
    }),
  );

  // Valkey keeps 37 kB for a busy connection of ioredis, so only about 870 fit. The others reconnect.
  test.each([
    { count: 800, mayEvict: false },
    { count: 1000, mayEvict: engine.startsWith('valkey') },
  ])(
    '$count busy connections do not make Sentinel replace a healthy master',
    ({ count, mayEvict }) =>
      withApplication(engine, { ...SMALL, members: 3, mayEvict }, async (application, release) => {
        const clients = await application.connect(count);
        const value = randomBytes(10_000);
        await clients[0].set('key', value);
        await repeat(clients, 50, (client) =>
          Promise.all([expectValue(client, value), sleep(200)]),
        );
        const { log } = release.pod(await release.settled()).container('redis');
        for (const member of release.numbers)
          expect(log).not.toMatch(
            new RegExp(`Evicting.* addr=${release.network.address(member)}:`),
          );
      }),
  );

  test('3,000 applications subscribe to one Sentinel within seconds', () =>
    withApplication(engine, { memoryLimit: '1Gi', members: 3 }, async (application, release) => {
      const subscribers: Redis[] = [];
      // 500 a second. Sentinel shrinks the buffers of a new connection only after a few seconds.
      while (subscribers.length < 3000) {
        const [clients] = await Promise.all([application.connect(50, 26379), sleep(100)]);
        await Promise.all(clients.map((client) => client.subscribe('+set')));
        subscribers.push(...clients);
      }
      const received = Promise.all(subscribers.map((client) => once(client, 'message')));
      await release.askSentinel(await release.settled(), 'SET', 'redis', 'quorum', '2');
      expect((await received).length).toBe(3000);
    }));
});
