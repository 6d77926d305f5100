import { MaxmemoryPolicy } from '../../../lib';
import { type InstalledEngine, requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { LocalShards } from '../../support/servers/shards';

const redis = { maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU };
const RELEASES = {
  'one server': (engine: InstalledEngine) =>
    new LocalRelease({ engine, redis: { ...redis, members: 1 } }),
  Sentinel: (engine: InstalledEngine) => new LocalRelease({ engine, redis }),
  shards: (engine: InstalledEngine) => new LocalShards({ engine, redis }),
};

// Whether a server can defragment depends on its build. Debian's builds can't.
test.each([
  ['one server', 'redis-8.2'],
  ['one server', 'redis-7.0'],
  ['Sentinel', 'redis-8.2'],
  ['shards', 'valkey-9.1'],
] as const)(
  'a cache with %s on %s defragments after each start, or logs that it cannot',
  async (kind, engine) => {
    const release = RELEASES[kind](requireEngine(engine));
    const config = (...args: string[]) => release.ask(0, (client) => client.call('CONFIG', args));
    const readLog = () =>
      release
        .pod(0)
        .container('redis')
        .log.match(/defrag\.sh: .*/g) ?? [];
    const checkStart = async (start: number) => {
      const line = await until('defrag.sh has logged', 120, () => readLog()[start]);
      const setting = await config('GET', 'activedefrag');
      const isAble = await config('SET', 'activedefrag', 'yes').then(Boolean, () => false);
      expect(setting).toEqual(['activedefrag', isAble ? 'yes' : 'no']);
      expect(line.includes('without')).toBe(!isAble);
    };
    try {
      release.start();
      await checkStart(0);
      await config('REWRITE');
      await release.killRedis(0);
      await checkStart(1);
    } finally {
      await release.close();
    }
  },
  300_000,
);
