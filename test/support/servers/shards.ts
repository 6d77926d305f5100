import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Chart } from 'cdk8s';
import { generateBusKey } from '../../../cli/release';
import { RedisCluster, type RedisClusterProps } from '../../../lib';
import {
  type ClusterNode,
  countSlots,
  type Load,
  parseNodes,
  type ShardsConnection,
  type ShardsLoadOptions,
  shardsSettled,
} from '../load';
import type { Pod } from './kubelet';
import { until } from './poll';
import { LocalWorkloads, type WorkloadsProps } from './workloads';

/** The number of the manager's address. */
const MANAGER = 98;

/** A `RedisCluster` on this machine. Members have the numbers of `memberNumber`. */
export class LocalShards extends LocalWorkloads<RedisClusterProps> {
  constructor(props: WorkloadsProps<RedisClusterProps>) {
    super(props);
    this.secrets[`${this.name}-bus`] ??= { 'bus.pem': generateBusKey() };
  }

  protected define(chart: Chart, props: RedisClusterProps): void {
    new RedisCluster(chart, this.name, props);
  }

  /** Starts the pods that do not run, all or some of them. The manager starts with the first. */
  override start(...numbers: number[]): void {
    super.start(...numbers);
    if (!this.deployed.has('manager')) this.startManager();
  }

  startManager(): void {
    this.deploy('manager', MANAGER);
  }

  get manager(): Pod {
    const pod = this.deployed.get('manager')?.pod;
    if (pod === undefined) throw new Error('the manager has not started');
    return pod;
  }

  /** What the manager has left to do, as `STATE: text`. Empty when it is ready. */
  get problem(): string {
    const file = join(this.manager.volume('run'), 'problem');
    return existsSync(file) ? readFileSync(file, 'utf8') : 'starting: no round has ended';
  }

  /** How often a replica has taken over without an order, after the node timeout. */
  get elections(): number {
    return this.logsOf('redis')
      .flatMap((log) => log.split('Failover election won').slice(0, -1))
      .filter((before) => !before.includes('failover user request accepted')).length;
  }

  /** Waits until the manager reports a state, and returns its text. */
  reported(state: string, seconds = 90): Promise<string> {
    const find = () => this.problem.startsWith(`${state}: `) && this.problem;
    return until(`the manager reports ${state}`, seconds, find, () => this.problem);
  }

  /** Waits until a new pod's server answers, or its script says that it will not start one. */
  awaitStartOrHalt(number: number): Promise<'started' | 'halted'> {
    const container = this.pod(number).container('redis');
    const read = async () => {
      if (container.log.includes('waiting: ')) return 'halted';
      await this.self(number);
      return 'started';
    };
    return until('the start of a member', 60, read, () => container.log);
  }

  /** The numbers of a shard's members. */
  shard(shard: number): number[] {
    return this.groups[shard].map(({ number }) => number);
  }

  /** How a member describes itself. */
  async self(number: number): Promise<ClusterNode> {
    const nodes = await this.ask(number, (redis) => redis.cluster('NODES'), {
      enableReadyCheck: false,
    });
    return parseNodes(nodes as string).filter(({ flags }) => flags.includes('myself'))[0];
  }

  async slots(number: number): Promise<number> {
    return countSlots(await this.self(number));
  }

  /**
   * Waits until the manager is ready, and each StatefulSet is one shard that could lose its master
   * now. Returns the master of each.
   */
  settled(seconds = 90): Promise<number[]> {
    const inspect = async () => {
      const shards = await shardsSettled(this.connection, 0);
      const masters = this.groups.map((group) => {
        const hosts = group.map(({ number }) => this.network.address(number));
        const own = shards.find(({ master }) => hosts.includes(master.host));
        if (!own?.replicas.every(({ host }) => hosts.includes(host)))
          throw new Error(`the StatefulSet of ${group[0].name} is not one shard`);
        return group[hosts.indexOf(own.master.host)].number;
      });
      if (this.problem !== '') throw new Error('the manager is not ready');
      return masters;
    };
    return until('a settled cluster', seconds, inspect, () => `manager: ${this.problem}`, 400);
  }

  get connection(): ShardsConnection {
    const nodes = this.numbers.map((number) => ({
      host: this.network.address(number),
      port: 6379,
    }));
    return { nodes, ...this.client };
  }

  load(options: Partial<ShardsLoadOptions> = {}): Promise<Load> {
    return this.startLoad({ ...this.connection, ...options });
  }
}
