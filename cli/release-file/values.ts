import { K8S_FIELDS } from '../../imports/k8s-fields';
import { CLASSES, ENUMS, K8S_SPELLINGS, STRUCTS } from '../../imports/props';
import * as library from '../../lib';
import { meant, refusalOf, refuse } from '../../lib/internal';

/** The classes of the library by their names. */
const named = library as unknown as {
  readonly [name: string]: { readonly [member: string]: unknown };
};

interface Map {
  readonly [key: string]: unknown;
}

/** The types of the fields of a struct, or of the parameters of a factory. */
interface Types {
  readonly [name: string]: string;
}

/** The type of a field or a parameter. A required one has an exclamation mark in the table. */
const typeOf = (types: Types, name: string) => types[name].replace('!', '');

/** Whether a plain value has keys. */
export const isMap = (value: unknown): value is Map =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * The value of a prop, made from the plain value in a file. A value of another form stays as it is: the library refuses
 * it when the release is made.
 *
 * @param type as in `imports/props.ts` and `imports/k8s-fields.ts`
 * @param path of the value in the file
 * @throws if a factory refuses its arguments
 */
export function propValue(type: string, given: unknown, path: string): unknown {
  if (type.endsWith('[]')) {
    const element = type.slice(0, -2);
    return Array.isArray(given)
      ? given.map((each, index) => propValue(element, each, `${path}[${index}]`))
      : given;
  }
  if (type.endsWith('{}')) {
    const each = (key: string, fieldValue: unknown) => [
      key,
      propValue(type.slice(0, -2), fieldValue, `${path}['${key}']`),
    ];
    return isMap(given)
      ? Object.fromEntries(Object.entries(given).map(([key, fieldValue]) => each(key, fieldValue)))
      : given;
  }
  if (type === 'Quantity' || type === 'IntOrString')
    return ['string', 'number'].includes(typeof given) ? { value: given } : given;
  if (Object.hasOwn(CLASSES, type))
    return isMap(given) && Object.keys(given).length > 0 ? instanceOf(type, given, path) : given;
  const fields = STRUCTS[type] ?? K8S_FIELDS[type];
  if (fields !== undefined) return isMap(given) ? structOf(fields, given, path) : given;
  const members = ENUMS[type] ?? {};
  return Object.hasOwn(members, String(given)) ? members[String(given)] : given;
}

/** A struct. cdk8s spells a few fields of Kubernetes otherwise: `hostIp` is `hostIP` in YAML. */
function structOf(fields: Types, given: Map, path: string): Map {
  const entries = Object.entries(given).map(([written, fieldValue]) => {
    const name =
      !Object.hasOwn(fields, written) && Object.hasOwn(K8S_SPELLINGS, written)
        ? K8S_SPELLINGS[written]
        : written;
    return [
      name,
      propValue(
        Object.hasOwn(fields, name) ? typeOf(fields, name) : 'any',
        fieldValue,
        path === '' ? written : `${path}.${written}`,
      ),
    ];
  });
  return Object.fromEntries(entries);
}

/** Refuses a key that is not one of the names. */
function checkNames(names: readonly string[], path: string, given: Map): void {
  const wrong = Object.keys(given).find((name) => !names.includes(name));
  if (wrong === undefined) return;
  const near = meant(wrong, names);
  refuse({
    prop: `${path}.${wrong}`,
    reason: 'unknown field',
    got: wrong,
    allowed: names.join(', '),
    fix: near === undefined ? 'use one of these' : `write ${near}`,
  });
}

/** The result of the factory that is the one key of a map. */
function instanceOf(type: string, given: Map, path: string): unknown {
  const factories = CLASSES[type];
  const [factory, ...others] = Object.keys(given);
  checkNames(Object.keys(factories), path, given);
  if (others.length > 0) {
    refuse({
      prop: path,
      reason: `more than one kind of ${type}`,
      got: Object.keys(given),
      allowed: `one of ${Object.keys(factories).join(', ')}`,
      fix: 'keep one of them',
    });
  }
  const values = argumentsOf(factories[factory], given[factory], `${path}.${factory}`);
  try {
    return (named[type][factory] as (...values: unknown[]) => unknown)(...values);
  } catch (error) {
    // A factory does not know where its result goes: it refuses `peer.cidr`, and the file has `networkPolicy.allowFrom[0]`.
    const refusal = refusalOf(error);
    if (refusal === undefined) throw error;
    const { prop } = refusal;
    return refuse({
      ...refusal,
      prop: prop.includes('.') ? prop.replace(/^\w+/, path) : `${path}.${factory}`,
    });
  }
}

/**
 * The arguments of a factory: the fields of its only struct, a map from the names of its parameters, or the value of its
 * first parameter alone.
 */
function argumentsOf(parameters: Types, given: unknown, path: string): unknown[] {
  const names = Object.keys(parameters);
  const isOptional = !Object.values(parameters).some((type) => type.endsWith('!'));
  if (given === null || (isMap(given) && Object.keys(given).length === 0 && isOptional)) return [];
  if (names.length === 0)
    refuse({
      prop: path,
      reason: 'takes no value',
      got: given,
      allowed: '{}',
      fix: `write ${path.replace(/.*\./, '')}: {}`,
    });
  if (!isMap(given) || !hasParameterNames(parameters, given))
    return [propValue(typeOf(parameters, names[0]), given, path)];
  const { props, ...leading } = parameters;
  const fields = { ...leading, ...(props && STRUCTS[typeOf(parameters, 'props')]) };
  checkNames(Object.keys(fields), path, given);
  return positional(parameters, structOf(fields, given, path));
}

/** The arguments of a factory in their order. The fields of `props` stand beside the others. */
export function positional(parameters: Types, given: Map): unknown[] {
  const others = Object.entries(given).filter(([name]) => !Object.hasOwn(parameters, name));
  const props = others.length > 0 ? Object.fromEntries(others) : undefined;
  return Object.keys(parameters).map((name) => (name === 'props' ? props : given[name]));
}

/** Whether the keys of a map are the names of parameters, and not those of the first parameter's value. */
export function hasParameterNames(parameters: Types, given: Map): boolean {
  const [first, ...others] = Object.keys(parameters).map((name) => typeOf(parameters, name));
  if (first.endsWith('{}'))
    return Object.entries(given).every(
      ([name, fieldValue]) => Object.hasOwn(parameters, name) && isMap(fieldValue),
    );
  return others.length > 0 || !(first in STRUCTS || first in K8S_FIELDS);
}
