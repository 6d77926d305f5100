import { setTimeout as sleep } from 'node:timers/promises';
import { createBullBoard } from '@bull-board/api';
import { BullMQAdapter } from '@bull-board/api/bullMQAdapter';
import { ExpressAdapter } from '@bull-board/express';
import { Queue, Worker } from 'bullmq';
import express from 'express';

const { env } = process;
const connection = {
  sentinels: env.REDIS_SENTINELS.split(',').map((at) => ({
    host: at.split(':')[0],
    port: Number(at.split(':')[1]),
  })),
  name: env.REDIS_SENTINEL_MASTER,
  username: env.REDIS_USERNAME,
  password: env.REDIS_PASSWORD,
  sentinelUsername: env.REDIS_SENTINEL_USERNAME,
  sentinelPassword: env.REDIS_SENTINEL_PASSWORD,
  connectTimeout: 500,
  sentinelCommandTimeout: 1000,
  maxLoadingRetryTime: 100, // else it may wait ten seconds for a master that loads its data in two
  maxRetriesPerRequest: null, // BullMQ asks for it
};
const prefix = 'bullmq'; // the user may write the keys bullmq:*
const queue = new Queue('jobs', { connection: { ...connection, socketTimeout: 2000 }, prefix });
// A worker waits up to ten seconds for a job.
const worker = new Worker('jobs', async ({ data }) => console.log('did', data), {
  connection: { ...connection, socketTimeout: 12000 },
  prefix,
});
for (const each of [queue, worker]) each.on('error', ({ message }) => console.error(message));

// The dashboard, Bull Board, uses the connection of the queue.
const serverAdapter = new ExpressAdapter();
createBullBoard({ queues: [new BullMQAdapter(queue)], serverAdapter });
const board = express()
  .use(serverAdapter.getRouter())
  .listen(0, '127.0.0.1', () =>
    console.log(`dashboard at http://127.0.0.1:${board.address().port}`),
  );

for (let n = 1; ; n++) {
  try {
    await queue.add('job', n, { removeOnComplete: true });
    console.log('wrote', n);
  } catch ({ message }) {
    console.error(message);
  }
  await sleep(20);
}
