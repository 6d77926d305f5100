import type { RedisProps } from '../../../lib';
import { render } from '..';
import { type Fixture, fixture, type Kind, type Manifest, ofKind } from '../manifests';
import { labels } from './cluster';
import { isSelected, type Script } from './kubectl';

/** An object that has the release's labels, unless it is given others. */
export function object<K extends Kind>(
  kind: K,
  name: string,
  more?: NoInfer<Fixture<K>>,
): Manifest {
  const made: Manifest = fixture(kind, name, more);
  made.metadata.labels ??= labels;
  return made;
}

/** A namespace in which deletions take effect. */
export function namespace(
  props: RedisProps = {},
  others: Manifest[] = [],
  generated = ['secret/redis'],
) {
  let objects: Manifest[] = [
    ...render(props, 'redis', 'shop').objects,
    object('ConfigMap', 'redis-config-old'),
    object('PersistentVolumeClaim', 'data-redis-0'),
    object('PersistentVolumeClaim', 'data-redis-4'),
    ...['redis', 'tls'].map((name) => object('Secret', name, { metadata: { labels: {} } })),
    ...others,
  ];
  const reference = ({ kind, metadata }: Manifest) => `${kind.toLowerCase()}/${metadata.name}`;
  const labeled = [...generated];
  const script: Script = (call) => {
    const {
      args: [verb, kinds, ...rest],
      line,
    } = call;
    if (verb === 'label') labeled.push(kinds);
    if (['api-resources', 'label', 'annotate'].includes(verb)) return '';
    if (kinds === 'secrets')
      return ofKind(objects, 'Secret')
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
