import { Testing } from 'cdk8s';
import {
  Auth,
  ClientAuthentication,
  IpFamily,
  IpFamilyPolicy,
  Redis,
  type RedisProps,
  type RedisServiceProps,
  RedisServiceType,
  type ServicesProps,
  Tls,
  TrafficDistribution,
  TrafficPolicy,
} from '../../../../lib';
import { render } from '../../../support';

const service = (name: string, services: ServicesProps, props: RedisProps = {}) =>
  render({ ...props, services }).object('Service', name);

describe('services', () => {
  it('render every setting of a Service for clients', () => {
    const allProps: Required<Omit<RedisServiceProps, 'labels' | 'annotations'>> = {
      type: RedisServiceType.LOAD_BALANCER,
      loadBalancerClass: 'internal',
      loadBalancerSourceRanges: ['192.0.2.0/24'],
      nodePort: 30_379,
      externalTrafficPolicy: TrafficPolicy.LOCAL,
      trafficDistribution: TrafficDistribution.PREFER_SAME_ZONE,
    };
    const { spec } = service('redis-replicas', { replicas: allProps }, { proxy: {} });
    expect(spec).toMatchObject({
      type: 'LoadBalancer',
      loadBalancerClass: 'internal',
      loadBalancerSourceRanges: ['192.0.2.0/24'],
      externalTrafficPolicy: 'Local',
      trafficDistribution: 'PreferSameZone',
    });
    expect(spec.ports[0]).toMatchObject({ port: 6379, nodePort: 30_379 });
  });

  it('change nothing by default', () => {
    expect(render({ services: { client: {} } }).objects).toEqual(render().objects);
  });

  it.each([
    ['IPv4 first', [IpFamily.IPV4, IpFamily.IPV6]],
    ['IPv6 first', [IpFamily.IPV6, IpFamily.IPV4]],
  ])('have both families for clients, and one for members: %s', (_, ipFamilies) => {
    const rendered = render({ services: { ipFamilies }, proxy: {} });
    for (const name of ['redis', 'redis-metrics', 'redis-master', 'redis-replicas'])
      expect(rendered.object('Service', name).spec).toMatchObject({
        ipFamilies,
        ipFamilyPolicy: 'RequireDualStack',
      });
    for (const name of ['redis-0', 'redis-headless'])
      expect(rendered.object('Service', name).spec).toMatchObject({
        ipFamilies: [ipFamilies[0]],
        ipFamilyPolicy: 'SingleStack',
      });
  });

  it('have one family, or both where the cluster has them', () => {
    expect(service('redis', { ipFamilies: [IpFamily.IPV6] }).spec).toMatchObject({
      ipFamilies: ['IPv6'],
    });
    const { spec } = service('redis', { ipFamilyPolicy: IpFamilyPolicy.PREFER_DUAL_STACK });
    expect(spec.ipFamilies).toBeUndefined();
    expect(spec.ipFamilyPolicy).toBe('PreferDualStack');
    expect(
      service('redis-0', { ipFamilyPolicy: IpFamilyPolicy.PREFER_DUAL_STACK }).spec.ipFamilyPolicy,
    ).toBeUndefined();
  });
});

// Reported: two of three connections to redis:6379 reached a replica, where PUBLISH succeeds.
test.each<[RedisProps, number[]]>([
  [{}, [26379]],
  [{ proxy: {} }, [26379]],
  [{ services: { clientRedisPort: true } }, [6379, 26379]],
  [{ members: 1 }, [6379]],
  [{ members: 1, services: { clientRedisPort: true } }, [6379]],
])('the Service <name> leads to a replica only on request: %j', (props, ports) => {
  const { spec } = render(props).object('Service');
  expect(spec.ports.map(({ port }) => port)).toEqual(ports);
});

test('a Service that exposes a release without authentication causes a warning', () => {
  const warns = (services: ServicesProps, props: RedisProps = {}) => {
    const { redis } = render({ auth: Auth.none(), proxy: {}, services, ...props });
    return redis.warnings.some((text) => text.includes('no password'));
  };
  const master = { type: RedisServiceType.LOAD_BALANCER };
  const tls = Tls.fromSecret('tls', { clientAuthentication: ClientAuthentication.REQUIRED });
  for (const name of ['client', 'master', 'replicas'])
    for (const type of Object.values(RedisServiceType))
      expect(warns({ [name]: { type } })).toBe(type !== RedisServiceType.CLUSTER_IP);
  expect(warns({ master }, { auth: Auth.fromSecret() })).toBe(false);
  expect(warns({ master }, { tls })).toBe(false);
  expect(warns({ master: { ...master, loadBalancerSourceRanges: ['192.0.2.0/24'] } })).toBe(false);
});

test("nothing refers to the default name of the proxy's write Service if it has another", () => {
  const props = { proxy: {}, services: { master: { name: 'writes' } } };
  const { redis, objects } = render({ ...props, verification: {} }, 'kv', 'shop');
  expect(objects.map(({ metadata }) => metadata.name)).toContain('writes');
  expect(JSON.stringify(objects)).not.toMatch(/kv.master/i);
  const attributes = { ...props, name: 'kv', namespace: 'shop' };
  const existing = Redis.fromReleaseAttributes(Testing.chart(), 'kv', attributes);
  for (const { connection } of [redis, existing])
    expect(connection.masterAddress).toBe('writes.shop.svc');
});
