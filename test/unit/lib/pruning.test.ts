import { RedisCluster, type RedisClusterProps } from '../../../lib';
import { createChart, type Manifest, ofKind, render } from '../../support';
import { findLeftovers, hasSyncOption, PRUNES, reference } from '../../support/gitops';

function cluster(props: RedisClusterProps = {}): Manifest[] {
  const chart = createChart();
  new RedisCluster(chart, 'cache', props);
  return chart.toJson();
}

const sentinel = (props = {}): Manifest[] => [...render({ proxy: {}, ...props }).objects];
const OWN = { annotations: { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true' } };

describe.each(Object.entries(PRUNES))('%s', (_, prunes) => {
  test.each([{}, OWN])('keeps the ConfigMaps that pods mount, with %j', (props) => {
    const maps = ofKind([...sentinel(props), ...cluster(props)], 'ConfigMap');
    expect(maps.map(prunes)).toEqual(Array(5).fill(false));
  });

  test.each([
    [{ shards: 4 }, false],
    [{ shards: 4, ...OWN }, false],
    [{ drainingShards: 1 }, true],
  ])('prunes the fourth shard of %j: %s', (props, isPruned) => {
    expect(findLeftovers(cluster(props), cluster()).map(prunes)).toEqual(Array(4).fill(isPruned));
  });

  test('does not open the bus of shards that outlive their release', () => {
    const kept = cluster().filter((object) => !prunes(object));
    expect(kept.map(reference)).toContain('NetworkPolicy/cache');
  });
});

test("the user's sync options stay on every object, and win", () => {
  for (const object of [...sentinel(OWN), ...cluster(OWN)])
    expect(hasSyncOption(object, 'ServerSideApply=true')).toBe(true);
  const annotations = { 'argocd.argoproj.io/sync-options': 'Prune=confirm' };
  for (const { metadata } of cluster({ annotations }))
    expect(metadata.annotations).toMatchObject(annotations);
});

test('no setting of a shard changes the immutable annotations that protect its PVCs', () => {
  const objects = [...sentinel(), ...cluster({ drainingShards: 1, ...OWN })];
  for (const { spec } of ofKind(objects, 'StatefulSet'))
    expect(spec.volumeClaimTemplates[0].metadata.annotations).toEqual({
      'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
      'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
    });
});

test('draining a shard restarts none of its pods', () => {
  const specs = (props: RedisClusterProps) =>
    ofKind(cluster(props), 'StatefulSet').map(({ spec }) => spec);
  expect(specs({ drainingShards: 1 })).toEqual(specs({ shards: 4 }));
});
