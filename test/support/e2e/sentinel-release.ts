import { execFile } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { Redis as Client } from 'ioredis';
import { Redis, type RedisProps } from '../../../lib';
import { createChart } from '..';
import { type ConnectionOptions, field, settled } from '../load';
import { asking } from '../load/topology';
import { until } from '../servers/poll';
import { waitForRest } from './rest';
import { PASSWORD, TestRelease } from './test-release';

export const MEMBERS = ['redis-0', 'redis-1', 'redis-2'];

/** A release with Sentinel on the cluster that TEST_KUBECONFIG names. */
export class SentinelRelease extends TestRelease<RedisProps> {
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
    const chart = createChart();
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
      this.members.map(async (member) => ({ host: await this.address(member), port: 26379 })),
    );
    this.connection = { ...this.connection, sentinels };
  }

  /** Like `settled`, but also waits until the master's Sentinel could order a failover. */
  async readyForFault(): Promise<string> {
    const master = await this.settled();
    const sentinel = this.connection.sentinels[MEMBERS.indexOf(master)];
    await until("the master's Sentinel is past WARM_UP_SECONDS", 60, async () => {
      const info = await asking(sentinel, this.sentinelLogin, (redis) => redis.info('server'));
      return Number(field(info, 'uptime_in_seconds')) > 5;
    });
    return master;
  }

  /** Sends SENTINEL FAILOVER to a replica's Sentinel, and waits until the master is a replica. */
  async orderFailover(master: string): Promise<void> {
    const { sentinels, masterName } = this.connection;
    const index = MEMBERS.indexOf(master);
    await asking(sentinels[(index + 1) % MEMBERS.length], this.sentinelLogin, (sentinel) =>
      sentinel.call('SENTINEL', 'FAILOVER', masterName),
    );
    await until(`${master} is a replica`, 60, async () => {
      const address = { ...sentinels[index], port: 6379 };
      const [role] = await asking(address, this.connection, (redis) => redis.role());
      return role === 'slave';
    });
  }

  /** Waits until the release has settled, and neither a Redis nor a Sentinel is in a busy loop. */
  async atRest(): Promise<void> {
    await this.settled();
    await waitForRest(
      this.connection.sentinels.flatMap((address) => [
        { address, credentials: this.sentinelLogin },
        { address: { ...address, port: 6379 }, credentials: this.connection },
      ]),
    );
  }

  private get sentinelLogin() {
    const { sentinelUsername: username, sentinelPassword: password, tls } = this.connection;
    return { username, password, tls };
  }

  /**
   * Also counts how often a Sentinel found a quorum for an election. It listens to their events,
   * because a deleted pod takes its log along.
   */
  override async underLoad(...args: Parameters<TestRelease['underLoad']>) {
    await this.readyForFault();
    const options = { ...this.sentinelLogin, connectTimeout: 1000, retryStrategy: () => 250 };
    let elections = 0;
    const listeners = this.connection.sentinels.map((address) =>
      new Client({ ...address, ...options })
        .on('error', () => undefined) // it connects and subscribes again
        .on('message', () => elections++),
    );
    try {
      await Promise.all(listeners.map((listener) => listener.subscribe('+odown')));
      return { ...(await super.underLoad(...args)), elections };
    } finally {
      for (const listener of listeners) listener.disconnect();
    }
  }

  /** Deletes a pod, and returns what its container `redis` logged until the end. */
  async deleteAndReadLog(pod: string): Promise<string> {
    const words = ['-n', this.namespace, 'logs', pod, '-c', 'redis', '--follow'];
    const reading = promisify(execFile)('kubectl', words);
    // The log goes with the pod, so its stream must be open first.
    await Promise.race([reading, once(reading.child.stdout as Readable, 'data')]);
    const [{ stdout }] = await Promise.all([reading, this.deletePods([pod])]);
    return stdout;
  }

  /** Stops all members at once, and starts them again with an empty volume for this one. */
  async loseVolumeOf(pod: string): Promise<void> {
    const node = await this.field(`pod/${pod}`, '.spec.nodeName');
    const claim = JSON.parse(await this.kubectl(`get pvc/data-${pod} -o json`));
    await this.kubectl('scale statefulset/redis --replicas=0');
    await this.kubectl(`delete pvc/data-${pod}`);
    // On another node, the new volume would keep out the member whose data is there.
    const { name, labels } = claim.metadata;
    await this.kubectl('create -f -', {
      ...claim,
      metadata: { name, labels, annotations: { 'volume.kubernetes.io/selected-node': node } },
      spec: { ...claim.spec, volumeName: undefined },
    });
    await this.kubectl('wait --for=delete pod -l app.kubernetes.io/component=database');
    await this.kubectl('scale statefulset/redis --replicas=3');
  }

  /** Deletes all objects of the release. The volumes stay. */
  async remove(): Promise<void> {
    await this.kubectl('delete -f -', ...this.objects);
    await this.kubectl(
      'wait --for=delete pod -l app.kubernetes.io/component=database --timeout=300s',
    );
  }

  /** Waits until the release could lose its master now, and returns the pod of the master. */
  async settled(seconds = 180): Promise<string> {
    const { host } = await settled(this.connection, seconds * 1000);
    return MEMBERS[this.connection.sentinels.findIndex((sentinel) => sentinel.host === host)];
  }
}
