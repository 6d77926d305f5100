import { Auth, ClientAuthentication, EnvStyle, ProxyTls, Tls } from '../../../../../lib';
import { refusal, refusalForm, render } from '../../../../support';

const secret = (name: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: 'redis', key: 'redis-password' } },
});

describe('connection', () => {
  it('from any namespace, if the chart names its own', () => {
    const { connection } = render({ masterName: 'orders' }, 'cache', 'shop').redis;
    expect(connection).toMatchObject({
      serviceName: 'cache',
      sentinelHost: 'cache.shop.svc',
      sentinels: [0, 1, 2].map((ordinal) => `cache-${ordinal}.shop.svc:26379`),
      masterName: 'orders',
    });
  });

  it('does not change with the list of Sentinels that it returns', () => {
    const { connection } = render().redis;
    connection.sentinels.pop();
    expect(connection.sentinels).toHaveLength(3);
  });

  it('gives the variables that Spring Boot reads', () => {
    expect(render().redis.connection.env({ style: EnvStyle.SPRING })).toEqual([
      { name: 'SPRING_DATA_REDIS_SENTINEL_MASTER', value: 'redis' },
      {
        name: 'SPRING_DATA_REDIS_SENTINEL_NODES',
        value: 'redis-0:26379,redis-1:26379,redis-2:26379',
      },
      secret('SPRING_DATA_REDIS_PASSWORD'),
      secret('SPRING_DATA_REDIS_SENTINEL_PASSWORD'),
    ]);
  });

  it.each([
    ['SENTINEL', {}],
    ['HOST', { members: 1 }],
  ] as const)('needs a style with a proxy, and %s keeps the variables of %j', (name, before) => {
    const { connection } = render({ proxy: {} }).redis;
    expect(refusal(() => connection.env())).toContain(`EnvStyle.${name} } to keep`);
    expect(connection.env({ style: EnvStyle[name] })).toEqual(
      render(before).redis.connection.env(),
    );
  });

  it.each([{ proxy: {} }, { members: 1 }])('gives a host and a URL: %j', (props) => {
    const { connection } = render(props, 'redis', 'shop').redis;
    expect(connection.masterAddress).toBe('redis-master.shop.svc');
    expect(connection.env({ style: EnvStyle.SPRING })).toEqual([
      { name: 'SPRING_DATA_REDIS_HOST', value: 'redis-master.shop.svc' },
      { name: 'SPRING_DATA_REDIS_PORT', value: '6379' },
      secret('SPRING_DATA_REDIS_PASSWORD'),
    ]);
    expect(
      connection.env({ style: EnvStyle.HOST, prefix: 'CACHE_', database: 2, url: true }),
    ).toEqual([
      { name: 'CACHE_REDIS_HOST', value: 'redis-master.shop.svc' },
      { name: 'CACHE_REDIS_PORT', value: '6379' },
      secret('CACHE_REDIS_PASSWORD'),
      {
        name: 'CACHE_REDIS_URL',
        value: 'redis://default:$(CACHE_REDIS_PASSWORD)@redis-master.shop.svc:6379/2',
      },
      { name: 'CACHE_REDIS_DB', value: '2' },
    ]);
  });

  it.each([
    ['a password', undefined, undefined, false],
    ['users', Auth.acl(), undefined, false],
    ['no password', Auth.none(), undefined, true],
    ['no password', Auth.none(), false, false],
  ])('with %s, has a URL only if that cannot break or was asked for', (_, auth, url, hasUrl) => {
    const variables = render({ members: 1, auth }).redis.connection.envVariables({ url });
    expect('REDIS_URL' in variables).toBe(hasUrl);
  });

  it('has no Sentinel and no replicas with one server', () => {
    const { connection } = render({ members: 1 }).redis;
    expect(connection.replicasAddress).toBeUndefined();
    for (const prop of ['sentinels', 'sentinelPort', 'masterName'] as const)
      expect(refusal(() => connection[prop])).toMatch(`connection.${prop}: the release is one`);
    expect(refusal(() => connection.env({ style: EnvStyle.SENTINEL }))).toMatch(refusalForm);
  });

  it('has no host with several members and no proxy', () => {
    expect(render().redis.connection.masterAddress).toBeUndefined();
    expect(refusal(() => render().redis.connection.env({ style: EnvStyle.HOST }))).toMatch(
      /^env.style: the release has no proxy/,
    );
  });

  it('has no password variable without a password', () => {
    const { connection } = render({ auth: Auth.none() }).redis;
    expect(connection.passwordSecret).toBeUndefined();
    for (const env of [connection.env(), connection.env({ style: EnvStyle.SPRING })])
      expect(JSON.stringify(env)).not.toMatch(/password/i);
  });
});

describe('connection with users', () => {
  const { connection } = render({
    auth: Auth.acl({
      users: [{ name: 'shop' }, { name: 'reports', secret: 'others', passwordKey: 'R' }],
    }),
  }).redis;
  const named = (env: { name: string }[]) =>
    Object.fromEntries(env.map((each) => [each.name, each]));

  it('returns the only user, and never picks one of several', () => {
    const only = render({ auth: Auth.acl({ users: [{ name: 'shop' }] }) }).redis.connection;
    expect(only.username).toBe('shop');
    expect(only.passwordSecret).toMatchObject({ secret: { name: 'redis' }, key: 'shop-password' });
    for (const prop of ['username', 'passwordSecret'] as const)
      expect(refusal(() => connection[prop])).toMatch(/^user: the release has several users/);
  });

  it('returns a user by name, for redis and for Sentinel', () => {
    const env = named(connection.env({ user: 'shop' }));
    expect(env.REDIS_USERNAME).toMatchObject({ value: 'shop' });
    expect(env.REDIS_SENTINEL_USERNAME).toMatchObject({ value: 'shop' });
    const other = named(connection.env({ style: EnvStyle.SPRING, user: 'reports' }));
    expect(other.SPRING_DATA_REDIS_SENTINEL_USERNAME).toMatchObject({ value: 'reports' });
    expect(other.SPRING_DATA_REDIS_PASSWORD).toMatchObject({
      valueFrom: { secretKeyRef: { name: 'others', key: 'R' } },
    });
  });
});

describe('connection with TLS', () => {
  it('returns the server name and the authority for verification', () => {
    const { connection } = render({ tls: Tls.fromSecret('certificates') }, 'redis', 'shop').redis;
    expect(connection.tlsServerName).toBe('redis.shop.svc');
    expect(connection.caSecret).toMatchObject({ secret: { name: 'certificates' }, key: 'ca.crt' });
    expect(connection.env().slice(-3)).toEqual([
      { name: 'REDIS_TLS', value: 'true' },
      { name: 'REDIS_TLS_SERVERNAME', value: 'redis.shop.svc' },
      {
        name: 'REDIS_TLS_CA',
        valueFrom: { secretKeyRef: { name: 'certificates', key: 'ca.crt' } },
      },
    ]);
    expect(connection.env({ style: EnvStyle.SPRING })).toContainEqual({
      name: 'SPRING_DATA_REDIS_SSL_ENABLED',
      value: 'true',
    });
    expect(render().redis.connection.tlsServerName).toBeUndefined();
  });

  it('waits for the master with a client certificate, if clients need one', () => {
    const tls = Tls.fromSecret('certificates', {
      clientAuthentication: ClientAuthentication.REQUIRED,
    });
    const { connection } = render({ tls }).redis;
    const mount = { name: 'mine', mountPath: '/mine' };
    const container = connection.waitForMaster({ certificate: mount });
    expect(container.volumeMounts).toEqual([mount]);
    expect(container.env).toContainEqual({ name: 'REDIS_TLS_DIR', value: '/mine' });
    const text = refusal(() => connection.waitForMaster());
    expect(text).toMatch(/^certificate: the release requires client certificates/);
    expect(text).toMatch(refusalForm);
  });

  it('waits in plaintext and without a certificate, if the proxy originates TLS', () => {
    const clientAuthentication = ClientAuthentication.REQUIRED;
    const tls = Tls.fromSecret('certificates', { clientAuthentication });
    const { connection } = render({ tls, proxy: { tls: ProxyTls.ORIGINATE } }).redis;
    expect(JSON.stringify(connection.waitForMaster().env)).not.toMatch(/TLS|rediss/);
    expect(JSON.stringify(connection.env({ style: EnvStyle.SPRING }))).not.toContain('SSL');
  });
});

describe('waitForMaster', () => {
  it('has variables for all that its script reads', () => {
    const props = { auth: Auth.acl(), tls: Tls.fromSecret('certificates') };
    const certificate = { name: 'tls', mountPath: '/tls' };
    const containers = [1, 3].map((members) =>
      render({ ...props, members }).redis.connection.waitForMaster({ certificate }),
    );
    const given = containers.flatMap(({ env = [] }) => env.map(({ name }) => name));
    const read = String(containers[0].command).match(/(?<=\$)REDIS_[A-Z_]+/g) ?? [];
    expect(read.length).toBeGreaterThan(0);
    for (const name of read) expect(given).toContain(name);
  });

  it('has no comments, whose rewording would restart the application', () => {
    expect(String(render().redis.connection.waitForMaster().command)).not.toMatch(/(^|[ ,])# /m);
  });

  it('leaves the user to the platform if the release does', () => {
    const { connection } = render({ pod: { securityContext: { assignedByPlatform: true } } }).redis;
    expect(connection.waitForMaster().securityContext?.runAsUser).toBeUndefined();
  });

  it('has a name that is short enough for the longest release', () => {
    expect(
      render({}, 'x'.repeat(52)).redis.connection.waitForMaster().name.length,
    ).toBeLessThanOrEqual(63);
  });
});
