// Where TypeScript calls a factory, as in `RedisStorage.emptyDir({ sizeLimit })`, a release file
// has a map with one key: `emptyDir: { sizeLimit: 8Gi }`. The key's value gives the arguments.

import { type Fields, K8S_FIELDS, STRUCTS } from '../../tables/props';
import { isMap, type PlainMap } from './plain';

/**
 * Whether a map's keys name the factory's parameters. If not, the map is the first argument.
 *
 * - True for `redis: { version: '8.2' }`, which means `Engine.redis('8.2')`.
 * - False for `pods: { app: web }`, which means `Peer.pods({ app: 'web' })`.
 * - False for `emptyDir: { sizeLimit: 8Gi }`, where the map is the only parameter, a struct.
 */
export function hasParameterNames(parameters: Fields, given: PlainMap): boolean {
  const [firstType, ...otherTypes] = Object.values(parameters);
  // `Peer.pods(labels)` takes a map of labels, whose keys are arbitrary, so only the values tell
  // the two forms apart. `pods: { labels: { app: web } }` names the parameter, whereas
  // `pods: { labels: web }` selects the pods that have a label called `labels`.
  const takesLabels = firstType.collection === 'map';
  if (takesLabels)
    return Object.entries(given).every(
      ([name, value]) => Object.hasOwn(parameters, name) && isMap(value),
    );
  const takesOneStruct =
    otherTypes.length === 0 && (firstType.name in STRUCTS || firstType.name in K8S_FIELDS);
  // In that case, the map holds the fields of the struct.
  return !takesOneStruct;
}

/**
 * Puts named arguments in order. Keys that name no parameter are collected into `props`. For
 * `Auth.fromSecret(secret, props)`, `{ key: 'a', secret: 'b' }` becomes `['b', { key: 'a' }]`.
 */
export function toPositional(parameters: Fields, given: PlainMap): unknown[] {
  const propsFields = Object.entries(given).filter(([name]) => !Object.hasOwn(parameters, name));
  const props = propsFields.length > 0 ? Object.fromEntries(propsFields) : undefined;
  return Object.keys(parameters).map((name) => (name === 'props' ? props : given[name]));
}
