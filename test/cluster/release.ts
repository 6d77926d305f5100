import { App, Chart } from 'cdk8s';
import { Redis, type RedisProps } from '../../lib';
import { type ConnectionOptions, settled } from '../support/load';
import { PASSWORD, TestRelease } from './test-release';

export const MEMBERS = ['redis-0', 'redis-1', 'redis-2'];

/** A release with Sentinel on the cluster that KUBECONFIG names. */
export class ClusterRelease extends TestRelease<RedisProps> {
  readonly members = MEMBERS;
  /** The addresses of the members' Services, and how to log in. */
  connection: ConnectionOptions = {
    sentinels: [],
    masterName: 'redis',
    password: PASSWORD,
    sentinelPassword: PASSWORD,
  };
  private objects: object[] = [];

  async apply(props: RedisProps, patch?: (redis: Redis) => void): Promise<void> {
    const chart = new Chart(new App(), 'redis');
    const redis = new Redis(chart, 'redis', { engine: this.engine, ...props });
    patch?.(redis);
    this.objects = chart.toJson();
    await this.applyObjects(this.objects);
    await this.findSentinels();
  }

  /** Reads the addresses and the password of a release that something else has installed. */
  async locate(key = 'redis-password', login: Partial<ConnectionOptions> = {}): Promise<void> {
    const password = atob(await this.field('secret/redis', `.data.${key}`)).trimEnd();
    this.connection = { ...this.connection, password, sentinelPassword: password, ...login };
    await this.findSentinels();
  }

  private async findSentinels(): Promise<void> {
    const sentinels = await Promise.all(
      MEMBERS.map(async (member) => ({ host: await this.address(member), port: 26379 })),
    );
    this.connection = { ...this.connection, sentinels };
  }

  /** Deletes all objects of the release. The volumes stay. */
  async remove(): Promise<void> {
    await this.kubectl('delete -f -', ...this.objects);
    await this.kubectl(
      'wait --for=delete pod -l app.kubernetes.io/component=database --timeout=90s',
    );
  }

  /** Waits until the release could lose its master now, and returns the pod of the master. */
  async settled(seconds = 90): Promise<string> {
    const { host } = await settled(this.connection, seconds * 1000);
    return MEMBERS[this.connection.sentinels.findIndex((sentinel) => sentinel.host === host)];
  }
}
