// Type-checks props at run time, for JavaScript and YAML users, who have no compiler.

import { CLASSES, ENUMS, elementType, LIMITS, STRUCTS, type Type } from '../../../tables/props';
import { refuse } from '../refusal';
import { exampleField, exampleValue, fieldPath, listFields } from './fields';
import { checkLimits } from './limits';
import { hasMethod, PLAIN_TYPES, type PlainType } from './plain-types';
import { closestMatch } from './spelling';
import { describeUnknownField } from './unknown-fields';

/** An object from the user, whose fields have not been checked yet. */
interface UncheckedObject {
  readonly [key: string]: unknown;
}

/** The message for a value that is not in its enum or union. The Helm chart uses it too. */
export const INVALID_CHOICE = {
  reason: 'not one of the choices',
  fix: 'use one of these, or leave it out',
};

/**
 * Checks a value, and everything in it.
 *
 * @param type the name of a struct, class, enum or plain type
 * @param path the path of the prop, as the user writes it
 * @throws if the value has another type, or a prop in it breaks one of its limits
 */
export function checkType(type: string, path: string, value: unknown): void {
  if (type === 'any') return;
  if (Object.hasOwn(PLAIN_TYPES, type)) checkPlain(PLAIN_TYPES[type], path, value);
  else if (Object.hasOwn(ENUMS, type)) checkEnum(type, path, value);
  else if (Object.hasOwn(CLASSES, type)) checkInstance(type, path, value);
  else checkStruct(type, path, value);
}

/** Like `checkType()`, for the type of a field, which may be a list, a map or a union. */
export function checkValue(type: Type, path: string, value: unknown): void {
  if (type.collection === 'list') checkList(elementType(type), path, value);
  else if (type.collection === 'map') checkMap(elementType(type), path, value);
  else if (type.oneOf !== undefined) checkUnion(type.oneOf, path, value);
  else checkType(type.name, path, value);
}

/**
 * Checks the arguments of a static factory method. A `props` argument goes to `checkType()`.
 *
 * @param factory the class and the method, such as `Peer.podsIn`
 * @param given the arguments by parameter name
 */
export function checkArguments(factory: string, path: string, given: UncheckedObject): void {
  const [className, method] = factory.split('.');
  for (const [name, value] of Object.entries(given)) {
    const type = CLASSES[className][method][name];
    if (value === undefined && !type.isRequired) continue;
    checkProp(`${factory}.${name}`, type, `${path}.${name}`, value);
  }
}

/** @param limitsKey the prop's key in `LIMITS`, such as `RedisProps.members` */
function checkProp(limitsKey: string, type: Type, path: string, value: unknown): void {
  checkValue(type, path, value);
  checkLimits(type.name, path, value, LIMITS[limitsKey]);
}

function checkPlain({ allowed, accepts, fix }: PlainType, path: string, value: unknown): void {
  if (!accepts(value))
    refuse({ prop: path, reason: `must be ${allowed}`, got: value, allowed, fix: fix(value) });
  // A Quantity or an IntOrString wraps its text.
  checkLineBreaks(path, Object(value).value ?? value);
}

/** cdk8s writes these characters unescaped, and the YAML parser of kubectl starts a new line. */
function checkLineBreaks(path: string, value: unknown): void {
  if (typeof value !== 'string' || !/[\u0085\u2028\u2029]/.test(value)) return;
  refuse({
    prop: path,
    reason: 'has a Unicode line break, which could inject YAML',
    got: value,
    sensitive: true,
    allowed: 'text without U+0085, U+2028 and U+2029',
    fix: 'remove the character',
  });
}

function checkUnion(names: readonly string[], path: string, value: unknown): void {
  if (!names.includes(value as string)) refuseChoice(path, value, names, (name) => `'${name}'`);
}

function checkEnum(type: string, path: string, value: unknown): void {
  if (Object.values<unknown>(ENUMS[type]).includes(value)) return;
  refuseChoice(path, value, Object.keys(ENUMS[type]), (name) => `${type}.${name}`);
}

/** @param toCode how a user writes a choice: `'Always'`, `AntiAffinity.REQUIRED` */
function refuseChoice(
  path: string,
  value: unknown,
  names: readonly string[],
  toCode: (name: string) => string,
): never {
  const similar = typeof value === 'string' ? closestMatch(value, names) : undefined;
  return refuse({
    prop: path,
    reason: INVALID_CHOICE.reason,
    got: value,
    allowed: names.map(toCode).join(', '),
    fix: similar === undefined ? INVALID_CHOICE.fix : `write ${toCode(similar)}`,
  });
}

function checkList(typeOfElements: Type, path: string, value: unknown): void {
  if (!Array.isArray(value)) {
    const takesAnyString = typeOfElements.name === 'string' && typeOfElements.oneOf === undefined;
    const lacksOnlyBrackets = takesAnyString && typeof value === 'string';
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
    checkValue(typeOfElements, `${path}[${index}]`, element);
}

function checkMap(typeOfValues: Type, path: string, map: unknown): void {
  if (!isObject(map))
    refuse({
      prop: path,
      reason: 'must be an object',
      got: map,
      allowed: 'an object of keys and values',
      fix: "write it like { key: 'value' }",
    });
  for (const [key, value] of Object.entries(map)) {
    // cdk8s crashes on the key `constructor`, and drops `__proto__`.
    if (key === 'constructor' || key === '__proto__')
      refuse({
        prop: `${path}['${key}']`,
        reason: 'this key cannot be written to a manifest',
        got: key,
        allowed: 'any key except constructor and __proto__',
        fix: 'use another key',
      });
    checkLineBreaks(path, key);
    checkValue(typeOfValues, `${path}['${key}']`, value);
  }
}

/**
 * Checks that a value is an instance of one of our classes, by looking for the class's factory
 * methods. `instanceof` would fail in an app that has two copies of this package.
 */
function checkInstance(type: string, path: string, value: unknown): void {
  const factories = Object.keys(CLASSES[type]);
  const valueClass = Object(value).constructor;
  if (factories.every((factory) => hasMethod(valueClass, factory))) return;
  const calls = factories.map((factory) => `${type}.${factory}()`);
  refuse({
    prop: path,
    reason: `must be an instance of ${type}`,
    got: value,
    allowed: `the result of ${calls.join(', ')}`,
    fix: `write it like ${exampleValue({ name: type })}`,
  });
}

function checkStruct(struct: string, path: string, value: unknown): void {
  if (!isObject(value)) refuseNonObject(struct, path, value);
  checkFieldsAreKnown(struct, path, value);
  const isDisabledFeature = !isKubernetesStruct(struct) && value.enabled === false;
  if (isDisabledFeature) checkHasNoSettings(path, value);
  for (const [name, type] of Object.entries(listFields(struct))) {
    const prop = fieldPath(path, name);
    if (value[name] !== undefined) checkProp(`${struct}.${name}`, type, prop, value[name]);
    else if (type.isRequired)
      refuse({
        prop,
        reason: 'a required field is missing',
        allowed: describeStruct(struct),
        fix: `add it, like ${exampleField(struct, name)}`,
      });
  }
}

function refuseNonObject(struct: string, path: string, value: unknown): never {
  // For example, `metrics: false` instead of `metrics: { enabled: false }`.
  const isMeantAsEnabledField = typeof value === 'boolean' && 'enabled' in listFields(struct);
  return refuse({
    prop: path === '' ? 'props' : path,
    reason: 'must be an object',
    got: value,
    allowed: describeStruct(struct),
    fix: isMeantAsEnabledField
      ? `write { enabled: ${value} }`
      : `write it like ${exampleValue({ name: struct })}`,
  });
}

function checkFieldsAreKnown(struct: string, path: string, given: UncheckedObject): void {
  const fields = listFields(struct);
  const unknownField = Object.keys(given).find((name) => !Object.hasOwn(fields, name));
  if (unknownField === undefined) return;
  // The cluster may have a field that is newer than our Kubernetes types.
  const defaultFix = isKubernetesStruct(struct)
    ? 'correct the name, or add the field with a JSON patch'
    : undefined;
  refuse(describeUnknownField(fieldPath(path, unknownField), unknownField, fields, defaultFix));
}

/**
 * Refuses the settings of a disabled feature, because the library would ignore them. A nested
 * feature that is disabled too is fine: `{ enabled: false, alerts: { enabled: false } }`.
 */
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

/** `STRUCTS` lists only this library's own structs. */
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
