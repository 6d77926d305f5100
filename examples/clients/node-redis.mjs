import { setTimeout as sleep } from 'node:timers/promises';
import { createSentinel } from '@redis/client';

const { env } = process;
const limits = { connectTimeout: 500, socketTimeout: 2000 };
const redis = createSentinel({
  sentinelRootNodes: env.REDIS_SENTINELS.split(',').map((at) => ({
    host: at.split(':')[0],
    port: Number(at.split(':')[1]),
  })),
  name: env.REDIS_SENTINEL_MASTER,
  scanInterval: 1000,
  commandOptions: { timeout: 3000 },
  nodeClientOptions: {
    username: env.REDIS_USERNAME,
    password: env.REDIS_PASSWORD,
    pingInterval: 1000,
    socket: limits,
  },
  sentinelClientOptions: {
    username: env.REDIS_SENTINEL_USERNAME,
    password: env.REDIS_SENTINEL_PASSWORD,
    pingInterval: 1000,
    socket: limits,
  },
});
redis.on('error', ({ message }) => console.error(message));
await redis.connect();

for (let n = 1; ; n++) {
  try {
    await redis.set(`node-redis:${n}`, String(n));
    console.log('wrote', n);
  } catch ({ message }) {
    console.error(message);
  }
  await sleep(20);
}
