import { isTree, leaves, type Tree } from './tree';

/** The names of variables, flags, directives and annotations that hold a password. */
const SECRET_NAME =
  /(pass(word|wd|phrase)?|pwd|_pw|token|credentials?|[^/]secret|auth)$|(private|api|access).?key$/i;

/** Literal credentials in a text. A value that begins with `$`, `{` or `%` is a reference. */
const CREDENTIALS = [
  /:\/\/[^\s/:@]*:[^\s$%{][^\s]*@/,
  /(pass(word|wd)?|pwd|secret|token|api[_-]?key|_auth)\\?["']?\s*[=:]\s*\\?["']?[^\s"'\\$%{/]/i,
  /(-cli\s([^;|&]{0,200}\s)?-a|--([\w.-]*[.-])?pass(word)?)\s+["']?[^\s"'$%{-]/,
  /(requirepass|masterauth|\bAUTH)\s+["']?[^\s"'$%{-]/,
];

/**
 * Whether a value contains a password, judging by its name or its syntax.
 *
 * @param passwords the passwords that the values set elsewhere
 */
export function hasCredentials(value: unknown, passwords: readonly string[], name = ''): boolean {
  const contains = (part: unknown) => hasCredentials(part, passwords);
  if (Array.isArray(value)) return value.some(contains) || contains(value.join(' '));
  if (isTree(value))
    return 'value' in value
      ? hasCredentials(value.value, passwords, String(value.name))
      : Object.values(value).some(contains);
  const text = String(value);
  return (
    (SECRET_NAME.test(name) && !/^(\$\(\w+\)|true|false|)$/.test(text)) ||
    passwords.some((password) => text.includes(password)) ||
    CREDENTIALS.some((pattern) => pattern.test(text))
  );
}

/** The passwords in the values. A short one, such as `redis`, would match harmless text. */
export function listPasswords(values: Tree): string[] {
  return leaves(values)
    .filter(({ path }) => /password$/i.test(path.join('.')))
    .map(({ value }) => (typeof value === 'string' ? value : ''))
    .filter((password) => password.length >= 8 && !/^(password|redis-password)$/.test(password));
}
