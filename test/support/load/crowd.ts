import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis as Client, type RedisOptions } from 'ioredis';
import { until } from '../servers/poll';

/** What a crowd saw of an event. */
export interface CrowdReport {
  /** How many connections were closed, including attempts that failed. */
  readonly closes: number;
  /** From the first close until the last client was back. */
  readonly milliseconds: number;
}

const WRITE_MILLISECONDS = 2000;

/** Many ioredis clients with their defaults, each of which writes every two seconds. */
export class Crowd {
  private readonly clients: Client[] = [];
  private readonly timers: NodeJS.Timeout[] = [];
  private closeTimes: number[] = [];
  private lastReadyTime = 0;
  private readonly acknowledged: string[] = [];

  /** Adds clients one by one, so that only an event makes them connect at once. */
  async connect(count: number, options: RedisOptions): Promise<void> {
    for (let index = 0; index < count; index++) {
      const client = new Client(options)
        .on('error', () => undefined) // it connects again
        .on('close', () => this.closeTimes.push(Date.now()))
        .on('ready', () => (this.lastReadyTime = Date.now()));
      const write = () => this.write(client).catch(() => undefined);
      this.clients.push(client);
      this.timers.push(setInterval(write, WRITE_MILLISECONDS));
      await sleep(10);
    }
    await this.awaitWrites();
  }

  /** @throws unless the event closes connections, and every client then writes again */
  async watch(event: () => Promise<unknown>): Promise<CrowdReport> {
    this.closeTimes = [];
    await event();
    await until('a closed connection', 60, () => this.closeTimes.length > 0);
    await this.awaitWrites();
    return {
      closes: this.closeTimes.length,
      milliseconds: this.lastReadyTime - this.closeTimes[0],
    };
  }

  /** The number of acknowledged writes that the master lacks. */
  async countLost(): Promise<number> {
    const acknowledged = [...this.acknowledged];
    const present = new Set(await this.clients[0].smembers('crowd'));
    return acknowledged.filter((id) => !present.has(id)).length;
  }

  disconnect(): void {
    for (const timer of this.timers) clearInterval(timer);
    for (const client of this.clients) client.disconnect();
  }

  private async write(client: Client): Promise<void> {
    const id = randomUUID();
    await client.sadd('crowd', id);
    this.acknowledged.push(id);
  }

  private async awaitWrites(): Promise<void> {
    const countReady = () => this.clients.filter(({ status }) => status === 'ready').length;
    const isSteady = () =>
      countReady() === this.clients.length && Date.now() - this.lastReadyTime > WRITE_MILLISECONDS;
    const describe = () => `${countReady()} are connected, after ${this.closeTimes.length} closes`;
    await until('all clients stay connected', 60, isSteady, describe);
    await Promise.all(this.clients.map((client) => this.write(client)));
  }
}
