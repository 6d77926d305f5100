// A sidecar's command or a variable's value can hold a password in more forms than any pattern
// knows. So import lists the forms that cannot be one, and asks the user about all other text.

import { isTree, type Path } from './tree';

/** The fields that hold only names, references, sizes and choices. Any other may hold free text. */
const STRUCTURED_FIELDS = [
  // name, secretRef, imagePullPolicy, mountPath, hostPath, valueFrom
  /^name$|(Name|Ref|Policy|Path|From)$/,
  // Containers.
  /^(image|workingDir|ports?|scheme|resources|securityContext|volumeMounts|volumeDevices)$/,
  // Volumes and their mounts.
  /^(secret|configMap|projected|downwardAPI|emptyDir|persistentVolumeClaim|ephemeral|nfs)$/,
  /^(driver|fsType|subPathExpr|mountPropagation)$/,
  // Host aliases and relabeling rules.
  /^(ip|hostnames|action|sourceLabels|targetLabel|regex|separator)$/,
];

/** The maps in which a volume's driver, and not Kubernetes, decides what a key means. */
export const DRIVER_OPTIONS = ['volumeAttributes', 'options'];

/** The variables that take a time zone, a language or the names of keys. */
const HARMLESS_VARIABLE = /^(TZ|LANG|LC_ALL|REDIS_EXPORTER_(CHECK|COUNT)_\w+)$/;

const HARMLESS_WORDS = [
  // true, debug, json
  /^(true|false|yes|no|on|off|none|trace|debug|info|notice|warn(ing)?|error|json|te?xt)$/i,
  // 6379, 30s, 0.5, 256Mi
  /^\d{1,5}(\.\d{1,2})?(ms|[smhd]|[kmg](i|i?b)?)?$/i,
  // $(POD_NAME), "$REDIS_PASSWORD", and a relabeling's $1
  /^"?\$(\(\w+\)|\{\w+\}|[A-Z_]+|\d)"?$/,
  // /etc/fluent-bit/fluent-bit.conf, /api/v1/health
  /^(\/([a-z._-]+|v\d))*\/?$/,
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
    const isForDriver = DRIVER_OPTIONS.includes(String(path.at(-1)));
    return Object.entries(value)
      .filter(([key]) => isForDriver || !STRUCTURED_FIELDS.some((pattern) => pattern.test(key)))
      .flatMap(([key, field]) => listFreeText(field, [...path, key]));
  }
  return isPlainlyHarmless(value ?? '') ? [] : [path.join('.')];
}

function nameOf(element: unknown): Path {
  return isTree(element) && typeof element.name === 'string' ? [element.name] : [];
}
