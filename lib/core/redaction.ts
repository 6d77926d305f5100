// Error messages end up in CI logs. These functions hide anything in a prop's path, its value or
// the suggested fix that may be a password, and keep long values from flooding the message.

const MAX_VALUE_LENGTH = 100;
const MAX_PROP_LENGTH = 300;
const MAX_LIST_ITEMS = 10;
const MAX_OBJECT_KEYS = 20;
/** Only the start of a text is searched for passwords, because no message shows more than that. */
const MAX_SEARCHED_LENGTH = 1000;

/**
 * The path of a config directive that takes a password. Users may put the password in the key, as
 * in `redisConfig['requirepass hunter2']`, so the match ends after the directive's name:
 * `redisConfig['requirepass`. One word may precede the name, as in `'WORD auth-pass'`.
 */
const SECRET_DIRECTIVE =
  /^\w+Config\[' *(?:\w+ +)??(?:requirepass|(?:master|primary)auth|user|[a-z-]+-pass)\b/i;

/**
 * Props where users might mistakenly put a password, or text that contains one: `auth`,
 * `auth.users[0]`, `redisConfig`, `tls.secret`, `auth.key`, `pod.env[0].value`.
 */
const SECRET_PROP =
  /(^auth(\.\w+)?(\.users)?|^\w+Config|secrets?|\.(key|env|command))(\[\d+\])?(\.value)?$/i;

/** A key in a prop's path, such as `['hz']` in `redisConfig['hz']`. */
const QUOTED_KEY = /\['(.*?)'\](?=[.[]|$)/gs;

/** The places in a text where a password can be, each with a sample of the masked result. */
const PASSWORD_MASKS = [
  // redis://***@host
  { pattern: /:\/\/.*@/s, replacement: '://***@' },
  // ***@host, but not an image with a digest, such as redis@sha256:1a2b
  { pattern: /^[\w:]\S*@(?!sha256:)/, replacement: '***@' },
  // https://host/path?signature=***
  { pattern: /(\?[\w-]+=).+/s, replacement: '$1***' },
  // --password=***, or masterauth ***
  {
    pattern: /((?:pass(?:word)?|pwd|secret|token|(?:master|primary)auth)[= ]+).+/is,
    replacement: '$1***',
  },
  // The ACL rules that add and remove a password: on >*** <***
  { pattern: /((?:^|\s)[<>])\S+/g, replacement: '$1***' },
];

/**
 * Whether a prop's value must be kept out of a message altogether.
 *
 * @param sensitive whether the value is secret; if undefined, this is guessed from the prop's path
 */
export function mayHoldPassword(prop: string, value: unknown, sensitive?: boolean): boolean {
  if (SECRET_DIRECTIVE.test(prop)) return true;
  if (sensitive !== undefined) return sensitive;
  if (value === undefined) return false;
  // An object is safe, because a message shows only its keys.
  if (typeof value === 'object' && !Array.isArray(value)) return false;
  return SECRET_PROP.test(prop);
}

/** A prop's path, without the passwords that its keys may contain. */
export function redactProp(prop: string): string {
  const path = redactKeys(prop);
  // A path of up to 300 characters is shown in full. A longer one is cut to 100, like a value.
  return path.length > MAX_PROP_LENGTH ? truncate(path) : path;
}

function redactKeys(prop: string): string {
  const secretDirective = SECRET_DIRECTIVE.exec(prop);
  // Drop whatever follows the directive's name, and close the key again.
  if (secretDirective) return `${secretDirective[0]}']`;
  return prop.replaceAll(QUOTED_KEY, (_, key) => `['${redactText(key)}']`);
}

/** Redacts the rejected value wherever the fix quotes it, as in "write { name: 'VALUE' }". */
export function redactFix(fix: string, value: unknown, isSecret: boolean): string {
  if (typeof value !== 'string' && typeof value !== 'number') return fix;
  if (value === '') return fix;
  const shown = isSecret ? '...' : redactText(String(value));
  return fix.split(`'${value}'`).join(`'${shown}'`);
}

/** Formats a value for a message. Strings are quoted to make empty strings and spaces visible. */
export function describeValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'string') return truncate(JSON.stringify(maskPasswords(value)));
  if (Array.isArray(value)) return truncate(describeList(value));
  if (typeof value === 'object' && value !== null) return truncate(describeObject(value));
  return truncate(String(value));
}

function describeList(list: unknown[]): string {
  const items = list.slice(0, MAX_LIST_ITEMS).map(describeValue);
  if (list.length > MAX_LIST_ITEMS) items.push('...');
  return `[${items.join(', ')}]`;
}

/** Shows only the keys, because the values may be passwords. */
function describeObject(object: object): string {
  const keys = Object.keys(object).slice(0, MAX_OBJECT_KEYS).map(maskPasswords);
  if (keys.length === 0) return '{}';
  return `an object with ${keys.join(', ')}`;
}

function redactText(text: string): string {
  return truncate(maskPasswords(text));
}

/** Replaces whatever may be a password in a text with `***`. */
export function maskPasswords(text: string): string {
  let masked = text.slice(0, MAX_SEARCHED_LENGTH);
  for (const { pattern, replacement } of PASSWORD_MASKS) {
    masked = masked.replace(pattern, replacement);
  }
  return masked;
}

function truncate(text: string): string {
  if (text.length <= MAX_VALUE_LENGTH) return text;
  return `${text.slice(0, MAX_VALUE_LENGTH)}...`;
}
