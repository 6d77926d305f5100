// A BullMQ producer and worker. It prints `wrote 3` once Redis has the job, `unconfirmed 3` if WAIT
// has not confirmed it, and `did 3`. It adds no more jobs once the file `stop` exists.

import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { addJob } from './add-job.mjs';

const { env } = process;
const report = ({ message }) => console.error(message);
const connection = {
  sentinels: env.REDIS_SENTINELS.split(',').map((address) => {
    const [host, port] = address.split(':');
    return { host, port: Number(port) };
  }),
  name: env.REDIS_SENTINEL_MASTER,
  password: env.REDIS_PASSWORD,
  sentinelPassword: env.REDIS_SENTINEL_PASSWORD,
  connectTimeout: 500,
  sentinelCommandTimeout: 1000,
  maxRetriesPerRequest: null,
};
const redis = new Redis({ ...connection, socketTimeout: 3000 }).on('error', report);
const queue = new Queue('jobs', { connection: redis }).on('error', report);
new Worker('jobs', async ({ data }) => console.log('did', data), {
  connection: { ...connection, socketTimeout: 12000 },
}).on('error', report);

// These wait for an hour, so that the test can back up a full queue, and then drain it.
const delay = 3_600_000;
const options = { removeOnComplete: true };
const backlog = Array.from({ length: Number(env.BACKLOG) }, (_, index) => index + 1);
await queue.addBulk(backlog.map((data) => ({ name: 'job', data, opts: { ...options, delay } })));
for (const number of backlog) console.log('wrote', number);

for (let number = backlog.length + 1; !existsSync('stop'); number++) {
  try {
    const jobId = `job-${number}`;
    const isConfirmed = await addJob(queue, redis, 'job', number, { ...options, jobId });
    if (!isConfirmed) console.log('unconfirmed', number);
    console.log('wrote', number);
  } catch (error) {
    report(error);
  }
  await sleep(50);
}
await queue.promoteJobs();
console.log('stopped');
