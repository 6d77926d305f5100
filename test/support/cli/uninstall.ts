import type { RedisProps } from '../../../lib';
import { type Json, render } from '..';
import { labels } from './cluster';
import { isSelected, type Script } from './kubectl';

export const object = (kind: string, name: string, more: Json = {}) => ({
  kind,
  ...more,
  metadata: { name, namespace: 'shop', labels, ...more.metadata },
});

/** A namespace in which deletions take effect. */
export function namespace(
  props: RedisProps = {},
  others: Json[] = [],
  generated = ['secret/redis'],
) {
  let objects: Json[] = [
    ...render(props, 'redis', 'shop').objects,
    object('ConfigMap', 'redis-config-old'),
    object('PersistentVolumeClaim', 'data-redis-0'),
    object('PersistentVolumeClaim', 'data-redis-4'),
    ...['redis', 'tls'].map((name) => object('Secret', name, { metadata: { labels: {} } })),
    ...others,
  ];
  const reference = ({ kind, metadata }: Json) => `${kind.toLowerCase()}/${metadata.name}`;
  const labeled = [...generated];
  const script: Script = (call) => {
    const {
      args: [verb, kinds, ...rest],
      line,
    } = call;
    if (verb === 'label') labeled.push(kinds);
    if (['api-resources', 'label', 'annotate'].includes(verb)) return '';
    if (kinds === 'secrets')
      return objects
        .filter(({ kind }) => kind === 'Secret')
        .filter((each) => labeled.includes(reference(each)) || isSelected(call, each))
        .map(reference)
        .join('\n');
    if (kinds === 'pods') return [];
    if (verb === 'get') return objects.filter((each) => isSelected(call, each));
    const names = [kinds, ...rest].map((each) => each.replace(/\..*\//, '/'));
    if (!line.includes('--dry-run'))
      objects = objects.filter((each) => !names.includes(reference(each)));
    return '';
  };
  return { script, left: () => objects.map(reference) };
}

export const DATA = ['persistentvolumeclaim/data-redis-0', 'persistentvolumeclaim/data-redis-4'];
