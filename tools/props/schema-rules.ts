// The rules of release.schema.json that relate fields to each other. As with the limits, they may
// be more lenient than synth, never stricter: schema.test.ts compares the two.

import { ENUMS } from '../../data/props';

/** A JSON Schema, draft 7. @typedef {{ [keyword: string]: any }} Schema */

/** @param {string} path @param {Schema} schema @param {boolean} isRequired @returns {Schema} */
const nested = (path, schema, isRequired) =>
  path.split('.').reduceRight(
    (inner, name) => ({
      type: 'object',
      ...(isRequired ? { required: [name] } : {}),
      properties: { [name]: inner },
    }),
    schema,
  );

/** The field exists and matches. @param {string} path */
const has = (path, schema = {}) => nested(path, schema, true);
/** The field matches if it exists. @param {string} path @param {Schema} schema */
const limit = (path, schema) => nested(path, schema, false);
/** @param {string} path @param {unknown} value */
const is = (path, value) => has(path, { const: value });
/** @param {Schema} schema */
const not = (schema) => ({ not: schema });
/** @param {Schema[]} allOf */
const all = (...allOf) => ({ allOf });
/** @param {Schema[]} anyOf */
const any = (...anyOf) => ({ anyOf });
/** Both spellings of these members of an enum. @param {string} type @param {string[]} names */
const member = (type, ...names) => ({ enum: names.flatMap((name) => [name, ENUMS[type][name]]) });

/** @param {Schema} condition @param {Schema[]} results */
// biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
const when = (condition, ...results) => ({ if: condition, then: all(...results) });
/**
 * Editors underline these fields, and show the reason on hover.
 *
 * @param {string} description
 * @param {string[]} paths
 */
const never = (description, ...paths) =>
  all(...paths.map((path) => limit(path, { description, not: {} })));

/** @param {string} feature */
const enabled = (feature) => all(has(feature), not(is(`${feature}.enabled`, false)));
const PROXY = enabled('proxy');
const TLS = any(has('tls.fromSecret'), has('tls.certManager'));
const SOURCE_TLS = any(is('from.server.tls', true), is('from.sentinel.tls', true));
const ONE_MEMBER = is('members', 1);

/** @param {number} members */
function failoverRules(members) {
  const half = Math.floor(members / 2);
  const count = (/** @type {object} */ range) => ({ type: 'integer', ...range });
  return when(
    members === 3 ? limit('members', { const: 3 }) : is('members', members),
    limit('failover.quorum', count({ minimum: half + 1, maximum: Math.max(1, members - 1) })),
    limit('failover.minReplicasToWrite', count({ maximum: members - 1 })),
    when(
      not(is('failover.allowMinorityWrites', true)),
      limit('failover.minReplicasToWrite', count({ minimum: half })),
    ),
  );
}

/** @param {Schema} condition @param {number} maxLength */
const shortName = (condition, maxLength) =>
  when(condition, limit('name', { type: 'string', maxLength }));

const NO_ITEMS = { type: 'array', maxItems: 0 };

const COMMON = [
  when(not(TLS), limit('metrics.tls', { const: false })),
  when(
    is('metrics.enabled', false),
    never('Requires metrics.', 'resources.exporter'),
    when(not(PROXY), never('Requires metrics.', 'networkPolicy.allowMetricsFrom')),
  ),
  when(not(has('auth.acl')), limit('metrics.readableKeys', NO_ITEMS)),
  when(
    any(
      enabled('metrics.alerts'),
      has('metrics.serviceMonitor.namespace'),
      has('metrics.dashboard.namespace'),
    ),
    has('namespace'),
  ),
  when(
    has('engine.valkey'),
    limit('modules', NO_ITEMS),
    limit('maxmemoryPolicy', not(member('MaxmemoryPolicy', 'ALLKEYS_LRM', 'VOLATILE_LRM'))),
  ),
  ...Object.entries({ backup: 'to', restore: 'from' }).map(([job, store]) =>
    when(
      all(has(`${job}.${store}.s3`, not(has('secret'))), not(has('pod.serviceAccountName'))),
      has(`${job}.serviceAccountName`),
    ),
  ),
];

const CLUSTER = [
  ...COMMON,
  when(not(is('development', true)), limit('membersPerShard', { type: 'integer', minimum: 2 })),
  never('A cluster needs PVCs.', 'storage.emptyDir'),
  limit('modules', { type: 'array', items: not(member('RedisModule', 'SEARCH')) }),
];

const RELEASE = [
  ...COMMON,
  ...[1, 3, 5, 7, 9].map(failoverRules),
  when(all(ONE_MEMBER, PROXY), never('Requires at least 3 members.', 'proxy')),
  when(ONE_MEMBER, never('Requires replicas.', 'failover.minReplicasMaxLag')),
  when(not(ONE_MEMBER), never('Requires members: 1.', 'services.master.name')),
  when(not(PROXY), never('Requires a proxy.', 'services.replicas')),
  when(not(any(PROXY, ONE_MEMBER)), never('Requires a proxy or members: 1.', 'services.master')),
  when(not(TLS), limit('proxy.tls', member('ProxyTls', 'PASSTHROUGH'))),
  when(has('migration'), never('Not allowed with migration.', 'standby', 'backup')),
  ...['migration', 'standby'].map((prop) =>
    when(
      has(prop),
      never(`Not allowed with ${prop}.`, 'restore', 'copy', 'verification'),
      limit(prop, never('Only for copy.', 'from.server.username', 'from.sentinel.username')),
      when(TLS, limit(prop, SOURCE_TLS)),
      when(has(prop, SOURCE_TLS), TLS),
    ),
  ),
  shortName(PROXY, 49),
  shortName(has('verification'), 50),
  shortName(has('backup'), 45),
  never('Not allowed: the Service has two ports.', 'services.client.nodePort'),
  limit('proxy.placement.antiAffinity', not(member('AntiAffinity', 'REQUIRED'))),
];

const SERVICE = [
  when(
    not(has('type', member('RedisServiceType', 'LOAD_BALANCER'))),
    never('Requires type: LoadBalancer.', 'loadBalancerClass', 'loadBalancerSourceRanges'),
  ),
  when(
    not(has('type', member('RedisServiceType', 'NODE_PORT', 'LOAD_BALANCER'))),
    never('Requires type: NodePort or LoadBalancer.', 'nodePort', 'externalTrafficPolicy'),
  ),
];

const NEEDS_SENTINEL = any(enabled('alerts'), enabled('dashboard'));

/** @type {{ [struct: string]: Schema[] }} */
const RULES = {
  RedisProps: RELEASE,
  RedisClusterProps: CLUSTER,
  RedisServiceProps: SERVICE,
  MasterServiceProps: SERVICE,
  MetricsProps: [
    when(NEEDS_SENTINEL, limit('sentinel', { const: true })),
    when(
      not(any(NEEDS_SENTINEL, is('sentinel', true))),
      never('Requires sentinel: true.', 'sentinelPort'),
    ),
  ],
  AclUserProps: [
    when(
      any(has('access.unrestricted'), has('access.discoveryOnly')),
      never('Has no effect with this access.', 'keys', 'readableKeys', 'channels'),
    ),
  ],
  SecurityContextProps: [
    when(is('assignedByPlatform', true), never('The platform sets it.', 'runAsUser', 'runAsGroup')),
  ],
  PlacementProps: [
    when(
      not(has('antiAffinity', member('AntiAffinity', 'NONE'))),
      never('Requires antiAffinity: none.', 'affinity.podAntiAffinity'),
    ),
  ],
  EmptyDirProps: [when(has('medium', member('StorageMedium', 'MEMORY')), has('sizeLimit'))],
  S3Props: [when(has('secret'), never('Not allowed with secret.', 'roleArn'))],
  RestoreProps: [
    when(
      has('backup', not({ const: 'latest' })),
      never('Requires backup: latest.', 'release', 'namespace'),
    ),
  ],
  CopyProps: [when(not(SOURCE_TLS), never('Requires a source with TLS.', 'caSecret'))],
  StandbyProps: [never('A standby needs a server address.', 'from.sentinel')],
};

/** A disabled feature takes no settings, except to disable a part of it. */
const DISABLED = when(is('enabled', false), {
  ...limit('enabled', {}),
  additionalProperties: is('enabled', false),
});

/** @param {string} struct @param {string[]} fields */
export const structRules = (struct, fields) => [
  ...(RULES[struct] ?? []),
  ...(fields.includes('enabled') ? [DISABLED] : []),
];
