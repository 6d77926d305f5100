import { BackupStore, PullPolicy, Redis, RedisCluster } from '../../../../../lib';
import { POD_SPEC_FIELDS } from '../../../../../lib/server';
import { STRUCTS } from '../../../../../tables/props';
import { createChart, render } from '../../../../support';
import { findSamples } from '../../../../support/samples';

test.each(POD_SPEC_FIELDS)('pod.%s is in the spec of every pod', (name) => {
  const [value] = findSamples('RedisPodProps', name, STRUCTS.RedisPodProps[name]) ?? [];
  const pod = { [name]: value };
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  const chart = createChart('shop');
  new Redis(chart, 'redis', { pod, backup, proxy: {}, verification: {} });
  new RedisCluster(chart, 'shards', { pod, backup });
  const templates = chart
    .toJson()
    .flatMap(({ spec }) => (spec?.jobTemplate?.spec ?? spec)?.template ?? []);
  expect(templates).toMatchObject(Array(9).fill({ spec: pod }));
});

describe('the metadata and policies that users set on the pods', () => {
  it('is on the pods only', () => {
    const rendered = render({
      pod: {
        imagePullPolicy: PullPolicy.ALWAYS,
        imagePullSecrets: ['registry'],
        annotations: { note: 'x y' },
        labels: { tier: 'data' },
      },
    });
    const { metadata, spec } = rendered.statefulSet.template;
    expect(metadata.labels).toMatchObject({ tier: 'data', ...rendered.redis.selectorLabels });
    expect(metadata.annotations).toMatchObject({
      note: 'x y',
      'kubectl.kubernetes.io/default-container': 'redis',
    });
    expect(spec.imagePullSecrets).toEqual([{ name: 'registry' }]);
    expect(
      spec.containers.map(({ imagePullPolicy }: { imagePullPolicy: string }) => imagePullPolicy),
    ).toEqual(Array(3).fill('Always'));
    expect(rendered.object('StatefulSet').metadata.labels.tier).toBeUndefined();
    expect(rendered.statefulSet.selector.matchLabels).toEqual(rendered.redis.selectorLabels);
  });
});

test('member labels and annotations reach no proxy and no Job', () => {
  const { objects, statefulSet } = render({
    pod: { memberLabels: { only: 'members' }, memberAnnotations: { only: 'members' } },
    proxy: {},
    verification: {},
  });
  expect(statefulSet.template.metadata).toMatchObject({
    labels: { only: 'members' },
    annotations: { only: 'members' },
  });
  expect(JSON.stringify(objects).match(/"only":/g)).toHaveLength(2);
});
