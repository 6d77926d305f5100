import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { BackupStore, ExternalRedis, Peer, Redis, type RedisProps, Tls } from '../../../lib';
import { createChart, isMap, Rendered, refusal, render } from '../../support';

// Data flows one way, from the props to the objects, and nothing changes an object after it was
// made.

const store = BackupStore.volume('backups');
const from = ExternalRedis.server({ host: 'old' });
const backup = { schedule: '@daily', to: store };
const shared = (): RedisProps => ({
  labels: { team: 'shop' },
  pod: { env: [{ name: 'TZ', value: 'UTC' }], sidecars: [{ name: 'agent', image: 'agent:1' }] },
  placement: { nodeSelector: { pool: 'data' }, tolerations: [{ key: 'data', operator: 'Exists' }] },
  networkPolicy: {
    allowFrom: [Peer.pods({ app: 'shop' })],
    allowMetricsFrom: [Peer.podsIn('monitoring')],
    allowTo: [{ to: [Peer.podsIn('logging')], ports: [3100] }],
  },
  proxy: {},
  metrics: {
    serviceMonitor: { relabelings: [{ sourceLabels: ['pod'] }] },
    alerts: {},
    dashboard: {},
  },
});
const RELEASES: Record<string, () => RedisProps> = {
  'every Job': () => ({
    ...shared(),
    tls: Tls.certManager({ issuerRef: { name: 'ca' } }),
    backup,
    restore: { from: store },
    copy: { from },
    verification: {},
  }),
  migration: () => ({ ...shared(), migration: { from } }),
};

const objectsIn = (scope: IConstruct) =>
  scope.node.findAll().filter(ApiObject.isApiObject) as ApiObject[];

/** The objects that the attributes of a construct lead to. */
function exposed(value: unknown): ApiObject[] {
  if (ApiObject.isApiObject(value)) return [value as ApiObject];
  return Array.isArray(value) || Construct.isConstruct(value)
    ? Object.values(value).flatMap(exposed)
    : [];
}

/** Empties the lists and the plain objects of a value. */
function spoil(value: unknown): void {
  if (!isMap(value) && !Array.isArray(value)) return;
  for (const [key, each] of Object.entries(value)) {
    if (each !== backup) spoil(each);
    Reflect.deleteProperty(value, key);
  }
}

afterEach(() => jest.restoreAllMocks());

describe.each(Object.entries(RELEASES))('a release with %s', (_, props) => {
  const made = (given = props()) => new Redis(createChart('shop'), 'redis', given);

  test('patches, removes and overrides nothing', () => {
    const patch = jest.spyOn(ApiObject.prototype, 'addJsonPatch');
    const remove = jest.spyOn(Object.getPrototypeOf(new App().node), 'tryRemoveChild');
    const objects = objectsIn(made());
    expect(patch).not.toHaveBeenCalled();
    expect(remove).not.toHaveBeenCalled();
    expect(objects.filter(({ toJson }) => toJson !== ApiObject.prototype.toJson)).toEqual([]);
  });

  test('has an attribute for exactly the rendered objects, with their names', () => {
    const redis = made();
    const names = exposed(redis).map(({ kind, name }) => `${kind} ${name}`);
    expect(names.sort()).toEqual(new Rendered(redis).names().sort());
  });

  test("shows a user's patch all that the library adds, and lets it change that", () => {
    const redis = made();
    redis.allowFrom(Peer.podsIn('keda'));
    for (const object of objectsIn(redis)) {
      const rendered = Object.entries(object.toJson());
      object.addJsonPatch(...rendered.map(([key, value]) => JsonPatch.test(`/${key}`, value)));
      expect(Object.entries(object.toJson())).toEqual(rendered);
    }
  });

  test('does not depend on what happens to its props later', () => {
    const given = props();
    const redis = made(given);
    spoil(given);
    expect(new Rendered(redis).objects).toEqual(new Rendered(made()).objects);
  });
});

test('with a restore, redis takes the backup wherever a patch puts a sidecar', () => {
  const { redis } = render({ restore: { from: store } });
  redis.statefulSet.addJsonPatch(
    JsonPatch.add('/spec/template/spec/containers/0', { name: 'agent' }),
  );
  const rendered = new Rendered(redis);
  expect(rendered.container('agent')).toEqual({ name: 'agent' });
  expect(rendered.container('redis').command.at(-1)).toMatch(/init-from-backup.sh$/);
});

test('the attribute and the pods follow a patch of the ConfigMap', () => {
  const { redis } = render();
  const mounted = () => new Rendered(redis).pod.volumes[0].projected.sources[1].configMap.name;
  const before = redis.configMap.name;
  redis.configMap.addJsonPatch(JsonPatch.add('/data/notes', 'text'));
  expect(mounted()).not.toBe(before);
  expect(redis.configMap.name).toEqual(mounted());
  expect(redis.configMap.metadata.name).toEqual(mounted());
  redis.configMap.addJsonPatch(JsonPatch.replace('/metadata/name', 'mine'));
  expect(mounted()).toBe('mine');
});

test('a patch of the ConfigMap that does not apply gives the error of cdk8s', () => {
  const { redis } = render();
  redis.configMap.addJsonPatch(JsonPatch.test('/immutable', false));
  expect(() => new Rendered(redis)).toThrow(
    /Failed serializing construct at path 'test\/redis\/ConfigMap'/,
  );
});

test('no application connects to a release during a migration', () => {
  const chart = new Chart(new App(), 'test');
  const redis = new Redis(chart, 'redis', { migration: { from } });
  const pod = new ApiObject(chart, 'app', {
    apiVersion: 'v1',
    kind: 'Pod',
    spec: { containers: [] },
  });
  expect(refusal(() => redis.connect(pod))).toMatch(/^connect: .* or client Services yet/);
});

test('the id of a refused release is free for another attempt', () => {
  const chart = new Chart(new App(), 'test');
  refusal(() => new Redis(chart, 'redis', { backup: { ...backup, retention: 0 } }));
  expect(() => new Redis(chart, 'redis', { backup })).not.toThrow();
});

test('a patch that makes the ConfigMap too large for Kubernetes fails synth', () => {
  const chart = createChart('shop');
  const { configMap } = new Redis(chart, 'redis');
  chart.toJson();
  configMap.addJsonPatch(JsonPatch.add('/data/library.lua', 'x'.repeat(1_040_000)));
  expect(() => chart.toJson()).toThrow(/the ConfigMap redis-config.*1048576/);
});

test('an object that is too large fails synth, and its release stays in the chart', () => {
  const chart = createChart('shop');
  const redis = new Redis(chart, 'redis', { pod: { annotations: { a: 'x'.repeat(263_000) } } });
  expect(chart.node.children).toEqual([redis]);
  expect(() => chart.toJson()).toThrow(/the annotations of the StatefulSet redis .*262144/);
});
