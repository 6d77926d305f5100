import { Engine, type RedisProps, Tls } from '../../../../../lib';
import { render } from '../../../../support';
import { shellCode as code, findUnmetTimings, POD_FILES } from '../../../../support/scripts';

const renderScripts = (props: RedisProps = {}) =>
  Object.entries(render(props).files).filter(([name]) => name.endsWith('.sh'));

const ALL = Object.entries(POD_FILES);

it('no script or conf template has a line of more than 100 columns', () => {
  const long = ALL.flatMap(([name, text]) =>
    text.split('\n').flatMap((line, index) => (line.length > 100 ? [`${name}:${index + 1}`] : [])),
  );
  expect(long).toEqual([]);
});

it.each<[string, RedisProps]>([
  ['certificate.sh reload-tls.sh tls.sh', { tls: Tls.fromSecret('redis-tls') }],
  ['valkey.sh', { engine: Engine.valkey('9.1') }],
  ['snapshots.sh', { redisConfig: { appendonly: false, save: '60 1' } }],
])('only a release that needs %s carries it', (files, props) => {
  const usual = new Set(renderScripts().map(([name]) => name));
  const added = renderScripts(props).flatMap(([name]) => (usual.has(name) ? [] : [name]));
  expect(added.sort().join(' ')).toBe(files);
});

it.each([
  ['redis', '8.2.13', 'renew-links.sh'],
  ['redis', '8.12.2', ''],
  ['valkey', '9.0.9', 'renew-links.sh valkey.sh'],
  ['valkey', '9.1.3', 'renew-links.sh valkey.sh'],
  ['valkey', '9.1.4', 'renew-links.sh'],
  ['valkey', '9.2', 'renew-links.sh'],
] as const)('%s %s has the workarounds "%s"', (family, version, expected) => {
  const { files } = render({ engine: Engine[family](version) });
  const workarounds = ['renew-links.sh', 'valkey.sh'];
  expect(workarounds.filter((name) => name in files).join(' ')).toBe(expected);
  expect(workarounds.filter((name) => files['release.env'].includes(name)).join(' ')).toBe(
    expected,
  );
});

it.each([1, 3])('a release of %i has every script that its pods refer to', (members) => {
  const { files, pod } = render({ members, engine: Engine.valkey('9.1') });
  const texts = Object.entries(files).map(([name, text]) =>
    name === 'README' ? text : code(text),
  );
  const used = [...`${texts}${JSON.stringify(pod)}`.matchAll(/\/etc\/redis\/([\w-]+\.\w+)/g)];
  expect(Object.keys(files)).toEqual(expect.arrayContaining(used.map(([, name]) => name)));
});

describe('timing.sh', () => {
  it.each(['4s', '10s', '60s'])(
    'meets its own requirements with a downAfter of %s',
    (downAfter) => {
      const { files, pod } = render({ failover: { downAfter } });
      expect(findUnmetTimings(files, pod)).toEqual([]);
    },
  );

  it.each([undefined, '60s', '10m'])(
    'meets its own requirements without persistence, and a grace period of %s',
    (terminationGracePeriod) => {
      const redisConfig = { appendonly: false };
      const { files, pod } = render({ redisConfig, pod: { terminationGracePeriod } });
      expect(findUnmetTimings(files, pod)).toEqual([]);
    },
  );

  it('meets its own requirements with one server', () => {
    const { files, pod } = render({ members: 1 });
    expect(findUnmetTimings(files, pod)).toEqual([]);
  });

  it('has every wait: no other script of the runtime contains a duration', () => {
    const literal = /\b(sleep|timeout|retry|PAUSE|info-period) "?[1-9.0]|^\w+_(MS|SECONDS)=/m;
    const others = ALL.filter(([name]) =>
      /^lib\/\w+\/scripts\/(?!(single\/)?timing).*\.sh$/.test(name),
    );
    const found = others.filter(([, text]) =>
      literal.test(code(text).replace('shutdown-timeout 0', '')),
    );
    expect(found.map(([name]) => name)).toEqual([]);
  });
});
