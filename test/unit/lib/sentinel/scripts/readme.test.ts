import {
  Auth,
  BackupStore,
  ExternalRedis,
  type RedisProps,
  RedisStorage,
  Tls,
} from '../../../../../lib';
import { render } from '../../../../support';

const card = (props: RedisProps = {}) => render(props).files.README;

/** The cells of a row of the table of events. */
const row = (event: string, props: RedisProps = {}) =>
  card(props)
    .split('\n')
    .find((line) => line.startsWith(event))
    ?.split(/ {2,}/)
    .slice(1);

const RELEASES: RedisProps[] = [
  {},
  { members: 1 },
  {
    members: 5,
    tls: Tls.fromSecret('redis-tls'),
    auth: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] }),
  },
  { auth: Auth.none(), storage: RedisStorage.emptyDir({ sizeLimit: '8Gi' }) },
  { redisConfig: { appendonly: false, save: '300 1' } },
  { failover: { allowMinorityWrites: true, minReplicasToWrite: 0, downAfter: '30s' } },
];

const WITH_OTHER_CARDS: RedisProps[] = [
  { ...RELEASES[2], restore: { from: BackupStore.volume('backups') } },
  { standby: { from: ExternalRedis.server({ host: 'redis-replicas.east.example.com' }) } },
  {
    migration: { from: ExternalRedis.sentinel({ hosts: ['redis.shop.svc'], masterName: 'redis' }) },
  },
];

it.each(WITH_OTHER_CARDS)('names only scripts that the release has: %#', (props) => {
  const { files } = render(props);
  expect(Object.keys(files)).toEqual(
    expect.arrayContaining([...(files.README.match(/[\w-]+\.sh\b/g) ?? ['a script'])]),
  );
});

it.each([...RELEASES, ...WITH_OTHER_CARDS])(
  'is the first file, with at most 30 lines of 100 columns: %#',
  (props) => {
    expect(Object.keys(render(props).files)[0]).toBe('README');
    const lines = card(props).trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
  },
);

it('has the names of the release in its commands', () => {
  const { README } = render({ masterName: 'primary' }, 'orders').files;
  expect(README).toContain('kubectl exec orders-N -- sh /etc/redis/status.sh');
  expect(README).toContain('pvc/data-orders-N pod/orders-N');
  expect(README).toContain('orders-N:26379 (list all) for "primary"');
});

it('follows the failover settings', () => {
  const cutOff = (props: RedisProps) => row('master hangs', props);
  expect(cutOff({})).toEqual(['~7 s', expect.stringContaining('up to 5 s')]);
  expect(cutOff({ failover: { downAfter: '10s' } })).toEqual([
    '~13 s',
    expect.stringContaining('up to 11 s'),
  ]);
  expect(cutOff(RELEASES[5])?.[1]).toMatch(/^all /);
  expect(card({ members: 5, failover: { quorum: 4 } })).toContain('4 of the 5 pods');
});

it('follows the persistence settings', () => {
  const lost = (event: string, redisConfig: RedisProps['redisConfig']) =>
    row(event, { redisConfig })?.[1];
  expect(lost('power cut', {})).toBe('about the last 2 s');
  expect(lost('power cut', { appendfsync: 'always' })).toBe('none');
  expect(lost('power cut', { appendonly: false, save: '300 1' })).toMatch(/last snapshot/);
  expect(lost('all pods restart', { appendonly: false })).toMatch(/^ALL/);
  expect(card(RELEASES[3])).not.toMatch(/pvc/i);
});

it('promises a single member no failover', () => {
  expect(card({ members: 1 })).not.toMatch(/status\.sh|EVENT|replica/);
});

it('names the password to change, if there is one', () => {
  expect(card({ auth: Auth.none() })).not.toMatch(/password/i);
  expect(card(RELEASES[2])).toContain('shop-password-other');
});
