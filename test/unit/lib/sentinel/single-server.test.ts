import { Yaml } from 'cdk8s';
import {
  AclAccess,
  Auth,
  Engine,
  ExternalRedis,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../../lib';
import { refusal, render } from '../../../support';
import { shellCode } from '../../../support/scripts';

const one = (props: RedisProps = {}) => render({ members: 1, ...props });
const limit = (memoryLimit: string) => ({ resources: { redis: { memoryLimit } } });

const NO_METRICS = { metrics: { enabled: false } };
const EMPTY_DIR = { storage: RedisStorage.emptyDir() };
const NO_FILES = { redisConfig: { appendonly: false } };
const TLS = { tls: Tls.fromSecret('redis-tls') };

/** A directive's size in MiB, or 0 if redis.conf lacks it. */
function mebibytes(props: RedisProps, directive: string): number {
  const line = new RegExp(`^${directive} (\\d+)mb$`, 'm').exec(render(props).files['redis.conf']);
  return Number(line?.[1] ?? 0);
}

describe('the objects', () => {
  it('have one container, with the requests of the user', () => {
    const redis = { cpuRequest: '20m', memoryLimit: '64Mi' };
    const { containers } = one({ ...NO_METRICS, resources: { redis } }).pod;
    expect(containers.map(({ resources }) => resources.requests)).toEqual([
      { cpu: '20m', memory: '64Mi' },
    ]);
  });

  it('are at most 780 lines, with a password, a PVC and a NetworkPolicy', () => {
    const rendered = one({ ...NO_METRICS, namespace: 'shop' });
    expect(rendered.names()).toContain('NetworkPolicy redis');
    expect(Yaml.stringify(...rendered.objects).split('\n').length).toBeLessThanOrEqual(780);
  });

  it("have neither Sentinel's port nor its metrics", () => {
    const auth = Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] });
    const metrics = { serviceMonitor: {}, alerts: {}, dashboard: {} };
    const { objects, files } = one({ ...TLS, auth, metrics, namespace: 'shop' });
    expect(JSON.stringify(objects)).not.toMatch(
      /26379|(tcp|http)-sentinel|redis_sentinel|redis_connected_slave/,
    );
    expect(files['users.acl']).not.toMatch(/^sentinel/m);
  });

  it('have a certificate that names that Service', () => {
    const { dnsNames } = one({ tls: Tls.certManager({ issuerRef: { name: 'ca' } }) }).object(
      'Certificate',
      'redis-tls',
    ).spec;
    expect(dnsNames).toContain('redis-master');
  });
});

describe.each<[string, RedisProps]>([
  ['the defaults', {}],
  ['no append-only file', NO_FILES],
  ['TLS and Valkey', { ...TLS, engine: Engine.valkey('9.1') }],
])('the scripts with %s', (_, props) => {
  const { files, pod } = one(props);
  const scripts = Object.keys(files).filter((name) => name.endsWith('.sh'));
  const code = scripts.map((name) => shellCode(files[name])).join('\n');

  it('are all used, except the one for operators', () => {
    const callers = code + JSON.stringify(pod) + files['release.env'];
    expect(scripts.filter((name) => !callers.includes(name))).toEqual(['cli.sh']);
  });

  it('call every function that they define', () => {
    const defined = [...code.matchAll(/^(\w+)\(\)/gm)].map(([, name]) => name);
    const isCalled = (name: string) => new RegExp(`(?<![\\w/-])${name}(?![\\w(./-])`).test(code);
    expect(defined).toContain('main');
    expect(defined.filter((name) => !isCalled(name))).toEqual([]);
  });
});

describe('the memory', () => {
  it.each<RedisProps>([
    {},
    { development: true },
    EMPTY_DIR,
    NO_FILES,
    limit('256Mi'),
    { ...limit('64Mi'), ...EMPTY_DIR, ...NO_FILES },
    limit('2600Mi'), // where the default volume doubles
    { resources: { redis: { memoryRequest: '4Gi' } } },
    { storage: RedisStorage.persistentVolumeClaim({ size: '1Gi' }) },
  ])('leaves the same room and volume as three members do: %j', (props) => {
    const room = (members: number) =>
      mebibytes({ ...props, members }, 'maxmemory') -
      mebibytes({ ...props, members }, 'repl-backlog-size');
    expect(room(1)).toBe(room(3));
    expect(one(props).statefulSet.volumeClaimTemplates).toEqual(
      render(props).statefulSet.volumeClaimTemplates,
    );
  });
});

describe('what needs Sentinel', () => {
  const from = ExternalRedis.server({ host: 'old' });

  it.each<[string, RedisProps]>([
    ['proxy', { proxy: {} }],
    ['migration', { migration: { from } }],
    ['services.replicas', { services: { replicas: {} } }],
    ['masterName', { masterName: 'mymaster' }],
    ['failover', { failover: { quorum: 2 } }],
    ['sentinelConfig', { sentinelConfig: { loglevel: 'verbose' } }],
    ['resources.sentinel', { resources: { sentinel: { cpuRequest: '10m' } } }],
    ['passwordlessDiscovery', { passwordlessDiscovery: true }],
    ['metrics.sentinel', { metrics: { sentinel: true } }],
    ['metrics.sentinelPort', { metrics: { sentinelPort: 9200 } }],
    [
      'auth.users[0].access',
      { auth: Auth.acl({ users: [{ name: 'finder', access: AclAccess.discoveryOnly() }] }) },
    ],
  ])('is refused with the fix: %s', (prop, props) => {
    const message = refusal(() => one(props));
    expect(message.split(': ')[0]).toBe(prop);
    expect(message).toContain('set members: 3, with development: true on a laptop');
  });

  it('may be turned off', () => {
    const off = { proxy: { enabled: false }, passwordlessDiscovery: false, failover: {} };
    expect(one({ ...off, metrics: { sentinel: false } }).objects).toEqual(one().objects);
  });
});
