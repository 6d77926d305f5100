import { Auth, Engine, ExternalRedis, type RedisProps } from '../../../../../lib';
import { render } from '../../../../support';

const redis = (props: RedisProps = {}) => render(props).directives('redis.conf');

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

it.each([
  [Engine.redis('7.2'), []],
  [Engine.redis('8.2'), ['repl-rdb-channel no']],
  [Engine.valkey('8.1'), ['dual-channel-replication-enabled no']],
])('have only directives that the version knows: %p', (engine, lines) => {
  expect(redis({ engine }).filter((line) => /channel/.test(line))).toEqual(lines);
});
