import { ExternalRedis, type RedisProps, Tls } from '../../../../../lib';
import { named, refusal, render } from '../../../../support';

const passwordSecret = { secret: 'old', key: 'redis-password' };
const from = ExternalRedis.sentinel({
  hosts: ['old.shop.svc', 'old-1.shop.svc'],
  masterName: 'redis',
  passwordSecret,
});
const migrating = (props: RedisProps = {}) => render({ migration: { from }, ...props });

it('mounts the password of the source into the container redis only', () => {
  const { pod } = migrating();
  const mounts = (name: string) =>
    named(pod.containers, name).volumeMounts.map((each) => each.name);
  expect(mounts('redis')).toContain('source');
  expect(mounts('sentinel')).not.toContain('source');
  expect(pod.volumes).toContainEqual({
    name: 'source',
    secret: {
      secretName: 'old',
      defaultMode: 0o440,
      items: [{ key: 'redis-password', path: 'password' }],
    },
  });
});

it('has no Services for clients, whose names the old release may have, and no alerts', () => {
  const names = (props: RedisProps) =>
    render(
      { proxy: {}, metrics: { alerts: {}, serviceMonitor: {} }, ...props },
      'redis',
      'shop',
    ).objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  const withheld = names({}).filter(
    (name) => !name.startsWith('ConfigMap') && !names({ migration: { from } }).includes(name),
  );
  expect(withheld).toEqual([
    'Service redis-headless',
    'Service redis',
    'Service redis-metrics',
    'ServiceMonitor redis',
    'PrometheusRule redis',
    'NetworkPolicy redis',
    'Service redis-master',
    'Service redis-replicas',
    'Service redis-proxy-metrics',
    'PodDisruptionBudget redis',
  ]);
});

it("protects its members, and replaces none of the source's objects", () => {
  const release = migrating();
  const namesakes = release.objects.filter(({ metadata }) => metadata.name === 'redis');
  expect(namesakes.map(({ kind }) => kind)).toEqual(['StatefulSet']);
  const { selector } = release.statefulSet;
  expect(release.object('NetworkPolicy', 'redis-migration').spec.podSelector).toEqual(selector);
  expect(release.object('PodDisruptionBudget', 'redis-migration').spec.selector).toEqual(selector);
});

it('lets the members connect to the ports of the source, anywhere', () => {
  const [{ ports, to }] = migrating()
    .object('NetworkPolicy', 'redis-migration')
    .spec.egress.slice(-1);
  expect(to).toBeUndefined();
  expect(ports).toEqual(
    expect.arrayContaining([26379, 6379].map((port) => ({ port, protocol: 'TCP' }))),
  );
});

const tls = Tls.fromSecret('tls', { acceptRemoteCodeExecution: true });
it.each([
  [
    'a source that has TLS, and a release without',
    { migration: { from: ExternalRedis.server({ host: 'old', tls: true }) } },
    /^migration.from.tls: both must use TLS/,
  ],
  [
    'a release that has TLS, and a source without',
    { migration: { from }, tls },
    /^migration.from.tls: both must use TLS/,
  ],
  [
    'a user of the source',
    { migration: { from: ExternalRedis.server({ host: 'old', username: 'shop' }) } },
    /^migration.from.username: the release has no such user/,
  ],
])('fails with %s', (_, props, message) => {
  expect(refusal(() => render(props))).toMatch(message);
});

describe.each<[string, RedisProps]>([
  ['a proxy', { proxy: {} }],
  ['no proxy', {}],
  ['a renamed Service', { proxy: {}, services: { master: { name: 'redis-primary' } } }],
])('with %s', (_, props) => {
  const names = ['', '-0', '-2', '-3', '-headless', '-master', '-replicas', '-primary', '-node-0'];

  it.each(['migration', 'copy'])('a %s can name any Service but its own', (prop) => {
    const readsFrom = (host: string) =>
      render({ ...props, [prop]: { from: ExternalRedis.server({ host }) } }, 'redis', 'shop');
    const own = readsFrom('old')
      .objects.filter(({ kind }) => kind === 'Service')
      .map(({ metadata }) => metadata.name);
    for (const name of names.map((suffix) => `redis${suffix}`)) {
      if (!own.includes(name)) readsFrom(`${name}.shop.svc`);
      else
        for (const domain of ['', '.shop', '.shop.svc', '.shop.svc.cluster.local'])
          expect(refusal(() => readsFrom(name + domain))).toMatch(`${prop}.from: `);
    }
    readsFrom('redis-0.staging.svc');
  });
});
