import { ApiObject, Testing } from 'cdk8s';
import * as plus27 from 'cdk8s-plus-27';
import * as plusNewest from 'cdk8s-plus-34';
import { Auth, EnvStyle, Peer, Redis, type RedisProps, Tls } from '../../../lib';
import { createChart, find, refusal } from '../../support';

// A release beside other constructs: applications of cdk8s-plus, applications of other apps, and
// the conventions of cdk8s constructs.

describe.each([
  ['cdk8s-plus-27', plus27],
  ['the newest cdk8s-plus', plusNewest as unknown as typeof plus27],
])('an application of %s', (_, kplus) => {
  function application(props?: RedisProps) {
    const chart = createChart('shop');
    const redis = new Redis(chart, 'redis', props);
    const deployment = new kplus.Deployment(chart, 'shop', {
      metadata: { name: 'shop' },
      containers: [{ image: 'shop:1', envVariables: { PORT: kplus.EnvValue.fromValue('80') } }],
    });
    redis.connect(deployment);
    return { chart, redis, deployment };
  }

  test('gets the variables of the connection before its own', () => {
    const { chart, redis } = application();
    const [{ env }] = find(Testing.synth(chart), 'Deployment', 'shop').spec.template.spec
      .containers;
    expect(env).toEqual([...redis.connection.env(), { name: 'PORT', value: '80' }]);
  });

  test('is let in, whoever else may connect', () => {
    const { chart, deployment } = application({
      networkPolicy: { allowFrom: [Peer.pods({ app: 'other' })] },
    });
    const { ingress } = find(Testing.synth(chart), 'NetworkPolicy', 'redis').spec;
    expect(ingress[1].from).toEqual([
      { podSelector: { matchLabels: { app: 'other' } } },
      { podSelector: { matchLabels: expect.objectContaining(deployment.matchLabels) } },
    ]);
  });
});

describe('Redis.fromReleaseAttributes', () => {
  test('connects as the release itself does, and makes no objects', () => {
    const there = createChart('data');
    const props = {
      members: 5,
      masterName: 'orders',
      auth: Auth.acl({ users: [{ name: 'shop' }] }),
      tls: Tls.fromSecret('certificates'),
    };
    const { connection } = new Redis(there, 'redis', { name: 'store', ...props });
    const here = createChart('shop');
    const existing = Redis.fromReleaseAttributes(here, 'redis', {
      name: 'store',
      namespace: 'data',
      ...props,
    });
    expect(existing.connection.env()).toEqual(connection.env());
    expect(existing.connection.env({ style: EnvStyle.SPRING, user: 'shop' })).toEqual(
      connection.env({ style: EnvStyle.SPRING, user: 'shop' }),
    );
    expect(existing.connection.waitForMaster()).toEqual(connection.waitForMaster());
    for (const attribute of [
      'sentinelHost',
      'port',
      'sentinelPort',
      'sentinels',
      'masterName',
      'username',
      'passwordSecret',
      'caSecret',
      'tlsServerName',
    ] as const)
      expect({ [attribute]: existing.connection[attribute] }).toEqual({
        [attribute]: connection[attribute],
      });
    expect(Testing.synth(here)).toEqual([]);
  });

  test('is in the namespace of the chart by default', () => {
    expect(
      Redis.fromReleaseAttributes(createChart('shop'), 'redis', { name: 'redis' }).connection
        .sentinelHost,
    ).toBe('redis.shop.svc');
  });

  test.each<[string, object, RegExp]>([
    ['no name', {}, /^name: a required field is missing/],
    [
      'an invalid namespace',
      { name: 'redis', namespace: 'My Shop' },
      /^namespace: not a valid namespace name/,
    ],
    [
      'two members',
      { name: 'redis', members: 2 },
      /^members: losing one of two members leaves no majority/,
    ],
    ['a password as text', { name: 'redis', auth: 'secret' }, /^auth: must be an instance of Auth/],
  ])('fails for %s', (_, props, message) => {
    expect(
      refusal(() => Redis.fromReleaseAttributes(createChart(), 'redis', props as never)),
    ).toMatch(message);
  });
});

describe('a construct of cdk8s', () => {
  test('has the StatefulSet as its default child', () => {
    const redis = new Redis(createChart(), 'redis');
    expect(ApiObject.of(redis)).toBe(redis.statefulSet);
  });

  test('takes ids in PascalCase and camelCase', () => {
    const chart = createChart();
    expect(new Redis(chart, 'Cache').name).toBe('cache');
    expect(new Redis(chart, 'SessionCache').name).toBe('session-cache');
    expect(new Redis(chart, 'pageCache').name).toBe('page-cache');
  });

  test('accepts an object of another kind, name, or namespace', () => {
    const chart = createChart();
    new Redis(chart, 'redis');
    new ApiObject(chart, 'kind', { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'redis' } });
    new ApiObject(chart, 'name', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'other' },
    });
    new ApiObject(chart, 'namespace', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'redis', namespace: 'other' },
    });
    expect(() => Testing.synth(chart)).not.toThrow();
  });
});
