import { setTimeout as sleep } from 'node:timers/promises';
import { createSentinel } from '@redis/client';

const { env } = process;
const redis = createSentinel({
  sentinelRootNodes: env.REDIS_SENTINELS.split(',').map((at) => ({
    host: at.split(':')[0],
    port: Number(at.split(':')[1]),
  })),
  name: env.REDIS_SENTINEL_MASTER,
  nodeClientOptions: { password: env.REDIS_PASSWORD },
  sentinelClientOptions: { password: env.REDIS_SENTINEL_PASSWORD },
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
  await sleep(5);
}
