import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from 'ioredis';

const { env } = process;
const redis = new Cluster([{ host: env.REDIS_HOST, port: Number(env.REDIS_PORT) }], {
  redisOptions: {
    username: env.REDIS_USERNAME,
    password: env.REDIS_PASSWORD,
    // Redirects name IP addresses, which the certificate does not have.
    tls: env.REDIS_TLS && { ca: env.REDIS_TLS_CA, servername: env.REDIS_TLS_SERVERNAME },
    socketTimeout: 2000,
    connectTimeout: 1000,
  },
});
redis.on('error', ({ message }) => console.error(message)); // ioredis connects again

for (let n = 1; ; n++) {
  try {
    await redis.set(`ioredis:${n}`, n);
    console.log('wrote', n);
  } catch ({ message }) {
    console.error(message);
  }
  await sleep(20);
}
