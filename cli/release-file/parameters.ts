// Where TypeScript calls a factory, as in `RedisStorage.emptyDir({ sizeLimit })`, a release file
// has a map with one key: `emptyDir: { sizeLimit: 8Gi }`. The key's value gives the arguments.

import { K8S_FIELDS, STRUCTS } from '../../data/props';
import { isMap, type PlainMap } from './plain';

/**
 * The types of a struct's fields or a factory's parameters, by name, in the notation of
 * `data/props.ts`: `string[]` is a list of strings, and `string{}` is a map of strings. A final `!`
 * marks a required value, as in `string[]!`.
 */
export interface Types {
  readonly [name: string]: string;
}

export function isRequired(type: string): boolean {
  return type.endsWith('!');
}

export function withoutRequiredMark(type: string): string {
  return type.replace('!', '');
}

/**
 * Whether a map's keys name the factory's parameters. If not, the map is the first argument.
 *
 * - True for `redis: { version: '8.2' }`, which means `Engine.redis('8.2')`.
 * - False for `pods: { app: web }`, which means `Peer.pods({ app: 'web' })`.
 * - False for `emptyDir: { sizeLimit: 8Gi }`, where the map is the only parameter, a struct.
 */
export function hasParameterNames(parameters: Types, given: PlainMap): boolean {
  const [firstType, ...otherTypes] = Object.values(parameters).map(withoutRequiredMark);
  // `Peer.pods(labels)` takes a map of labels, whose keys are arbitrary, so only the values tell
  // the two forms apart. `pods: { labels: { app: web } }` names the parameter, whereas
  // `pods: { labels: web }` selects the pods that have a label called `labels`.
  const takesLabels = firstType.endsWith('{}');
  if (takesLabels)
    return Object.entries(given).every(
      ([name, value]) => Object.hasOwn(parameters, name) && isMap(value),
    );
  const takesOneStruct =
    otherTypes.length === 0 && (firstType in STRUCTS || firstType in K8S_FIELDS);
  // The map holds the fields of that struct.
  if (takesOneStruct) return false;
  return true;
}

/**
 * The keys that a map of named arguments may have, with their types. A parameter named `props` is
 * flattened: for `Auth.fromSecret(secret, props)`, a file has `{ secret: redis, key: password }`,
 * where `key` is a field of `props`.
 */
export function namedArgumentTypes({ props, ...otherParameters }: Types): Types {
  if (props === undefined) return otherParameters;
  return { ...otherParameters, ...STRUCTS[withoutRequiredMark(props)] };
}

/**
 * Puts named arguments in order. Keys that name no parameter are collected into `props`. For
 * `Auth.fromSecret(secret, props)`, `{ key: 'a', secret: 'b' }` becomes `['b', { key: 'a' }]`.
 */
export function toPositional(parameters: Types, given: PlainMap): unknown[] {
  const propsFields = Object.entries(given).filter(([name]) => !Object.hasOwn(parameters, name));
  const props = propsFields.length > 0 ? Object.fromEntries(propsFields) : undefined;
  return Object.keys(parameters).map((name) => (name === 'props' ? props : given[name]));
}
