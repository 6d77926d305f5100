import { setTimeout as sleep } from 'node:timers/promises';
import { createCluster } from '@redis/client';

const { env } = process;
const redis = createCluster({
  rootNodes: [{ socket: { host: env.REDIS_HOST, port: Number(env.REDIS_PORT) } }],
  commandOptions: { timeout: 3000 },
  defaults: {
    username: env.REDIS_USERNAME,
    password: env.REDIS_PASSWORD,
    socket: {
      connectTimeout: 1000,
      // Redirects name IP addresses, which the certificate does not have.
      ...(env.REDIS_TLS && {
        tls: true,
        ca: env.REDIS_TLS_CA,
        servername: env.REDIS_TLS_SERVERNAME,
      }),
    },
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
