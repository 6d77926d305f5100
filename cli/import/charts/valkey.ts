import { isOn } from '../switch';
import { isEmpty, isTree, type Tree, valueAt } from '../tree';
import { METRICS } from './bitnami-metrics';
import { PROBES } from './bitnami-pod';
import { ONLY_SERVICE, PROXY, roleService } from './bitnami-sentinel';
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

// The official Valkey chart, valkey-io/valkey-helm. Its UPGRADE.md lists what 1.0 renamed.

const SENTINEL: Keys = {
  enabled: 'sentinel',
  masterSet: text('masterName'),
  downAfterMilliseconds: milliseconds('failover.downAfter'),
  failoverTimeout: milliseconds('failover.timeout'),
  parallelSyncs: number('sentinelConfig.sentinel parallel-syncs'),
  extraConfig: 'sentinelConf',
  ...sameRule('password existingSecret', 'sentinelPassword'),
  ...sameRule('port service.port', 'port'),
  ...underKey('resources', resources('resources.sentinel')),
  ...sameRule('passwordKey monitorUser', unneeded(reasons.OWN_USER)),
  'service.enabled': unneeded('the client Service also has the Sentinel port'),
  service: impossible(reasons.OUTSIDE_SENTINEL),
  ...sameRule(
    'replicas quorum persistence persistentVolumeClaimRetentionPolicy podLabels podAnnotations nodeSelector tolerations affinity topologySpreadConstraints podDisruptionBudget securityContext',
    unneeded("Sentinel runs in each member's pod, and the quorum is a majority of them"),
  ),
  ...sameRule(
    'preStopFailover preStopFailoverTimeoutSeconds startupTimeoutSeconds masterRecordRefreshSeconds initialTopologyWaitSeconds orphanCheckSeconds minReadySeconds restartFailoverWaitSeconds',
    unneeded(reasons.SCRIPTS),
  ),
  ...PROBES,
};

const HAPROXY: Keys = {
  'haproxy.enabled': PROXY,
  'haproxy.replicas': number('proxy.replicas'),
  ...underKey('haproxy.service', roleService('master')),
  'haproxy.service': impossible(reasons.patch('proxy.masterService')),
  ...underKey('haproxy.resources', resources('proxy.resources')),
  'haproxy.nodeSelector': stringMap('proxy.placement.nodeSelector'),
  'haproxy.tolerations': list('proxy.placement.tolerations'),
  haproxy: unneeded('the release manages this proxy setting'),
};

const monitor = (key: string): Keys =>
  underKey(key, {
    ...sameRule('labels extraLabels', stringMap('metrics.serviceMonitor.labels')),
    annotations: impossible(reasons.patch('serviceMonitor')),
  });

const EXPORTER: Keys = {
  ...METRICS,
  ...underKey('exporter', {
    'image.registry': 'exporterRegistry',
    'image.repository': 'exporterRepository',
    'image.tag': 'exporterTag',
    image: unneeded(reasons.EXPORTER),
    port: number('metrics.port'),
    args: 'exporterArguments',
    ...sameRule('extraEnv extraEnvs', 'exporterEnv'),
    extraVolumeMounts: list('metrics.volumeMounts'),
    extraExporterSecrets: impossible('mount the Secret with pod.volumes and metrics.volumeMounts'),
    command: impossible(reasons.patch('statefulSet')),
    ...underKey('resources', resources('resources.exporter')),
    ...sameRule(
      'securityContext tlsServerName',
      unneeded('the release manages this exporter setting'),
    ),
  }),
  ...sameRule('service.labels service.extraLabels', impossible(reasons.LABELS)),
  ...monitor('serviceMonitor'),
  ...monitor('podMonitor'),
  ...underKey('prometheusRule', {
    ...sameRule('labels extraLabels', stringMap('metrics.alerts.labels')),
    ...sameRule('annotations extraAnnotations', impossible(reasons.patch('alerts'))),
  }),
};

/** The keys of all versions. */
const SHARED: Keys = {
  'global.imageRegistry': text('imageRegistry'),
  ...sameRule('global.imagePullSecrets imagePullSecrets', 'pullSecrets'),
  'image.registry': 'imageRegistry',
  'image.repository': 'imageRepository',
  'image.tag': 'imageTag',
  'image.pullPolicy': text('pod.imagePullPolicy'),
  nameOverride: 'nameOverride',
  fullnameOverride: 'name',
  clusterDomain: unneeded('the members connect to each other by IP address'),
  commonLabels: stringMap('labels'),
  commonAnnotations: stringMap('annotations'),
  podLabels: stringMap('pod.labels'),
  podAnnotations: stringMap('pod.annotations'),
  ...sameRule('workloadAnnotations runtimeClassName', impossible(reasons.patch('statefulSet'))),
  serviceAccount: unneeded(reasons.NO_API),
  ...sameRule(
    'securityContext.runAsUser podSecurityContext.runAsUser',
    number('pod.securityContext.runAsUser'),
  ),
  ...sameRule(
    'podSecurityContext.runAsGroup podSecurityContext.fsGroup',
    number('pod.securityContext.runAsGroup'),
  ),
  ...sameRule('securityContext podSecurityContext', unneeded(reasons.RESTRICTED)),
  priorityClassName: text('placement.priorityClassName'),
  nodeSelector: stringMap('placement.nodeSelector'),
  tolerations: list('placement.tolerations'),
  affinity: 'affinity',
  topologySpreadConstraints: 'spread',
  ...underKey('resources', resources('resources.redis')),
  initResources: unneeded(reasons.NO_HELPER),
  ...PROBES,
  extraInitContainers: list('pod.initContainers'),
  extraContainers: list('pod.sidecars'),
  extraVolumes: list('pod.volumes'),
  extraVolumeMounts: list('pod.volumeMounts'),
  extraObjects: impossible(reasons.OTHER_OBJECTS),
  ...sameRule(
    'terminationGracePeriodSeconds replica.terminationGracePeriodSeconds',
    seconds('pod.terminationGracePeriod'),
  ),
  deploymentStrategy: unneeded(reasons.FIXED),
  podDisruptionBudget: unneeded(reasons.BUDGET),
  valkeyLogLevel: directive('loglevel'),
  'auth.enabled': 'auth',
  'auth.aclUsers': 'aclUserMap',
  'auth.aclConfig': 'aclFile',
  'auth.usersExistingSecret': 'aclSecret',
  'tls.enabled': switches('tls'),
  'tls.existingSecret': text('tls.fromSecret.secret'),
  'tls.serverPublicKey': text('tls.fromSecret.certificateKey'),
  'tls.serverKey': text('tls.fromSecret.privateKeyKey'),
  'tls.caPublicKey': text('tls.fromSecret.caKey'),
  'tls.dhParamKey': unneeded(
    'the servers use elliptic-curve key exchange, which needs no DH parameters',
  ),
  'tls.requireClientCertificate': 'tlsClients',
  ...sameRule(
    'networkPolicy.labels networkPolicy.annotations',
    impossible('set `labels` and `annotations`, which apply to every object'),
  ),
  ...underKey('metrics', EXPORTER),
  'service.port': 'port',
  'service.type': enumValue('services.client.type', reasons.OUTSIDE_SENTINEL),
  'service.annotations': stringMap('services.client.annotations'),
  'service.loadBalancerClass': text('services.client.loadBalancerClass'),
  'service.loadBalancerSourceRanges': list('services.client.loadBalancerSourceRanges'),
  service: impossible(reasons.patch('clientService')),
  'replica.enabled': 'architecture',
  'replica.replicationUser': unneeded(reasons.OWN_USER),
  'replica.disklessSync': unneeded(reasons.FIXED),
  'replica.minReplicasToWrite': directive('min-replicas-to-write'),
  'replica.minReplicasMaxLag': directive('min-replicas-max-lag'),
  ...underKey('replica.persistentVolumeClaimRetentionPolicy', {
    whenDeleted: enumValue('storage.persistentVolumeClaim.retentionWhenDeleted'),
    whenScaled: enumValue('storage.persistentVolumeClaim.retentionWhenScaled'),
  }),
  ...underKey('replica.service', roleService('replicas')),
  'replica.service.enabled': unneeded('the proxy always has a Service for reads'),
  'replica.service': impossible(reasons.patch('proxy.replicasService')),
  ...underKey('sentinel', SENTINEL),
  ...HAPROXY,
};

const CLAIM = 'storage.persistentVolumeClaim';
const HOST_PATH = dangerous(
  'the release does not use hostPath volumes, so it starts without this data',
);
const KEPT = unneeded('the PVCs are retained when the release is deleted');

const SINCE_1: Keys = {
  ...SHARED,
  'replica.replicas': 'members',
  extraConfig: 'redisConf',
  extraEnv: 'env',
  ...underKey('persistence', {
    enabled: 'persistence',
    size: text(`${CLAIM}.size`),
    storageClass: 'storageClass',
    accessModes: enumValues(`${CLAIM}.accessModes`),
    subPath: unneeded(reasons.PLACE),
    ...sameRule('labels annotations', impossible(reasons.patch('statefulSet'))),
    existingClaim: dangerous(reasons.OWN_CLAIMS),
    hostPath: HOST_PATH,
    keepOnUninstall: KEPT,
  }),
  'tls.volume': dangerous(
    'the release reads certificates from one Secret: set tls.fromSecret.secret',
  ),
  ...underKey('networkPolicy', {
    enabled: 'policy',
    allowExternal: 'openPolicy',
    ingressNSMatchLabels: 'clientNamespaces',
    ingressNSPodMatchLabels: 'clientPods',
    extraIngress: 'ingress',
    ...sameRule('allowExternalEgress extraEgress', unneeded(reasons.EGRESS)),
  }),
};

const BEFORE_1: Keys = {
  ...SHARED,
  'replica.replicas': 'replicas',
  ...underKey('replica.sentinel', SENTINEL),
  valkeyConfig: 'redisConf',
  env: 'env',
  replicaCount: unneeded("without replica.enabled, the chart's pods share no data"),
  ...underKey('dataStorage', {
    enabled: 'persistence',
    requestedSize: text(`${CLAIM}.size`),
    className: 'storageClass',
    accessModes: enumValues(`${CLAIM}.accessModes`),
    ...sameRule('subPath volumeName', unneeded(reasons.PLACE)),
    ...sameRule('labels annotations', impossible(reasons.patch('statefulSet'))),
    persistentVolumeClaimName: dangerous(reasons.OWN_CLAIMS),
    hostPath: HOST_PATH,
    keepPvc: KEPT,
  }),
  ...underKey('replica.persistence', {
    size: text(`${CLAIM}.size`),
    storageClass: 'storageClass',
    accessModes: enumValues(`${CLAIM}.accessModes`),
  }),
  ...sameRule(
    'extraValkeySecrets extraValkeyConfigs extraStorage',
    impossible('mount the files with pod.volumes and pod.volumeMounts'),
  ),
  extraSecretValkeyConfigs: dangerous(reasons.UNSEEN),
  'networkPolicy.ingress': 'ingress',
  'networkPolicy.egress': unneeded(reasons.EGRESS),
};

/** Synthetic keys for chart behavior that no value controls. */
const IMPLIED: Keys = {
  'implied.antiAffinity': 'antiAffinity',
  'implied.policy': 'policy',
  'implied.openMetrics': 'openMetrics',
};

const DEFAULTS = {
  'auth.enabled': false,
  'tls.serverPublicKey': 'server.crt',
  'tls.serverKey': 'server.key',
};

/** The chart's valkey.conf leaves persistence to the server. */
const SNAPSHOTS = 'appendonly no\nsave 3600 1 300 100 60 10000';

/** Marks these sections as having no effect, all for the same reason. */
function without(keys: Keys, sections: string, why: string): Keys {
  const names = sections.split(' ');
  const isKept = (key: string) => !names.some((name) => `${key}.`.startsWith(`${name}.`));
  return {
    ...Object.fromEntries(Object.entries(keys).filter(([key]) => isKept(key))),
    ...sameRule(sections, ineffective(why)),
  };
}

/** Before 1.0, any key creates a NetworkPolicy. One without rules rejects every client. */
function restrictsIngress(policy: unknown): boolean {
  if (!isTree(policy) || Object.keys(policy).length === 0) return false;
  return !isEmpty(policy.ingress) || isEmpty(policy.egress);
}

/** What the chart reads depends on its mode: standalone, replication, or Sentinel. */
function variantOf(range: VersionRange, values: Tree): Variant {
  const at = (key: string) => valueAt(values, key.split('.'));
  const isOld = range.since === 0;
  const lag = ineffective('replica.minReplicasToWrite is 0');
  const keys = {
    ...range.keys,
    ...IMPLIED,
    ...(Number(at('replica.minReplicasToWrite')) > 0 ? {} : { 'replica.minReplicasMaxLag': lag }),
  };
  const defaults = {
    ...range.defaults,
    ...(isOld ? { 'implied.policy': restrictsIngress(at('networkPolicy')) } : {}),
  };
  if (!isOn(at('replica.enabled')))
    return {
      name: 'standalone',
      isStandalone: true,
      keys: {
        ...without(keys, 'replica sentinel haproxy', 'replica.enabled is not true'),
        ...ONLY_SERVICE,
        'replica.enabled': 'architecture',
      },
      defaults: { ...defaults, [isOld ? 'dataStorage.enabled' : 'persistence.enabled']: false },
      renamed: [],
    };
  const replicated = isOld
    ? without(keys, 'dataStorage', 'with replicas, the chart reads replica.persistence')
    : keys;
  const shared = { ...defaults, 'implied.antiAffinity': 'soft' };
  const sentinel = isOld && isOn(at('replica.sentinel.enabled')) ? 'replica.sentinel' : 'sentinel';
  if (isOn(at(`${sentinel}.enabled`)))
    return {
      name: 'with Sentinel',
      keys: isOld
        ? without(
            replicated,
            sentinel === 'sentinel' ? 'replica.sentinel' : 'sentinel',
            `the chart reads ${sentinel}`,
          )
        : replicated,
      defaults: {
        ...shared,
        [`${sentinel}.masterSet`]: 'mymaster',
        [`${sentinel}.downAfterMilliseconds`]: 5000,
        // Sentinel always has its own password, which may come from a Secret.
        [`${sentinel}.password`]: true,
      },
      renamed: [
        ['-sentinel', ''],
        ['-haproxy', '-master', 'proxy'],
        ['-read', '-replicas', 'proxy'],
        ['-read', ''],
      ],
    };
  return {
    name: 'without Sentinel',
    keys: {
      ...without(replicated, 'replica.sentinel sentinel haproxy', 'Sentinel is not enabled'),
      ...ONLY_SERVICE,
      'implied.proxy': PROXY,
      'replica.enabled': dangerous(
        'the Service <name> pointed to the master, and now points to all members: send writes ' +
          'to <name>-master',
      ),
    },
    defaults: { ...shared, 'implied.proxy': true },
    renamed: [
      ['', '-master'],
      ['-read', '-replicas'],
    ],
  };
}

export const VALKEY: Chart = {
  name: 'valkey-io/valkey',
  origin: /valkey[-.]io|valkey-helm|(^|\s)valkey\/valkey(\s|$)/i,
  family: 'valkey',
  chart: 'valkey',
  secretSuffix: '-auth',
  secretKey: 'default-password',
  plainStatefulSet: 'replicated',
  hasCustomImages: false,
  policy: { needsNamespaceLabels: true },
  distinctiveKeys: ['sentinel.masterSet', 'replica', 'haproxy'],
  exclusiveKeys: [
    'dataStorage',
    'valkeyConfig',
    'valkeyLogLevel',
    'extraValkeySecrets',
    'extraValkeyConfigs',
    'auth.aclUsers',
    'auth.aclConfig',
    'auth.usersExistingSecret',
    'replica.enabled',
    'metrics.exporter',
    'persistence.keepOnUninstall',
    'tls.serverPublicKey',
    'tls.requireClientCertificate',
  ],
  ranges: [
    {
      name: '1 or newer',
      since: 1,
      server: 9,
      keys: SINCE_1,
      defaults: {
        ...DEFAULTS,
        extraConfig: SNAPSHOTS,
        'networkPolicy.enabled': false,
        'networkPolicy.allowExternal': true,
        'implied.openMetrics': true,
      },
      variant: variantOf,
    },
    {
      name: 'older than 1',
      since: 0,
      keys: BEFORE_1,
      defaults: { ...DEFAULTS, valkeyConfig: SNAPSHOTS },
      variant: variantOf,
    },
  ],
  renamed: [],
};
