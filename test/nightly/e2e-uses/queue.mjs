// A BullMQ producer and worker. It prints `wrote 3` once it has added a job, `unconfirmed 3` each time
// that WAIT does not confirm it, and `did 3`. It adds no new jobs once the file `stop` exists.

import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { addJob } from './add-job.mjs';

const KEPT_SECONDS = 3600;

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

/** As the recipe says: the same ID, and finished jobs that stay for longer than the retries. */
async function add(number) {
  const jobOptions = { jobId: `job-${number}`, removeOnComplete: { age: KEPT_SECONDS } };
  const isConfirmed = await addJob(queue, redis, 'job', number, jobOptions).catch(report);
  if (!isConfirmed) console.log('unconfirmed', number);
  return isConfirmed;
}

let unconfirmed = [];
for (let number = backlog.length + 1; !existsSync('stop'); number++) {
  const isConfirmed = await add(number);
  console.log('wrote', number);
  if (!isConfirmed) unconfirmed.push(number);
  else unconfirmed = await addAgain(unconfirmed);
  await sleep(50);
}
while (unconfirmed.length > 0) unconfirmed = await addAgain(unconfirmed);

async function addAgain(numbers) {
  const left = [];
  for (const number of numbers) if (!(await add(number))) left.push(number);
  return left;
}

await queue.clean(0, 0, 'completed');
await queue.promoteJobs();
console.log('stopped');
