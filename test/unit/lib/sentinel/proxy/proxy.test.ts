import {
  Auth,
  ClientAuthentication,
  Engine,
  ExternalRedis,
  type ProxyProps,
  ProxyTls,
  type RedisProps,
  Tls,
} from '../../../../../lib';
import { textFile } from '../../../../../lib/core';
import { type Rendered, render } from '../../../../support';

const rendered = (proxy: ProxyProps = {}, props: RedisProps = {}) =>
  render({ ...props, proxy }, 'redis', 'shop');
const deployment = (release: Rendered) => release.object('Deployment', 'redis-proxy').spec;
const container = (release: Rendered) => deployment(release).template.spec.containers[0];
const configMap = (release: Rendered): string =>
  deployment(release).template.spec.volumes[0].configMap.name;
const conf = (release: Rendered): string =>
  release.object('ConfigMap', configMap(release)).data['haproxy.cfg'];

const replicaInfo = (link: string, announced: number): string =>
  `role:slave\r\n${link}\r\nslave_read_only:1\r\nreplica_announced:${announced}\r\n`;

describe('haproxy.cfg', () => {
  const readKeepalive = (release: Rendered) =>
    [...conf(release).matchAll(/clitcpka-\w+ (\d+)/g)].map(([, value]) => Number(value));

  it('probes idle clients when the members would', () => {
    const release = rendered();
    const [, seconds] =
      /^tcp-keepalive (\d+)/m.exec(textFile('server/scripts', 'redis.conf')) ?? [];
    expect(readKeepalive(release)[0]).toBe(Number(seconds));
  });

  it.each([
    [300, [300, 100, 3]],
    [2, [2, 1, 3]],
    [0, []],
  ])('follows a tcp-keepalive of %d', (seconds, expected) => {
    const release = rendered({}, { redisConfig: { 'tcp-keepalive': seconds } });
    expect(readKeepalive(release)).toEqual(expected);
  });

  const ONE_GOOD = 'role:master,connected_slaves:1,min_slaves_good_slaves:1';

  // A comma stands for a line break, and a semicolon for a comma.
  it.each<[number, string, boolean]>([
    [3, `${ONE_GOOD},slave0:ip=10.0.0.2;port=6379,`, true],
    [3, `${ONE_GOOD},slave0:ip=fd00::2;port=6379,`, true],
    // A backup alone does not make a master the real one.
    [3, `${ONE_GOOD},slave0:ip=cafe.invalid;port=6379,`, false],
    [3, `${ONE_GOOD},slave0:ip=cafe.invalid;port=6379,slave1:ip=10.0.0.2;port=6379,`, true],
    [3, 'role:master,connected_slaves:1,min_slaves_good_slaves:0,slave0:ip=10.0.0.2;', false],
    [5, 'role:master,connected_slaves:2,min_slaves_good_slaves:2,slave0:ip=10.0.0.2;', true],
    [5, 'role:master,connected_slaves:2,min_slaves_good_slaves:1,slave0:ip=10.0.0.2;', false],
    // A reply may arrive in parts.
    [3, 'role:master,connected_slaves:1,', false],
    [3, 'role:master,connected_slaves:1,m', false],
    [3, 'role:master,connected_slaves:1,min_slaves_good_slaves:', false],
    // One server that is growing needs no replicas.
    [3, 'role:master,connected_slaves:0,master_failover_state:no-failover,', true],
    [3, 'role:master,connected_slaves:0,replicas_waiting_psync:0,', true],
    [3, 'role:master,connected_slaves:2,slave0:ip=', true],
    // A member of a migration is a replica, even if others replicate from it.
    [3, 'role:slave,master_link_status:up,connected_slaves:1,slave0:ip=', false],
  ])('with %d members, sends writes to a server that reports %s: %s', (members, info, expected) => {
    const [, check] =
      /defaults master-check.*?rstring "(.*?)"/s.exec(conf(rendered({}, { members }))) ?? [];
    const reply = info.replaceAll(',', '\r\n').replaceAll(';', ',');
    expect(new RegExp(check).test(reply)).toBe(expected);
  });

  it('does not count replicas if the master needs none', () => {
    // The server does not say it then.
    expect(
      conf(rendered({}, { failover: { allowMinorityWrites: true, minReplicasToWrite: 0 } })),
    ).not.toContain('min_slaves');
  });

  it.each<[object, boolean]>([
    [{}, false],
    [{ members: 5 }, false],
    [{ failover: { allowMinorityWrites: true, minReplicasToWrite: 0 } }, true],
  ])('sends readers to a master only if it needs no replicas: %j', (props, expected) => {
    const [, check] = /listen replicas.*?rstring "(.*?)"/s.exec(conf(rendered({}, props))) ?? [];
    expect(new RegExp(check).test('role:master\r\nconnected_slaves:0\r\nmaster_')).toBe(expected);
    const withBackup = 'connected_slaves:1\r\nslave0:ip=backup.invalid,port=1\r\nmaster_';
    expect(new RegExp(check).test(`role:master\r\n${withBackup}`)).toBe(expected);
    const withMember = 'slave0:ip=backup.invalid,port=1\r\nslave1:ip=10.0.0.1,port=1\r\nmaster_';
    expect(`role:master\r\nconnected_slaves:2\r\n${withMember}`).not.toMatch(new RegExp(check));
    expect(replicaInfo('master_link_status:up', 1)).toMatch(new RegExp(check));
  });

  const migration = { from: ExternalRedis.server({ host: 'old.example' }) };

  it.each<[string, number, RedisProps, boolean]>([
    ['master_link_status:up', 1, {}, true],
    ['master_link_status:up', 0, {}, false],
    ['master_link_down_since_seconds:9', 1, {}, true],
    ['master_link_down_since_seconds:9', 0, {}, false],
    ['master_link_down_since_seconds:10', 1, {}, false],
    ['master_link_status:up', 0, { migration }, true],
    ['master_link_down_since_seconds:10', 0, { migration }, false],
  ])(
    'sends no reader to a held-back replica: %s, announced %d, case %#',
    (link, announced, props, expected) => {
      const [, check] = /listen replicas.*?rstring "(.*?)"/s.exec(conf(rendered({}, props))) ?? [];
      expect(new RegExp(check).test(replicaInfo(link, announced))).toBe(expected);
    },
  );

  it('logs in as the user proxy, or with the one password, or not at all', () => {
    const withUsers = rendered({}, { auth: Auth.acl({ users: [{ name: 'shop' }] }) });
    expect(conf(withUsers)).toContain('AUTH\\r\\n\\$5\\r\\nproxy\\r\\n');
    expect(container(withUsers).env[0].valueFrom.secretKeyRef).toEqual({
      name: 'redis',
      key: 'proxy-password',
    });
    expect(conf(rendered())).toContain('AUTH\\r\\n\\$7\\r\\ndefault\\r\\n');
    expect(container(rendered()).env[0].valueFrom.secretKeyRef).toEqual({
      name: 'redis',
      key: 'redis-password',
    });
    const open = rendered({}, { auth: Auth.none() });
    expect(conf(open)).not.toContain('AUTH');
    expect(JSON.stringify(container(open).env)).not.toContain('PASSWORD');
  });

  it('encrypts its questions, and what clients send only if it is told to', () => {
    const withTls = (clientAuthentication?: ClientAuthentication): RedisProps => ({
      engine: Engine.valkey('9.1'),
      tls: Tls.fromSecret('redis-tls', { clientAuthentication }),
    });
    expect(conf(rendered({}, withTls()))).toMatch(
      / check-ssl verify required ca-file \/run\/tls\/ca.crt$/m,
    );
    expect(conf(rendered({ tls: ProxyTls.ORIGINATE }, withTls()))).toMatch(
      / ssl verify required ca-file \/run\/tls\/ca.crt$/m,
    );
    expect(conf(rendered({}, withTls(ClientAuthentication.REQUIRED)))).toMatch(
      /ca.crt crt \/run\/tls\/tls.crt$/m,
    );
    expect(conf(rendered())).not.toMatch(/ssl|tls/);
  });
});

describe('the Deployment', () => {
  it('rolls when haproxy.cfg changes', () => {
    expect(configMap(rendered())).toBe(configMap(rendered()));
    expect(configMap(rendered())).not.toBe(configMap(rendered({}, { members: 5 })));
  });
});

describe('the other objects', () => {
  it('are selected by the ServiceMonitor', () => {
    const release = rendered({}, { metrics: { serviceMonitor: {} } });
    const { matchLabels } = release.object('ServiceMonitor').spec.selector;
    expect(release.object('Service', 'redis-proxy-metrics').metadata.labels).toMatchObject(
      matchLabels,
    );
  });

  it('let one proxy go at a time, unless there is only one', () => {
    const { maxUnavailable, unhealthyPodEvictionPolicy } = rendered().object(
      'PodDisruptionBudget',
      'redis-proxy',
    ).spec;
    expect(maxUnavailable).toBe(1);
    expect(unhealthyPodEvictionPolicy).toBe('AlwaysAllow');
    expect(rendered({ replicas: 1 }).names()).not.toContain('PodDisruptionBudget redis-proxy');
  });

  it('are named in the certificate of the release', () => {
    const tls = Tls.certManager({ issuerRef: { name: 'ca' } });
    const { dnsNames } = rendered({}, { engine: Engine.valkey('9.1'), tls }).object(
      'Certificate',
      'redis-tls',
    ).spec;
    expect(dnsNames).toEqual(
      expect.arrayContaining(['redis-master.shop.svc', 'redis-replicas.shop.svc']),
    );
  });
});
