import { randomBytes } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { PASSWORD } from '../../support/e2e/test-release';
import { field } from '../../support/load';
import { until } from '../../support/servers/poll';

/** Every key has this hash tag, so that one shard gets the whole load. */
export const TAG = '{key}';
/** The server compresses its snapshots, so values must be random. */
const NOISE = randomBytes(25_000);
const BATCH_BYTES = 100_000;

export const openClient = (host: string) =>
  new Redis({ host, password: PASSWORD, retryStrategy: null }).on('error', () => undefined);

/** The server that takes a workload. Any write that it refuses is an exception. */
export class Master {
  readonly client: Redis;
  /** The writes a second that the last call of `pace()` reached. */
  rate?: number;
  /** The keys are numbered from 1 to this. */
  keys = 0;
  private readonly sockets: Socket[] = [];

  constructor(
    private readonly host: string,
    private readonly replicas: number,
  ) {
    this.client = openClient(host);
  }

  async stat(name: string): Promise<number> {
    return Number(field(await this.client.info(), name));
  }

  /** The memory that counts toward the room for data. */
  async data(): Promise<number> {
    const info = await this.client.info('memory');
    const bytes = (name: string) => Number(field(info, name));
    return bytes('used_memory') - bytes('mem_total_replication_buffers') - bytes('mem_aof_buffer');
  }

  /**
   * Runs Lua for each `n` from 1 to `count`. A loop in the server leaves it most of the machine's
   * CPU. `value()` is within 25% of `size`.
   */
  async repeat(count: number, lua: string, size = 0): Promise<void> {
    const script = `local keys, size = ARGV[2] + 0, ARGV[3]
      local function value() return ARGV[4]:sub(1, size * (0.75 + math.random() / 2)) end
      local function key(number) return KEYS[1] .. number end
      for n = 1, ARGV[1] do ${lua} end`;
    await this.client.eval(script, 1, TAG, count, this.keys, size, NOISE.subarray(0, size * 1.25));
  }

  async add(count: number, size: number): Promise<void> {
    await this.repeat(count, "redis.call('SET', key(keys + n), value())", size);
    this.keys += count;
  }

  overwrite(count: number, size: number): Promise<void> {
    return this.repeat(count, "redis.call('SET', key(math.random(keys)), value())", size);
  }

  /** Adds keys as fast as the replicas take them. */
  async fill(bytes: number, size: number): Promise<void> {
    while ((await this.data()) < bytes) {
      await Promise.all([
        this.add(BATCH_BYTES / size, size),
        this.client.wait(this.replicas, 5000),
      ]);
    }
    await this.saved();
  }

  async saved(): Promise<void> {
    const saving = /^(aof_rewrite_(in_progress|scheduled)|rdb_bgsave_in_progress):1/m;
    await until('no save runs', 300, async () => !saving.test(await this.client.info()));
  }

  /** Writes in small batches. A late batch is not made up for, so there are no bursts. */
  async pace(
    { rate, size }: { rate: number; size: number },
    write: (count: number) => Promise<unknown>,
    isDone: (writes: number) => boolean,
  ): Promise<void> {
    const start = Date.now();
    const count = Math.ceil(Math.max(BATCH_BYTES / size, rate / 100));
    let writes = 0;
    while (!isDone(writes)) {
      await Promise.all([write(count), sleep((1000 * count) / rate)]);
      writes += count;
      this.rate = Math.round((1000 * writes) / (Date.now() - start));
    }
  }

  /** Sends commands on a new connection, and leaves the replies to the last one unread. */
  async open(...commands: string[]): Promise<Socket> {
    const socket = connect(6379, this.host).on('error', () => undefined);
    this.sockets.push(socket);
    socket.write(`AUTH ${JSON.stringify(PASSWORD)}\r\n`);
    for (const command of commands) {
      await until('the server replies', 30, () => socket.read(), undefined, 5);
      socket.write(`${command}\r\n`);
    }
    return socket;
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy();
    this.client.disconnect();
  }
}
