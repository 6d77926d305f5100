// What to tell a user who writes a field that does not exist. Constructs, release files and the
// Helm chart share these hints. Their examples use TypeScript syntax, which the command line and
// the chart's generator convert to YAML.

import { type Fields, STRUCTS } from '../../../tables/props';
import { IMAGES } from '../images';
import type { Refusal } from '../refusal';
import { closestMatch } from './spelling';

/**
 * The hints for the most common mistakes. The props interfaces also declare each mistaken field,
 * such as `replicas`, with the hint's text as its type, so that the compiler's error shows it too.
 */
export const HINTS = {
  members: 'write members: 3, which counts the master and its replicas',
  auth: "put the password in a Secret, and write auth: Auth.fromSecret('redis')",
  storage: "write storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' })",
  redisRequests: "write resources: { redis: { cpuRequest: '250m', memoryRequest: '512Mi' } }",
  redisLimits: "write resources: { redis: { memoryLimit: '1Gi' } }; there is also cpuLimit",
  requests: "write cpuRequest: '250m' or memoryRequest: '64Mi' in its place",
  limits: "write memoryLimit: '1Gi' or cpuLimit: '1' in its place",
} as const;

/**
 * A name from a pod spec, cdk8s-plus or another chart, for a setting that we name differently. For
 * example, a user who writes `replicas` in a struct that has a `members` field is told to write
 * `members: 3`.
 */
interface Synonym {
  /** What users write. */
  readonly names: readonly string[];
  /** Our name for the setting. The hint applies to every struct that has this field. */
  readonly field: string;
  readonly fix: string;
}

const SYNONYMS: readonly Synonym[] = [
  { names: ['replicas', 'replicaCount'], field: 'members', fix: HINTS.members },
  { names: ['password', 'existingSecret'], field: 'auth', fix: HINTS.auth },
  // For `auth.password` in YAML, where `auth` is a struct with the field `acl`.
  { names: ['password', 'existingSecret'], field: 'acl', fix: HINTS.auth },
  { names: ['persistence'], field: 'storage', fix: HINTS.storage },
  { names: ['requests', 'cpu'], field: 'redis', fix: HINTS.redisRequests },
  { names: ['limits', 'memory'], field: 'redis', fix: HINTS.redisLimits },
  { names: ['requests', 'cpu'], field: 'cpuRequest', fix: HINTS.requests },
  { names: ['limits', 'memory'], field: 'memoryLimit', fix: HINTS.limits },
  {
    names: ['image'],
    field: 'engine',
    fix: `write engine: Engine.redis('${IMAGES.redis.tag}'), and imageRegistry for a mirror`,
  },
  {
    names: ['metadata'],
    field: 'engine',
    fix: 'write name, namespace and labels without metadata',
  },
  { names: ['name'], field: 'secret', fix: 'write secret' },
  {
    names: ['key'],
    field: 'passwordKey',
    fix: "write passwordKey for the Secret's key, or keys for Redis keys",
  },
  { names: ['storageClass'], field: 'storageClassName', fix: 'write storageClassName' },
  { names: ['podLabels'], field: 'pod', fix: 'write pod.labels' },
  { names: ['podAnnotations'], field: 'pod', fix: 'write pod.annotations' },
  // For `storage.size` and `storage.storageClass` in YAML, which belong one level deeper.
  {
    names: ['size'],
    field: 'persistentVolumeClaim',
    fix: 'write storage.persistentVolumeClaim.size',
  },
  {
    names: ['storageClass', 'storageClassName'],
    field: 'persistentVolumeClaim',
    fix: 'write storage.persistentVolumeClaim.storageClassName',
  },
];

/**
 * The props that group settings which other charts have at the top level. For example, a top-level
 * `nodeSelector` gets the hint "write placement.nodeSelector".
 */
const GROUP_PROPS = ['placement', 'pod', 'failover'];

/** Maps each wrong name that users may write in a struct with these fields to its hint. */
export function listHints(fields: Fields): Map<string, string> {
  const hints = new Map<string, string>();
  for (const group of GROUP_PROPS) {
    const groupType = fields[group]?.name;
    const groupFields = STRUCTS[groupType] ?? {};
    for (const name of Object.keys(groupFields)) hints.set(name, `write ${group}.${name}`);
  }
  // Kubernetes has `tolerations` and the like in the pod spec, so users look for them under `pod`.
  if (Object.hasOwn(fields, 'memberLabels')) {
    const placement = STRUCTS[STRUCTS.RedisProps.placement.name];
    for (const name of Object.keys(placement)) hints.set(name, `write placement.${name}`);
  }
  for (const { names, field, fix } of SYNONYMS) {
    if (!Object.hasOwn(fields, field)) continue;
    for (const name of names) hints.set(name, fix);
  }
  // A real field needs no hint: `name` is a synonym of `secret`, but some structs have both.
  for (const name of Object.keys(fields)) hints.delete(name);
  return hints;
}

/**
 * The refusal of an unknown field, which the library would otherwise ignore.
 *
 * @param path the path of the field, including its name
 * @param fields the fields that the struct does have
 * @param defaultFix the fix if there is neither a hint nor a field with a similar name
 */
export function describeUnknownField(
  path: string,
  name: string,
  fields: Fields,
  defaultFix = 'correct the name, or leave the field out',
): Refusal {
  const problem = { prop: path, reason: 'unknown field', sensitive: false, got: name };
  const hint = listHints(fields).get(name);
  if (hint !== undefined)
    return { ...problem, allowed: 'this setting under another name', fix: hint };
  const known = Object.keys(fields);
  const match = closestMatch(name, known);
  const fix = match === undefined ? defaultFix : `write ${match}`;
  return { ...problem, allowed: known.join(', '), fix };
}
