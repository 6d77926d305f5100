// Converts the plain values of a release file to the props that a TypeScript app would pass:
// `storage: { emptyDir: {} }` becomes `storage: RedisStorage.emptyDir()`. The tables in
// tables/props.ts say which type each value must have.

import * as library from '../../lib';
import {
  checkType,
  checkValue,
  describeUnknownField,
  fieldPath,
  type Refusal,
  refuse,
} from '../../lib/internal';
import {
  CLASSES,
  ENUMS,
  EXAMPLES,
  elementType,
  type Fields,
  K8S_FIELDS,
  K8S_SPELLINGS,
  namedArgumentTypes,
  STRUCTS,
  type Type,
} from '../../tables/props';
import { checkPropSuitsKind, parseKind, propTypes } from './kinds';
import { hasParameterNames, toPositional } from './parameters';
import { appendKey } from './paths';
import { isMap, type PlainMap } from './plain';
import { MAX_REFUSALS, toRefusal } from './refusals';
import { expandShorthand, isEmptiedSection } from './shorthands';

/** The library's classes by name, each with its static factories. */
const LIBRARY_CLASSES = library as unknown as {
  readonly [name: string]: { readonly [factory: string]: (...args: unknown[]) => unknown };
};

/** The YAML key of each Kubernetes field that cdk8s spells differently: `hostIp` is `hostIP`. */
const YAML_KEYS = new Map(Object.entries(K8S_SPELLINGS).map(([yamlKey, name]) => [name, yamlKey]));

/** The name of an interface or a class, such as `ISecret`, as opposed to `string` or `any`. */
const OBJECT_TYPE = /^[A-Z]\w*$/;

/** Reads the fields of one release. It collects refusals, so that one run reports all of them. */
export class Reader {
  public readonly refusals: Refusal[] = [];
  /** The factory used at each path in the file, such as `emptyDir` at `storage`. */
  public readonly factories = new Map<string, string>();

  /** Runs `work`. Returns undefined if it is refused, or skipped after too many refusals. */
  public attempt<T>(work: () => T): T | undefined {
    if (this.refusals.length >= MAX_REFUSALS) return undefined;
    try {
      return work();
    } catch (error) {
      this.refusals.push(toRefusal(error));
      return undefined;
    }
  }

  /** Returns the props of a release, and its kind. */
  public readRelease(given: PlainMap): PlainMap {
    const kind = parseKind(given.kind);
    const types = { kind: { name: 'string' }, ...propTypes(kind) };
    const explainUnknownKey = (key: string) => checkPropSuitsKind(kind, key, given[key]);
    return this.readFields(types, given, '', explainUnknownKey);
  }

  private readValue(type: Type, given: unknown, path: string): unknown {
    return this.attempt(() => {
      const isInstance = type.collection === undefined && Object.hasOwn(CLASSES, type.name);
      if (isInstance) return this.readInstance(type.name, given, path);
      const refusalsBefore = this.refusals.length;
      const value = this.convert(type, given, path);
      // A part that was refused is now missing, which `checkValue` would report as another error.
      const isComplete = this.refusals.length === refusalsBefore;
      if (isComplete) checkValue(type, path, value);
      return value;
    });
  }

  /** A value that does not have the form of its type stays as it is, for `checkValue` to refuse. */
  private convert(type: Type, given: unknown, path: string): unknown {
    const { name, collection } = type;
    if (collection === 'list')
      return Array.isArray(given) ? this.readList(type, given, path) : given;
    if (collection === 'map') return isMap(given) ? this.readMap(type, given, path) : given;
    // cdk8s wraps the values of these two types in an object.
    if (name === 'Quantity' || name === 'IntOrString')
      return { value: asStringOrNumber(given, path) };
    if (Object.hasOwn(ENUMS, name)) return toEnumValue(name, given);
    if (!isMap(given)) return expandShorthand(type, given);
    const fields = STRUCTS[name] ?? K8S_FIELDS[name];
    if (fields !== undefined) return this.readFields(fields, given, path);
    // Some props take an object or a string in TypeScript, such as a Secret or its name. A file can
    // have only the string, so this refuses the map.
    if (OBJECT_TYPE.test(name)) checkType('string', path, given);
    return given;
  }

  private readList(type: Type, given: readonly unknown[], path: string): unknown[] {
    return given.map((element, index) =>
      this.readValue(elementType(type), element, `${path}[${index}]`),
    );
  }

  private readMap(type: Type, given: PlainMap, path: string): PlainMap {
    const entries = Object.entries(given).map(([key, value]) => [
      key,
      this.readValue(elementType(type), value, `${path}['${key}']`),
    ]);
    return Object.fromEntries(entries);
  }

  /** @param explainUnknownKey throws a more helpful refusal for some unknown keys */
  private readFields(
    types: Fields,
    given: PlainMap,
    path: string,
    explainUnknownKey?: (key: string) => void,
  ): PlainMap {
    const namesByKey = new Map(Object.keys(types).map((name) => [toYamlKey(name), name]));
    const fields = new Map<string, unknown>();
    // As in the chart, a null in a list is refused: an emptied selector would select too much.
    const isInList = path.includes('[');
    for (const [key, value] of Object.entries(given)) {
      const name = namesByKey.get(key);
      if (name === undefined) {
        this.attempt(() => {
          explainUnknownKey?.(key);
          refuseUnknownKey(path, key, withYamlKeys(types));
        });
      } else if (isInList || !isEmptiedSection(types[name], value)) {
        fields.set(name, this.readValue(types[name], value, fieldPath(path, key)));
      }
    }
    return Object.fromEntries(fields);
  }

  /** Calls the factory that a map's only key names. Undefined if an argument was refused. */
  private readInstance(type: string, given: unknown, path: string): unknown {
    const { factory, value } = selectFactory(type, given, path);
    this.factories.set(path, factory);
    const refusalsBefore = this.refusals.length;
    const args = this.readArguments(CLASSES[type][factory], value, `${path}.${factory}`);
    const wasArgumentRefused = this.refusals.length > refusalsBefore;
    if (wasArgumentRefused) return undefined;
    try {
      return LIBRARY_CLASSES[type][factory](...args);
    } catch (error) {
      const refusal = toRefusal(error);
      return refuse({ ...refusal, prop: locateFactoryProp(refusal.prop, path, factory) });
    }
  }

  /**
   * Reads the value under a factory's key, which has one of three forms: empty (`none: {}`), the
   * first argument alone (`fromSecret: redis`), or named arguments
   * (`fromSecret: { secret: redis }`).
   */
  private readArguments(parameters: Fields, given: unknown, path: string): unknown[] {
    const types = Object.values(parameters);
    const isEmpty = given === null || (isMap(given) && Object.keys(given).length === 0);
    if (isEmpty && !types.some((type) => type.isRequired)) return [];
    if (types.length === 0) {
      const factory = path.split('.').at(-1);
      const fix = `write ${factory}: {}`;
      refuse({ prop: path, reason: 'takes no value', got: given, allowed: '{}', fix });
    }
    if (isMap(given) && hasParameterNames(parameters, given))
      return this.readNamedArguments(parameters, given, path);
    return [this.readValue(types[0], given, path)];
  }

  private readNamedArguments(parameters: Fields, given: PlainMap, path: string): unknown[] {
    const types = namedArgumentTypes(parameters);
    const refusalsBefore = this.refusals.length;
    const fields = this.readFields(types, given, path);
    const missing = Object.keys(parameters).find(
      (name) => parameters[name].isRequired && !Object.hasOwn(given, name),
    );
    // A misspelled key has already been refused as unknown, and needs no second message.
    const wasFieldRefused = this.refusals.length > refusalsBefore;
    if (missing !== undefined && !wasFieldRefused)
      refuse({
        prop: `${path}.${missing}`,
        reason: 'a required field is missing',
        allowed: `a map with the fields ${Object.keys(types).join(', ')}`,
        fix: `add ${missing}`,
      });
    return toPositional(parameters, fields);
  }
}

/** @throws unless the value is a map whose only key is one of the class's factories */
function selectFactory(
  type: string,
  given: unknown,
  path: string,
): { factory: string; value: unknown } {
  const factories = Object.keys(CLASSES[type]);
  const entries = isMap(given) ? Object.entries(given) : [];
  for (const [key] of entries) {
    if (factories.includes(key)) continue;
    const allowedKeys = Object.fromEntries(factories.map((name) => [name, { name: type }]));
    refuseUnknownKey(path, key, allowedKeys);
  }
  if (entries.length !== 1)
    refuse({
      prop: path,
      reason: 'must be a map with exactly one key',
      got: given,
      allowed: `one of the keys ${factories.join(', ')}`,
      fix: entries.length > 1 ? 'keep one of them' : `write it like ${EXAMPLES[type]}`,
    });
  const [factory, value] = entries[0];
  if (type === 'Peer' && value === null)
    refuse({
      prop: `${path}.${factory}`,
      reason: 'is empty, perhaps from a blank template value, and would select too much',
      got: null,
      allowed: 'the pods or addresses to select',
      fix: 'add them, or write {} to select every pod explicitly',
    });
  return { factory, value };
}

/**
 * A factory does not know which prop it is called for, so its refusals use a placeholder such as
 * `peer`. This puts the real path there: `peer.cidr` becomes `networkPolicy.allowFrom[0].cidr`.
 */
function locateFactoryProp(prop: string, path: string, factory: string): string {
  return prop.includes('.') ? prop.replace(/^\w+/, path) : `${path}.${factory}`;
}

/** A file may have an enum member's name in place of its value: `ALLKEYS_LRU` for `allkeys-lru`. */
function toEnumValue(type: string, given: unknown): unknown {
  const isMemberName = typeof given === 'string' && Object.hasOwn(ENUMS[type], given);
  return isMemberName ? ENUMS[type][given] : given;
}

function asStringOrNumber(given: unknown, path: string): unknown {
  if (typeof given === 'string' || Number.isFinite(given)) return given;
  const allowed = 'a string or a number';
  const fix = 'write it as in a Kubernetes manifest';
  return refuse({ prop: path, reason: `must be ${allowed}`, got: given, allowed, fix });
}

function toYamlKey(name: string): string {
  return YAML_KEYS.get(name) ?? name;
}

function withYamlKeys(types: Fields): Fields {
  return Object.fromEntries(Object.entries(types).map(([name, type]) => [toYamlKey(name), type]));
}

/** @param types the keys that are allowed at `path`, as a file spells them */
function refuseUnknownKey(path: string, key: string, types: Fields): never {
  return refuse(describeUnknownField(appendKey(path, key), key, types));
}
