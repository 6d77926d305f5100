import { ok, strictEqual } from 'node:assert';
import type { Redis } from 'ioredis';
import type { RedisClusterProps } from '../../../lib';
import { type Credentials, describeReport, type Ledger, type LoadReport, OldKeys } from '../load';
import { Controller } from './controller';
import { until } from './poll';
import { LocalShards } from './shards';
import type { WorkloadsProps } from './workloads';

/** The masters that take part in a move. */
export interface Move {
  readonly source: number;
  readonly target: number;
}

/** A cluster with old keys, and the steps that tests of its promises are made of. */
export class ShardsRun {
  readonly release: LocalShards;
  readonly controller: Controller;
  private props: RedisClusterProps;
  private oldKeys?: OldKeys;

  /** @param login the user of the writers. By default they have all rights */
  constructor(
    private readonly options: WorkloadsProps<RedisClusterProps>,
    private readonly login: Credentials = {},
  ) {
    this.props = options.redis ?? {};
    this.release = new LocalShards(options);
    this.controller = new Controller(this.release);
  }

  async start(keys: number): Promise<void> {
    await this.controller.roll();
    await this.release.settled();
    await this.seed(keys);
  }

  /** Writes the keys that `expectOldKeys` looks for from now on. */
  async seed(keys: number): Promise<void> {
    this.oldKeys = await OldKeys.seed(this.release.connection, keys);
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
    const isEven = slots.every((count, shard) => Math.abs(count - share(shard)) < 1);
    ok(isEven, `the shards have ${slots} slots`);
  }

  /**
   * Waits until slots are being copied, slowly enough for a fault to meet that. The last of four
   * shards is drained; if it is empty by now, it is filled again.
   */
  nextMove(): Promise<Move> {
    const { release } = this;
    const find = async () => {
      if (release.problem === '')
        await this.apply(
          this.props.shards === 4
            ? { shards: 3, drainingShards: 1 }
            : { shards: 4, drainingShards: 0 },
        );
      const sides = [release.shard(3), [0, 1, 2].flatMap((shard) => release.shard(shard))];
      const [sources, targets] = this.props.shards === 4 ? sides.reverse() : sides;
      await this.delayCopies(sources, 8000);
      const source = await this.findMover(sources);
      const target = source === undefined ? undefined : await this.findMover(targets);
      return source !== undefined && target !== undefined && { source, target };
    };
    return until('a move', 180, find, () => release.problem, 200);
  }

  /** Lets the moves that `nextMove` has begun end, at full speed. */
  async finishMoves(): Promise<void> {
    await this.delayCopies(this.release.running, 0);
    await this.expectEven(this.props.shards ?? 3);
  }

  private async delayCopies(numbers: readonly number[], microsecondsPerKey: number): Promise<void> {
    const delay = (redis: Redis) => redis.config('SET', 'rdb-key-save-delay', microsecondsPerKey);
    await Promise.allSettled(numbers.map((number) => this.release.ask(number, delay)));
  }

  /** The one of these members that is a master and takes part in a move. */
  private async findMover(numbers: readonly number[]): Promise<number | undefined> {
    const isMoving = async (redis: Redis) =>
      (await redis.role())[0] === 'master' &&
      (this.options.engine.name.startsWith('valkey')
        ? /state,(?!success|failed|cancelled)/.test(
            `${await redis.call('CLUSTER', 'GETSLOTMIGRATIONS')}`,
          )
        : /migration_active_tasks:[1-9]/.test(await redis.cluster('INFO')));
    const answers = numbers.map((number) => this.release.ask(number, isMoving).catch(() => false));
    return numbers[(await Promise.all(answers)).indexOf(true)];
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
    { witness = false, workers = false } = {},
  ): Promise<LoadReport & { readonly ledger: Ledger }> {
    const { release } = this;
    const masters = await release.settled();
    const load = await release.load({ ...this.login, pauseMilliseconds: 20, witness, workers });
    await load.steady({ quietMilliseconds: 500 });
    await event(masters);
    await release.settled(400);
    await load.steady({ quietMilliseconds: 500 });
    const report = await load.finish({ nodes: release.connection.nodes });
    process.stderr.write(`figure: ${this.options.engine.name}: ${describeReport(name, report)}\n`);
    return { ...report, ledger: load.ledger };
  }

  /** Every old key is there, on the masters and on each replica. */
  async expectOldKeys(): Promise<void> {
    await this.release.settled();
    for (let copy = 0; copy < this.release.shard(0).length; copy++) {
      const lost = await this.oldKeys?.lost(this.release.connection, copy);
      ok(!lost?.length, `copy ${copy} lacks ${lost?.length} old keys, such as ${lost?.[0]}`);
    }
  }

  /** An event that is planned loses nothing. */
  async planned(
    name: string,
    event: (masters: number[]) => Promise<unknown>,
    { workers = false } = {},
  ): Promise<void> {
    const lost = lostCommands(await this.underLoad(name, event, { workers }));
    await this.expectOldKeys();
    strictEqual(Math.max(...lost), 0, `${name}: the writers lost ${lost} commands`);
  }

  /** A crash ends or replaces a master, and loses no old key and nothing that `WAIT` confirmed. */
  async crash(name: string, event: (masters: number[]) => Promise<unknown>): Promise<void> {
    const before = await this.masterRunIds();
    const witness = this.release.shard(0).length > 1;
    const report = await this.underLoad(name, event, { witness });
    const after = await this.masterRunIds();
    ok(
      before.some((id) => !after.includes(id)),
      `${name}: the event missed the masters`,
    );
    await this.expectOldKeys();
    // Without a replica to confirm writes, the append-only file has all but each writer's last.
    const isKept = witness ? report.lostConfirmed === 0 : Math.max(...lostCommands(report)) <= 1;
    ok(isKept, describeReport(name, report));
  }

  private async masterRunIds(): Promise<string[]> {
    const masters = await this.release.settled();
    return Promise.all(masters.map((master) => this.release.runId(master)));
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
