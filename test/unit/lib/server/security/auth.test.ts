import { Auth, EnvStyle } from '../../../../../lib';
import { named, render } from '../../../../support';

const rules = (auth: Auth, passwordlessDiscovery?: boolean) =>
  render({ auth, passwordlessDiscovery })
    .files['users.acl'].split('\n')
    .filter((line) => !line.startsWith('#'));

it('a password is a file in the containers of the servers, and nowhere in the ConfigMap', () => {
  const { pod, files } = render({ auth: Auth.fromSecret('passwords', { key: 'REDIS' }) });
  const { projected } = named(pod.volumes, 'auth');
  expect(projected.sources.map(({ secret }: { secret: object }) => secret)).toEqual([
    { name: 'passwords', items: [{ key: 'REDIS', path: 'default' }] },
    { name: 'passwords', items: [{ key: 'REDIS-other', path: 'default.other' }], optional: true },
  ]);
  const mounted = pod.containers.filter((container: object) =>
    JSON.stringify(container).includes('/run/secrets'),
  );
  expect(mounted.map(({ name }) => name)).toEqual(['redis', 'sentinel']);
  for (const name of ['redis.conf', 'sentinel.conf'])
    expect(files[name]).not.toMatch(/requirepass|masterauth|-pass/);
});

it('without a password there is no trace of one', () => {
  const { pod } = render({ auth: Auth.none() });
  expect(JSON.stringify(pod)).not.toMatch(/secret|password/i);
  expect(rules(Auth.none())).toEqual([
    'redis    default nopass ~* &* +@all',
    'sentinel default nopass ~* &* +@all -sentinel|failover',
    '',
  ]);
});

it.each([
  ['one password', Auth.fromSecret()],
  ['users', Auth.acl({ users: [{ name: 'shop' }] })],
])(
  'lets clients without a password ask Sentinel, and do nothing else, if it is told to: %s',
  (_, auth) => {
    const open = rules(auth, true).filter((line) => line.includes('nopass'));
    expect(open).toEqual([
      'sentinel default nopass &* +ping +client|setname +subscribe +psubscribe +unsubscribe ' +
        '+punsubscribe +sentinel|get-master-addr-by-name ' +
        '+sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves ' +
        '+sentinel|sentinels +client|setinfo',
    ]);
  },
);

it('gives applications no password for a Sentinel that asks for none', () => {
  const names = (auth: Auth, passwordlessDiscovery?: boolean) =>
    [
      ...render({ auth, passwordlessDiscovery }).redis.connection.env(),
      ...render({ auth, passwordlessDiscovery }).redis.connection.env({ style: EnvStyle.SPRING }),
    ].map(({ name }) => name);
  const open = names(Auth.fromSecret(), true);
  expect(open.filter((name) => /SENTINEL_(PASSWORD|USERNAME)/.test(name))).toEqual([]);
  expect(open).toContain('REDIS_PASSWORD');
  expect(names(Auth.fromSecret())).toContain('REDIS_SENTINEL_PASSWORD');
  expect(names(Auth.acl(), true)).toContain('REDIS_SENTINEL_PASSWORD');
});
