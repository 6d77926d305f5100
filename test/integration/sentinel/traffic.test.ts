// test/nightly/clients/traffic.test.ts has more of these.

import { ENGINES, installRedisPy, withApplication } from '../../support/traffic';

beforeAll(installRedisPy);

describe.each(ENGINES)('%s', (engine) => {
  test.each([
    { requests: 120, pageBytes: 250_000, memoryLimit: '256Mi' },
    { requests: 100, pageBytes: 580_000, memoryLimit: '1Gi' },
  ])('ioredis neither hangs nor counts twice: %j', ({ requests, pageBytes, memoryLimit }) =>
    withApplication(engine, { memoryLimit }, async (application) => {
      expect(await application.countVisits(requests, pageBytes)).toBe(requests);
    }),
  );

  test('redis-py gets a list of 15 MB from LRANGE and DEL in a transaction, and not []', () =>
    withApplication(engine, { memoryLimit: '256Mi' }, async (application) => {
      expect(await application.runRedisPy('drain', 15_000)).toBe(15_000);
    }));
});
