import { Auth, Engine, ExternalRedis, MaxmemoryPolicy, type RedisProps } from '../../../../../lib';
import { render } from '../../../../support';

const redis = (props: RedisProps = {}) => render(props).directives('redis.conf');
const sentinel = (props: RedisProps = {}) => render(props).directives('sentinel.conf');

it('are readable in YAML: whole lines, without carriage returns and blanks at their ends', () => {
  for (const text of Object.values(render({ auth: Auth.acl() }).files)) {
    expect(text).toMatch(/[^\n]\n$/);
    expect(text).not.toMatch(/\r| +$/m);
  }
});

it('have no placeholder that no script replaces', () => {
  const { files } = render({
    auth: Auth.acl(),
    migration: { from: ExternalRedis.server({ host: 'old' }) },
  });
  const found = Object.keys(files).flatMap((name) =>
    name.endsWith('.sh') ? [] : [...files[name].matchAll(/@[A-Z_]+@|\{\{.*?\}\}/g)],
  );
  expect([...new Set(found.map(String))].sort()).toEqual(['@DOWN_AFTER@', '@MASTER@', '@SELF@']);
});

it('have every directive once', () => {
  const names = redis().map((line) => /^(client-output\S+ )?\S+/.exec(line)?.[0]);
  expect(new Set(names).size).toBe(names.length);
});

it('reflect the settings of the release', () => {
  expect(redis()).toEqual(
    expect.arrayContaining([
      'maxmemory 536mb',
      'min-replicas-to-write 1',
      'min-replicas-max-lag 3',
    ]),
  );
  expect(redis({ maxmemory: '100M', maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU })).toEqual(
    expect.arrayContaining(['maxmemory 100000000', 'maxmemory-policy allkeys-lru']),
  );
  expect(redis({ members: 1 }).join('\n')).not.toMatch(/^min-replicas/m);
  expect(
    sentinel({ members: 5, masterName: 'orders', failover: { timeout: '9s', quorum: 4 } }),
  ).toEqual(
    expect.arrayContaining([
      'sentinel monitor orders @MASTER@ 6379 4',
      'sentinel failover-timeout orders 9000',
      'sentinel parallel-syncs orders 4',
    ]),
  );
});

it.each([
  [Engine.redis('7.2'), []],
  [Engine.redis('8.2'), ['repl-rdb-channel no']],
  [Engine.valkey('8.1'), ['dual-channel-replication-enabled no']],
])('have only directives that the version knows: %p', (engine, lines) => {
  expect(redis({ engine }).filter((line) => /channel/.test(line))).toEqual(lines);
});

it('take the directives of the user, also under an old spelling', () => {
  const lines = redis({
    redisConfig: {
      'repl-ping-slave-period': '3',
      'client-output-buffer-limit slave': '200mb 100mb 30',
    },
  });
  expect(lines).toEqual(
    expect.arrayContaining([
      'repl-ping-replica-period 3',
      'client-output-buffer-limit slave 200mb 100mb 30',
    ]),
  );
  expect(lines.slice(0, -2)).toEqual(redis());
  expect(
    sentinel({
      sentinelConfig: { 'sentinel master-reboot-down-after-period': 1000, loglevel: 'verbose' },
    }),
  ).toEqual(
    expect.arrayContaining([
      'sentinel master-reboot-down-after-period redis 1000',
      'loglevel verbose',
    ]),
  );
});
