import { CLASSES, ENUMS, EXAMPLES, K8S_FIELDS, LIMITS, STRUCTS } from '../../../data/props';
import { refuse } from '../refusal';
import { checkLimits } from './limits';
import { closestMatch } from './spelling';
import { describeUnknownField } from './unknown-fields';

/** A user-supplied object. */
interface Given {
  readonly [key: string]: unknown;
}

/**
 * Type-checks a value at run time, for JavaScript and YAML users, who have no compiler.
 *
 * @param type a type from `data/props.ts`: the name of
 * a struct, class, enum or plain type, with `[]` for a list or `{}` for a map
 * @param path the path of the prop, as the user writes it
 * @throws if the value has another type, or a prop in it breaks one of its limits
 */
export function checkType(type: string, path: string, value: unknown): void {
  if (type === 'any') return;
  if (type.endsWith('[]')) checkList(type, path, value);
  else if (type.endsWith('{}')) checkMap(type, path, value);
  else if (type.startsWith("'")) {
    const choices = type.split(' | ');
    if (typeof value !== 'string' || !choices.includes(`'${value}'`))
      refuseChoice(path, value, choices);
  } else if (Object.hasOwn(PLAIN, type)) checkPlain(PLAIN[type], path, value);
  else if (Object.hasOwn(ENUMS, type)) {
    const choices = Object.keys(ENUMS[type]).map((member) => `${type}.${member}`);
    if (!Object.values<unknown>(ENUMS[type]).includes(value)) refuseChoice(path, value, choices);
  } else if (Object.hasOwn(CLASSES, type)) checkInstance(type, path, value);
  else checkStruct(type, path, value);
}

/**
 * Checks the arguments of a factory, except for its `props`.
 *
 * @param factory such as `Peer.podsIn`
 */
export function checkArguments(factory: string, path: string, given: Given): void {
  const [owner, method] = factory.split('.');
  for (const [name, value] of Object.entries(given)) {
    const type = CLASSES[owner][method][name];
    if (value !== undefined || type.endsWith('!'))
      checkProp(`${factory}.${name}`, type.replace('!', ''), `${path}.${name}`, value);
  }
}

function checkProp(key: string, type: string, path: string, value: unknown): void {
  checkType(type, path, value);
  checkLimits(type, path, value, LIMITS[key]);
}

/** A plain type: its check, its description and the suggested fix for a mismatch. */
interface Plain {
  readonly allowed: string;
  accepts(value: unknown): boolean;
  fix(value: unknown): string;
}

const hasMethod = (value: unknown, name: string) =>
  typeof (Object(value) as Given)[name] === 'function';
const hasValue = (value: unknown) =>
  ['string', 'number'].includes(typeof (Object(value) as Given).value);
/** Whether a value is a string, or an object with a string in the given field. */
const isText = (value: unknown, field: string) =>
  typeof (typeof value === 'object' ? (Object(value) as Given)[field] : value) === 'string';
const isReference = (kind: string, value: unknown) =>
  isText(value, 'name') && ((Object(value) as Given).kind ?? kind) === kind;

const unwrapQuantity = (quantity: unknown) =>
  `write the string '${Object(quantity).value}' instead of a Quantity`;

export const PLAIN: { readonly [type: string]: Plain } = {
  string: {
    allowed: 'a string',
    accepts: (value) => typeof value === 'string',
    // An unquoted 8.10 arrives as 8.1, so don't suggest a decimal number back to the user.
    fix: (value) =>
      ['number', 'boolean'].includes(typeof value) && !/\./.test(String(value))
        ? `write it in quotes: '${value}'`
        : 'write it in quotes',
  },
  boolean: {
    allowed: 'true or false',
    accepts: (value) => typeof value === 'boolean',
    fix: () => 'write true or false, without quotes',
  },
  number: {
    allowed: 'a number',
    accepts: (value) => typeof value === 'number',
    fix: () => 'write a number, without quotes',
  },
  integer: {
    allowed: 'a whole number',
    accepts: Number.isSafeInteger,
    fix: () => 'write a whole number, without quotes',
  },
  'string | number | boolean': {
    allowed: 'a string, a number, true or false',
    accepts: (value) => ['string', 'boolean'].includes(typeof value) || Number.isFinite(value),
    fix: () => "write it as a string, like '100'",
  },
  // A number without a unit would count bytes, which nobody means.
  Size: {
    allowed: 'a size with a unit',
    accepts: (value) => typeof value === 'string' || hasMethod(value, 'toKibibytes'),
    fix: (value) =>
      hasValue(value) ? unwrapQuantity(value) : "quote it and add a unit, like '8Gi' or '512Mi'",
  },
  Duration: {
    allowed: 'a duration with a unit',
    accepts: (value) => typeof value === 'string' || hasMethod(value, 'toMilliseconds'),
    fix: () => "quote it and add a unit, like '30s' or '24h'",
  },
  Secret: {
    allowed: 'the name of a Secret',
    accepts: (value) => isReference('Secret', value),
    fix: () => "write the name of the Secret, like 'redis'",
  },
  Claim: {
    allowed: 'the name of a PVC',
    accepts: (value) => isReference('PersistentVolumeClaim', value),
    fix: () => "write the PVC's name, like 'redis-backups'",
  },
  Cron: {
    allowed: 'a cron schedule',
    accepts: (value) => isText(value, 'expressionString'),
    fix: () => "write it in quotes, like '0 2 * * *'",
  },
  Cpu: {
    allowed: 'a CPU quantity',
    accepts: (value) => isText(value, 'amount'),
    fix: (value) =>
      hasValue(value)
        ? unwrapQuantity(value)
        : `write it in quotes: '${typeof value === 'number' ? value : '250m'}'`,
  },
  // Also accepts instances from another copy of the schema, such as cdk8s-plus's.
  Quantity: {
    allowed: 'a k8s.Quantity',
    accepts: hasValue,
    fix: () => "write it like k8s.Quantity.fromString('1Gi')",
  },
  IntOrString: {
    allowed: 'a k8s.IntOrString',
    accepts: hasValue,
    fix: () => 'write it like k8s.IntOrString.fromNumber(8080)',
  },
};

function checkPlain({ allowed, accepts, fix }: Plain, path: string, value: unknown): void {
  if (!accepts(value))
    refuse({ prop: path, reason: `must be ${allowed}`, got: value, allowed, fix: fix(value) });
}

export const NO_CHOICE = {
  reason: 'not one of the choices',
  fix: 'use one of these, or leave it out',
};

/** @param choices as a user writes them: `'Always'`, `AntiAffinity.REQUIRED` */
function refuseChoice(path: string, value: unknown, choices: readonly string[]): void {
  const near =
    typeof value === 'string'
      ? choices.find(
          (choice) => closestMatch(value, [choice.replace(/^\w+\.|'/g, '')]) !== undefined,
        )
      : undefined;
  refuse({
    prop: path,
    reason: NO_CHOICE.reason,
    got: value,
    allowed: choices.join(', '),
    fix: near === undefined ? NO_CHOICE.fix : `write ${near}`,
  });
}

function checkList(type: string, path: string, value: unknown): void {
  const element = type.slice(0, -2);
  if (!Array.isArray(value)) {
    const example =
      element === 'string' && typeof value === 'string' ? `'${value}'` : exampleValue(element);
    refuse({
      prop: path,
      reason: 'must be a list',
      got: value,
      allowed: 'a list',
      fix: `write it like [${example}]`,
    });
  }
  for (const [index, each] of value.entries()) checkType(element, `${path}[${index}]`, each);
}

function checkMap(type: string, path: string, value: unknown): void {
  const given = asObject(
    path,
    value,
    'an object of keys and values',
    "write it like { key: 'value' }",
  );
  for (const [key, each] of Object.entries(given)) {
    // cdk8s crashes on the first of these keys, and drops the second.
    if (key === 'constructor' || key === '__proto__') {
      refuse({
        prop: `${path}['${key}']`,
        reason: 'this key cannot be written to a manifest',
        got: key,
        allowed: 'any key except constructor and __proto__',
        fix: 'use another key',
      });
    }
    checkType(type.slice(0, -2), `${path}['${key}']`, each);
  }
}

/**
 * Recognizes a class by its factory methods, because an app may have two copies of this package.
 */
function checkInstance(type: string, path: string, value: unknown): void {
  const factories = Object.keys(CLASSES[type]);
  if (factories.every((factory) => hasMethod(Object(value).constructor, factory))) return;
  refuse({
    prop: path,
    reason: `must be an instance of ${type}`,
    got: value,
    allowed: `the result of ${factories.map((factory) => `${type}.${factory}()`).join(', ')}`,
    fix: `write it like ${exampleValue(type)}`,
  });
}

function checkStruct(struct: string, path: string, value: unknown): void {
  const fields = STRUCTS[struct] ?? K8S_FIELDS[struct];
  const known = Object.keys(fields).join(', ');
  const fix =
    typeof value === 'boolean' && 'enabled' in fields
      ? `write { enabled: ${value} }`
      : `write it like ${exampleValue(struct)}`;
  const given = asObject(
    path === '' ? 'props' : path,
    value,
    `an object with the fields ${known}`,
    fix,
  );
  const within = (name: string) => (path === '' ? name : `${path}.${name}`);
  for (const name of Object.keys(given))
    if (!Object.hasOwn(fields, name)) refuseField(struct, within(name), name);
  if (STRUCTS[struct] && given.enabled === false) refuseSettings(path, given);
  for (const [name, written] of Object.entries(fields)) {
    const type = written.replace('!', '');
    if (given[name] !== undefined) checkProp(`${struct}.${name}`, type, within(name), given[name]);
    else if (type !== written) {
      const example = EXAMPLES[`${struct}.${name}`] ?? exampleValue(type);
      refuse({
        prop: within(name),
        reason: 'a required field is missing',
        allowed: `an object with the fields ${known}`,
        fix: `add it, like ${name}: ${example}`,
      });
    }
  }
}

/** Refuses the settings of a disabled feature, because the library would ignore them. */
function refuseSettings(path: string, { enabled, ...settings }: Given): void {
  for (const [name, value] of Object.entries(settings))
    if (value !== undefined && Object(value).enabled !== false)
      refuse({
        prop: `${path}.${name}`,
        reason: `${path} is disabled, so this setting would have no effect`,
        got: `${path}.enabled: false`,
        allowed: `${name} with ${path} enabled`,
        fix: `enable ${path}, or leave ${name} out`,
      });
}

/** Refuses an unknown field, because the library would ignore it. */
function refuseField(struct: string, path: string, name: string): void {
  if (STRUCTS[struct]) refuse(describeUnknownField(path, name, STRUCTS[struct]));
  const fallback = 'correct the name, or add the field with a JSON patch';
  refuse(describeUnknownField(path, name, K8S_FIELDS[struct], fallback));
}

function asObject(path: string, value: unknown, allowed: string, fix: string): Given {
  // Rejects a Map, for example: it has no enumerable fields, and empty labels would select every
  // pod.
  if (Object.prototype.toString.call(value) === '[object Object]') return value as Given;
  return refuse({ prop: path, reason: 'must be an object', got: value, allowed, fix });
}

/** An example value of a type, for error messages. */
function exampleValue(type: string): string {
  if (type.endsWith('[]')) return `[${exampleValue(type.slice(0, -2))}]`;
  if (type.endsWith('{}')) return `{ key: ${exampleValue(type.slice(0, -2))} }`;
  if (Object.hasOwn(ENUMS, type)) return `${type}.${Object.keys(ENUMS[type])[0]}`;
  const needed = Object.entries(STRUCTS[type] ?? K8S_FIELDS[type] ?? {}).filter(([, field]) =>
    field.endsWith('!'),
  );
  const fields = needed.map(
    ([name, field]) =>
      `${name}: ${EXAMPLES[`${type}.${name}`] ?? exampleValue(field.replace('!', ''))}`,
  );
  if (fields.length > 0) return `{ ${fields.join(', ')} }`;
  return (
    EXAMPLES[type] ??
    {
      number: '3',
      boolean: 'true',
      Size: "'8Gi'",
      Duration: "'30s'",
      Secret: "'redis'",
      Cron: "'0 2 * * *'",
      string: "'...'",
    }[type] ??
    '{}'
  );
}
