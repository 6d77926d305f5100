/**
 * A structured validation error. Every refusal has the same fields, so that users can fix the value
 * without the documentation and programs can act on it.
 */
export interface Refusal {
  /**
   * The prop's path as the user writes it, such as `resources.redis.memoryLimit` or
   * `pod.sidecars[1]`.
   */
  readonly prop: string;
  /** What is wrong with the value, in the user's terms. */
  readonly reason: string;
  /** The rejected value. */
  readonly got?: unknown;
  /**
   * Whether the value may be a password and must be kept out of messages.
   *
   * @default - it depends on the prop
   */
  readonly sensitive?: boolean;
  /** The allowed values. */
  readonly allowed: string;
  /** What to write instead. */
  readonly fix: string;
  /**
   * Whether the release sets this value itself, so that the user can leave it out.
   *
   * @default false
   */
  readonly reserved?: boolean;
}

// Messages end up in CI logs, so anything that may be a password is redacted.

/** Directives whose value contains a password. It may be in the key too. */
const SECRET_DIRECTIVE =
  /^(\w+Config\[' *(?:\w+ +)??(?:requirepass|(?:master|primary)auth|user|[a-z-]+-pass)\b).*/is;
/** Props where users might mistakenly put a password, or text that contains one. */
const SECRET_PROP =
  /(^auth(\.\w+)?(\.users)?|^\w+Config|secrets?|\.(key|env|command))(\[\d+\])?(\.value)?$/i;
/** Passwords embedded in URLs, flags, directives and ACL rules. */
const SECRET_PARTS = [
  /(:\/\/).*(@)/s,
  /^()[\w:]\S*(@)(?!sha256:)/,
  /(\?[\w-]+=).+()/s,
  /((?:pass(?:word)?|pwd|secret|token|(?:master|primary)auth)[= ]+).+()/is,
  /((?:^|\s)[<>])\S+()/g,
];

/**
 * Whether a value contains an AWS CDK token: a placeholder for a string, list or number that is
 * known only at deploy time. Checks accept tokens in values that are only copied into a manifest.
 */
export function hasToken(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(hasToken);
  if (typeof value === 'number') return value < -1e289 && value > -2e289;
  return typeof value === 'string' && /[$#]\{Token\[[^\]]+\]\}/.test(value);
}

/** Replaces a check's own message, which would describe only the token's placeholder. */
const TOKEN = {
  reason: 'an AWS CDK token is resolved at deployment, but this value is needed at synth',
  allowed: 'a literal value',
  fix: 'write the value itself, or share a constant with the construct that produces the token',
};

const refusals = new WeakMap<object, Refusal>();

/** Returns the refusal behind one of this library's errors; undefined for other errors. */
export function findRefusal(error: unknown): Refusal | undefined {
  return refusals.get(Object(error));
}

/**
 * Fails synth because of an invalid or unsafe value. Passwords are redacted from the message.
 *
 * @throws always
 */
export function refuse(given: Refusal): never {
  const refusal = hasToken(given.got) ? { ...given, ...TOKEN } : given;
  const error = new Error(refusalText(refusal));
  refusals.set(error, refusal);
  throw error;
}

/** Formats a refusal: `prop: reason (got ..., allowed: ...); fix`. */
export function refusalText(refusal: Refusal): string {
  const { where, what } = refusalParts(refusal);
  return `${where}: ${what}`;
}

/** Splits a refusal's message into the prop and the rest, both redacted. */
export function refusalParts({ prop, reason, got, sensitive, allowed, fix }: Refusal): {
  readonly where: string;
  readonly what: string;
} {
  const [, directive] = SECRET_DIRECTIVE.exec(prop) ?? [];
  const where =
    directive === undefined
      ? prop.replaceAll(/\['(.*?)'\](?=[.[]|$)/gs, (_, key) => `['${shortened(masked(key))}']`)
      : `${directive}']`;
  // For an object, the message shows only the keys.
  const hasText = typeof got !== 'object' ? got !== undefined : Array.isArray(got);
  const isSecret = directive !== undefined || (sensitive ?? (SECRET_PROP.test(prop) && hasText));
  const text = typeof got === 'string' || typeof got === 'number' ? String(got) : '';
  const advice = fix
    .split(`'${text}'`)
    .join(`'${isSecret && text ? '...' : shortened(masked(text))}'`);
  const value = isSecret ? 'a value that is not shown' : show(got);
  return {
    where: where.length > 3 * LONGEST ? shortened(where) : where,
    what: `${reason} (got ${value}, allowed: ${allowed}); ${advice}`,
  };
}

function masked(text: string): string {
  return SECRET_PARTS.reduce((each, part) => each.replace(part, '$1***$2'), text.slice(0, 1000));
}

/** The integer range that a prop accepts, and why other values are rejected. */
export interface WholeNumbers {
  readonly minimum: number;
  /** @default 2147483647, the largest number that the servers and Kubernetes accept */
  readonly maximum?: number;
  /** Why a smaller number is rejected. */
  readonly below?: string;
  /** Why a larger number is rejected. */
  readonly above?: string;
  /**
   * What to write instead.
   *
   * @default 'leave it out to use the default'
   */
  readonly fix?: string;
}

/** The largest number that the servers and Kubernetes accept. */
export const LARGEST = 2 ** 31 - 1;

/**
 * Checks that a value is an integer in a range.
 *
 * @returns the value
 * @throws if the value is not an integer from `minimum` to `maximum`, with the reason that applies
 */
export function wholeNumber(
  prop: string,
  value: number,
  { minimum, maximum = LARGEST, below, above, fix }: WholeNumbers,
): number {
  if (Number.isInteger(value) && value >= minimum && value <= maximum) return value;
  let reason = 'must be a whole number';
  if (Number.isInteger(value))
    reason =
      value < minimum ? (below ?? 'the number is too small') : (above ?? 'the number is too large');
  return refuse({
    prop,
    reason,
    got: value,
    allowed:
      maximum > LARGEST / 2 && !(value > maximum)
        ? `a whole number of at least ${minimum}`
        : `a whole number from ${minimum} to ${maximum}`,
    fix: fix ?? 'leave it out to use the default',
  });
}

/** The index of the first value that repeats an earlier one; -1 if every value occurs once. */
export function firstRepeated(values: (string | number)[]): number {
  const seen = new Set<string | number>();
  return values.findIndex((value) => seen.size === seen.add(value).size);
}

/** The maximum length of a value in an error message. */
const LONGEST = 100;

/** Formats and truncates a value. Strings are quoted to make empty strings and spaces visible. */
function show(value: unknown): string {
  if (typeof value === 'string') return shortened(JSON.stringify(masked(value)));
  if (Array.isArray(value))
    return shortened(
      `[${value.slice(0, 10).map(show).join(', ')}${value.length > 10 ? ', ...' : ''}]`,
    );
  if (typeof value === 'function') return 'a function';
  if (value === undefined) return 'nothing';
  if (typeof value !== 'object' || value === null) return shortened(String(value));
  // Show field names only, because the values may be passwords.
  const keys = Object.keys(value);
  return keys.length === 0
    ? '{}'
    : shortened(`an object with ${keys.slice(0, 20).map(masked).join(', ')}`);
}

const shortened = (text: string) => (text.length > LONGEST ? `${text.slice(0, LONGEST)}...` : text);
