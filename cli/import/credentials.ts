// Finds passwords in a chart's values, so that import never copies one into a release file.

import { DRIVER_OPTIONS, isPlainlyHarmless } from './free-text';
import { hasKnownPassword } from './known-passwords';
import { isTree, leaves, type Tree } from './tree';

/** The names of variables, flags, directives and annotations that hold a password. */
const SECRET_NAMES = [
  // REDIS_PASSWORD, requirepass, masterauth, GITHUB_TOKEN; but not example.com/secret
  /(pass(word|wd|phrase)?|pwd|_pw|token|credentials?|(?<!\/)secret|auth)$/i,
  // API_KEY, privateKey, aws-access-key, SECRET_KEY, SECRET_KEY_BASE
  /(private|api|access|secret|encryption|signing|license).?key(.?base)?$/i,
];

/** `REDIS_PASSWORD_1`, but also `REDIS_PASSWORD_FILE`, so the value decides. */
const MENTIONS_PASSWORD = /(^|_)pass(word|wd)?_/i;

/** A Kubernetes reference to another variable: `$(REDIS_PASSWORD)`. */
const VARIABLE_REFERENCE = /^\$\(\w+\)$/;

/** Literal credentials in a text. A value that begins with `$`, `{` or `%` is a reference. */
const LITERAL_CREDENTIALS = [
  // redis://user:hunter2@host
  /:\/\/[^\s/:@]*:[^\s$%{][^\s]*@/,
  // redis://hunter2@host
  /(redis|valkey)s?:\/\/[^\s/:@$%{][^\s/:@]*@/,
  // password=hunter2, "token": "hunter2"
  /(pass(word|wd)?|pwd|secret|token|api[_-]?key|_auth)\\?["']?\s*[=:]\s*\\?["']?[^\s"'\\$%{/]/i,
  // redis-cli -h host -a hunter2, --redis.password hunter2
  /(-(cli|benchmark)\s([^;|&]{0,200}\s)?-a|--([\w.-]*[.-])?pass(word)?)\s+["']?[^\s"'$%{-]/,
  // Authorization: Bearer hunter2
  /authorization\W+(bearer|basic|token)\s+[^\s"'$%{]/i,
  // requirepass hunter2, AUTH hunter2
  /(requirepass|masterauth|\bAUTH)\s+["']?[^\s"'$%{-]/,
];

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
  if (isTree(value)) return mapContainsCredentials(value, passwords);
  const text = String(value);
  const hasSecretName = SECRET_NAMES.some((pattern) => pattern.test(name));
  if (hasSecretName && couldBePassword(text)) return true;
  if (MENTIONS_PASSWORD.test(name) && !isPlainlyHarmless(text)) return true;
  if (hasKnownPassword(text, passwords)) return true;
  return LITERAL_CREDENTIALS.some((pattern) => pattern.test(text));
}

function mapContainsCredentials(map: Tree, passwords: readonly string[]): boolean {
  // An environment variable is a map with a `name` and a `value`.
  if ('value' in map) {
    // A variable that is nothing but a password gives away even a short one.
    if (passwords.includes(String(map.value))) return true;
    return containsCredentials(map.value, passwords, String(map.name));
  }
  // A relabeling rule can set a parameter of the scrape's URL, such as `__param_password`.
  const { targetLabel, replacement = '' } = map;
  const isLiteral = !isPlainlyHarmless(replacement);
  if (isLiteral && containsCredentials(replacement, passwords, String(targetLabel))) return true;
  // Elsewhere, a key such as `secret` has the name of a Secret.
  const options = DRIVER_OPTIONS.flatMap((key) => Object.entries(map[key] ?? {}));
  if (options.some(([name, value]) => containsCredentials(value, passwords, name))) return true;
  return Object.values(map).some((field) => containsCredentials(field, passwords));
}

function couldBePassword(text: string): boolean {
  return !['', 'true', 'false'].includes(text) && !VARIABLE_REFERENCE.test(text);
}

/** Words, and perhaps a short number of its own: `redis-password`, `AUTH`, `password.v2`. */
const KEY_NAME = /^[a-z]+([-_.]([a-z]+|v?\d{1,2}))*$/i;

/** Whether a text looks like the key of a Secret, and not like the password under it. */
export function looksLikeSecretKey(text: string): boolean {
  return KEY_NAME.test(text);
}

/** A word that people put in the name of a Secret: `k8s-redis-auth`, `app2-credentials`. */
const SECRET_NAME_WORD = /(^|[.-])(redis|valkey|cache|auth|secrets?|cred(ential)?s)\d?($|[.-])/;

/** Whether a text looks like the name of a Secret, and not like the password in it. */
export function looksLikeSecretName(text: string): boolean {
  return KEY_NAME.test(text) || SECRET_NAME_WORD.test(text);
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
