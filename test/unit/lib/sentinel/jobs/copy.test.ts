import { type CopyProps, ExternalRedis, type RedisProps, Tls } from '../../../../../lib';
import { find, type Manifest, named, refusal, refusalForm, render } from '../../../../support';

const passwordSecret = { secret: 'old', key: 'password' };
const from = ExternalRedis.server({ host: 'redis-old' });

/** The objects of a release with a copy. */
function copied(copy: CopyProps = { from }, props: RedisProps = {}): Manifest[] {
  return render({ ...props, copy }, 'redis', 'shop').objects;
}

const pod = (objects: Manifest[]) => find(objects, 'Job').spec.template.spec;
const variables = (copy: CopyProps) =>
  Object.fromEntries(pod(copied(copy)).containers[0].env.map(({ name, value }) => [name, value]));

test('a copy changes no object of the release but the NetworkPolicy, so no pod restarts', () => {
  const before = new Set(render({}, 'redis', 'shop').objects.map((each) => JSON.stringify(each)));
  const other = copied().filter((each) => !before.has(JSON.stringify(each)));
  expect(other.map(({ kind, metadata }) => `${kind} ${metadata.name}`).sort()).toEqual([
    ...[
      'ConfigMap redis-copy',
      'ConfigMap redis-copy-scripts',
      'Job redis-copy',
      'NetworkPolicy redis',
      'NetworkPolicy redis-copy',
    ],
  ]);
});

test('the script gets the address of the source, and the password as a file', () => {
  const source = ExternalRedis.server({
    host: 'redis-old',
    port: 6380,
    username: 'reader',
    passwordSecret,
  });
  expect(variables({ from: source })).toMatchObject({
    SOURCE_HOSTS: 'redis-old',
    SOURCE_PORT: '6380',
    SOURCE_OPTIONS: '--user reader',
  });
  const { volumes } = pod(copied({ from: source }));
  expect(named(volumes, 'source').projected.sources).toEqual([
    { secret: { name: 'old', items: [{ key: 'password', path: 'password' }] } },
  ]);
});

test('sentinels can name the source', () => {
  expect(
    variables({ from: ExternalRedis.sentinel({ hosts: ['a', 'b'], masterName: 'main' }) }),
  ).toMatchObject({
    ...{ SOURCE_HOSTS: 'a b', SOURCE_PORT: '26379', SOURCE_MASTER_NAME: 'main' },
  });
});

test('a source with TLS is found by its name, and checked by its own authority', () => {
  const service = ExternalRedis.server({ host: 'cache.example.com', tls: true });
  const caSecret = { secret: 'old-ca', key: 'ca.pem' };
  expect(variables({ from: service, caSecret })).toHaveProperty(
    'SOURCE_OPTIONS',
    '--tls --sni cache.example.com --cacert /run/secrets/source/ca.crt',
  );
  expect(
    variables({ from: ExternalRedis.server({ host: '10.0.0.1', tls: true }), caSecret }),
  ).toHaveProperty(...['SOURCE_OPTIONS', '--tls --cacert /run/secrets/source/ca.crt']);
});

test.each<[string, Partial<CopyProps>, RedisProps, string]>([
  [
    'a certificate without TLS',
    { caSecret: { secret: 'ca', key: 'ca.crt' } },
    { tls: Tls.none() },
    'copy.caSecret',
  ],
  ['a release that follows another server', {}, { migration: { from } }, 'copy'],
  [
    'TLS without a CA, which ended in "certificate verify failed"',
    { from: ExternalRedis.server({ host: 'old', tls: true }) },
    {},
    'copy.caSecret',
  ],
  ['no source', { from: undefined }, {}, 'copy.from'],
])('fails with %s', (_, copy, props, prop) => {
  const text = refusal(() => copied({ from, ...copy }, props));
  expect(text).toMatch(refusalForm);
  expect(text).toMatch(new RegExp(`^${prop}: `));
});
