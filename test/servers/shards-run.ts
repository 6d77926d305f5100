import type { RedisClusterProps } from '../../lib';
import { describeReport, type LoadReport, OldKeys } from '../support/load';
import { Controller } from './controller';
import { until } from './poll';
import { LocalShards } from './shards';
import type { WorkloadsProps } from './workloads';

/** A cluster with old keys, and the steps that tests of its promises are made of. */
export class ShardsRun {
  readonly release: LocalShards;
  readonly controller: Controller;
  private props: RedisClusterProps;
  private oldKeys?: OldKeys;

  constructor(private readonly options: WorkloadsProps<RedisClusterProps>) {
    this.props = options.redis ?? {};
    this.release = new LocalShards(options);
    // A member is not ready while its shard receives slots.
    this.controller = new Controller(this.release, 180);
  }

  async start(keys: number, bytes?: number): Promise<void> {
    await this.controller.roll();
    await this.release.settled();
    this.oldKeys = await OldKeys.seed(this.release.connection, keys, bytes);
    await this.release.settled();
  }

  /** `kubectl apply` of props that change. It returns once the pods have been created or deleted. */
  async apply(change: RedisClusterProps): Promise<void> {
    this.props = { ...this.props, ...change };
    this.release.apply(this.props);
    await Promise.all([this.controller.scale(), this.release.rollDeployments()]);
  }

  /** Changes the number of shards. Those that go are drained first. */
  async resize(shards: number): Promise<void> {
    const drainingShards = Math.max(0, this.release.groups.length - shards);
    await this.apply({ shards, drainingShards });
    await this.expectEven(shards);
    if (drainingShards > 0) await this.apply({ drainingShards: 0 });
  }

  /** Waits until the cluster has settled, with all slots spread evenly over its first shards. */
  async expectEven(shards: number): Promise<void> {
    const masters = await this.release.settled(400);
    const slots = await Promise.all(masters.map((master) => this.release.slots(master)));
    const share = (shard: number) => (shard < shards ? 16_384 / shards : 0);
    expect(slots.filter((count, shard) => Math.abs(count - share(shard)) >= 1)).toEqual([]);
  }

  /** Slows down the copying of slots, so that a fault can meet it. A restart undoes this. */
  async slowDownMoves(microsecondsPerKey: number): Promise<void> {
    for (const number of this.release.running)
      await this.release.ask(number, (redis) =>
        redis.config('SET', 'rdb-key-save-delay', microsecondsPerKey),
      );
  }

  /** Waits until one of these masters is the source of a move, and returns it. */
  sourceOfMove(masters: readonly number[]): Promise<number> {
    const isSending = (number: number) =>
      this.release.ask(number, async (redis) =>
        this.options.engine.name.startsWith('valkey')
          ? /state,(?!success|failed|cancelled)/.test(
              String(await redis.call('CLUSTER', 'GETSLOTMIGRATIONS')),
            )
          : /migration_active_tasks:[1-9]/.test(await redis.cluster('INFO')),
      );
    const find = async () => masters[(await Promise.all(masters.map(isSending))).indexOf(true)];
    return until('a move', 120, find, () => this.release.problem, 30);
  }

  /** Returns within a millisecond or two of the moment in which a master's slots change. */
  async handOver(master: number): Promise<void> {
    const end = Date.now() + 90_000;
    await this.release.ask(master, async (redis) => {
      const slots = async () =>
        /myself.*connected(.*)/.exec(`${await redis.cluster('NODES')}`)?.[1];
      const before = await slots();
      while ((await slots()) === before)
        if (Date.now() > end) throw new Error(`the slots of member ${master} do not change`);
    });
  }

  /** Runs an event under writes, and returns what the writers saw once all is well again. */
  async underLoad(
    name: string,
    event: (masters: number[]) => Promise<unknown>,
  ): Promise<LoadReport> {
    const { release } = this;
    const masters = await release.settled();
    const load = await release.load({ pauseMilliseconds: 20 });
    await load.steady({ quietMilliseconds: 500 });
    await event(masters);
    await release.settled(400);
    await load.steady({ quietMilliseconds: 500 });
    const report = await load.finish({ nodes: release.connection.nodes });
    process.stderr.write(`figure: ${this.options.engine.name}: ${describeReport(name, report)}\n`);
    expect(report.replicas.filter(({ lost }) => lost !== report.lost)).toEqual([]);
    return report;
  }

  /** Every old key is there, on the masters and on each replica. */
  async expectOldKeys(): Promise<void> {
    await this.release.settled();
    for (let copy = 0; copy < this.release.shard(0).length; copy++) {
      const lost = await this.oldKeys?.lost(this.release.connection, copy);
      expect({ copy, lostOldKeys: lost?.length }).toEqual({ copy, lostOldKeys: 0 });
    }
  }

  /** An event that is planned loses nothing. Returns the longest stall, in milliseconds. */
  planned(name: string, event: (masters: number[]) => Promise<unknown>): Promise<number> {
    return this.crash(name, event, 0);
  }

  /**
   * A crash loses no old key. Replication is asynchronous, so it may lose the last command of each
   * connection. Returns the longest stall, in milliseconds.
   */
  async crash(
    name: string,
    event: (masters: number[]) => Promise<unknown>,
    crashes = 1,
  ): Promise<number> {
    const report = await this.underLoad(name, event);
    await this.expectOldKeys();
    expect(Math.max(...lostCommands(report))).toBeLessThanOrEqual(crashes);
    return report.longestWriterStallMs;
  }
}

/** The writes and increments that each writer has lost. */
export function lostCommands({ lostPerWriter, setbacks }: LoadReport): number[] {
  return lostPerWriter.map((lost, writer) =>
    setbacks
      .filter((setback) => setback.writer === writer)
      .reduce((sum, { acknowledged, found }) => sum + acknowledged - found, lost),
  );
}
