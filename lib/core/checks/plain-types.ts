// The types whose values have no fields to check: strings, numbers, sizes and the like.

/** What a type accepts, and how to tell a user who gave something else. */
export interface PlainType {
  readonly allowed: string;
  accepts(value: unknown): boolean;
  /** What to write instead of a value that is not accepted. */
  fix(value: unknown): string;
}

export const PLAIN_TYPES: { readonly [type: string]: PlainType } = {
  string: {
    allowed: 'a string',
    accepts: (value) => typeof value === 'string',
    fix: suggestString,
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
  scalar: {
    allowed: 'a string, a number, true or false',
    accepts: (value) =>
      typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value),
    fix: () => "write it as a string, like '100'",
  },
  // A number without a unit would count bytes, which nobody means.
  Size: {
    allowed: 'a size with a unit',
    accepts: (value) => typeof value === 'string' || hasMethod(value, 'toKibibytes'),
    fix: suggestSize,
  },
  Duration: {
    allowed: 'a duration with a unit',
    accepts: (value) => typeof value === 'string' || hasMethod(value, 'toMilliseconds'),
    fix: () => "quote it and add a unit, like '30s' or '24h'",
  },
  Secret: {
    allowed: 'the name of a Secret',
    accepts: (value) => isReferenceTo('Secret', value),
    fix: () => "write the name of the Secret, like 'redis'",
  },
  Claim: {
    allowed: 'the name of a PVC',
    accepts: (value) => isReferenceTo('PersistentVolumeClaim', value),
    fix: () => "write the PVC's name, like 'redis-backups'",
  },
  Cron: {
    allowed: 'a cron schedule',
    accepts: (value) => isStringOrHasString(value, 'expressionString'),
    fix: () => "write it in quotes, like '0 2 * * *'",
  },
  Cpu: {
    allowed: 'a CPU quantity',
    accepts: (value) => isStringOrHasString(value, 'amount'),
    fix: suggestCpu,
  },
  Quantity: {
    allowed: 'a k8s.Quantity',
    accepts: isQuantityLike,
    fix: () => "write it like k8s.Quantity.fromString('1Gi')",
  },
  IntOrString: {
    allowed: 'a k8s.IntOrString',
    accepts: isQuantityLike,
    fix: () => 'write it like k8s.IntOrString.fromNumber(8080)',
  },
};

export function hasMethod(value: unknown, name: string): boolean {
  return typeof Object(value)[name] === 'function';
}

/**
 * Whether a value has the shape of a `Quantity` or an `IntOrString`. `instanceof` would reject
 * those from an app's own `cdk8s import`, or from cdk8s-plus.
 */
function isQuantityLike(wrapper: unknown): boolean {
  const { value } = Object(wrapper);
  return typeof value === 'string' || typeof value === 'number';
}

/** Whether a value is a string, or an object with a string in the given field. */
function isStringOrHasString(value: unknown, field: string): boolean {
  if (typeof value === 'object') return typeof Object(value)[field] === 'string';
  return typeof value === 'string';
}

/** Whether a value is a name, or an object with a `name`. If it has a `kind`, that must match. */
function isReferenceTo(kind: string, value: unknown): boolean {
  const givenKind = Object(value).kind ?? kind;
  return givenKind === kind && isStringOrHasString(value, 'name');
}

function suggestString(value: unknown): string {
  // Such as a ServiceAccount or a Namespace of cdk8s-plus.
  const isNamedConstruct = 'node' in Object(value) && isStringOrHasString(value, 'name');
  if (isNamedConstruct) return 'write .name after the object';
  // Never suggest the value itself: an unquoted 8.10 arrives as 8.1, and 72225e2 as 7222500.
  return 'write it in quotes';
}

function suggestSize(value: unknown): string {
  if (isQuantityLike(value)) return suggestPlainString(value);
  return "quote it and add a unit, like '8Gi' or '512Mi'";
}

function suggestCpu(value: unknown): string {
  if (isQuantityLike(value)) return suggestPlainString(value);
  const example = typeof value === 'number' ? value : '250m';
  return `write it in quotes: '${example}'`;
}

function suggestPlainString(quantity: unknown): string {
  const { value } = Object(quantity);
  return `write the string '${value}' instead of a Quantity`;
}
