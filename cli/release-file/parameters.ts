// Where TypeScript calls a factory, as in `RedisStorage.emptyDir({ sizeLimit })`, a release file
// has a map with one key: `emptyDir: { sizeLimit: 8Gi }`. The key's value gives the arguments.

import { K8S_FIELDS, STRUCTS } from '../../data/props';
import { isMap, type PlainMap } from './plain';

/**
 * The types of a struct's fields or a factory's parameters, by name. As in `data/props.ts`, a type
 * ends in `[]` for a list and in `{}` for a map, and then in `!` if a value is required.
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

/** Whether a map's keys name the factory's parameters. If not, the map is the first argument. */
export function hasParameterNames(parameters: Types, given: PlainMap): boolean {
  const [firstType, ...otherTypes] = Object.values(parameters).map(withoutRequiredMark);
  // If the first parameter is a map of labels, a label may have the name of a parameter. The values
  // tell the two apart: a label is a string, whereas each named argument is a map.
  const takesLabels = firstType.endsWith('{}');
  if (takesLabels)
    return Object.entries(given).every(
      ([name, value]) => Object.hasOwn(parameters, name) && isMap(value),
    );
  // If the only parameter is a struct, the map holds the fields of that struct.
  const takesOneStruct =
    otherTypes.length === 0 && (firstType in STRUCTS || firstType in K8S_FIELDS);
  return !takesOneStruct;
}

/**
 * The keys that a map of named arguments may have, with their types. A parameter named `props` is
 * flattened: a file has its fields next to the other parameters.
 */
export function namedArgumentTypes({ props, ...otherParameters }: Types): Types {
  if (props === undefined) return otherParameters;
  return { ...otherParameters, ...STRUCTS[withoutRequiredMark(props)] };
}

/** Puts named arguments in order. Keys that name no parameter are collected into `props`. */
export function toPositional(parameters: Types, given: PlainMap): unknown[] {
  const propsFields = Object.entries(given).filter(([name]) => !Object.hasOwn(parameters, name));
  const props = propsFields.length > 0 ? Object.fromEntries(propsFields) : undefined;
  return Object.keys(parameters).map((name) => (name === 'props' ? props : given[name]));
}
