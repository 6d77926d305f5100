// Reads a BullMQ queue as a dashboard does, tries to change it, and prints the results as JSON.

import { Queue } from 'bullmq';

const { env } = process;
const login = { username: env.REDIS_USERNAME, password: env.REDIS_PASSWORD };
const connection = {
  sentinels: [{ host: env.REDIS_SENTINEL_HOST, port: Number(env.REDIS_SENTINEL_PORT) }],
  name: env.REDIS_SENTINEL_MASTER,
  ...login,
  sentinelUsername: login.username,
  sentinelPassword: login.password,
};
const queue = new Queue('mails', { connection, skipMetasUpdate: true });
const added = await queue.add('mail', {}).then(
  () => true,
  () => false,
);
const { waiting } = await queue.getJobCounts();
const listed = (await queue.getWaiting()).length;
console.log(JSON.stringify({ added, waiting, listed }));
await queue.close();
