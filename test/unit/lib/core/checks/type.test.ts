import { App, Chart, Lazy, Size } from 'cdk8s';
import { Auth, Engine, EngineFamily, Peer, Redis, RedisStorage, Tls } from '../../../../../lib';
import { refusal, refusalForm, render, type Values } from '../../../../support';

// Values of the wrong type, from JavaScript, `any`, or YAML that is read at run time. refused.txt
// shows more of them.

test.each<[string, (props: never) => unknown, Values, string]>([
  ['metrics', render, { metrics: { enabeld: false } }, 'metrics.enabeld.*; write enabled'],
  [
    'resources',
    render,
    { resources: { reds: { memoryLimit: '2Gi' } } },
    'resources.reds.*; write redis',
  ],
  [
    'a container',
    render,
    { resources: { redis: { gpu: '1' } } },
    'resources.redis.gpu.*; correct the name',
  ],
  [
    'no container',
    render,
    { resources: { server: { memoryLimit: '2Gi' } } },
    'resources.server.*; correct the name',
  ],
  [
    'placement',
    render,
    { placement: { affinities: {} } },
    'placement.affinities.*; correct the name',
  ],
  [
    'a claim',
    RedisStorage.persistentVolumeClaim,
    { size: '8Gi', provisioner: 'x' },
    'storage.provisioner.*; correct the name',
  ],
  [
    'a user in snake case',
    Auth.acl,
    { users: [{ name: 'shop', readable_keys: ['x*'] }] },
    'readable_keys.*; write readableKeys',
  ],
  [
    'a Secret of TLS',
    (props) => Tls.fromSecret('tls', props),
    { certKey: 'x' },
    'tls.certKey.*; correct the name',
  ],
  [
    'an engine',
    Engine.fromImage,
    { image: 'redis:8.6', family: EngineFamily.REDIS, version: '8.6', digest: 'x' },
    'engine.digest.*; correct the name',
  ],
  [
    'a release of another app',
    (props) => Redis.fromReleaseAttributes(new Chart(new App(), 'test'), 'redis', props),
    { name: 'redis', namespac: 'shop' },
    'namespac.*; write namespace',
  ],
  ['a release', render, { storge: RedisStorage.emptyDir() }, 'storge.*; write storage'],
  ['a release that resembles no prop', render, { tier: 'cache' }, 'tier.*; correct the name'],
  [
    'a struct of Kubernetes',
    render,
    { pod: { sidecars: [{ name: 'a', imag: 'a:1' }] } },
    'pod.sidecars\\[0\\].imag.*; write image',
  ],
])('fails for an unknown field of %s, and names the known ones', (_, use, props, message) => {
  const text = refusal(() => use(props as never));
  expect(text).toMatch(
    new RegExp(
      `^[a-zA-Z0-9.[\\]]*${message.replace('.*', ': unknown field(?=.*allowed: [a-z]).*')}`,
    ),
  );
  expect(text).toMatch(refusalForm);
});

test.each<[string, object]>([
  ['storage', Size.gibibytes(8)],
  ['auth', Tls.none()],
  ['tls', Auth.none()],
  ['engine', new Date()],
])('fails for an instance of another class as %s', (prop, value) => {
  expect(refusal(() => render({ [prop]: value }))).toMatch(`${prop}: must be an instance of`);
});

test.each<[string, () => unknown, RegExp]>([
  [
    'a Map as labels, which would select every pod',
    () => Peer.pods(new Map([['app', 'shop']]) as never),
    /^peer.labels: must be an object /,
  ],
  [
    'a value that is known only at synth',
    () => render({ labels: Lazy.any({ produce: () => ({}) }) as never }),
    /^labels\[/,
  ],
  [
    'a text as a class',
    () => render({ storage: '8Gi' } as never),
    /^storage: must be an instance of RedisStorage .* write it like RedisStorage\./,
  ],
  [
    'a password as text',
    () => render({ auth: 'secret' } as never),
    /^auth: .*a value that is not shown/,
  ],
  [
    'a member of an enum in small letters',
    () => render({ placement: { antiAffinity: 'None' } } as never),
    /; write AntiAffinity.NONE$/,
  ],
  [
    'a size without its unit',
    () => RedisStorage.persistentVolumeClaim({ size: 8 as never }),
    /add a unit, like '8Gi' or '512Mi'$/,
  ],
  [
    'a duration without its unit',
    () => render({ failover: { downAfter: 5 } } as never),
    /add a unit, like '30s' or '24h'$/,
  ],
  [
    'a missing field',
    () => Tls.certManager({} as never),
    /^tls.issuerRef: a required field is missing /,
  ],
  [
    'a list that is none',
    () => render({ pod: { imagePullSecrets: 'a' } } as never),
    /; write it like \['redis'\]$/,
  ],
  ['a number as text', () => render({ members: '3' } as never), /^members: must be a number /],
])('fails for %s', (_, use, message) => {
  const text = refusal(use);
  expect(text).toMatch(message);
  expect(text).toMatch(refusalForm);
});

test('a Size of cdk8s is written as Kubernetes has it', () => {
  const size = (given: Size) =>
    render({ storage: RedisStorage.persistentVolumeClaim({ size: given }) }).statefulSet
      .volumeClaimTemplates[0].spec;
  expect(size(Size.gibibytes(20)).resources.requests.storage).toBe('20Gi');
  expect(size(Size.mebibytes(10_000)).resources.requests.storage).toBe('10000Mi');
});

test.each([
  ['1258292Ki', Size.gibibytes(1.2)],
  ['1536308Ki', Size.mebibytes(1500.3)],
  ['107374183Ki', Size.tebibytes(0.1)],
  ['1500001Ki', Size.kibibytes(1_500_000.5)],
  // The API server stored 7549747.199999999Ki as 7730941132800m, which diff took for more.
  ['7549748Ki', Size.gibibytes(6 * 1.2)],
  ['2Gi', Size.kibibytes(2 * 1024 * 1024 - 0.5)],
])('a Size is rounded up to %s, without "cannot be converted"', (text, size) => {
  const withSize = (given: Size | string) => [
    render({ resources: { redis: { memoryLimit: given } } }).statefulSet,
    render({ storage: RedisStorage.persistentVolumeClaim({ size: given }) }).statefulSet,
    render({ maxmemory: given }).statefulSet,
  ];
  expect(withSize(size)).toEqual(withSize(text));
});
