import type { Chart } from 'cdk8s';
import type { Redis as Client } from 'ioredis';
import { Redis, type RedisProps } from '../../../lib';
import type { ConnectionOptions, Load, LoadOptions } from '../load';
import { ofKind } from '../manifests';
import type { Pod } from './kubelet';
import { until } from './poll';
import { LocalWorkloads, type WorkloadsProps } from './workloads';

export { JOB, PASSWORD } from './workloads';

/** The number of the proxy's address. */
export const PROXY = 100;

export type LocalReleaseProps = WorkloadsProps<RedisProps>;

/** A Sentinel release on this machine. */
export class LocalRelease extends LocalWorkloads<RedisProps> {
  /**
   * The Sentinels' logs when the release first settled. On a busy machine, they can start so long
   * before the master that they hold an election, in vain. That is no result of a test's event.
   */
  private logsOfStart?: string;

  protected define(chart: Chart, props: RedisProps): void {
    const defaults = props.members === 1 ? {} : { masterName: 'redis' };
    new Redis(chart, this.name, { ...defaults, ...props });
  }

  get members(): number {
    return this.numbers.length;
  }

  get masterName(): string {
    const conf = ofKind(this.manifests, 'ConfigMap')
      .map(({ data }) => data['sentinel.conf'])
      .join('');
    return /sentinel monitor (\S+)/.exec(conf)?.[1] ?? 'redis';
  }

  /** How often a Sentinel has found the master down by quorum. An ordered failover skips that. */
  get elections(): number {
    return this.countSinceStart('+odown');
  }

  /** How often a Sentinel has begun a failover, after an election or an order. */
  get failovers(): number {
    return this.countSinceStart('+try-failover');
  }

  /** Returns a function that tells what has happened since this call, in the pods that run now. */
  startCounting(): () => { switches: number; restarts: number } {
    const pods = this.running.map((ordinal) => this.pod(ordinal));
    const switchesIn = (pod: Pod) => pod.container('sentinel').log.split(' +switch-master ').length;
    // A pod that was deleted has not restarted.
    const restartsIn = (pod: Pod) =>
      this.pods.includes(pod) ? pod.containers.reduce((sum, each) => sum + each.restarts, 0) : NaN;
    const since = (count: (pod: Pod) => number) => {
      const before = pods.map(count);
      return () => pods.map((pod, index) => count(pod) - before[index]);
    };
    const [switches, restarts] = [since(switchesIn), since(restartsIn)];
    return () => ({
      switches: Math.max(...switches()),
      restarts: restarts().reduce((sum, count) => sum + (count || 0), 0),
    });
  }

  private countSinceStart(event: string): number {
    const count = (logs = '') => logs.split(` ${event} `).length - 1;
    return count(this.logsOf('sentinel').join('')) - count(this.logsOfStart);
  }

  /** Waits until a new pod has closed the Sentinels' connections to it, if its scripts do that. */
  async renewedLinks(ordinal: number): Promise<void> {
    const container = this.pod(ordinal).container('redis');
    const hasNoScript = '! grep -qs links-renewed /etc/redis/*.sh';
    const isDone = ['sh', '-c', `[ -e /run/redis/links-renewed ] || ${hasNoScript}`];
    const hasRenewed = async () => (await container.exec(isDone)).code === 0;
    await until('the closing of the links', 60, hasRenewed, undefined, 500);
  }

  /**
   * Waits until a member's failover.sh trusts its new Sentinel, and would order a failover. At about
   * that time, new pods have the Sentinels reconnect, which would now and then meet a test's fault.
   */
  async warmedUp(ordinal: number): Promise<void> {
    const isLocked = ['sh', '-c', '. /etc/redis/library.sh; ! flock -n "$ORDER_LOCK" true'];
    const sentinel = this.pod(ordinal).container('sentinel');
    await until(
      'failover.sh',
      60,
      async () => (await sentinel.exec(isLocked)).code === 0,
      undefined,
      500,
    );
    await Promise.all(this.running.map((member) => this.renewedLinks(member)));
  }

  /** Starts one proxy. Its program is HAProxy, from `props.programs`. */
  runProxy(): Pod {
    return this.deploy('proxy', PROXY);
  }

  get proxy(): Pod | undefined {
    return this.deployed.get('proxy')?.pod;
  }

  get proxyAddress(): string {
    return this.network.address(PROXY);
  }

  /** Writes values in one pipeline, and returns how many were acknowledged. */
  burst(ordinal: number, count: number, bytes = 1000): Promise<number> {
    const write = async (redis: Client) => {
      const pipeline = redis.pipeline();
      for (let key = 0; key < count; key++) pipeline.set(`burst:${key}`, 'x'.repeat(bytes));
      return ((await pipeline.exec()) ?? []).filter(([, reply]) => reply === 'OK').length;
    };
    return this.ask(ordinal, write, { commandTimeout: 10_000 });
  }

  /** The ordinal of the master that a sentinel names. */
  async named(ordinal: number): Promise<number> {
    return this.findOrdinal(
      (
        (await this.askSentinel(ordinal, 'GET-MASTER-ADDR-BY-NAME', this.masterName)) as string[]
      )[0],
    );
  }

  askSentinel(ordinal: number, ...question: string[]): Promise<unknown> {
    return this.askAt(this.network.address(ordinal), 26379, (sentinel) =>
      sentinel.call('SENTINEL', ...question),
    );
  }

  /**
   * Waits until all running members are one healthy release that could lose its master now, and
   * returns the master.
   */
  async settled(seconds = 60): Promise<number> {
    if (this.members === 1) return this.serverReady(seconds);
    const up = this.running;
    const seen: string[] = [];
    const inspect = async () => {
      seen.length = 0;
      const named = await Promise.all(up.map((ordinal) => this.named(ordinal)));
      seen.push(`the sentinels name ${named}`);
      const [master] = named;
      if (named.some((other) => other !== master)) return undefined;
      const infos = await Promise.all(
        up.map((ordinal) => this.ask(ordinal, (redis) => redis.info())),
      );
      seen.push(...this.describeUnsettled(up, infos, master));
      if (seen.length > 1) return undefined;
      // All sentinels, because any of them may lead the next failover.
      const replicas = await Promise.all(
        up.map((ordinal) => this.askSentinel(ordinal, 'REPLICAS', this.masterName)),
      );
      const ready = replicas.map(
        (list) =>
          (list as string[][]).filter(
            (fields) =>
              fieldValue(fields, 'flags') === 'slave' &&
              fieldValue(fields, 'slave-priority') !== '0',
          ).length,
      );
      seen.push(`the sentinels could promote ${ready}`);
      // Valkey's stale votes are about to expire, or valkey.sh is about to restart that Sentinel.
      const peers = await Promise.all(
        up.map((ordinal) => this.askSentinel(ordinal, 'SENTINELS', this.masterName)),
      );
      const isComplete = (list: unknown) => (list as unknown[]).length >= up.length - 1;
      const hasStaleVotes = String(peers).includes('master_down');
      seen.push(
        `their peers are ${peers.map((list) =>
          (list as string[][]).map((each) => fieldValue(each, 'flags')).join(' '),
        )}`,
      );
      if (hasStaleVotes || !peers.every(isComplete)) return undefined;
      return ready.every((count) => count === up.length - 1) ? { master } : undefined;
    };
    const what = 'one master, and replicas in sync that Sentinel can promote';
    const describe = () => `${seen.join('\n')}\n${this.logs()}`;
    const { master } = await until(what, seconds, inspect, describe, 250);
    this.logsOfStart ??= this.logsOf('sentinel').join('');
    return master;
  }

  private async serverReady(seconds: number): Promise<number> {
    await until(
      'a ready server',
      seconds,
      () => this.probe(0),
      () => this.logs(),
      250,
    );
    return 0;
  }

  /** A line for each of these members whose INFO does not fit its role. */
  private describeUnsettled(
    ordinals: readonly number[],
    infos: string[],
    master: number,
  ): string[] {
    const lines: string[] = [];
    for (const [index, ordinal] of ordinals.entries()) {
      const info = infos[index];
      const isSettled =
        ordinal === master
          ? isServingMaster(info, ordinals.length - 1)
          : isElectableReplica(info, this.network.address(master));
      if (!isSettled)
        lines.push(`redis-${ordinal}: ${/role:[\s\S]*?slave_priority.*/.exec(info)?.[0]}`);
    }
    return lines;
  }

  get connection(): ConnectionOptions {
    const { username, password, tls } = this.client;
    return {
      sentinels: Array.from({ length: this.members }, (_, ordinal) => ({
        host: this.network.address(ordinal),
        port: 26379,
      })),
      server: this.members === 1 ? { host: this.network.address(0), port: 6379 } : undefined,
      masterName: this.masterName,
      ...{ username, password, tls, sentinelUsername: username, sentinelPassword: password },
    };
  }

  load(options: Partial<LoadOptions> = {}): Promise<Load> {
    return this.startLoad({ ...this.connection, ...options });
  }

  private findOrdinal(address: string): number {
    return Array.from({ length: this.members }, (_, ordinal) =>
      this.network.address(ordinal),
    ).indexOf(address);
  }
}

/** The value of a field in an answer of Sentinel: names and values take turns. */
export function fieldValue(fields: string[], name: string): string {
  return fields[fields.indexOf(name) + 1];
}

function isServingMaster(info: string, expectedReplicas: number): boolean {
  // A server that the release has replaced is one more.
  const replicas = Number(/connected_slaves:(\d+)/.exec(info)?.[1]);
  // After a short cut, TCP sends the replicas' reports again only seconds later. Until they come,
  // the master may still begin to refuse writes.
  const hasRecentReports = !/,lag=([2-9]|\d\d)/.test(info);
  return info.includes('role:master') && replicas >= expectedReplicas && hasRecentReports;
}

function isElectableReplica(info: string, masterAddress: string): boolean {
  return (
    info.includes(`master_host:${masterAddress}\r`) &&
    info.includes('master_link_status:up') &&
    !info.includes('slave_priority:0')
  );
}
