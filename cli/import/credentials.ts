// Finds passwords in a chart's values, so that import never copies one into a release file.

import { isTree, leaves, type Tree } from './tree';

/** The names of variables, flags, directives and annotations that hold a password. */
const SECRET_NAMES = [
  // REDIS_PASSWORD, requirepass, masterauth, GITHUB_TOKEN; but not example.com/secret
  /(pass(word|wd|phrase)?|pwd|_pw|token|credentials?|(?<!\/)secret|auth)$/i,
  // API_KEY, privateKey, aws-access-key, SECRET_KEY, SECRET_KEY_BASE
  /(private|api|access|secret|encryption|signing|license).?key(.?base)?$/i,
];

/** A Kubernetes reference to another variable: `$(REDIS_PASSWORD)`. */
const VARIABLE_REFERENCE = /^\$\(\w+\)$/;

/** Literal credentials in a text. A value that begins with `$`, `{` or `%` is a reference. */
const LITERAL_CREDENTIALS = [
  // redis://user:hunter2@host
  /:\/\/[^\s/:@]*:[^\s$%{][^\s]*@/,
  // password=hunter2, "token": "hunter2"
  /(pass(word|wd)?|pwd|secret|token|api[_-]?key|_auth)\\?["']?\s*[=:]\s*\\?["']?[^\s"'\\$%{/]/i,
  // redis-cli -h host -a hunter2, --redis.password hunter2
  /(-cli\s([^;|&]{0,200}\s)?-a|--([\w.-]*[.-])?pass(word)?)\s+["']?[^\s"'$%{-]/,
  // Authorization: Bearer hunter2
  /authorization\W+(bearer|basic|token)\s+[^\s"'$%{]/i,
  // requirepass hunter2, AUTH hunter2
  /(requirepass|masterauth|\bAUTH)\s+["']?[^\s"'$%{-]/,
];

/** Harmless text may contain a shorter password, such as `redis`. */
const MIN_PASSWORD_LENGTH = 8;
/** Passwords that harmless values name as a Secret's key. */
const COMMON_WORDS = ['password', 'redis-password'];

const isDistinctive = (password: string): boolean =>
  password.length >= MIN_PASSWORD_LENGTH && !COMMON_WORDS.includes(password);

/**
 * Whether a value contains a password, judging by its name, its syntax or the known passwords.
 *
 * @param passwords the passwords that the values set elsewhere
 * @param name the name of the variable, flag or directive that has the value
 */
export function containsCredentials(
  value: unknown,
  passwords: readonly string[],
  name = '',
): boolean {
  if (Array.isArray(value)) {
    if (value.some((element) => containsCredentials(element, passwords))) return true;
    // In a command, a flag and its password can be separate elements: `[redis-cli, -a, hunter2]`.
    return containsCredentials(value.join(' '), passwords);
  }
  if (isTree(value)) {
    // An environment variable is a map with a `name` and a `value`.
    const isEnvVariable = 'value' in value;
    // A variable that is nothing but a password gives away even a short one.
    if (isEnvVariable && passwords.includes(String(value.value))) return true;
    if (isEnvVariable) return containsCredentials(value.value, passwords, String(value.name));
    return Object.values(value).some((field) => containsCredentials(field, passwords));
  }
  const text = String(value);
  const hasSecretName = SECRET_NAMES.some((pattern) => pattern.test(name));
  if (hasSecretName && couldBePassword(text)) return true;
  if (passwords.filter(isDistinctive).some((password) => text.includes(password))) return true;
  return LITERAL_CREDENTIALS.some((pattern) => pattern.test(text));
}

function couldBePassword(text: string): boolean {
  return !['', 'true', 'false'].includes(text) && !VARIABLE_REFERENCE.test(text);
}

/** The passwords that the values set. */
export function listPasswords(values: Tree): string[] {
  return leaves(values)
    .filter(({ path }) => /password$/i.test(path.join('.')))
    .filter(({ value }) => typeof value === 'string' || typeof value === 'number')
    .map(({ value }) => String(value))
    .filter(couldBePassword);
}

/** Words, and perhaps a short number of its own: `redis-password`, `AUTH`, `password.v2`. */
const KEY_NAME = /^[a-z]+([-_.]([a-z]+|v?\d{1,2}))*$/i;

/** Whether a text looks like the key of a Secret, and not like the password under it. */
export function looksLikeSecretKey(text: string): boolean {
  return KEY_NAME.test(text);
}

/** The places in a release file that seem to contain a password, such as `pod.env[0]`. */
export function listLiteralSecrets(release: Tree): string[] {
  return leaves(release).flatMap(({ path, value }) => {
    const place = path.join('.');
    if (Array.isArray(value))
      return value.flatMap((element, index) =>
        containsCredentials(element, []) ? `${place}[${index}]` : [],
      );
    // Props such as `secret` hold the name of a Secret, so only the user's own keys count.
    const name = /annotations$/i.test(String(path.at(-2))) ? path.at(-1) : undefined;
    return containsCredentials(value, [], name) ? place : [];
  });
}
