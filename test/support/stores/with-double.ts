import { BackupStore, type S3Props } from '../../../lib';
import { Authority } from '../servers/certificates';
import type { JobOptions } from '../servers/job';
import { TEST_HOST } from '../servers/network';
import { BUCKET, type Habits, S3Double } from './s3-double';
import { StoreClient } from './store-client';

export const PREFIX = 'redis/shop';

interface Setup {
  readonly habits?: Habits;
  readonly store?: Partial<S3Props>;
  readonly job?: JobOptions;
}

/** Runs a test with a release whose store is an empty `S3Double`. */
export async function withDouble(
  { habits = {}, store, job }: Setup,
  body: (client: StoreClient, double: S3Double) => Promise<void>,
): Promise<void> {
  const client = new StoreClient();
  const address = client.release.network.address(TEST_HOST);
  const authority = new Authority(client.newFolder());
  client.release.secrets.authority = { 'ca.crt': authority.certificate };
  // For a virtual host, the double acts as an HTTP proxy, so that rclone looks up no name.
  const isProxy = habits.virtualHost !== undefined;
  const double = new S3Double(isProxy ? undefined : authority.sign({ name: address, serial: 1 }));
  double.habits = habits;
  try {
    const url = await double.listen(address);
    const caSecret = isProxy ? undefined : { secret: 'authority', key: 'ca.crt' };
    const props = { bucket: BUCKET, prefix: PREFIX, endpoint: url, secret: 'store', caSecret };
    // Whatever endpoint the store names, every request goes to the double.
    const options: JobOptions = isProxy
      ? { ...job, addedEnv: { ...job?.addedEnv, HTTP_PROXY: url } }
      : { ...job, env: { ...job?.env, RCLONE_CONFIG_STORE_ENDPOINT: url } };
    client.use(BackupStore.s3({ ...props, ...store }), options);
    await body(client, double);
  } finally {
    double.close();
    await client.release.close();
  }
}
