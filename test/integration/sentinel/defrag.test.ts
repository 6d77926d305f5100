import { MaxmemoryPolicy } from '../../../lib';
import { requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { LocalShards } from '../../support/servers/shards';

const redis = { maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU };

// Whether a server can defragment depends on its build. Debian's Valkey can't.
describe.each(['redis-8.2', 'valkey-9.1'])('a cache on %s', (name) => {
  const engine = requireEngine(name);

  test.each([
    ['one server', () => new LocalRelease({ engine, redis: { ...redis, members: 1 } })],
    ['Sentinel', () => new LocalRelease({ engine, redis })],
    ['shards', () => new LocalShards({ engine, redis })],
  ])(
    'with %s defragments after each start, or logs that it cannot',
    async (_, create) => {
      const release = create();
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
});
