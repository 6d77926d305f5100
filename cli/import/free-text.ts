// A sidecar's command or a variable's value can hold a password in more forms than any pattern
// knows. So import lists the forms that cannot be one, and asks the user about all other text.

import { isTree, type Path } from './tree';

/** The fields of a container, a variable or a relabeling rule that hold any text at all. */
const FREE_TEXT_FIELDS = ['command', 'args', 'value', 'replacement'];

/** The variables that take a time zone, a language or the names of keys. */
const HARMLESS_VARIABLE = /^(TZ|LANG|LC_ALL|REDIS_EXPORTER_(CHECK|COUNT)_\w+)$/;

const HARMLESS_WORDS = [
  // true, debug, json
  /^(true|false|yes|no|on|off|none|trace|debug|info|notice|warn(ing)?|error|json|te?xt)$/i,
  // 6379, 30s, 0.5, 256Mi
  /^\d{1,5}(\.\d{1,2})?(ms|[smhd]|[kmg](i|i?b)?)?$/i,
  // $(POD_NAME), "$REDIS_PASSWORD", and a relabeling's $1
  /^"?\$(\(\w+\)|\{\w+\}|[A-Z_]+|\d)"?$/,
  // /etc/fluent-bit/fluent-bit.conf
  /^(\/[a-z][a-z._-]*)+\/?$/,
  // redis://localhost:6379, :9121
  /^([a-z]+:\/\/)?(localhost|127\.0\.0\.1|0\.0\.0\.0)?(:\d{1,5})?$/,
  // -c, --log-level
  /^(-[a-zA-Z]|--[a-z]+([.-][a-z]+)*)$/,
  // Programs that containers commonly run.
  /^(sh|bash|sleep|infinity|exec|(redis|valkey)-cli|ping)$/,
];

/** Whether each word is a flag, a number, a path or the like. `--port=6379` has two words. */
export function isPlainlyHarmless(text: unknown): boolean {
  return String(text)
    .split(/[\s=]+/)
    .every((word) => HARMLESS_WORDS.some((pattern) => pattern.test(word)));
}

/** The places in a value with text that may be a password, such as `args` or `env.TOKEN.value`. */
export function listFreeText(value: unknown, path: Path = []): string[] {
  if (Array.isArray(value))
    return value.flatMap((element) => listFreeText(element, [...path, ...nameOf(element)]));
  if (isTree(value)) {
    if (HARMLESS_VARIABLE.test(String(value.name))) return [];
    return Object.entries(value).flatMap(([key, field]) => listFreeText(field, [...path, key]));
  }
  const isFreeText = FREE_TEXT_FIELDS.includes(String(path.at(-1)));
  return isFreeText && !isPlainlyHarmless(value ?? '') ? [path.join('.')] : [];
}

function nameOf(element: unknown): Path {
  return isTree(element) && typeof element.name === 'string' ? [element.name] : [];
}
