// A release whose nodes reach only a mirror does not start if one image returns to Docker Hub.

import { formatReport } from '../../../../cli/import';
import { merge, nest } from '../../../../cli/import/tree';
import { imported, synthesize } from '../../../support/import';

const MIRROR = 'mirror.example:5000/hub';
const ON = { enabled: true };
const at = (key: string, value: unknown) => nest(key.split('.'), value);

const SENTINEL = { architecture: 'replication', sentinel: ON, metrics: ON };
const VALKEY = { replica: ON, sentinel: ON, haproxy: ON, metrics: ON };

/** The values with which each chart runs all its containers. */
const ENABLED: { readonly [chart: string]: object } = {
  'bitnami/redis': SENTINEL,
  'bitnami/redis@12.0.0': { sentinel: ON, metrics: ON },
  'bitnami/valkey': SENTINEL,
  'bitnami/redis-cluster@10.0.0': { metrics: ON },
  'valkey-io/valkey': VALKEY,
  'valkey-io/valkey@0.11.0': { metrics: ON },
  'redis-ha': { haproxy: ON, exporter: ON },
  'cloudpirates/redis': merge(SENTINEL, at('sentinel.masterService', ON)),
  'cloudpirates/valkey': merge(SENTINEL, at('sentinel.masterProxy', ON)),
};

const importWith = (chart: string, ...values: unknown[]) =>
  imported(JSON.stringify(merge(ENABLED[chart], ...values)), { chart });

/** The items of the ordinary report that name a registry. */
function findItems(registry: string, chart: string, ...values: unknown[]): string[] {
  const items = formatReport(importWith(chart, ...values)).split('\n  - ');
  return items.filter((item) => item.includes(registry));
}

const naming = (prop: string) => [expect.stringMatching(new RegExp(`set\\s+${prop}`))];

describe.each([
  ['bitnami/redis', 'metrics.image', 'metrics.image'],
  ['bitnami/redis', 'sentinel.image', 'imageRegistry'],
  ['bitnami/redis', 'volumePermissions.image', 'imageRegistry'],
  ['bitnami/redis', 'kubectl.image', 'imageRegistry'],
  ['bitnami/redis', 'sysctl.image', 'imageRegistry'],
  ['bitnami/redis@12.0.0', 'sysctlImage', 'imageRegistry'],
  ['bitnami/valkey', 'metrics.image', 'metrics.image'],
  ['bitnami/redis-cluster@10.0.0', 'metrics.image', 'metrics.image'],
  ['valkey-io/valkey@0.11.0', 'metrics.exporter.image', 'metrics.image'],
  ['valkey-io/valkey', 'haproxy.image', 'proxy.image'],
  ['redis-ha', 'haproxy.image', 'proxy.image'],
  ['redis-ha', 'configmapTest.image', 'imageRegistry'],
  ['cloudpirates/redis', 'metrics.image', 'metrics.image'],
  ['cloudpirates/redis', 'sentinel.image', 'imageRegistry'],
  ['cloudpirates/redis', 'sentinel.masterService.image', 'proxy.image'],
  ['cloudpirates/valkey', 'sentinel.masterProxy.image', 'proxy.image'],
])('%s, %s', (chart, key, prop) => {
  test.each([{ registry: MIRROR }, { repository: `${MIRROR}/library/any` }])(
    `the report names the mirror of %j, and ${prop}`,
    (image) => {
      expect(findItems(MIRROR, chart, at(key, image))).toEqual(naming(prop));
    },
  );
});

test.each([
  ['redis-ha', at('exporter.image', `${MIRROR}/redis_exporter`), 'metrics.image'],
  ['bitnami/redis', { image: { registry: MIRROR, repository: 'ops/redis' } }, 'imageRegistry'],
  ['bitnami/redis', { image: { repository: `${MIRROR}/bitnami/redis` } }, 'imageRegistry'],
])('%s: the report names the mirror of %j, and %s', (chart, values, prop) => {
  expect(findItems(MIRROR, chart, values)).toEqual(naming(prop));
});

test.each(['public.ecr.aws/docker', 'localhost', '$REGISTRY'])('%s is a mirror too', (registry) => {
  const values = at('haproxy.image.repository', `${registry}/library/haproxy`);
  expect(findItems(registry, 'redis-ha', values)).toEqual(naming('proxy.image'));
});

test("the server's official image does not silently leave its public mirror", () => {
  const values = at('image.repository', 'public.ecr.aws/docker/library/redis');
  expect(findItems('public.ecr.aws/docker', 'redis-ha', values)).toEqual(naming('imageRegistry'));
});

const GLOBAL = at('global.imageRegistry', MIRROR);
const RECENT_EXPORTER = { repository: 'oliver006/redis_exporter', tag: 'v1.86.0' };

test.each([
  { registry: 'ghcr.io', ...RECENT_EXPORTER },
  { repository: 'team/oliver006/redis_exporter' },
])('the report says that the global mirror does not cover %j', (image) => {
  const items = findItems(MIRROR, 'valkey-io/valkey', GLOBAL, at('metrics.exporter.image', image));
  expect(items).toEqual(naming('metrics.image'));
});

test.each([
  ['cloudpirates/redis', GLOBAL, at('metrics.image.registry', 'overridden.example')],
  ['cloudpirates/redis', GLOBAL, at('sentinel.masterService.image.repository', `${MIRROR}/any`)],
  [
    'bitnami/redis',
    at('image.registry', MIRROR),
    at('sentinel.image', { registry: MIRROR, repository: 'bitnamilegacy/redis-sentinel' }),
  ],
  [
    'valkey-io/valkey@0.11.0',
    at('image.registry', MIRROR),
    at('metrics.exporter.image', { registry: MIRROR, ...RECENT_EXPORTER }),
  ],
])('%s keeps the mirror of %j and %j without a word', (chart, ...values) => {
  const images = JSON.stringify(synthesize(importWith(chart, ...values))).match(/"image":"[^"]+/g);
  expect(images?.filter((image) => !image.includes(MIRROR))).toEqual([]);
  expect(findItems('.example', chart, ...values)).toEqual([]);
});

test.each([
  { metrics: { enabled: false, exporter: { image: { registry: MIRROR } } } },
  { haproxy: { enabled: false, image: { registry: MIRROR } } },
  { replica: { enabled: false }, haproxy: { image: { registry: MIRROR } } },
  { haproxy: { image: { registry: 'docker.io' } } },
  { haproxy: { image: { registry: 'registry-1.docker.io', repository: 'library/haproxy' } } },
  { haproxy: { image: { registry: '', repository: 'haproxytech/haproxy-alpine' } } },
  { haproxy: { image: 'haproxy:3.2' } },
])('%j has no mirror to lose', (values) => {
  expect(findItems('registry', 'valkey-io/valkey', values)).toEqual([]);
});

test('a registry cannot add a command to the report', () => {
  const values = at('haproxy.image.registry', `${MIRROR}\nrm -r data`);
  const [item] = findItems(MIRROR, 'valkey-io/valkey', values);
  expect(item).not.toMatch(/^\s*rm/m);
});

test.each([
  at('metrics.image.registry', 'https://robot:TOKEN@mirror.example'),
  at('metrics.image.registry', 'https://TOKEN@mirror.example'),
  at('sentinel.image.registry', 'robot:TOKEN@mirror.example'),
  at('sentinel.image.repository', 'robot:TOKEN@mirror.example/bitnami/redis-sentinel'),
])('the report names the mirror of %j without its credentials', (values) => {
  expect(findItems('mirror.example', 'bitnami/redis', values)).toHaveLength(1);
  expect(findItems('TOKEN', 'bitnami/redis', values)).toEqual([]);
});

const MIRRORED = { image: { registry: MIRROR } };

test.each([
  ['bitnami/redis', { volumePermissions: { enabled: false, ...MIRRORED } }],
  ['bitnami/redis', { sysctl: { enabled: false, ...MIRRORED } }],
  ['bitnami/redis', { sentinel: { enabled: false, ...MIRRORED } }],
  ['bitnami/redis', { architecture: 'standalone', sentinel: MIRRORED }],
  ['bitnami/redis@12.0.0', { sysctlImage: { enabled: false, registry: MIRROR } }],
  ['redis-ha', { sysctlImage: { enabled: false, registry: MIRROR } }],
  ['cloudpirates/redis', { sentinel: { enabled: false, ...MIRRORED } }],
])('%s pulls nothing from the mirror in %j', (chart, values) => {
  expect(findItems(MIRROR, chart, values)).toEqual([]);
});

test('the global registry goes before a repository that has a host', () => {
  const values = at('metrics.image.repository', 'quay.io/oliver006/redis_exporter');
  const items = findItems('quay.io', 'cloudpirates/redis', GLOBAL, values);
  expect(items).toEqual([expect.stringContaining(`${MIRROR}/quay.io`)]);
});

describe("Bitnami's images on public.ecr.aws", () => {
  const ECR = 'public.ecr.aws';
  const listImages = (chart: string, ...values: unknown[]) =>
    JSON.stringify(synthesize(importWith(chart, ...values))).match(/"image":"[^"]+/g);

  describe.each(['bitnami/redis', 'bitnami/valkey', 'bitnami/redis-cluster@10.0.0'])(
    '%s',
    (chart) => {
      test.each([
        at('global.imageRegistry', ECR),
        at('image.registry', ECR),
        at('metrics.image.registry', ECR),
        { image: { registry: ECR, repository: `${chart.split('@')[0]}` } },
        { image: { registry: '', repository: `${ECR}/${chart.split('@')[0]}` } },
        { global: { imageRegistry: `${ECR}/bitnami` }, image: { repository: 'redis' } },
        { global: { imageRegistry: ECR }, image: { registry: MIRROR } },
      ])('%j gets images from Docker Hub, and the report says so', (values) => {
        const registries = listImages(chart, values)?.map((image) => image.split('/')[0]);
        expect(new Set(registries)).toEqual(new Set(['"image":"docker.io']));
        expect(findItems(ECR, chart, values)).toEqual([expect.stringMatching(/Docker\s+Hub/)]);
      });
    },
  );

  test.each([
    [GLOBAL, at('image.registry', ECR)],
    [at('image.registry', MIRROR), at('metrics.image.registry', ECR)],
  ])('%j is still a mirror beside %j', (...values) => {
    const images = listImages('bitnami/redis', ...values);
    expect(images?.filter((image) => !image.includes(MIRROR))).toEqual([]);
    expect(findItems(ECR, 'bitnami/redis', ...values)).toEqual([]);
  });

  test("our chart does not inherit it from a parent chart's global section", () => {
    const text = `{ global: { imageRegistry: ${ECR} }, redis: {} }`;
    const found = imported(text, { at: 'redis', adopt: true });
    expect(found.release.imageRegistry).toBe('docker.io');
    expect(formatReport(found)).toMatch(/Docker\s+Hub/);
  });

  test("Valkey's own image there is kept", () => {
    const values = { image: { registry: ECR, repository: 'valkey/valkey', tag: '9.1.5' } };
    expect(listImages('valkey-io/valkey', values)).toContain(`"image":"${ECR}/valkey/valkey:9.1.5`);
  });
});
