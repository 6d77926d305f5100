import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatReport } from '../../../../cli/import';
import { Engine } from '../../../../lib';
import { LINES } from '../../../../lib/server/engine/versions';
import { dangerousKeys, imported, outcomes, synthesize } from '../../../support/import';

describe('the official Valkey chart', () => {
  const old = readFileSync(
    join(__dirname, '../../../support/import/fixtures/valkey-0.yaml'),
    'utf8',
  );

  test('memory, storage, settings and users are taken over, and default keeps its password', () => {
    expect(imported(old, { chart: 'valkey-io/valkey@0.9.0' }).release).toMatchObject({
      members: 1,
      resources: { redis: { memoryRequest: '1Gi' } },
      storage: { persistentVolumeClaim: { size: '4Gi' } },
      maxmemoryPolicy: 'allkeys-lru',
      auth: {
        acl: {
          secret: 'cache-users',
          internalKey: 'default',
          users: [{ name: 'shop', passwordKey: 'shop', keys: ['shop:*'] }],
        },
      },
    });
  });

  test('its keys are dangerous for another chart', () => {
    expect(dangerousKeys(imported(old, { chart: 'bitnami/valkey' }))).toContain('dataStorage');
  });

  test.each([
    ['0.9.0', 'replica: { enabled: true, replicas: 4, persistence: { size: 8Gi } }'],
    ['1.0.0', 'replica: { enabled: true, replicas: 5 }\npersistence: { enabled: true, size: 8Gi }'],
  ])('%s counts replicas in its way, and writing clients need another address', (version, text) => {
    const found = imported(text, { chart: `valkey-io/valkey@${version}` });
    expect(found.release).toMatchObject({ members: 5, proxy: {} });
    expect(outcomes(found, 'replica.enabled')).toEqual(['dangerous']);
    expect(formatReport(found)).toContain('valkey -> valkey-master');
  });
});

test('replication with one pod becomes one server, which needs no proxy', () => {
  const text = 'architecture: replication\nreplicaCount: 1';
  expect(imported(text, { chart: 'cloudpirates/redis' })).toMatchObject({
    release: { members: 1 },
    refusals: [],
  });
});

test.each([
  ['bitnami/redis', 'redis-master -> redis-ha-master, redis-headless -> redis-ha-master'],
  ['bitnami/valkey', 'valkey-primary -> valkey-ha-master'],
  ['cloudpirates/redis', 'redis -> redis-ha-master, redis-headless -> redis-ha-master'],
])('with new names, the clients of a single server of %s move: %s', (chart, rename) => {
  const { steps } = imported('architecture: standalone', { chart, keepNames: false });
  expect(steps).toContainEqual(expect.stringContaining(`these names: ${rename}`));
});

test.each<[string, string, string]>([
  ['bitnami/redis', 'redis-master', 'architecture: standalone\nauth: { enabled: false }'],
  ['bitnami/redis', 'redis-master', 'replica: { replicaCount: 0 }'],
  ['bitnami/redis@12.0.0', 'redis-master', 'cluster: { enabled: false }\nusePassword: false'],
  ['bitnami/valkey', 'valkey-primary', 'architecture: standalone'],
  ['valkey-io/valkey', 'valkey', 'valkeyLogLevel: warning'],
  [
    'bitnami/redis',
    'redis-master',
    'architecture: standalone\ncommonConfiguration: min-replicas-max-lag 2',
  ],
  ['cloudpirates/redis', 'redis', 'config: { content: appendonly yes }\nnameOverride: redis'],
])('a single server of %s becomes one member at %s:6379: %j', (chart, name, text) => {
  const found = imported(text, { chart });
  const objects = synthesize(found);
  const workloads = objects.filter(({ spec }) => spec?.template);
  expect(workloads.map(({ spec }) => spec.replicas)).toEqual([1]);
  const { metadata, spec } = workloads[0].spec.template;
  const service = objects.find((each) => each.kind === 'Service' && each.metadata.name === name);
  expect(metadata.labels).toMatchObject(service.spec.selector);
  const { targetPort } = service.spec.ports.find(({ port }: { port: number }) => port === 6379);
  const { name: portName, containerPort } = spec.containers[0].ports[0];
  expect([portName, containerPort]).toContain(targetPort);
  expect(containerPort).toBe(6379);
  expect(found.release).not.toHaveProperty('services.master', {});
  expect(found.file).toContain('A single server has no failover');
});

test.each([
  'auth: { enabled: false }',
  'auth: { password: a }\nmetrics: { enabled: true }',
  'commonConfiguration: hz 20',
  'master: { persistence: { size: 8Gi } }\nsentinel: { image: { repository: a/redis-sentinel } }',
])('short Bitnami values keep the Service redis-master: %j', (text) => {
  const found = imported(text);
  expect(synthesize(found).map(({ metadata }) => metadata.name)).toContain('redis-master');
});

test('the load balancer of a single server does not expose Sentinel', () => {
  const found = imported('service: { type: LoadBalancer }', { chart: 'valkey-io/valkey' });
  const exposed = synthesize(found).filter(({ spec }) => spec?.type === 'LoadBalancer');
  expect(exposed.map(({ spec }) => spec.ports)).toMatchObject([[{ port: 6379 }]]);
});

describe("the engine reads the chart's data", () => {
  const newest = (family: string) => LINES.filter((line) => line.family === family).slice(-1)[0];
  const reads = (
    chart: string,
    image: string,
    { family, major, minor }: (typeof LINES)[number],
  ) => {
    const [{ spec }] = synthesize(imported(`image: ${image}`, { chart })).filter(
      ({ kind }) => kind === 'StatefulSet',
    );
    const [, name, tag] = /(redis|valkey):(.*)$/.exec(spec.template.spec.containers[0].image) ?? [];
    const factory = (each: string) => (each === 'redis' ? Engine.redis : Engine.valkey);
    return factory(name)(tag)._canRead(factory(family)(`${major}.${minor}`));
  };

  test.each(LINES)('of $family $major.$minor', (line) => {
    const image = `{ tag: ${line.major}.${line.minor}.0-debian-12-r0 }`;
    expect(reads(`bitnami/${line.family}`, image, line)).toBe(true);
  });

  test.each([
    ['bitnami/redis@23.1.0', '{}', 'redis'],
    ['bitnami/redis@20.0.0', '{ tag: latest }', 'redis'],
    ['bitnami/redis', `{ digest: 'sha256:${'0'.repeat(64)}' }`, 'redis'],
    ['redis-ha', '{ tag: 8-alpine }', 'redis'],
    ['cloudpirates/redis', '{ repository: mirror.example.com/redis }', 'redis'],
    ['redis-ha', '{ repository: valkey/valkey, tag: 9.2.0 }', 'valkey'],
    ['valkey-io/valkey', '{}', 'valkey'],
    ['valkey-io/valkey', '{ registry: mirror.example.com, tag: 9.2.2 }', 'valkey'],
  ])('%s with the image %s may run the newest %s', (chart, image, family) => {
    expect(reads(chart, image, newest(family))).toBe(true);
  });

  // The last column is the chart's appVersion.
  test.each([
    ['redis-ha@4.53.0', 'redis', '8.12.2'],
    ['cloudpirates/redis@0.42.16', 'redis', '8.12.2'],
    ['cloudpirates/valkey@0.28.4', 'valkey', '9.2.2'],
    ['valkey-io/valkey@1.1.1', 'valkey', '9.2.2'],
  ])('%s gets no older patch than its own %s %s', (chart, family, version) => {
    const chosen = Object(imported('nameOverride: a', { chart }).release.engine)[family];
    expect(chosen.localeCompare(version, 'en', { numeric: true })).toBeGreaterThanOrEqual(0);
  });

  test('an old version of the chart gets the default engine, and 8.10 is not 8.1', () => {
    expect(imported('auth: {}', { chart: 'bitnami/redis@20.0.0' }).release.engine).toBeUndefined();
    expect(imported('image: { tag: 8.10 }', { chart: 'redis-ha' }).release.engine).toEqual({
      redis: '8.10.5',
    });
  });

  test.each([
    ['7.2.5-debian-12-r0', '7.2.5'],
    ['"7.2"', '7.2.17'],
    ['7-alpine', '7.4.12'],
  ])('the tag %s is written in full, as %s', (tag, redis) => {
    expect(imported(`image: { tag: ${tag} }`).release.engine).toEqual({ redis });
  });

  test("synth's warning about a version is a step", () => {
    expect(imported('image: { tag: 7.2.5 }').steps[0]).toMatch(/vulnerabilities; upgrade to/);
  });
});

test.each([
  ['cloudpirates/redis', 'architecture: standalone', true],
  ['cloudpirates/valkey', 'architecture: replication', true],
  ['valkey-io/valkey', 'replica: { enabled: true }', true],
  ['valkey-io/valkey', 'replica: { enabled: false }', false],
  ['bitnami/redis', 'architecture: replication', false],
])("the report says if the StatefulSet of %s has the release's name (%s)", (chart, values, is) => {
  const collides = (keepNames: boolean) =>
    imported(values, { chart, keepNames }).steps.some((step) => step.includes('--names new'));
  expect(collides(true)).toEqual(is);
  expect(collides(false)).toBe(false);
});

describe("Bitnami's own repository without a tag", () => {
  const engineOf = (chart: string, repository?: string) =>
    imported(JSON.stringify({ image: { repository } }), { chart }).release.engine;

  describe.each(['bitnami', 'bitnamilegacy', 'bitnamisecure'])('%s', (owner) => {
    test.each([
      ['bitnami/redis@12.0.0', 'redis'],
      ['bitnami/redis@19.5.5', 'redis'],
      ['bitnami/redis@23.0.1', 'redis'],
      ['bitnami/redis-cluster@11.0.0', 'redis-cluster'],
      ['bitnami/valkey@3.0.0', 'valkey'],
    ])('selects the same engine as no image in %s', (chart, name) => {
      expect(engineOf(chart, `${owner}/${name}`)).toEqual(engineOf(chart));
    });

    test("stays Valkey if it is Valkey's, in the Redis chart", () => {
      expect(engineOf('bitnami/redis@19.5.5', `${owner}/valkey`)).toHaveProperty('valkey');
    });

    test('keeps a version that follows its name', () => {
      expect(engineOf('bitnami/redis@19.5.5', `${owner}/redis:8.6.2`)).toEqual({ redis: '8.6.2' });
    });
  });
});
