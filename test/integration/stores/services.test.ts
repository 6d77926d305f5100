// The real rclone against a double of S3 services that differ from the plainest one.

import { randomBytes } from 'node:crypto';
import { notRun } from '../../support/not-run';
import { programFolder } from '../../support/servers/engines';
import type { Habits } from '../../support/stores/s3-double';
import { expectWorkingStore } from '../../support/stores/store-client';
import { PREFIX, withDouble } from '../../support/stores/with-double';

/** Makes rclone upload in parts, as it does from 200 MiB on. */
const IN_PARTS = { addedEnv: { RCLONE_CONFIG_STORE_UPLOAD_CUTOFF: '1Ki' } };

function services(): void {
  test('credentials that are limited to the prefix are enough', () =>
    withDouble({ habits: { allowedPrefix: `${PREFIX}/` } }, expectWorkingStore));

  test('Google Cloud Storage accepts the signature', () => {
    const store = { endpoint: 'https://storage.googleapis.com' };
    return withDouble({ habits: { isGoogle: true }, store }, expectWorkingStore);
  });

  test('a provider selects its workarounds for any endpoint', () =>
    withDouble({ habits: { isGoogle: true }, store: { provider: 'GCS' } }, async (client) => {
      expect(await client.upload(1, 'data')).toMatchObject({ code: 0 });
    }));

  test('a store can have virtual-hosted addresses', () => {
    const store = { endpoint: 'http://store.test', forceVirtualHostedStyle: true };
    return withDouble({ habits: { virtualHost: 'backups.store.test' }, store }, async (client) => {
      await client.backUp(1, 'data');
      expect(await client.fetch()).toBe('data');
    });
  });

  describe.each([
    ['one request', {}],
    ['parts', IN_PARTS],
  ])('an upload in %s to a bucket with KMS', (_, job) => {
    const store = { provider: 'AWS' };
    const content = randomBytes(2000).toString('hex');

    test('can be restored', () =>
      withDouble({ habits: { hasKms: true }, store, job }, async (client) => {
        await client.backUp(1, content);
        expect(await client.fetch()).toBe(content);
      }));

    test('fails if it is damaged on its way', () => {
      let damaged = 0;
      const intercept: Habits['intercept'] = ({ method, body }) => {
        if (method !== 'PUT') return undefined;
        body[0] ^= 1;
        damaged += 1;
        return undefined;
      };
      return withDouble({ habits: { hasKms: true, intercept }, job }, async (client, double) => {
        expect(await client.upload(1, content)).toMatchObject({ code: 1 });
        expect(damaged).toBeGreaterThan(0);
        expect(double.objects.size).toBe(0);
      });
    });
  });

  test('a restore fails if its backup is deleted after the listing', () =>
    withDouble({}, async (client, double) => {
      await client.backUp(1, 'data');
      double.habits = { intercept: ({ key }) => void (key && double.objects.clear()) };
      expect(await client.download()).toMatchObject({ code: 1, content: undefined });
    }));
}

if (programFolder('rclone') === undefined) notRun('S3 services: install rclone 1.65 or newer');
else describe('S3 services', services);
