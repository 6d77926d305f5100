// bullmq.mjs COUNT: adds jobs of 100 kB, and prints how many getJobs() returns whole.

import { Queue } from 'bullmq';

const connection = { host: process.env.REDIS_HOST, password: process.env.REDIS_PASSWORD };
const queue = new Queue('queue', { connection });
const text = 'x'.repeat(100_000);
for (let job = 0; job < Number(process.argv[2]); job++) await queue.add('job', { text });
const jobs = await queue.getJobs(['waiting']);
console.log(jobs.filter(({ data }) => data.text === text).length);
await queue.close();
