import { Redis, type RedisProps } from '../../../lib';
import { createChart } from '..';
import type { ConnectionOptions } from '../load';
import { PASSWORD, TestRelease } from './test-release';

/** A release with one member on the cluster that TEST_KUBECONFIG names. */
export class SingleServerRelease extends TestRelease<RedisProps> {
  readonly members = ['redis-0'];
  connection: ConnectionOptions = { sentinels: [], masterName: 'redis', password: PASSWORD };

  async apply(props: RedisProps): Promise<void> {
    const chart = createChart();
    new Redis(chart, 'redis', { engine: this.engine, members: 1, ...props });
    await this.applyObjects(chart.toJson());
    await this.locate();
  }

  /** Reads the address and the password, whatever has installed the release. */
  async locate(): Promise<void> {
    const password = atob(await this.field('secret/redis', '.data.redis-password')).trimEnd();
    const server = { host: await this.address('redis-master'), port: 6379 };
    this.connection = { ...this.connection, server, password };
  }

  async settled(): Promise<string> {
    await this.rolledOut();
    return 'redis-0';
  }

  /** The one member has no Service of its own. */
  override replicationId(): Promise<string | undefined> {
    return super.replicationId('redis-master');
  }
}
