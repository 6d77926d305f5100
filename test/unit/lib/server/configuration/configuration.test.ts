import * as fc from 'fast-check';
import {
  Redis,
  RedisModule,
  type RedisProps,
  RedisStorage,
  StorageMedium,
} from '../../../../../lib';
import { findRefusal } from '../../../../../lib/core/refusal';
import { createChart, refusal, render, type Values } from '../../../../support';

const claim = (size: string) => RedisStorage.persistentVolumeClaim({ size });
const limit = (memoryLimit: string) => ({ resources: { redis: { memoryLimit } } });
const inMemory = (sizeLimit: string) =>
  RedisStorage.emptyDir({ medium: StorageMedium.MEMORY, sizeLimit });
const cache = { redisConfig: { appendonly: false } };

/** The memory limit, maxmemory, and the size of the claim. */
function sizes(props: RedisProps): string {
  const rendered = render(props);
  return [
    rendered.container('redis').resources.limits.memory,
    /^maxmemory (.*)$/m.exec(rendered.files['redis.conf'])?.[1],
    rendered.statefulSet.volumeClaimTemplates?.[0]?.spec.resources.requests.storage ?? '-',
  ].join(' ');
}

test.each<[string, RedisProps, string]>([
  ['nothing', {}, '1Gi 536mb 8Gi'],
  ['development', { development: true }, '256Mi 128mb 1Gi'],
  ['a limit', limit('2Gi'), '2Gi 1080mb 8Gi'],
  ['a large limit', limit('4Gi'), '4Gi 2168mb 16Gi'],
  ['a large limit of a cache', { ...limit('4Gi'), ...cache }, '4Gi 2168mb 8Gi'],
  ['a request', { resources: { redis: { memoryRequest: '4Gi' } } }, '4Gi 2168mb 16Gi'],
  ['a small request', { resources: { redis: { memoryRequest: '100Mi' } } }, '1Gi 536mb 8Gi'],
  ['maxmemory', { maxmemory: '2168Mi' }, '4Gi 2168mb 16Gi'],
  ['a small maxmemory', { maxmemory: '100Mi' }, '1Gi 100mb 8Gi'],
  ['a small volume', { storage: claim('1Gi') }, '1Gi 170mb 1Gi'],
  [
    'a volume for snapshots',
    { storage: claim('900Mi'), redisConfig: { appendonly: 'no', save: '60 1' } },
    '1Gi 300mb 900Mi',
  ],
  ['the volume of a cache', { storage: claim('535Mi'), ...cache }, '1Gi 535mb 535Mi'],
  [
    'the volume of a single cache',
    { storage: claim('1Mi'), members: 1, ...cache },
    '1Gi 505mb 1Mi',
  ],
  ['a volume in memory', { storage: inMemory('4Gi') }, '5Gi 536mb -'],
  ['a volume in memory and a limit', { storage: inMemory('4Gi'), ...limit('5Gi') }, '5Gi 536mb -'],
  [
    'a volume without a limit',
    { storage: RedisStorage.emptyDir(), ...limit('4Gi') },
    '4Gi 2168mb -',
  ],
  [
    'a limit for ephemeral storage',
    { storage: RedisStorage.emptyDir(), resources: { redis: { ephemeralStorageLimit: '1Gi' } } },
    '1Gi 170mb -',
  ],
  ['a large backlog', { redisConfig: { 'repl-backlog-size': '1gb' } }, '2944Mi 1528mb 16Gi'],
  ['late rewrites', { redisConfig: { 'auto-aof-rewrite-min-size': '8gb' } }, '1Gi 536mb 16Gi'],
])('the sizes adapt to %s', (_, props, expected) => {
  expect(sizes(props)).toBe(expected);
});

test('a volume that is too small for the given memory is refused with sizes that fit', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 250, max: 50_000 }), fc.nat(2), (size, persistence) => {
      const redisConfig = [{}, cache.redisConfig, { appendonly: false, save: '60 1' }][persistence];
      const props = { ...limit('128Gi'), storage: claim(`${size}Mi`), redisConfig } as RedisProps;
      const text = refusal(() => render(props));
      const [, larger, maxmemory] = /size to (\w+), or .* at most (\d+)Mi$/.exec(text) ?? [];
      render({ ...props, storage: claim(larger) });
      render({ ...props, maxmemory: `${maxmemory}Mi` });
      expect(() => render({ ...props, maxmemory: `${Number(maxmemory) + 1}Mi` })).toThrow();
    }),
    { numRuns: 15 },
  );
});

test('modules keep their order, and directives follow them sorted by key', () => {
  const rendered = render({
    modules: [RedisModule.SEARCH, RedisModule.JSON],
    redisConfig: { save: '60 1', 'loadmodule /b.so': '', 'loadmodule /a.so': '', hz: 20 },
    sentinelConfig: { 'sentinel parallel-syncs': 2, loglevel: 'verbose' },
  });
  expect(rendered.directives('redis.conf').slice(-6)).toEqual([
    'loadmodule /usr/local/lib/redis/modules/redisearch.so',
    'loadmodule /usr/local/lib/redis/modules/rejson.so',
    'hz 20',
    'loadmodule /a.so',
    'loadmodule /b.so',
    'save 60 1',
  ]);
  expect(rendered.directives('sentinel.conf').slice(-2)).toEqual([
    'loglevel verbose',
    'sentinel parallel-syncs redis 2',
  ]);
});

test('the heartbeat is checked against the defaults in redis.conf', () => {
  const conf = render().files['redis.conf'];
  const [timeout, period] = ['repl-timeout', 'repl-ping-replica-period'].map(
    (name) => new RegExp(`^${name} (.*)$`, 'm').exec(conf)?.[1] as string,
  );
  const equalValues = { 'repl-timeout': period, 'repl-ping-replica-period': timeout };
  for (const [name, value] of Object.entries(equalValues))
    expect(() => render({ redisConfig: { [name]: value } })).toThrow(
      /repl-timeout \((\d+)\) above repl-ping-replica-period \(\1\)/,
    );
});

describe('defaults adapt to what the user has set', () => {
  // Each value is valid by itself, and most are far from the default.
  const SETTINGS: [path: string, ...values: unknown[]][] = [
    ['development', true],
    ['members', 1, 5],
    ['maxmemory', '16Mi', '20Gi'],
    ['storage', claim('256Mi'), claim('1Ti'), RedisStorage.emptyDir(), inMemory('2Gi')],
    ['resources.redis.memoryLimit', '64Mi', '64Gi'],
    ['resources.redis.memoryRequest', '32Mi', '4Gi', '1500M'],
    ['resources.redis.cpuLimit', '50m'],
    ['resources.redis.ephemeralStorageLimit', '300Mi'],
    ['resources.sentinel.memoryRequest', '256Mi'],
    ['resources.exporter.memoryRequest', '128Mi'],
    ['proxy.resources.memoryRequest', '1Gi'],
    ['redisConfig.appendonly', false],
    ['redisConfig.auto-aof-rewrite-percentage', 1000],
    ['redisConfig.repl-backlog-size', '100mb', '1gb'],
    ['redisConfig.client-output-buffer-limit replica', '2gb 0 0'],
    ['failover.downAfter', '30s'],
    ['failover.minReplicasMaxLag', '10s'],
    ['metrics.serviceMonitor.interval', '5s'],
    ['metrics.serviceMonitor.scrapeTimeout', '45s'],
  ];
  const settings = SETTINGS.flatMap(([path, ...values]) =>
    values.map((value) => ({ path, value })),
  );

  function refused(...chosen: typeof settings) {
    const props: Values = {};
    for (const { path, value } of chosen) {
      const keys = path.split('.');
      const last = keys.pop() as string;
      let parent = props;
      for (const key of keys) {
        parent[key] = { ...(parent[key] as Values) };
        parent = parent[key] as Values;
      }
      parent[last] = value;
    }
    try {
      new Redis(createChart(), 'redis', props);
    } catch (error) {
      const found = findRefusal(error);
      if (found === undefined) throw error;
      return found;
    }
    return undefined;
  }

  test('each setting works alone', () => {
    expect(settings.flatMap((each) => refused(each) ?? [])).toEqual([]);
  });

  test('of two settings that conflict, the refusal names one', () => {
    const blamingOthers = settings.flatMap((one, index) =>
      settings.slice(index + 1).flatMap((other) => {
        const found = one.path === other.path ? undefined : refused(one, other);
        const blamed = found?.prop.replace(/\['(.*)'\]/, '.$1');
        const isWritten = [one, other].some(({ path }) => `${path}.`.startsWith(`${blamed}.`));
        return found === undefined || isWritten ? [] : [[one, other, found.prop]];
      }),
    );
    expect(blamingOthers).toEqual([]);
  });
});
