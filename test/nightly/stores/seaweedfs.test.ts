// The real rclone against a real S3 server, which checks signatures and policies.

import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BackupStore, type S3Props } from '../../../lib';
import { until } from '../../support/servers/poll';
import { EARLIER_FOLDER, expectEarlierBackupsToWork } from '../../support/stores/earlier-backups';
import { expectWorkingStore, STORE_KEYS, StoreClient } from '../../support/stores/store-client';

/** The number of the server's address. */
const SERVER = 50;
const ADMIN = { accessKey: 'admin', secretKey: 'the-secret-of-the-admin' };

let client: StoreClient;
let endpoint: string;

/** Runs rclone with all rights. */
function asAdmin(...args: string[]): void {
  const env = {
    PATH: process.env.PATH,
    RCLONE_CONFIG: '/dev/null',
    RCLONE_S3_PROVIDER: 'SeaweedFS',
    RCLONE_S3_ENDPOINT: endpoint,
    RCLONE_S3_ACCESS_KEY_ID: ADMIN.accessKey,
    RCLONE_S3_SECRET_ACCESS_KEY: ADMIN.secretKey,
  };
  execFileSync('rclone', args, { env, stdio: 'pipe' });
}

/** Starts SeaweedFS, in a network namespace of its own. The Secret `store` has these rights. */
async function startServer(actions: string[]): Promise<void> {
  const { network } = client.release;
  const folder = client.newFolder();
  const credentials = {
    accessKey: STORE_KEYS['access-key-id'],
    secretKey: STORE_KEYS['secret-access-key'],
  };
  const identities = [
    { name: 'admin', credentials: [ADMIN], actions: ['Admin', 'List', 'Read', 'Write'] },
    { name: 'backup', credentials: [credentials], actions },
  ];
  writeFileSync(join(folder, 's3.json'), JSON.stringify({ identities }));
  const flags = [
    `-dir=${folder}`,
    '-ip=127.0.0.1',
    '-master.telemetry=false',
    '-master.peers=none',
    '-master.volumeSizeLimitMB=1024',
    '-volume.max=32',
    '-volume.minFreeSpace=0',
    '-s3',
    `-s3.ip.bind=${network.address(SERVER)}`,
    `-s3.config=${folder}/s3.json`,
  ];
  const server = network.join(SERVER);
  server.start(['sh', '-c', `exec "$@" > ${folder}/log 2>&1`, 'sh', 'weed', 'server', ...flags]);
  stopServer = () => server.end();
  endpoint = `http://${network.address(SERVER)}:8333`;
  await until('SeaweedFS', 120, () => fetch(endpoint));
  asAdmin('mkdir', ':s3:backups');
}

let stopServer = () => {};
beforeEach(() => {
  client = new StoreClient();
});
afterEach(() => {
  stopServer();
  return client.release.close();
});

function useBucket(props: Partial<S3Props>): void {
  client.use(BackupStore.s3({ bucket: 'backups', endpoint, secret: 'store', ...props }));
}

const rightsIn = (path: string) => ['List', 'Read', 'Write'].map((action) => `${action}:${path}`);

test.each<[string, string, Partial<S3Props>]>([
  ['a whole bucket', 'backups', {}],
  ['its own provider', 'backups', { prefix: 'redis/shop', provider: 'SeaweedFS' }],
  ['credentials that are limited to the prefix', 'backups/redis/shop/*', { prefix: 'redis/shop' }],
])('backups work with %s', async (_, path, props) => {
  await startServer(rightsIn(path));
  useBucket(props);
  await expectWorkingStore(client);
});

test('a prefix that the credentials do not allow is not an empty store', async () => {
  await startServer(rightsIn('backups/redis/shop/*'));
  useBucket({ prefix: 'redis/other' });
  expect(await client.list()).toBeUndefined();
});

test('a backup that is uploaded in parts comes back unchanged', async () => {
  await startServer(rightsIn('backups'));
  useBucket({ prefix: 'redis/shop' });
  // rclone uploads in parts from 200 MiB on.
  const content = randomBytes(201 * 1024 * 1024);
  await client.backUp(1, content);
  const hash = (bytes = Buffer.alloc(0)) => createHash('sha256').update(bytes).digest('hex');
  expect(hash((await client.download()).content)).toBe(hash(content));
});

test('the backups of an earlier version are listed, restored and rotated', async () => {
  await startServer(rightsIn('backups'));
  asAdmin('copy', EARLIER_FOLDER, ':s3:backups/redis/shop');
  useBucket({ prefix: 'redis/shop' });
  await expectEarlierBackupsToWork(client);
});
