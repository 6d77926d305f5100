import { ApiObject, Chart, JsonPatch, Testing } from 'cdk8s';
import { Peer, Redis } from '../../lib';
import { type Json, refusal, refusalForm } from '../support';

const newChart = (namespace?: string) => new Chart(Testing.app(), 'test', { namespace });
const find = (chart: Chart, kind: string, name: string): Json =>
  Testing.synth(chart).find(
    (object: Json) => object.kind === kind && object.metadata.name === name,
  );
const names = (list: { readonly name: string }[]) => list.map(({ name }) => name);

describe('connect', () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'a' }] } };

  test.each<[string, object, (object: Json) => Json]>([
    [
      'a Deployment without init containers',
      { apiVersion: 'apps/v1', kind: 'Deployment', spec: { template } },
      ({ spec }) => spec.template.spec,
    ],
    [
      'a CronJob',
      { apiVersion: 'batch/v1', kind: 'CronJob', spec: { jobTemplate: { spec: { template } } } },
      ({ spec }) => spec.jobTemplate.spec.template.spec,
    ],
    ['a Pod', { apiVersion: 'v1', kind: 'Pod', spec: template.spec }, ({ spec }) => spec],
  ])('in %s', (_, manifest, pod) => {
    const chart = newChart();
    const redis = new Redis(chart, 'redis');
    const object = new ApiObject(chart, 'app', { metadata: { name: 'app' }, ...manifest } as never);
    redis.connect(object);
    object.addJsonPatch(JsonPatch.add('/metadata/labels', { patched: 'yes' }));
    const written = find(chart, object.kind, 'app');
    expect(names(pod(written).initContainers)).toEqual(['wait-for-redis']);
    expect(pod(written).containers).toEqual([{ name: 'a', env: redis.connection.env() }]);
    expect(written.metadata.labels).toEqual({ patched: 'yes' });
  });

  const manifest = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'app' },
    spec: { template },
  };

  test('to several releases, each with a prefix', () => {
    const chart = newChart('shop');
    const app = new ApiObject(chart, 'app', manifest);
    new Redis(chart, 'redis').connect(app);
    Redis.fromReleaseAttributes(chart, 'cache', { name: 'cache' }).connect(app, {
      prefix: 'CACHE_',
    });
    const { initContainers, containers } = find(chart, 'Deployment', 'app').spec.template.spec;
    expect(names(initContainers)).toEqual(['wait-for-cache', 'wait-for-redis']);
    expect(names(containers[0].env)).toEqual(
      expect.arrayContaining(['REDIS_PASSWORD', 'CACHE_REDIS_PASSWORD']),
    );
  });

  test('from another namespace lets the pods in from there', () => {
    const chart = newChart('shop');
    const redis = new Redis(chart, 'redis');
    redis.connect(
      new ApiObject(chart, 'app', { ...manifest, metadata: { name: 'app', namespace: 'billing' } }),
    );
    const peer = Peer.podsIn('billing', { app: 'a' })._toKube();
    expect(find(chart, 'NetworkPolicy', 'redis').spec.ingress[1].from).toEqual([
      { podSelector: {} },
      peer,
    ]);
  });

  test.each<[string, (chart: Chart, redis: Redis) => unknown, RegExp]>([
    [
      'twice',
      (chart, redis) => {
        const app = new ApiObject(chart, 'app', manifest);
        redis.connect(app);
        redis.connect(app);
        Testing.synth(chart);
      },
      /^connect: the container a has the variable REDIS_SENTINELS already/,
    ],
    [
      'with the release itself',
      (_, redis) => redis.connect(redis.statefulSet),
      /^connect: the StatefulSet of the release itself/,
    ],
    [
      'for an object without pods',
      (chart, redis) => {
        redis.connect(new ApiObject(chart, 'map', { apiVersion: 'v1', kind: 'ConfigMap' }));
        Testing.synth(chart);
      },
      /^connect: a ConfigMap has no pods/,
    ],
    [
      'for a chart',
      (chart, redis) => redis.connect(chart),
      /^connect: the construct is not one object/,
    ],
  ])('fails %s', (_, use, message) => {
    const chart = newChart('shop');
    const text = refusal(() => use(chart, new Redis(chart, 'redis')));
    expect(text).toMatch(message);
    expect(text).toMatch(refusalForm);
  });
});
