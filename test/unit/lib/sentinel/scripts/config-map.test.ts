import type { RedisProps } from '../../../../../lib';
import { type Rendered, render } from '../../../../support';

/** The name of the ConfigMap, which the volume of the pods must have too. */
function nameIn(rendered: Rendered): string {
  const { metadata, immutable } = rendered.configMap;
  expect(immutable).toBe(true);
  const volume = rendered.pod.volumes.find(({ name }) => name === 'config');
  expect(volume?.projected.sources.at(-1)?.configMap.name).toBe(metadata.name);
  return metadata.name;
}

const named = (props: RedisProps = {}) => nameIn(render(props));

it('is immutable, and has the same name for the same files', () => {
  expect(named()).toMatch(/^redis-config-[0-9a-f]{8}$/);
  expect(named()).toBe(named());
  expect(named({ labels: { team: 'shop' }, resources: { redis: { cpuRequest: '200m' } } })).toBe(
    named(),
  );
});

it.each<RedisProps>([
  { maxmemory: '100Mi' },
  { redisConfig: { 'slowlog-max-len': 5 } },
  { sentinelConfig: { loglevel: 'verbose' } },
])('has another name with another file, so that the pods are replaced: %j', (props) => {
  expect(named(props)).not.toBe(named());
});

it('is exempt from variable substitution by Flux, whatever the annotations', () => {
  const annotations = { note: 'x', 'kustomize.toolkit.fluxcd.io/substitute': 'enabled' };
  expect(render({ annotations }).configMap.metadata.annotations).toEqual({
    note: 'x',
    'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
    'argocd.argoproj.io/sync-options': 'Prune=false',
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
  });
});
