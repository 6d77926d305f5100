// Type-checks props at run time, for JavaScript and YAML users, who have no compiler.

import { CLASSES, ENUMS, LIMITS, STRUCTS } from '../../../data/props';
import { refuse } from '../refusal';
import { checkLimits } from './limits';
import { hasMethod, PLAIN_TYPES, type PlainType } from './plain-types';
import { closestMatch } from './spelling';
import {
  elementType,
  exampleField,
  exampleValue,
  fieldPath,
  isList,
  isMap,
  isRequired,
  listFields,
  valueType,
} from './type-notation';
import { describeUnknownField } from './unknown-fields';

/** An object from the user, whose fields have not been checked yet. */
interface UncheckedObject {
  readonly [key: string]: unknown;
}

/** The refusal of a value that is none of an enum's members. The Helm chart uses it too. */
export const INVALID_CHOICE = {
  reason: 'not one of the choices',
  fix: 'use one of these, or leave it out',
};

/**
 * Checks a value, and everything in it.
 *
 * @param type a type from `data/props.ts`: the name of a struct, class, enum or plain type, with
 * `[]` for a list or `{}` for a map, or a union such as `'Always' | 'Never'`
 * @param path the path of the prop, as the user writes it
 * @throws if the value has another type, or a prop in it breaks one of its limits
 */
export function checkType(type: string, path: string, value: unknown): void {
  if (type === 'any') return;
  if (isList(type)) checkList(elementType(type), path, value);
  else if (isMap(type)) checkMap(elementType(type), path, value);
  else if (type.startsWith("'")) checkUnion(type, path, value);
  else if (Object.hasOwn(PLAIN_TYPES, type)) checkPlain(PLAIN_TYPES[type], path, value);
  else if (Object.hasOwn(ENUMS, type)) checkEnum(type, path, value);
  else if (Object.hasOwn(CLASSES, type)) checkInstance(type, path, value);
  else checkStruct(type, path, value);
}

/**
 * Checks the arguments of a factory, except for its `props`.
 *
 * @param factory such as `Peer.podsIn`
 */
export function checkArguments(factory: string, path: string, given: UncheckedObject): void {
  const [className, method] = factory.split('.');
  for (const [name, value] of Object.entries(given)) {
    const type = CLASSES[className][method][name];
    if (value === undefined && !isRequired(type)) continue;
    checkProp(`${factory}.${name}`, valueType(type), `${path}.${name}`, value);
  }
}

/** @param limitsKey the prop's key in `LIMITS`, such as `RedisProps.members` */
function checkProp(limitsKey: string, type: string, path: string, value: unknown): void {
  checkType(type, path, value);
  checkLimits(type, path, value, LIMITS[limitsKey]);
}

function checkPlain({ allowed, accepts, fix }: PlainType, path: string, value: unknown): void {
  if (accepts(value)) return;
  refuse({ prop: path, reason: `must be ${allowed}`, got: value, allowed, fix: fix(value) });
}

/** One of the values that a prop allows. */
interface Choice {
  /** Its name alone: `Always`, `REQUIRED`. */
  readonly name: string;
  /** As a user writes it: `'Always'`, `AntiAffinity.REQUIRED`. */
  readonly code: string;
}

function checkUnion(type: string, path: string, value: unknown): void {
  const choices = type.split(' | ').map((code) => ({ name: code.replaceAll("'", ''), code }));
  if (!choices.some(({ name }) => name === value)) refuseChoice(path, value, choices);
}

function checkEnum(type: string, path: string, value: unknown): void {
  if (Object.values<unknown>(ENUMS[type]).includes(value)) return;
  const choices = Object.keys(ENUMS[type]).map((name) => ({ name, code: `${type}.${name}` }));
  refuseChoice(path, value, choices);
}

function refuseChoice(path: string, value: unknown, choices: readonly Choice[]): never {
  const isSimilar = ({ name }: Choice) =>
    typeof value === 'string' && closestMatch(value, [name]) !== undefined;
  const similar = choices.find(isSimilar);
  return refuse({
    prop: path,
    reason: INVALID_CHOICE.reason,
    got: value,
    allowed: choices.map(({ code }) => code).join(', '),
    fix: similar === undefined ? INVALID_CHOICE.fix : `write ${similar.code}`,
  });
}

function checkList(typeOfElements: string, path: string, value: unknown): void {
  if (!Array.isArray(value)) {
    const lacksOnlyBrackets = typeOfElements === 'string' && typeof value === 'string';
    const example = lacksOnlyBrackets ? `'${value}'` : exampleValue(typeOfElements);
    refuse({
      prop: path,
      reason: 'must be a list',
      got: value,
      allowed: 'a list',
      fix: `write it like [${example}]`,
    });
  }
  for (const [index, element] of value.entries())
    checkType(typeOfElements, `${path}[${index}]`, element);
}

function checkMap(typeOfValues: string, path: string, map: unknown): void {
  if (!isObject(map))
    refuse({
      prop: path,
      reason: 'must be an object',
      got: map,
      allowed: 'an object of keys and values',
      fix: "write it like { key: 'value' }",
    });
  for (const [key, value] of Object.entries(map)) {
    // cdk8s crashes on the first of these keys, and drops the second.
    if (key === 'constructor' || key === '__proto__')
      refuse({
        prop: `${path}['${key}']`,
        reason: 'this key cannot be written to a manifest',
        got: key,
        allowed: 'any key except constructor and __proto__',
        fix: 'use another key',
      });
    checkType(typeOfValues, `${path}['${key}']`, value);
  }
}

/**
 * Recognizes a class by its factory methods, because an app may have two copies of this package.
 */
function checkInstance(type: string, path: string, value: unknown): void {
  const factories = Object.keys(CLASSES[type]);
  if (factories.every((factory) => hasMethod(Object(value).constructor, factory))) return;
  const calls = factories.map((factory) => `${type}.${factory}()`);
  refuse({
    prop: path,
    reason: `must be an instance of ${type}`,
    got: value,
    allowed: `the result of ${calls.join(', ')}`,
    fix: `write it like ${exampleValue(type)}`,
  });
}

function checkStruct(struct: string, path: string, value: unknown): void {
  if (!isObject(value)) refuseAsStruct(struct, path, value);
  checkFieldsAreKnown(struct, path, value);
  if (!isKubernetesStruct(struct) && value.enabled === false) checkHasNoSettings(path, value);
  for (const [name, type] of Object.entries(listFields(struct))) {
    const prop = fieldPath(path, name);
    if (value[name] !== undefined)
      checkProp(`${struct}.${name}`, valueType(type), prop, value[name]);
    else if (isRequired(type))
      refuse({
        prop,
        reason: 'a required field is missing',
        allowed: describeStruct(struct),
        fix: `add it, like ${exampleField(struct, name)}`,
      });
  }
}

function refuseAsStruct(struct: string, path: string, value: unknown): never {
  const meansEnabled = typeof value === 'boolean' && 'enabled' in listFields(struct);
  return refuse({
    prop: path === '' ? 'props' : path,
    reason: 'must be an object',
    got: value,
    allowed: describeStruct(struct),
    fix: meansEnabled ? `write { enabled: ${value} }` : `write it like ${exampleValue(struct)}`,
  });
}

function checkFieldsAreKnown(struct: string, path: string, given: UncheckedObject): void {
  const fields = listFields(struct);
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(fields, name));
  if (unknown === undefined) return;
  // The cluster may have a field that is newer than our Kubernetes types.
  const fallback = isKubernetesStruct(struct)
    ? 'correct the name, or add the field with a JSON patch'
    : undefined;
  refuse(describeUnknownField(fieldPath(path, unknown), unknown, fields, fallback));
}

/** Refuses the settings of a disabled feature, because the library would ignore them. */
function checkHasNoSettings(path: string, feature: UncheckedObject): void {
  for (const [name, value] of Object.entries(feature)) {
    const isAlsoDisabled = Object(value).enabled === false;
    if (name === 'enabled' || value === undefined || isAlsoDisabled) continue;
    refuse({
      prop: `${path}.${name}`,
      reason: `${path} is disabled, so this setting would have no effect`,
      got: `${path}.enabled: false`,
      allowed: `${name} with ${path} enabled`,
      fix: `enable ${path}, or leave ${name} out`,
    });
  }
}

function isKubernetesStruct(struct: string): boolean {
  return !Object.hasOwn(STRUCTS, struct);
}

function describeStruct(struct: string): string {
  const names = Object.keys(listFields(struct));
  return `an object with the fields ${names.join(', ')}`;
}

/**
 * Stricter than `typeof`. A `Map`, for example, has no enumerable fields, so it would pass as empty
 * labels, which select every pod.
 */
function isObject(value: unknown): value is UncheckedObject {
  return Object.prototype.toString.call(value) === '[object Object]';
}
