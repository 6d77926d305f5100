import { ApiObject, JsonPatch } from 'cdk8s';
import type { Redis } from '../../../../lib';
import { IMAGES } from '../../../../lib/core';
import { Rendered, render } from '../../../support';

describe('the objects of a release', () => {
  it('all carry the labels and annotations of the release and of the user', () => {
    const rendered = render({ labels: { team: 'shop' }, annotations: { note: 'x y' } });
    const labels = { ...rendered.redis.selectorLabels, team: 'shop' };
    const pod = { kind: 'Pod', ...rendered.statefulSet.template };
    for (const { kind, metadata } of [...rendered.objects, pod]) {
      const hasVersion = kind === 'StatefulSet' || kind === 'Pod';
      const endpoint = kind === 'Pod' ? { 'cdk8s-redis-ha/endpoint': 'none' } : {};
      const version = hasVersion ? { 'app.kubernetes.io/version': IMAGES.redis.tag } : {};
      const own = metadata.name === 'redis-metrics' ? { 'cdk8s-redis-ha/metrics-of': 'redis' } : {};
      expect(metadata.labels).toEqual({ ...labels, ...version, ...endpoint, ...own });
      expect(metadata.annotations).toMatchObject({ note: 'x y' });
    }
  });

  // Otherwise, an apply after `rollout undo` leaves replicas behind the master Service: READONLY.
  it('set every pod label that a single server sets', () => {
    const labelNames = (members: number) =>
      Object.keys(render({ members }).statefulSet.template.metadata.labels ?? {});
    expect(labelNames(3)).toEqual(expect.arrayContaining(labelNames(1)));
  });
});

describe('every object takes patches', () => {
  const reserved = (redis: Redis): ApiObject[] =>
    redis.node.findAll().filter((node): node is ApiObject => ApiObject.isApiObject(node));
  const count = reserved(render().redis).length;

  it.each(Array.from({ length: count }, (_, index) => index))(
    'object %d: wire names, plain quantities, unknown fields',
    (index) => {
      const { redis } = render();
      const object = reserved(redis)[index];
      object.addJsonPatch(
        JsonPatch.add('/metadata/labels/patched', 'yes'),
        JsonPatch.add('/fieldOfTheFuture', {
          clusterIPs: ['None'],
          storage: '1Gi',
          port: 80,
          unknown: true,
        }),
      );
      const patched = new Rendered(redis).objects[index];
      expect(patched.metadata.labels.patched).toBe('yes');
      expect(patched).toHaveProperty('fieldOfTheFuture', {
        clusterIPs: ['None'],
        storage: '1Gi',
        port: 80,
        unknown: true,
      });
    },
  );

  it('within deep fields by their names in Kubernetes', () => {
    const { redis } = render();
    redis.headlessService?.addJsonPatch(JsonPatch.replace('/spec/clusterIP', '10.0.0.1'));
    redis.statefulSet.addJsonPatch(
      JsonPatch.replace('/spec/volumeClaimTemplates/0/spec/resources/requests/storage', '16Gi'),
      JsonPatch.add('/spec/template/spec/containers/0/resources/limits/example.com~1device', '1'),
    );
    redis.podDisruptionBudget?.addJsonPatch(JsonPatch.replace('/spec/maxUnavailable', '25%'));
    const rendered = new Rendered(redis);
    expect(rendered.object('Service', 'redis-headless').spec.clusterIP).toBe('10.0.0.1');
    expect(rendered.statefulSet.volumeClaimTemplates[0].spec.resources.requests.storage).toBe(
      '16Gi',
    );
    expect(rendered.container('redis').resources.limits['example.com/device']).toBe('1');
    expect(rendered.object('PodDisruptionBudget').spec.maxUnavailable).toBe('25%');
  });
});
