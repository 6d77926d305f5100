import { CLASSES, ENUMS, EXAMPLES, K8S_FIELDS, K8S_SPELLINGS, STRUCTS } from '../../data/props';
import * as library from '../../lib';
import {
  checkType,
  describeUnknownField,
  findRefusal,
  type Refusal,
  refuse,
} from '../../lib/internal';
import { checkKind, propTypes, refuseOtherKind } from './kinds';
import { isMap, type PlainMap } from './plain';

/** The library's classes, by name. */
const named = library as unknown as {
  readonly [name: string]: { readonly [factory: string]: (...values: unknown[]) => unknown };
};

/** The types of a struct's fields or a factory's parameters. */
interface Types {
  readonly [name: string]: string;
}

/** The type of a field or a parameter. A required one has an exclamation mark in the table. */
const fieldType = (types: Types, name: string) => types[name].replace('!', '');

/** cdk8s spells a few Kubernetes fields differently: `hostIP` is `hostIp`. */
const WRITTEN = new Map(Object.entries(K8S_SPELLINGS).map(([written, name]) => [name, written]));

/** A file can have thousands of errors, and nobody reads more than this. */
export const MOST_REFUSALS = 50;

/** Converts plain values into props, and continues after an error to find the rest. */
export class Reader {
  public readonly refusals: Refusal[] = [];
  /** The factory used at each path in the file. The library's own paths omit it. */
  public readonly factories = new Map<string, string>();

  /** Runs some work, and records its refusal. */
  public attempt<T>(work: () => T): T | undefined {
    if (this.refusals.length >= MOST_REFUSALS) return undefined;
    try {
      return work();
    } catch (error) {
      const refusal = findRefusal(error);
      if (refusal === undefined) throw error;
      this.refusals.push(refusal);
      return undefined;
    }
  }

  /** The props of a release, and its kind. */
  public release(given: PlainMap): PlainMap {
    const kind = checkKind(given.kind);
    const types = { kind: 'string', ...propTypes(kind) };
    return this.fields(types, given, '', (key) => refuseOtherKind(kind, key, given[key]));
  }

  public value(type: string, given: unknown, path: string): unknown {
    return this.attempt(() => {
      if (Object.hasOwn(CLASSES, type)) return this.instance(type, given, path);
      const earlier = this.refusals.length;
      const value = this.converted(type, given, path);
      if (this.refusals.length === earlier) checkType(type, path, value);
      return value;
    });
  }

  /** A value of another form stays as it is, and `checkType` refuses it. */
  private converted(type: string, given: unknown, path: string): unknown {
    const element = type.slice(0, -2);
    if (type.endsWith('[]') && Array.isArray(given))
      return given.map((each, index) => this.value(element, each, `${path}[${index}]`));
    if (type.endsWith('{}') && isMap(given))
      return Object.fromEntries(
        Object.entries(given).map(([key, each]) => [
          key,
          this.value(element, each, `${path}['${key}']`),
        ]),
      );
    if (type === 'Quantity' || type === 'IntOrString') return { value: scalar(given, path) };
    if (Object.hasOwn(ENUMS, type))
      return typeof given === 'string' && Object.hasOwn(ENUMS[type], given)
        ? ENUMS[type][given]
        : given;
    const fields = STRUCTS[type] ?? K8S_FIELDS[type];
    if (fields !== undefined) return isMap(given) ? this.fields(fields, given, path) : given;
    // Where TypeScript takes an object or a string, such as a Secret or a size, a file has the
    // string.
    if (/^[A-Z]\w*$/.test(type) && isMap(given)) checkType('string', path, given);
    return given;
  }

  /** @param explain throws a better refusal for some unknown keys */
  private fields(
    types: Types,
    given: PlainMap,
    path: string,
    explain?: (key: string) => void,
  ): PlainMap {
    const names = new Map(Object.keys(types).map((name) => [WRITTEN.get(name) ?? name, name]));
    const entries = Object.entries(given).map(([written, value]) => {
      const [name, at] = [names.get(written), path === '' ? written : `${path}.${written}`];
      if (name !== undefined) return [name, this.value(fieldType(types, name), value, at)];
      this.attempt(() => {
        explain?.(written);
        const writtenTypes = [...names].map(([key, field]) => [key, types[field]]);
        refuseKey(path, written, Object.fromEntries(writtenTypes));
      });
      return [written, undefined];
    });
    return Object.fromEntries(entries);
  }

  /** Calls the factory named by a map's only key. */
  private instance(type: string, given: unknown, path: string): unknown {
    const factories = Object.keys(CLASSES[type]);
    const [factory, ...others] = isMap(given) ? Object.keys(given) : [];
    const unknown = [factory, ...others].find((name) => !factories.includes(name));
    if (unknown !== undefined)
      refuseKey(path, unknown, Object.fromEntries(factories.map((name) => [name, type])));
    if (!isMap(given) || factory === undefined || others.length > 0) {
      return refuse({
        prop: path,
        reason: 'must be a map with exactly one key',
        got: given,
        allowed: `one of the keys ${factories.join(', ')}`,
        fix: others.length > 0 ? 'keep one of them' : `write it like ${EXAMPLES[type]}`,
      });
    }
    if (type === 'Peer' && given[factory] === null)
      refuse({
        prop: `${path}.${factory}`,
        reason: 'is empty, perhaps from a blank template value, and would select too much',
        got: null,
        allowed: 'the pods or addresses to select',
        fix: 'add them, or write {} to select every pod explicitly',
      });
    this.factories.set(path, factory);
    const earlier = this.refusals.length;
    const values = this.parameters(CLASSES[type][factory], given[factory], `${path}.${factory}`);
    if (this.refusals.length > earlier || earlier >= MOST_REFUSALS) return undefined;
    try {
      return named[type][factory](...values);
    } catch (error) {
      // A factory does not know where its result goes: `peer.cidr` is `allowFrom[0].cidr`.
      const refusal = findRefusal(error);
      if (refusal === undefined) throw error;
      const { prop } = refusal;
      const at = prop.includes('.') ? prop.replace(/^\w+/, path) : `${path}.${factory}`;
      return refuse({ ...refusal, prop: at });
    }
  }

  /**
   * The arguments of a factory: the fields of its only struct, a map from the names of its
   * parameters, or the value of its first parameter alone.
   */
  private parameters(parameters: Types, given: unknown, path: string): unknown[] {
    const [first] = Object.keys(parameters);
    const required = Object.keys(parameters).filter((name) => parameters[name].endsWith('!'));
    const isEmpty = given === null || (isMap(given) && Object.keys(given).length === 0);
    if (isEmpty && required.length === 0) return [];
    if (first === undefined) {
      const fix = `write ${path.replace(/.*\./, '')}: {}`;
      refuse({ prop: path, reason: 'takes no value', got: given, allowed: '{}', fix });
    }
    if (!isMap(given) || !hasParameterNames(parameters, given))
      return [this.value(fieldType(parameters, first), given, path)];
    const { props, ...leading } = parameters;
    const types = { ...leading, ...(props && STRUCTS[fieldType(parameters, 'props')]) };
    const earlier = this.refusals.length;
    const fields = this.fields(types, given, path);
    const missing = required.find((name) => !Object.hasOwn(given, name));
    if (missing !== undefined && this.refusals.length === earlier) {
      refuse({
        prop: `${path}.${missing}`,
        reason: 'a required field is missing',
        allowed: `a map with the fields ${Object.keys(types).join(', ')}`,
        fix: `add ${missing}`,
      });
    }
    return positional(parameters, fields);
  }
}

function scalar(given: unknown, path: string): unknown {
  if (typeof given === 'string' || Number.isFinite(given)) return given;
  const allowed = 'a string or a number';
  const fix = 'write it as in a Kubernetes manifest';
  return refuse({ prop: path, reason: `must be ${allowed}`, got: given, allowed, fix });
}

/** @param types the keys that are allowed at `path`, as a file spells them */
function refuseKey(path: string, key: string, types: Types): never {
  const isPlainWord = /^[\w-]+$/.test(key);
  const separator = path === '' ? '' : '.';
  const keyPath = isPlainWord ? `${path}${separator}${key}` : `${path}['${key}']`;
  return refuse(describeUnknownField(keyPath, key, types));
}

/** A factory's positional arguments. In a file, the fields of `props` sit alongside the others. */
export function positional(parameters: Types, given: PlainMap): unknown[] {
  const others = Object.entries(given).filter(([name]) => !Object.hasOwn(parameters, name));
  const props = others.length > 0 ? Object.fromEntries(others) : undefined;
  return Object.keys(parameters).map((name) => (name === 'props' ? props : given[name]));
}

/** Whether the keys of a map are the names of parameters, and not of the first one's fields. */
export function hasParameterNames(parameters: Types, given: PlainMap): boolean {
  const [first, ...others] = Object.keys(parameters).map((name) => fieldType(parameters, name));
  if (first.endsWith('{}'))
    return Object.entries(given).every(
      ([name, fieldValue]) => Object.hasOwn(parameters, name) && isMap(fieldValue),
    );
  return others.length > 0 || !(first in STRUCTS || first in K8S_FIELDS);
}
