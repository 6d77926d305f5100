import { PullPolicy } from '../../../../../lib';
import { render } from '../../../../support';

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

  it('beats the labels and annotations of all objects', () => {
    const labels = { tier: 'all', team: 'shop' };
    const rendered = render({
      labels,
      annotations: labels,
      pod: { annotations: { tier: 'pod' }, labels: { tier: 'pod' } },
    });
    const { metadata } = rendered.statefulSet.template;
    for (const pairs of [metadata.labels, metadata.annotations])
      expect(pairs).toMatchObject({ tier: 'pod', team: 'shop' });
    expect(rendered.object('StatefulSet').metadata.labels.tier).toBe('all');
  });
});
