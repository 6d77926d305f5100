import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const { env } = process;
const redis = new Redis({
  sentinels: env.REDIS_SENTINELS.split(',').map((at) => ({
    host: at.split(':')[0],
    port: Number(at.split(':')[1]),
  })),
  name: env.REDIS_SENTINEL_MASTER,
  password: env.REDIS_PASSWORD,
  sentinelPassword: env.REDIS_SENTINEL_PASSWORD,
});
redis.on('error', ({ message }) => console.error(message));

for (let n = 1; ; n++) {
  try {
    await redis.set(`ioredis:${n}`, n);
    console.log('wrote', n);
  } catch ({ message }) {
    console.error(message);
  }
  await sleep(5);
}
