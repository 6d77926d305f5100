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
  // Else it sleeps for a second if Sentinel has not connected to the new master yet. See `retry`.
  maxCommandRediscovers: 0,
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

/** Tries for up to ten seconds. Use it only for commands that are safe to run twice. */
async function retry(command) {
  const deadline = Date.now() + 10_000;
  while (true) {
    try {
      return await command();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(20);
    }
  }
}

await retry(() => redis.connect());

for (let n = 1; ; n++) {
  try {
    await retry(() => redis.set(`node-redis:${n}`, String(n)));
    console.log('wrote', n);
  } catch ({ message }) {
    console.error(message);
  }
  await sleep(5);
}
