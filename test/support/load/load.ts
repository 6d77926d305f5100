import { deepStrictEqual } from 'node:assert';
import { randomBytes } from 'node:crypto';
import { type ELDHistogram, monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ConnectionOptions, Writer } from './connection';
import { Ledger, now } from './ledger';
import type { LoadReport } from './report';
import type { ShardsConnection } from './shards';
import {
  type FinishOptions,
  sentinelTarget,
  serverTarget,
  shardsTarget,
  type Target,
} from './target';
import { Workers } from './workers';

export interface WriterOptions {
  /** Connections that write, one write at a time each. @default 4 */
  readonly writers?: number;
  /** Pause of each writer after an acknowledged write; 0 writes as fast as possible. @default 8 */
  readonly pauseMilliseconds?: number;
  /** The longest time until the first acknowledgement of each writer. @default 30000 */
  readonly startMilliseconds?: number;
  /** Puts all keys into the slot of this hash tag. @default - keys in all slots */
  readonly hashTag?: string;
  /** Makes a connection. @default a client of the topology */
  readonly connect?: () => Writer;
  /**
   * Adds a connection that has `WAIT` confirm each write. A crash may lose any write that a
   * replica lacks, but none of these. It does not count toward stalls.
   *
   * @default false
   */
  readonly witness?: boolean;
  /** Adds blocked clients and a subscriber, which `finish` checks. @default false */
  readonly workers?: boolean;
}

export interface LoadOptions extends ConnectionOptions, WriterOptions {}

export interface ShardsLoadOptions extends ShardsConnection, WriterOptions {}

const errorPause = 5; // a writer whose writes are refused must not use the whole CPU

function chooseTarget(options: LoadOptions | ShardsLoadOptions, ledger: Ledger): Target {
  if ('nodes' in options) return shardsTarget(options, ledger);
  if (options.server) return serverTarget(options.server, options, ledger);
  return sentinelTarget(options, ledger);
}

/**
 * Writers under way. Start one with `Load.start`, end it with `finish` or, without looking at the
 * data, `stop`.
 */
export class Load {
  static async start(options: LoadOptions | ShardsLoadOptions): Promise<Load> {
    const load = new Load(options);
    const begun = await load.until(
      () => load.writersSince(0) === load.ledger.writers && load.witness?.ledger.acknowledged !== 0,
      options.startMilliseconds ?? 30_000,
    );
    if (!begun) {
      await load.stop();
      throw new Error(
        `the load did not start: ${load.writersSince(0)} of ${load.ledger.writers} writers ` +
          `had an acknowledgement; ${load.errorText()}`,
      );
    }
    return load;
  }

  readonly ledger: Ledger;
  private readonly target: Target;
  private readonly witness?: Load;
  private readonly workers?: Workers;
  private readonly connections: Writer[];
  private readonly loops: Promise<void>[];
  private readonly delays: ELDHistogram;
  private attempted = 0;
  private running = true;
  private firstFailure?: unknown;

  private constructor(private readonly options: LoadOptions | ShardsLoadOptions) {
    const tag = options.hashTag === undefined ? '' : `{${options.hashTag}}`;
    this.ledger = new Ledger(`${tag}load:${randomBytes(6).toString('hex')}`, options.writers ?? 4);
    this.delays = monitorEventLoopDelay({ resolution: 10 });
    this.delays.enable();
    this.target = chooseTarget(options, this.ledger);
    if (options.witness)
      this.witness = new Load({
        ...options,
        witness: false,
        workers: false,
        writers: 1,
        connect: this.target.connectWitness,
      });
    if (options.workers) this.workers = new Workers(this.target.connectWorker, this.ledger.prefix);
    const connect = options.connect ?? this.target.connect;
    this.connections = Array.from({ length: this.ledger.writers }, (_, writer) => connect(writer));
    this.loops = this.connections.map((connection, writer) =>
      this.loop(connection, writer).catch((error) => {
        this.firstFailure ??= error;
      }),
    );
  }

  /**
   * Waits until every connection has had `acknowledgements` after this call, without a gap of
   * `quietMilliseconds` between them. Fails at the deadline.
   */
  async steady(
    options: {
      acknowledgements?: number;
      quietMilliseconds?: number;
      deadlineMilliseconds?: number;
    } = {},
  ): Promise<void> {
    const {
      acknowledgements = 20,
      quietMilliseconds = 1000,
      deadlineMilliseconds = 60_000,
    } = options;
    let since = now();
    const calm = await this.until(() => {
      const last = this.ledger.lastAcknowledgement() ?? 0;
      if (now() - last > quietMilliseconds) since = now();
      return (
        now() - since >= quietMilliseconds &&
        this.writersSince(since, acknowledgements) === this.ledger.writers
      );
    }, deadlineMilliseconds);
    if (!calm) {
      throw new Error(
        `no steady load within ${deadlineMilliseconds} ms: ` +
          `${this.writersSince(since, acknowledgements)} of ${this.ledger.writers} connections ` +
          `write; ${this.errorText()}`,
      );
    }
  }

  /**
   * Waits until every connection has had this many acknowledgements after this call. Unlike
   * `steady`, it accepts gaps between them, which a busy machine has too.
   */
  async acknowledged(count: number): Promise<void> {
    const since = now();
    const hasAll = () => this.writersSince(since, count) === this.ledger.writers;
    if (await this.until(hasAll, 60_000)) return;
    throw new Error(`fewer than ${count} writes on a connection in a minute; ${this.errorText()}`);
  }

  /** Ends the writers; a write that is under way may still be acknowledged. */
  async stop(): Promise<void> {
    if (this.running) this.ledger.stop();
    this.running = false;
    this.workers?.stop();
    await Promise.all([...this.loops, this.witness?.stop()]);
    // Only once: ioredis answers a second disconnect with a timer that nothing clears.
    for (const connection of this.connections.splice(0)) connection.close();
    this.delays.disable();
    if (this.firstFailure !== undefined) throw this.firstFailure;
  }

  /**
   * Stops, then reads every acknowledged write back from the master and, once they are in sync,
   * from the replicas.
   *
   * @throws if a replica differs from the master, or a worker got an error reply
   */
  async finish(options: FinishOptions = {}): Promise<LoadReport> {
    await this.workers?.expectServed(options.workerErrors);
    await this.stop();
    const { master, replicas, setbacks } = await this.target.collect(this.attempted, options);
    for (const replica of replicas)
      deepStrictEqual(
        replica,
        master,
        `a replica lacks ${replica.lost} writes, and its master ${master.lost}`,
      );
    const witnessed = await this.witness?.finish(options);
    const writers = Array.from({ length: this.ledger.writers }, (_, writer) => writer);
    return {
      acknowledged: this.ledger.acknowledged,
      lost: master.lost,
      lostPerWriter: master.lostPerWriter,
      lostKeys: master.sample.map(({ key }) => key),
      confirmed: witnessed?.acknowledged,
      lostConfirmed: witnessed?.lost,
      setbacks,
      master,
      replicas,
      errors: this.ledger.errors,
      errorKinds: this.ledger.errorKinds,
      stalls: this.ledger.stalls(200),
      longestStallMs: this.ledger.longestStall().milliseconds,
      longestWriterStallMs: Math.max(
        ...writers.map((writer) => this.ledger.longestStall(writer).milliseconds),
      ),
      longestClientPauseMs: this.delays.max / 1e6,
      timeline: this.ledger.timeline(100),
      seconds: ((this.ledger.stopped ?? now()) - this.ledger.started) / 1000,
    };
  }

  private async loop(connection: Writer, writer: number): Promise<void> {
    const pause = this.options.pauseMilliseconds ?? 8;
    for (let sequence = 0; this.running;) {
      this.attempted = Math.max(this.attempted, sequence + 1);
      const key = this.ledger.key(writer, sequence);
      const error = await connection.write(key, key).then(
        () => undefined,
        (reason: unknown) => reason ?? new Error('failed without a reason'),
      );
      if (error === undefined) this.ledger.acknowledge(writer, sequence);
      else this.ledger.recordError(error);
      if (error === undefined || !this.target.repeats) sequence += 1;
      if (error !== undefined || pause > 0)
        await sleep(error === undefined ? pause : Math.max(pause, errorPause));
    }
  }

  /** The number of writers with at least so many acknowledgements since a moment. */
  private writersSince(time: number, acknowledgements = 1): number {
    let count = 0;
    for (let writer = 0; writer < this.ledger.writers; writer++) {
      if (this.ledger.acknowledgedSince(time, writer) >= acknowledgements) count += 1;
    }
    return count;
  }

  private errorText(): string {
    const kinds = Object.entries(this.ledger.errorKinds).map(([kind, count]) => `${kind} ${count}`);
    return kinds.length === 0 ? 'no errors' : `errors: ${kinds.join(', ')}`;
  }

  private async until(condition: () => boolean, milliseconds: number): Promise<boolean> {
    const end = now() + milliseconds;
    while (now() < end && this.firstFailure === undefined) {
      if (condition()) return true;
      await sleep(20);
    }
    return condition();
  }
}
