import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster, Redis, RedisOptions } from 'ioredis';
import { until } from '../servers/poll';

export type OpenClient = (options: RedisOptions) => Redis | Cluster;

const BLOCK_SECONDS = 10;
const TIMEOUT = (BLOCK_SECONDS + 2) * 1000;

/** With three shards, each has one of these hash tags. */
const HASH_TAGS = ['{a}', '{b}', '{c}'];

/**
 * Clients that wait: in BLPOP, as the workers of a job queue do, and as a subscriber. They may be
 * disconnected or redirected. An error reply, such as UNBLOCKED, makes a Celery worker exit.
 */
export class Workers {
  private readonly clients: (Redis | Cluster)[] = [];
  private readonly queues: string[];
  private readonly served = new Set<string>();
  private readonly errorReplies = new Set<string>();
  private running = true;

  constructor(
    private readonly open: OpenClient,
    private readonly channel: string,
  ) {
    this.queues = HASH_TAGS.map((tag) => `${channel}:${tag}`);
    for (const queue of this.queues) {
      const worker = this.connect();
      void this.repeat(10, async () => {
        if (await worker.blpop(queue, BLOCK_SECONDS)) this.served.add(queue);
      });
    }
    const subscriber = this.connect();
    subscriber.on('message', () => this.served.add(channel));
    void this.repeat(250, () => subscriber.subscribe(channel));
  }

  /** @throws unless each gets a job or a message now, and none has had an error reply */
  async expectServed(allowedErrors: readonly string[] = []): Promise<void> {
    const producer = this.connect();
    const serve = async (name: string, send: () => Promise<unknown>) =>
      until(`the client that waits for ${name}`, 60, async () => {
        if (!this.served.has(name)) await send();
        return this.served.has(name);
      });
    await serve(this.channel, () => producer.publish(this.channel, 'news'));
    for (const queue of this.queues) {
      await serve(queue, () => producer.rpush(queue, 'job'));
      await producer.del(queue);
    }
    // Not promised: a master rejects every write, and so a new BLPOP, while it waits for a replica.
    const allowed = ['NOREPLICAS', ...allowedErrors];
    const errors = [...this.errorReplies].filter((reply) => !allowed.includes(reply.split(' ')[0]));
    assert.equal(errors.length, 0, `a waiting client got: ${errors.join('; ')}`);
  }

  stop(): void {
    this.running = false;
    for (const client of this.clients.splice(0)) client.disconnect();
  }

  private connect(): Redis | Cluster {
    const timeouts = { socketTimeout: TIMEOUT, commandTimeout: TIMEOUT };
    const client = this.open({ ...timeouts, autoResubscribe: false });
    client.on('error', () => undefined); // the promise of each command has its error
    this.clients.push(client);
    return client;
  }

  private async repeat(pauseMilliseconds: number, send: () => Promise<unknown>): Promise<void> {
    while (this.running) {
      await send().catch((error: Error) => {
        if (error.name === 'ReplyError') this.errorReplies.add(error.message);
      });
      await sleep(pauseMilliseconds);
    }
  }
}
