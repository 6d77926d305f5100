// The settings that the Helm chart has. Every field of every type that the chart reads is in one of
// the two tables, so a new prop fails `npm run generate` until it is supported or left out.

import { CLASSES, STRUCTS } from '../../data/props';

/** @typedef {{ [name: string]: { [field: string]: string } }} Types */

const RESOURCES = 'cpuRequest cpuLimit memoryRequest memoryLimit';
const SERVICE =
  'labels annotations type loadBalancerClass loadBalancerSourceRanges externalTrafficPolicy';

/** A choice's arguments are a type of their own, such as `Auth.acl`. @type {Record<string, string>} */
const SUPPORTED = {
  RedisProps:
    'name engine imageRegistry labels annotations development maxmemory maxmemoryPolicy auth tls ' +
    'pod members masterName failover storage resources redisConfig sentinelConfig ' +
    'passwordlessDiscovery placement metrics networkPolicy proxy services backup',
  Engine: 'redis valkey',
  'Engine.redis': 'version digest',
  'Engine.valkey': 'version digest',
  Auth: 'fromSecret acl none',
  'Auth.fromSecret': 'secret key',
  'Auth.acl': 'secret internalKey users',
  AclUserProps: 'name secret key access keys readableKeys channels',
  AclAccess: 'readWrite readOnly discoveryOnly unrestricted',
  Tls: 'fromSecret certManager none',
  'Tls.fromSecret':
    'secret clientAuthentication acceptRemoteCodeExecution certificateKey privateKeyKey caKey',
  'Tls.certManager':
    'issuerRef clientAuthentication acceptRemoteCodeExecution duration renewBefore ' +
    'clusterDomain dnsNames ipAddresses',
  IssuerReference: 'name kind group',
  RedisPodProps:
    'labels annotations imagePullSecrets imagePullPolicy serviceAccountName securityContext ' +
    'terminationGracePeriod',
  SecurityContextProps: 'runAsUser runAsGroup assignedByPlatform',
  FailoverProps:
    'quorum downAfter timeout minReplicasToWrite minReplicasMaxLag allowMinorityWrites',
  RedisStorage: 'persistentVolumeClaim emptyDir',
  'RedisStorage.persistentVolumeClaim':
    'size storageClassName accessModes retentionWhenDeleted retentionWhenScaled',
  'RedisStorage.emptyDir': 'sizeLimit medium',
  SentinelResourcesProps: 'redis sentinel exporter',
  RedisContainerResources: RESOURCES,
  PlacementProps:
    'antiAffinity zoneSpread topologySpreadConstraints nodeSelector tolerations affinity ' +
    'priorityClassName',
  MetricsProps: 'enabled port tls sentinel sentinelPort serviceMonitor alerts dashboard',
  ServiceMonitorProps: 'enabled labels interval',
  AlertsProps: 'enabled labels alertLabels scrapeInterval runbooks',
  DashboardProps: 'enabled labels folder',
  RedisNetworkPolicyProps: 'enabled allowFrom allowMetricsFrom',
  Peer: 'pods podsIn podsAnywhere addresses of',
  'Peer.pods': 'labels',
  'Peer.podsIn': 'namespace labels',
  'Peer.podsAnywhere': 'labels',
  'Peer.addresses': 'cidr',
  'Peer.of': 'podSelector namespaceSelector',
  ProxyProps: 'enabled replicas tls resources placement',
  ServicesProps: 'client master replicas',
  RedisServiceProps: SERVICE,
  MasterServiceProps: SERVICE,
  BackupProps: 'schedule to retention',
  BackupStore: 's3 volume',
  'BackupStore.s3': 'bucket prefix endpoint region secret',
  'BackupStore.volume': 'claim',
};

/** @type {Record<string, string>} */
export const LEFT_OUT = {
  RedisProps: 'modules restore copy verification migration standby',
  Engine: 'fromImage',
  AclAccess: 'commands',
  RedisPodProps: 'env volumes volumeMounts initContainers sidecars',
  RedisContainerResources: 'ephemeralStorageRequest ephemeralStorageLimit',
  MetricsProps: 'image env args volumeMounts readableKeys',
  ServiceMonitorProps: 'namespace scrapeTimeout honorLabels relabelings metricRelabelings',
  AlertsProps: 'namespace format',
  DashboardProps: 'namespace',
  RedisNetworkPolicyProps: 'allowTo',
  Peer: 'podsInNamespaces',
  'Peer.of': 'ipBlock',
  ProxyProps: 'image',
  ServicesProps: 'ipFamilies ipFamilyPolicy',
  RedisServiceProps: 'nodePort',
  MasterServiceProps: 'name nodePort',
  BackupProps: 'image resources rcloneResources scratchVolume pushgateway serviceAccountName',
  'BackupStore.s3': 'roleArn caSecret',
};

/** What the chart offers in place of a setting, by its type and name. */
export const ALTERNATIVES = {
  'RedisProps.restore': 'run `cdk8s-redis-ha restore` after the install',
  'RedisProps.verification': 'run `helm test`',
  'Engine.fromImage': 'set imageRegistry for a mirror',
  'MetricsProps.image': 'set imageRegistry for a mirror',
  'ProxyProps.image': 'set imageRegistry for a mirror',
  'Peer.podsInNamespaces': 'write `of` with a namespaceSelector',
  'Peer.of.ipBlock': 'write `addresses`',
  'RedisNetworkPolicyProps.allowTo': 'add a NetworkPolicy of your own',
  'BackupProps.serviceAccountName': 'set pod.serviceAccountName',
};

/** The fields of a type as a values file has them, with their types. @param {string} type */
function readFields(type) {
  const [name, factory] = type.split('.');
  if (factory === undefined && name in CLASSES)
    return Object.fromEntries(Object.keys(CLASSES[name]).map((each) => [each, `${name}.${each}`]));
  if (factory === undefined) return STRUCTS[name];
  if (type === 'Peer.of') return { podSelector: 'any', namespaceSelector: 'any', ipBlock: 'any' };
  const { props, ...leading } = CLASSES[name][factory];
  return { ...leading, ...(props && STRUCTS[elementType(props)]) };
}

/** A type without its marks for required, list and map. @param {string} type */
export const elementType = (type) => type.replace(/(\[\]|\{\})?!?$/, '');

/** @param {string | undefined} text */
export const words = (text) => text?.split(' ') ?? [];

/**
 * The supported fields of a type, and of all types that they lead to.
 *
 * @param {string} type
 * @returns {Types}
 * @throws if a field is in neither table, or a table has a field that does not exist
 */
function collectTypes(type) {
  const all = readFields(type);
  if (all === undefined) return {};
  const listed = [...words(SUPPORTED[type]), ...words(LEFT_OUT[type])];
  const names = Object.keys(all);
  const odd = [...names, ...listed].find((each) => names.includes(each) !== listed.includes(each));
  if (odd) throw new Error(`tools/chart/subset.ts: support, leave out or remove ${type}.${odd}`);
  const fields = Object.fromEntries(words(SUPPORTED[type]).map((name) => [name, all[name]]));
  const nested = Object.values(fields).map((each) => collectTypes(elementType(each)));
  return Object.assign({ [type]: fields }, ...nested);
}

/** The keys that only a values file has. */
export const CHART_KEYS = {
  enabled: {
    type: 'boolean',
    description: "Whether to install the release, for a parent chart's `condition`.",
    default: true,
  },
  fullnameOverride: { type: 'string', description: 'The same as `name`.' },
  global: {
    type: 'object',
    description:
      'The chart reads `global.imageRegistry` and `global.imagePullSecrets`, unless ' +
      '`imageRegistry` or `pod.imagePullSecrets` is set.',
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

export const TYPES = collectTypes('RedisProps');

export const CHOICES = Object.keys(CLASSES).filter((name) => name in TYPES);

/** The argument of a choice that may stand for all of them, as in `fromSecret: redis`. */
export const SHORTHANDS = Object.fromEntries(
  CHOICES.flatMap((name) =>
    Object.entries(TYPES[name]).flatMap(([choice, type]) => {
      const [first] = Object.keys(CLASSES[name][choice]);
      return first in TYPES[type] ? [[type, first]] : [];
    }),
  ),
);
