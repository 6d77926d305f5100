import type { Redis as Client } from 'ioredis';
import type { Pod } from './kubelet';
import { until } from './poll';
import { type LocalRelease, PASSWORD } from './release';

/** The number of its address. */
const FOREIGNER = 110;

/** A stock server that someone has attached to the master, as for reports. */
export class ForeignReplica {
  /** Waits until it is in sync, and every Sentinel could choose it. */
  static async attach(release: LocalRelease, master: number, ...options: string[]) {
    const replica = new ForeignReplica(release, master, options);
    for (const ordinal of release.running) {
      const isListed = async () =>
        String(await release.askSentinel(ordinal, 'REPLICAS', 'redis')).includes(replica.address);
      await until('Sentinel lists the foreign replica', 60, isListed);
    }
    await until('its sync', 60, async () => (await replica.info()).includes('link_status:up'));
    return replica;
  }

  readonly address: string;
  private readonly pod: Pod;

  private constructor(
    private readonly release: LocalRelease,
    master: number,
    options: string[],
  ) {
    const { network } = release;
    this.address = network.address(FOREIGNER);
    const server = '$(command -v valkey-server || command -v redis-server)';
    const command = ['sh', '-c', `exec "${server}" "$@"`, 'sh', '--dir', '/run', '--save', ''];
    command.push('--requirepass', PASSWORD, '--masterauth', PASSWORD);
    command.push('--replicaof', network.address(master), '6379', ...options);
    const containers = [{ name: 'foreigner', command }];
    this.pod = release.run('foreigner', FOREIGNER, { containers, volumes: [] });
  }

  info(): Promise<string> {
    return this.release.askAt(this.address, 6379, (redis: Client) => redis.info('replication'));
  }

  end(): Promise<void> {
    return this.pod.crash();
  }
}
