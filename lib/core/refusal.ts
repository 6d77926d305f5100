// A refusal is the error that synth throws for an invalid or unsafe prop. This file throws
// refusals and formats their messages.

import { describeValue, mayHoldPassword, redactFix, redactProp } from './redaction';
import { hasToken } from './tokens';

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

/**
 * Replaces the message if the rejected value is a token. A message such as "not a valid size" would
 * be about the placeholder text, which the user never wrote.
 */
const TOKEN_MESSAGE = {
  reason: 'an AWS CDK token is resolved at deployment, but this value is needed at synth',
  allowed: 'a literal value',
  fix: 'write the value itself, or share a constant with the construct that produces the token',
};

/**
 * The refusal behind each error. It is kept here rather than in a field of the error, because
 * logging an error prints its fields, and `got` may hold a password.
 */
const refusalsByError = new WeakMap<object, Refusal>();

/** Returns the refusal behind one of this library's errors; undefined for other errors. */
export function findRefusal(error: unknown): Refusal | undefined {
  return refusalsByError.get(Object(error));
}

/**
 * Fails synth because of an invalid or unsafe value. Passwords are redacted from the message.
 *
 * @throws always
 */
export function refuse(given: Refusal): never {
  const refusal = hasToken(given.got) ? { ...given, ...TOKEN_MESSAGE } : given;
  const error = new Error(refusalText(refusal));
  refusalsByError.set(error, refusal);
  throw error;
}

/** Runs code for one construct, and puts its path before any refusal: `shop/queue: members: …`. */
export function namingConstruct<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    const refusal = findRefusal(error);
    if (refusal === undefined) throw error;
    const named = new Error(`${path}: ${refusalText(refusal)}`);
    refusalsByError.set(named, refusal);
    throw named;
  }
}

/** Formats a refusal: `prop: reason (got ..., allowed: ...); fix`. */
export function refusalText(refusal: Refusal): string {
  const { redactedProp, explanation } = refusalParts(refusal);
  return `${redactedProp}: ${explanation}`;
}

/** A longer list of allowed values would bury the fix, so it comes last. */
const MAX_VALUES_BEFORE_FIX = 12;

/** A refusal's prop and the rest, `reason (got ..., allowed: ...); fix`, both redacted. */
export function refusalParts(refusal: Refusal) {
  const { prop, reason, got, sensitive, allowed, fix } = refusal;
  const isSecret = mayHoldPassword(prop, got, sensitive);
  const shownValue = isSecret ? 'a value that is not shown' : describeValue(got);
  const shownFix = redactFix(fix, got, isSecret);
  const isLongList = allowed.split(', ').length > MAX_VALUES_BEFORE_FIX;
  const explanation = isLongList
    ? `${reason} (got ${shownValue}); ${shownFix} (allowed: ${allowed})`
    : `${reason} (got ${shownValue}, allowed: ${allowed}); ${shownFix}`;
  return { redactedProp: redactProp(prop), explanation };
}
