import { ExternalRedis } from '../../../lib';
import { type InstalledEngine, requireEngine } from './engines';
import type { Pod } from './kubelet';
import type { NetworkFamily } from './network';
import { until } from './poll';
import { LocalRelease, PASSWORD } from './release';

/** One server, or three with Sentinels. */
export type SourceKind = 'server' | 'sentinel';

const passwordSecret = { secret: 'redis', key: 'redis-password' };
const password = JSON.stringify(PASSWORD); // as a conf file has it

/** The number of the address of the source's first master. */
export const SOURCE_MASTER = 100;

function serverPath({ name, programs }: InstalledEngine): string {
  return `${programs}/${name.split('-')[0]}-server`;
}

/** Servers outside the release: a master alone, or with two replicas and three Sentinels. */
export class SourceServers {
  readonly hosts: string[];
  /** The source of a migration. */
  readonly source: ExternalRedis;
  private readonly pods: Pod[];
  /** Starts one more server as a replica of a host, and returns its address. */
  readonly addReplica: (host: string, engine: InstalledEngine) => string;

  constructor(
    private readonly release: LocalRelease,
    sourceEngine: InstalledEngine,
    sourceKind: SourceKind,
  ) {
    const withSentinels = sourceKind === 'sentinel';
    const numbers = withSentinels ? [SOURCE_MASTER, 101, 102] : [SOURCE_MASTER];
    this.hosts = numbers.map((number) => release.network.address(number));
    const [master] = this.hosts;
    this.source = withSentinels
      ? ExternalRedis.sentinel({
          hosts: ['198.18.0.0', master],
          masterName: 'redis',
          passwordSecret,
        })
      : ExternalRedis.server({ host: master, passwordSecret });
    const container = (server: string, kind: string, conf: string, option = '') => ({
      name: kind,
      command: [
        'sh',
        '-c',
        `printf %s "$CONF" > /run/server.conf; exec ${server} /run/server.conf ${option}`,
      ],
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      env: [
        { name: 'CONF', value: `requirepass ${password}\nprotected-mode no\ndir /data\n${conf}` },
      ],
    });
    const server = serverPath(sourceEngine);
    this.pods = this.hosts.map((host, index) => {
      const containers = [container(server, 'redis', redisConf(index === 0 ? undefined : master))];
      if (withSentinels)
        containers.push(container(server, 'sentinel', sentinelConf(host, master), '--sentinel'));
      return release.run(`source-${index}`, numbers[index], {
        containers,
        volumes: [{ name: 'data' }],
      });
    });
    this.addReplica = (host, engine) => {
      const conf = `${redisConf(host)}replica-priority 0\n`;
      const containers = [container(serverPath(engine), 'redis', conf)];
      this.pods.push(release.run('stranger', 110, { containers, volumes: [{ name: 'data' }] }));
      return release.network.address(110);
    };
  }

  get logs(): string {
    return this.pods.map((pod) => pod.container('redis').log).join('\n');
  }

  /** Runs a command beside each server. */
  async exec(command: string[]): Promise<void> {
    await Promise.all(this.pods.map((pod) => pod.container('redis').exec(command)));
  }

  /** Publishes what a Sentinel of the source announces, here after nine failovers. */
  announce(): Promise<unknown> {
    const [host] = this.hosts;
    const hello = `${host},26379,${'a'.repeat(40)},9,redis,${host},6379,9`;
    return this.release.askAt(host, 6379, (redis) => redis.publish('__sentinel__:hello', hello));
  }

  async close(): Promise<void> {
    await Promise.all(this.pods.map((pod) => pod.crash()));
  }
}

/** Starts the source's servers, beside a release that has not started yet. */
export function createWithSource(
  engineName: string,
  sourceName: string,
  sourceKind: SourceKind,
  programs?: string,
  family?: NetworkFamily,
) {
  const [engine, sourceEngine] = [engineName, sourceName].map(requireEngine);
  const release = new LocalRelease({ engine, programs, family });
  return { release, servers: new SourceServers(release, sourceEngine, sourceKind) };
}

export async function startMigration(release: LocalRelease, servers: SourceServers): Promise<void> {
  release.apply({ migration: { from: servers.source } });
  release.start();
  const isReady = () => release.pods.every((pod) => pod?.container('redis').started);
  await until('all members replicate', 60, isReady, () => `${servers.logs}\n${release.logs()}`);
  // After a full sync, the source may hold back its writes for a second, until the replica's next
  // acknowledgement. A takeover within that second can time out.
  const [master, ...ownReplicas] = servers.hosts;
  const replicas = ownReplicas.length + release.members;
  await until('the source streams to all replicas', 60, () =>
    release.askAt(master, 6379, async (redis) => {
      await redis.publish('marker', 'is replicated, and leaves no key');
      return (await redis.wait(replicas, 1000)) >= replicas;
    }),
  );
}

function redisConf(master?: string): string {
  const replica = master === undefined ? '' : `masterauth ${password}\nreplicaof ${master} 6379\n`;
  return `save ""\nrepl-diskless-sync-delay 0\n${replica}`;
}

/** With short timeouts, so that a Sentinel that was not suspended would soon start a failover. */
function sentinelConf(host: string, master: string): string {
  return `sentinel announce-ip ${host}
sentinel monitor redis ${master} 6379 2
sentinel auth-pass redis ${password}
sentinel down-after-milliseconds redis 1000
sentinel failover-timeout redis 7000
`;
}
