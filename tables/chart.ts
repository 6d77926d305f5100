// The settings that the Helm chart has: every prop that is not left out here.
// test/integration/chart/effects.test.ts fails for a prop that the templates don't render.

import { CLASSES, type Fields, namedArgumentTypes, STRUCTS } from './props';

type Table<T> = { readonly [name: string]: T };

/** Fields by their type. A choice's arguments are a type of their own, such as `Auth.acl`. */
export const LEFT_OUT: Table<readonly string[]> = {
  RedisProps: ['restore', 'copy', 'verification', 'migration'],
  AclAccess: ['commands'],
  RedisPodProps: ['initContainers', 'sidecars'],
  MetricsProps: ['readableKeys'],
  AlertsProps: ['format'],
  RedisNetworkPolicyProps: ['allowTo'],
  'Peer.of': ['ipBlock'],
  ServicesProps: ['ipFamilies', 'ipFamilyPolicy'],
  BackupProps: [
    'resources',
    'rcloneResources',
    'scratchVolume',
    'pushgateway',
    'serviceAccountName',
  ],
  'BackupStore.s3': ['roleArn', 'caSecret'],
};

/** What the chart offers in place of a setting, by its type and name. */
export const ALTERNATIVES: Table<string> = {
  'RedisProps.restore': 'run `cdk8s-redis-ha restore` after the install',
  'RedisProps.verification': 'run `helm test`',
  'Peer.of.ipBlock': 'write `addresses`',
  'RedisNetworkPolicyProps.allowTo': 'add a NetworkPolicy of your own',
  'BackupProps.serviceAccountName': 'set pod.serviceAccountName',
};

/** A value that only the chart's schema checks. */
export const ANY = { name: 'any' };

/** The fields of a type as a values file has them, with their types. */
function readFields(type: string): Fields | undefined {
  const [name, factory] = type.split('.');
  if (factory === undefined && name in CLASSES)
    return Object.fromEntries(
      Object.keys(CLASSES[name]).map((each) => [each, { name: `${name}.${each}` }]),
    );
  if (factory === undefined) return STRUCTS[name];
  if (type === 'Peer.of') return { podSelector: ANY, namespaceSelector: ANY, ipBlock: ANY };
  return namedArgumentTypes(CLASSES[name][factory]);
}

/** The supported fields of a type, and of all types that they lead to. */
function collectTypes(type: string): Table<Fields> {
  const all = readFields(type);
  if (all === undefined) return {};
  const leftOut = LEFT_OUT[type] ?? [];
  const gone = leftOut.find((name) => !(name in all));
  if (gone) throw new Error(`tables/chart.ts: ${type}.${gone} does not exist; remove it`);
  // Helm sets the namespace, so the values can only repeat it: see `CHART_KEYS`.
  const omitted = type === 'RedisProps' ? [...leftOut, 'namespace'] : leftOut;
  const fields = Object.entries(all).filter(([name]) => !omitted.includes(name));
  const nested = fields.map(([, field]) => collectTypes(field.name));
  return Object.assign({ [type]: Object.fromEntries(fields) }, ...nested);
}

export const ADOPT_TIMEOUT_SECONDS = 240;

/** The keys that only a values file has. */
export const CHART_KEYS = {
  enabled: {
    type: 'boolean',
    description:
      "Whether to install the release, for a parent chart's `condition`.\n\nDefault: `true`",
    default: true,
  },
  fullnameOverride: { type: 'string', description: 'The same as `name`.' },
  nameOverride: {
    type: 'string',
    description:
      "Makes the default of `name` the Helm release's name, a dash and this text. As in other " +
      "charts, a Helm release's name that contains the text is used alone.",
  },
  global: {
    type: 'object',
    description:
      'Its `imageRegistry`, `imagePullSecrets`, and `storageClass` or `defaultStorageClass` are ' +
      "defaults for the chart's own settings. Its `redis.password` or `valkey.password` must be " +
      "the release's password.",
  },
  adopt: {
    type: 'object',
    description:
      'With `{}`, the upgrade that replaces bitnami/redis or bitnami/valkey keeps the data: see ' +
      `docs/how-to/move-your-data.md. Its \`timeoutSeconds\`, ${ADOPT_TIMEOUT_SECONDS} by default, ` +
      "limits the copy, and must be below Helm's `--timeout`.",
    properties: { timeoutSeconds: { type: 'integer', minimum: 1 } },
    additionalProperties: false,
  },
  confirmRevision: {
    type: 'integer',
    description:
      'Lets the upgrade to this Helm revision make changes that need extra steps. A refused ' +
      'upgrade prints the steps and the number.',
  },
  kind: { type: 'string', description: 'Only `Redis`: the chart has no shards.' },
  namespace: {
    type: 'string',
    description: 'If set, as by `import`, it must be the namespace of the Helm release.',
  },
};

/** `auth.password`, which only a values file has: the library's manifests contain no password. */
export const PASSWORD = {
  type: 'string',
  description:
    'The password to use instead of a generated one, for anyone who can read the values to see. ' +
    'To change it, rotate it first; with Argo CD or `helm template`, its Secret is immutable, so ' +
    'name a copy in `auth.fromSecret` and rotate that.',
};

export const TYPES = collectTypes('RedisProps');

export const CHOICES = Object.keys(CLASSES).filter((name) => name in TYPES);

/** The argument of a choice that may stand for all of them, as in `fromSecret: redis`. */
export const SHORTHANDS = Object.fromEntries(
  CHOICES.flatMap((name) =>
    Object.entries(TYPES[name]).flatMap(([choice, { name: type }]) => {
      const [first] = Object.keys(CLASSES[name][choice]);
      return first in TYPES[type] ? [[type, first]] : [];
    }),
  ),
);
