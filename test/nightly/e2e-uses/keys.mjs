// Writes keys with a TTL, as a cache or a session store does, and prints `wrote 3` for `key:3`.

import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const report = ({ message }) => console.error(message);
const redis = new Redis(process.env.REDIS_URL, { socketTimeout: 3000 }).on('error', report);

for (let number = 1; ; number++) {
  await redis
    .set(`key:${number}`, 'value', 'EX', 3600)
    .then(() => console.log('wrote', number), report);
  await sleep(50);
}
