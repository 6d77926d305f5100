import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const { env } = process;
const redis = new Redis({
  sentinels: env.REDIS_SENTINELS.split(',').map((at) => ({
    host: at.split(':')[0],
    port: Number(at.split(':')[1]),
  })),
  name: env.REDIS_SENTINEL_MASTER,
  username: env.REDIS_USERNAME,
  password: env.REDIS_PASSWORD,
  sentinelUsername: env.REDIS_SENTINEL_USERNAME,
  sentinelPassword: env.REDIS_SENTINEL_PASSWORD,
  socketTimeout: 2000,
  connectTimeout: 500,
  sentinelCommandTimeout: 1000,
  retryStrategy: () => 50, // else it waits 50 to 250 ms before it asks Sentinel, and then longer
  maxRetriesPerRequest: 200, // so that a command still waits ten seconds for a master
  maxLoadingRetryTime: 100, // else it may wait ten seconds for a master that loads its data in two
});
redis.on('error', ({ message }) => console.error(message)); // ioredis connects again

for (let n = 1; ; n++) {
  try {
    await redis.set(`ioredis:${n}`, n);
    console.log('wrote', n);
  } catch ({ message }) {
    console.error(message);
  }
  await sleep(5);
}
