import type { Tree } from '../tree';
import { METRICS } from './bitnami-metrics';
import { PROBES } from './bitnami-pod';
import { hasSentinel } from './bitnami-roles';
import { ONLY_SERVICE, PROXY } from './bitnami-sentinel';
import type { Chart, Variant, VersionRange } from './chart';
import * as reasons from './reasons';
import {
  dangerous,
  directive,
  enumValue,
  enumValues,
  impossible,
  ineffective,
  type Keys,
  list,
  milliseconds,
  number,
  resources,
  sameRule,
  seconds,
  stringMap,
  switches,
  text,
  underKey,
  unneeded,
} from './rule';

const SENTINEL: Keys = {
  enabled: 'sentinel',
  image: unneeded(reasons.ONE_IMAGE),
  masterName: text('masterName'),
  quorum: number('failover.quorum'),
  downAfterMilliseconds: milliseconds('failover.downAfter'),
  failoverTimeout: milliseconds('failover.timeout'),
  parallelSyncs: number('sentinelConfig.sentinel parallel-syncs'),
  'config.loglevel': text('sentinelConfig.loglevel'),
  'config.announceHostnames': unneeded(reasons.ADDRESSES),
  monitorTarget: dangerous(
    'the release monitors only its own members, and replicates from no other server',
  ),
  port: 'port',
  'service.port': 'port',
  'service.type': impossible(reasons.OUTSIDE_SENTINEL),
  service: impossible(
    'set the IP families for all Services in services.ipFamilies and services.ipFamilyPolicy',
  ),
  extraVolumeMounts: impossible(reasons.patch('statefulSet')),
  ...underKey('resources', resources('resources.sentinel')),
  ...sameRule('discoveryTimeout redisShutdownWaitFailover preStop', unneeded(reasons.SCRIPTS)),
  ...PROBES,
  ...master('masterService'),
  ...master('masterProxy'),
};

function master(key: string): Keys {
  return {
    ...underKey(key, {
      enabled: switches('proxy', 'services.master', 'services.replicas'),
      type: enumValue('services.master.type'),
      annotations: stringMap('services.master.annotations'),
      loadBalancerSourceRanges: list('services.master.loadBalancerSourceRanges'),
    }),
    [key]: unneeded('the release manages this proxy setting'),
  };
}

const KEYS: Keys = {
  'global.imageRegistry': text('imageRegistry'),
  ...sameRule('global.imagePullSecrets image.pullSecrets', 'pullSecrets'),
  nameOverride: 'nameOverride',
  fullnameOverride: 'name',
  namespaceOverride: text('namespace'),
  clusterDomain: unneeded('the members connect to each other by IP address'),
  commonLabels: stringMap('labels'),
  commonAnnotations: stringMap('annotations'),
  'image.registry': 'imageRegistry',
  'image.repository': 'imageRepository',
  'image.tag': 'imageTag',
  ...sameRule('image.pullPolicy image.imagePullPolicy', text('pod.imagePullPolicy')),
  architecture: 'architecture',
  replicaCount: 'members',
  ...sameRule(
    'clusterReplicaCount cluster clusterInitJob service.clusterPort',
    unneeded('the release uses Sentinel, not Redis Cluster'),
  ),
  ...sameRule('revisionHistoryLimit updateStrategy useDeployment', unneeded(reasons.FIXED)),
  podLabels: stringMap('pod.labels'),
  podAnnotations: stringMap('pod.annotations'),
  ipFamily: impossible('set services.ipFamilies'),
  'service.annotations': stringMap('services.client.annotations'),
  'service.type': enumValue('services.client.type', reasons.OUTSIDE_SENTINEL),
  'service.loadBalancerSourceRanges': list('services.client.loadBalancerSourceRanges'),
  ...sameRule('service.port service.targetPort', 'port'),
  'service.ipFamilies': enumValues('services.ipFamilies'),
  'service.ipFamilyPolicy': enumValue('services.ipFamilyPolicy'),
  'service.headless.annotations': impossible(reasons.patch('headlessService')),
  service: impossible(reasons.patch('clientService')),
  'auth.enabled': 'auth',
  'auth.sentinel': 'sentinelAuth',
  'auth.metrics': unneeded('the exporter has its own user'),
  'auth.password': 'password',
  'auth.existingSecret': text('auth.fromSecret.secret'),
  'auth.existingSecretPasswordKey': text('auth.fromSecret.key'),
  'auth.acl.enabled': 'acl',
  ...sameRule(
    'auth.acl.existingSecret auth.acl.existingSecretACLKey auth.acl.existingFilePath',
    'aclSecret',
  ),
  'tls.enabled': switches('tls'),
  'tls.existingSecret': text('tls.fromSecret.secret'),
  'tls.certFilename': text('tls.fromSecret.certificateKey'),
  'tls.certKeyFilename': text('tls.fromSecret.privateKeyKey'),
  'tls.certCAFilename': text('tls.fromSecret.caKey'),
  'tls.port': 'port',
  'tls.authClients': 'tlsClients',
  'tls.client': unneeded('the members share one certificate'),
  'config.content': 'redisConf',
  ...sameRule('extraConfig config.extraConfig', 'memberConf'),
  ...sameRule('config.existingConfigmap config.existingConfigmapKey', dangerous(reasons.UNSEEN)),
  'config.mountPath': unneeded(reasons.PLACE),
  extraFlags: 'flags',
  pdb: unneeded(reasons.BUDGET),
  'persistence.enabled': 'persistence',
  'persistence.storageClass': 'storageClass',
  ...sameRule(
    'persistence.accessMode persistence.accessModes',
    enumValues('storage.persistentVolumeClaim.accessModes'),
  ),
  'persistence.size': text('storage.persistentVolumeClaim.size'),
  ...sameRule('persistence.mountPath persistence.subPath', unneeded(reasons.PLACE)),
  ...sameRule(
    'persistence.annotations persistence.labels',
    impossible(reasons.patch('statefulSet')),
  ),
  'persistence.existingClaim': dangerous(reasons.OWN_CLAIMS),
  'persistentVolumeClaimRetentionPolicy.enabled': 'retention',
  'persistentVolumeClaimRetentionPolicy.whenDeleted': enumValue(
    'storage.persistentVolumeClaim.retentionWhenDeleted',
  ),
  'persistentVolumeClaimRetentionPolicy.whenScaled': enumValue(
    'storage.persistentVolumeClaim.retentionWhenScaled',
  ),
  volumePermissions: unneeded(reasons.NO_PERMISSIONS),
  ...underKey('resources', resources('resources.redis')),
  nodeSelector: stringMap('placement.nodeSelector'),
  priorityClassName: text('placement.priorityClassName'),
  tolerations: list('placement.tolerations'),
  affinity: 'affinity',
  topologySpreadConstraints: 'spread',
  terminationGracePeriodSeconds: seconds('pod.terminationGracePeriod'),
  'containerSecurityContext.runAsUser': number('pod.securityContext.runAsUser'),
  ...sameRule(
    'containerSecurityContext.runAsGroup podSecurityContext.fsGroup',
    number('pod.securityContext.runAsGroup'),
  ),
  'podSecurityContext.sysctls': impossible(reasons.patch('statefulSet')),
  ...sameRule('containerSecurityContext podSecurityContext', unneeded(reasons.RESTRICTED)),
  ...PROBES,
  ...sameRule('extraEnvVars extraEnv', 'env'),
  extraPorts: impossible(reasons.patch('statefulSet')),
  extraVolumes: list('pod.volumes'),
  extraVolumeMounts: list('pod.volumeMounts'),
  ...sameRule('externalMaster externalReplica', dangerous(reasons.NO_COPY)),
  ...underKey('sentinel', SENTINEL),
  initContainer: unneeded(reasons.NO_HELPER),
  ...underKey('metrics', METRICS),
  'metrics.serviceMonitor.selector': stringMap('metrics.serviceMonitor.labels'),
  ...sameRule(
    'metrics.serviceMonitor.annotations metrics.serviceMonitor.namespaceSelector',
    impossible(reasons.patch('serviceMonitor')),
  ),
  'metrics.port': number('metrics.port'),
  'metrics.tls': unneeded('with TLS enabled, the exporter uses it too'),
  serviceAccount: unneeded(reasons.NO_API),
  'networkPolicy.enabled': 'policy',
  'networkPolicy.allowExternal': 'openPolicy',
  // A synthetic key: the chart always admits Prometheus, as a release does.
  'implied.openMetrics': 'openMetrics',
  'networkPolicy.extraIngress': 'ingress',
  ...sameRule('networkPolicy.egressEnabled networkPolicy.extraEgress', unneeded(reasons.EGRESS)),
  extraObjects: impossible(reasons.OTHER_OBJECTS),
  customScripts: impossible(reasons.START),
  ingress: impossible('an Ingress cannot route the Redis protocol'),
};

const DEFAULTS = {
  'sentinel.masterName': 'mymaster',
  'sentinel.downAfterMilliseconds': 1500,
  'persistence.size': '8Gi',
  'tls.authClients': true,
  'networkPolicy.enabled': false,
  'networkPolicy.allowExternal': true,
  'implied.openMetrics': true,
};

/** Without Sentinel, the chart runs a single server unless `architecture` asks for replicas. */
function variant({ keys, defaults }: VersionRange, values: Tree): Variant | undefined {
  const { architecture } = values;
  if (architecture !== 'standalone' && hasSentinel(values)) return undefined;
  const isStandalone = (architecture ?? 'standalone') === 'standalone';
  const withoutSentinel = <T>(table: { readonly [key: string]: T }) =>
    Object.fromEntries(Object.entries(table).filter(([key]) => !key.startsWith('sentinel.')));
  return {
    name: isStandalone ? 'standalone' : 'without Sentinel',
    isStandalone,
    keys: {
      ...withoutSentinel(keys),
      'sentinel.enabled': 'sentinel',
      ...sameRule('sentinel auth.sentinel', ineffective('the chart runs no Sentinel')),
      ...ONLY_SERVICE,
      ...(isStandalone
        ? { replicaCount: ineffective('the chart runs no replicas') }
        : { 'implied.proxy': PROXY }),
    },
    defaults: { ...withoutSentinel(defaults), 'implied.proxy': true },
    renamed: [],
  };
}

export const CLOUDPIRATES_REDIS: Chart = {
  name: 'cloudpirates/redis',
  origin: /cloudpirates/i,
  family: 'redis',
  chart: 'redis',
  secretKey: 'redis-password',
  plainStatefulSet: 'always',
  hasCustomImages: false,
  policy: { admitsNamespace: true },
  distinctiveKeys: ['sentinel.masterName', 'config.content', 'auth.acl.existingSecret'],
  ranges: [
    {
      name: 'every version',
      since: 0,
      keys: KEYS,
      defaults: {
        ...DEFAULTS,
        'config.content': 'appendonly no\nsave 3600 1 300 100 60 10000',
      },
      variant,
    },
  ],
  renamed: [['-sentinel', '']],
};

export const CLOUDPIRATES_VALKEY: Chart = {
  name: 'cloudpirates/valkey',
  origin: /cloudpirates/i,
  family: 'valkey',
  chart: 'valkey',
  secretKey: 'password',
  plainStatefulSet: 'always',
  hasCustomImages: false,
  policy: { admitsNamespace: true },
  distinctiveKeys: ['sentinel.masterName', 'config.maxMemory', 'config.save'],
  ranges: [
    {
      name: 'every version',
      since: 0,
      keys: {
        ...KEYS,
        'config.maxMemory': directive('maxmemory'),
        'config.maxMemoryPolicy': directive('maxmemory-policy'),
        'config.save': directive('save'),
      },
      defaults: {
        ...DEFAULTS,
        'auth.existingSecretPasswordKey': 'password',
        'config.extraConfig': ['appendonly no'],
        'config.maxMemoryPolicy': 'allkeys-lru',
        'config.save': '900 1 300 10 60 10000',
      },
      variant,
    },
  ],
  renamed: [['-sentinel', '']],
};
