// A store that fails for a while, or for good, never counts as empty.

import type { Habits, S3Double } from '../../support/stores/s3-double';
import type { StoreClient } from '../../support/stores/store-client';
import { withDouble } from '../../support/stores/with-double';

/** With fewer retries, an outage of a few requests reaches each of rclone's fallbacks. */
const job = { env: { RCLONE_LOW_LEVEL_RETRIES: '1' } };

/** Runs a test with two good backups in the store. It gets their names. */
const withBackups = (body: (client: StoreClient, s3: S3Double, good: string[]) => Promise<void>) =>
  withDouble({ job }, async (client, double) => {
    const first = await client.backUp(1000, 'good 1');
    const second = await client.backUp(1000, 'good 2');
    await body(client, double, [first.file, second.file]);
  });

test.each([1, 2, 3, 4, 5, 6])('an outage of %d requests hides no backup', (requests) =>
  withBackups(async (client, double, good) => {
    async function afterOutage<T>(action: () => Promise<T>): Promise<T> {
      let left = requests;
      double.habits = { intercept: () => (left-- > 0 ? 503 : undefined) };
      const result = await action();
      expect(left).toBeLessThan(0);
      return result;
    }
    expect(await afterOutage(() => client.list())).toEqual(good);
    expect(await afterOutage(() => client.fetch())).toBe('good 2');
    await afterOutage(() => client.backUp(1, 'flushed 1'));
    await client.backUp(1, 'flushed 2');
    expect(await client.list()).toEqual(expect.arrayContaining(good));
  }),
);

test.each<[string, Habits]>([
  ['every listing fails', { intercept: ({ key }) => (key === '' ? 503 : undefined) }],
  ['the bucket is not found', { intercept: ({ key }) => (key === '' ? 404 : undefined) }],
  [
    'the second page of a listing fails',
    { pageSize: 1, intercept: ({ query }) => (query.has('marker') ? 503 : undefined) },
  ],
])('nothing is stored, deleted or restored if %s', (_, habits) =>
  withBackups(async (client, double) => {
    const before = new Map(double.objects);
    double.habits = habits;
    expect(await client.upload(1000, 'new')).toMatchObject({ code: 1 });
    expect(double.objects).toEqual(before);
    // Kubernetes retries after exit code 1.
    expect(await client.download()).toMatchObject({ code: 1, files: [] });
    expect(await client.list()).toBeUndefined();
  }),
);

test('a maintenance page in place of a listing lets no small backup replace the good ones', () =>
  withBackups(async (client, double, good) => {
    let pages = 1;
    double.habits = { intercept: ({ key }) => (key === '' && pages-- > 0 ? 200 : undefined) };
    await client.upload(1, 'flushed 1');
    expect(pages).toBeLessThan(1);
    await client.backUp(1, 'flushed 2');
    expect(await client.list()).toEqual(expect.arrayContaining(good));
  }));

test('a listing of several pages is complete', () =>
  withBackups(async (client, double, good) => {
    double.habits = { pageSize: 1 };
    expect(await client.backUp(1, 'flushed')).toMatchObject({ lastGood: good[1] });
  }));
