// The passwords that a chart's values state. Import removes them wherever else they stand.

import { isTree, type Tree } from './tree';

/** `auth.password`, `redisPassword`, a variable `REDIS_PASSWORD_1`, the directive `requirepass`. */
const PASSWORD_NAME = /(password(_\d+)?|requirepass|(master|primary)auth)$/i;

/** `requirepass hunter2` in a configuration or among flags. */
const PASSWORD_IN_TEXT = /\b(?:requirepass|(?:master|primary)auth)[ \t=]+["']?([^\s"']+)/g;

/** An ACL user can have several passwords: `user app on >hunter2 >hunter3`. */
const ACL_USER = /\buser .*/g;
const ACL_PASSWORD = / >([^\s"']+)/g;

/** A switch such as `usePassword`, the next flag, a reference to a variable, or a template. */
const NOT_A_PASSWORD = /^(true|false|--[a-z-]+|\$[({]?[A-Z_]+[)}]?|\{\{.*)?$/s;

/** Harmless text may contain a shorter password, such as `redis`. */
const MIN_DISTINCTIVE_LENGTH = 8;
/** Passwords that harmless values name as a Secret's key. */
const COMMON_WORDS = ['password', 'redis-password'];

export function listPasswords(values: Tree): string[] {
  const passwords = new Set(findPasswords(values, ''));
  return [...passwords].filter((password) => !NOT_A_PASSWORD.test(password));
}

function findPasswords(value: unknown, name: string): string[] {
  if (Array.isArray(value)) {
    // A flag and its password can be separate elements: `[--requirepass, hunter2]`.
    const words = value.filter((element) => typeof element !== 'object').join(' ');
    return [...value, words].flatMap((element) => findPasswords(element, name));
  }
  if (isTree(value)) {
    // An environment variable is a map with a `name` and a `value`.
    if ('value' in value) return findPasswords(value.value, String(value.name ?? name));
    return Object.entries(value).flatMap(([key, field]) => findPasswords(field, key));
  }
  if (typeof value !== 'string' && typeof value !== 'number') return [];
  if (PASSWORD_NAME.test(name)) return [String(value)];
  const users = String(value).match(ACL_USER)?.join('\n') ?? '';
  const matches = [...String(value).matchAll(PASSWORD_IN_TEXT), ...users.matchAll(ACL_PASSWORD)];
  return matches.map(([, password]) => password);
}

/** Whether a password can be told from ordinary text: `hunter2` can, but not `redis` or `6379`. */
function isDistinctive(password: string): boolean {
  if (password.length >= MIN_DISTINCTIVE_LENGTH) return !COMMON_WORDS.includes(password);
  return password.length >= 5 && /[a-z]/i.test(password) && /[^a-z_.-]/i.test(password);
}

export function hasKnownPassword(text: string, passwords: readonly string[]): boolean {
  return hideKnownPasswords(text, passwords) !== text;
}

/** Replaces each distinctive password, also in the form that it has in a URL. */
export function hideKnownPasswords(text: string, passwords: readonly string[]): string {
  let hidden = text;
  for (const password of passwords.filter(isDistinctive)) {
    for (const form of [password, encodeURIComponent(password.toWellFormed())])
      hidden = hidden.replaceAll(form, '***');
  }
  return hidden;
}
