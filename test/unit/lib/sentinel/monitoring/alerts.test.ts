import { parse } from 'yaml';
import {
  AlertFormat,
  type AlertsProps,
  Auth,
  MaxmemoryPolicy,
  RedisStorage,
  Tls,
} from '../../../../../lib';
import { runbookUrl } from '../../../../../lib/metrics/alerts/runbooks';
import type { RedisProps } from '../../../../../lib/sentinel/redis-props';
import { type Manifest, render } from '../../../../support';

const rendered = (
  alerts: AlertsProps = {},
  props: RedisProps = {},
  namespace: string | undefined = 'shop',
) => render({ ...props, metrics: { ...props.metrics, alerts } }, 'redis', namespace);

const flattenRules = (rule: Manifest<'PrometheusRule'>) =>
  rule.spec.groups.flatMap(({ rules }) => rules);
const rules = (props: RedisProps = {}, alerts: AlertsProps = {}) =>
  flattenRules(rendered(alerts, props).object('PrometheusRule'));
const find = (all: ReturnType<typeof rules>, name: string) =>
  all.filter(({ alert }) => alert === name)[0];
const names = (props: RedisProps) => rules(props).map(({ alert }) => alert);

it('have a severity, a sentence about the release, and a runbook', () => {
  for (const { labels, annotations, alert } of rules({ proxy: {} })) {
    expect(labels.severity).toMatch(/^(critical|warning)$/);
    expect(labels).toMatchObject({ namespace: 'shop', release: 'redis' });
    expect(annotations.summary).toMatch(/^shop\/redis: \S.*[^.]$/);
    expect(annotations.description).toMatch(/^[A-Z].*\.$/);
    expect(annotations.runbook_url).toMatch(
      new RegExp(`(^|/)docs/runbooks/alerts\\.md#${alert.toLowerCase()}$`),
    );
  }
});

it('are about this release only', () => {
  for (const { expr } of rules({ proxy: {}, tls: Tls.fromSecret('redis-tls') }))
    for (const [selector] of expr.matchAll(/\{.*?\}/g))
      expect(selector).toMatch(/namespace="shop",.*redis/);
});

it('follow the settings of the release', () => {
  const five = rules({
    members: 5,
    failover: { minReplicasMaxLag: '7s', downAfter: '10s' },
    metrics: { serviceMonitor: { interval: '1m' } },
  });
  expect(find(five, 'RedisWritesBlocked')).toMatchObject({
    expr: expect.stringMatching(/ <= 7\) or vector\(0\)\) < 2 and /),
    for: '127s',
  });
  expect(find(five, 'RedisSentinelMissing').expr).toMatch(/ < 5$/);
  // down-after, two elections, two scrapes
  expect(find(five, 'RedisNoMaster').for).toBe('150s');
  expect(find(rules(), 'RedisNoMaster').for).toBe('74s');
});

it('leave out what the release does not have', () => {
  expect(names({ members: 1 })).toEqual(
    expect.not.arrayContaining([
      'RedisSentinelsDisagree',
      'RedisReplicaDown',
      'RedisWritesBlocked',
    ]),
  );
  expect(names({ storage: RedisStorage.emptyDir() })).not.toContain('RedisVolumeNearFull');
  expect(names({ auth: Auth.none() })).not.toContain('RedisPasswordsRefused');
  expect(names({})).not.toContain('RedisProxyWithoutMaster');
  expect(names({})).not.toContain('RedisCertificateExpires');
  expect(names({ failover: { allowMinorityWrites: true, minReplicasToWrite: 0 } })).not.toContain(
    'RedisWritesBlocked',
  );
});

it('take a full memory for normal where the server makes room', () => {
  const about = (maxmemoryPolicy?: MaxmemoryPolicy) =>
    names({ maxmemoryPolicy }).filter((name) => /MemoryNearLimit|Evicts/.test(name));
  expect(about()).toEqual(['RedisMemoryNearLimit']);
  expect(about(MaxmemoryPolicy.VOLATILE_LRU)).toEqual(['RedisMemoryNearLimit', 'RedisEvictsKeys']);
  expect(about(MaxmemoryPolicy.ALLKEYS_LFU)).toEqual(['RedisEvictsKeys']);
});

it('are a rule file without the Prometheus Operator', () => {
  const file = rendered({ format: AlertFormat.CONFIG_MAP }).object('ConfigMap', 'redis-alerts')
    .data['shop-redis.rules.yaml'];
  expect(parse(file)).toEqual(rendered().object('PrometheusRule').spec);
});

it('lead to the runbooks of the published version', () => {
  const repository = { url: 'git+https://git.example.com/team/project.git' };
  const address =
    'https://git.example.com/team/project/blob/v1.2.3/docs/runbooks/alerts.md#redisdown';
  expect(runbookUrl('RedisDown', undefined, { version: '1.2.3', repository })).toBe(address);
});
