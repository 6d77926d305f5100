// The official Valkey chart, valkey-io/valkey-helm. Its UPGRADE.md lists what 1.0 renamed.

import { isEmpty, isOn, isTree, type Tree, valueAt } from '../tree';
import type { Chart, Mode, VersionRange } from './chart';
import * as common from './common';
import { EXPORTER, METRICS, MONITOR_LABELS } from './metrics';
import {
  dangerous,
  directive,
  harmless,
  type Keys,
  list,
  sameRule,
  seconds,
  stringMap,
  text,
  underKey,
  withoutSections,
} from './rule';

const SENTINEL: Keys = {
  ...common.SENTINEL,
  masterSet: text('masterName'),
  extraConfig: 'sentinelConf',
  ...sameRule('password existingSecret', 'sentinelPassword'),
  'service.port': 'port',
  ...sameRule('passwordKey monitorUser service.enabled', common.FIXED),
  service: common.EXTERNAL,
  ...sameRule(
    `replicas quorum persistence persistentVolumeClaimRetentionPolicy podLabels podAnnotations
     nodeSelector tolerations affinity topologySpreadConstraints podDisruptionBudget
     securityContext`,
    harmless("Sentinel runs in each member's pod, and the quorum is a majority of them"),
  ),
  ...sameRule(
    `preStopFailover preStopFailoverTimeoutSeconds startupTimeoutSeconds masterRecordRefreshSeconds
     initialTopologyWaitSeconds orphanCheckSeconds minReadySeconds restartFailoverWaitSeconds`,
    common.SCRIPTS,
  ),
};

const MOUNT_FILES = dangerous('mount the files with pod.volumes');

const OWN_METRICS: Keys = {
  ...underKey('exporter', {
    ...EXPORTER,
    args: 'exporterArguments',
    ...sameRule('extraEnv extraEnvs', 'exporterEnv'),
    extraExporterSecrets: MOUNT_FILES,
    ...sameRule('securityContext tlsServerName', common.FIXED),
  }),
  ...sameRule(
    'service.labels service.extraLabels prometheusRule.annotations prometheusRule.extraAnnotations',
    common.LABELS,
  ),
  ...sameRule(
    'serviceMonitor.labels serviceMonitor.extraLabels podMonitor.labels podMonitor.extraLabels',
    MONITOR_LABELS,
  ),
  ...sameRule(
    'prometheusRule.labels prometheusRule.extraLabels',
    stringMap('metrics.alerts.labels'),
  ),
};

/** The keys of all versions. */
const SHARED: Keys = {
  ...common.RELEASE,
  imagePullSecrets: 'pullSecrets',
  ...common.POD,
  workloadAnnotations: common.PATCH,
  runtimeClassName: text('pod.runtimeClassName'),
  ...sameRule('securityContext.runAsUser podSecurityContext.runAsUser', common.RUN_AS_USER),
  'podSecurityContext.runAsGroup': common.RUN_AS_GROUP,
  securityContext: common.RESTRICTED,
  initResources: common.NO_HELPER,
  extraInitContainers: list('pod.initContainers'),
  extraContainers: list('pod.sidecars'),
  extraObjects: common.OTHER_OBJECTS,
  ...sameRule(
    'terminationGracePeriodSeconds replica.terminationGracePeriodSeconds',
    seconds('pod.terminationGracePeriod'),
  ),
  deploymentStrategy: common.FIXED,
  podDisruptionBudget: common.BUDGET,
  valkeyLogLevel: directive('loglevel'),
  'auth.enabled': 'auth',
  'auth.aclUsers': 'aclUserMap',
  'auth.aclConfig': 'aclFile',
  'auth.usersExistingSecret': 'aclSecret',
  ...underKey('tls', {
    enabled: common.TLS['tls.enabled'],
    existingSecret: text('tls.fromSecret.secret'),
    serverPublicKey: text('tls.fromSecret.certificateKey'),
    serverKey: text('tls.fromSecret.privateKeyKey'),
    caPublicKey: text('tls.fromSecret.caKey'),
    dhParamKey: common.DH_PARAMS,
    requireClientCertificate: 'tlsClients',
  }),
  ...sameRule('networkPolicy.labels networkPolicy.annotations', common.LABELS),
  ...METRICS,
  ...underKey('metrics', OWN_METRICS),
  ...common.service('service', 'client'),
  ...underKey('replica', {
    ...sameRule('enabled service.enabled', common.MODE),
    ...sameRule('replicationUser disklessSync', common.FIXED),
    minReplicasToWrite: directive('min-replicas-to-write'),
    minReplicasMaxLag: directive('min-replicas-max-lag'),
    ...common.RETENTION,
    ...common.service('service', 'replicas'),
  }),
  ...underKey('sentinel', SENTINEL),
  ...underKey('haproxy', common.HAPROXY),
  // Synthetic keys for behavior that no value controls.
  'implied.antiAffinity': 'antiAffinity',
  'implied.policy': 'policy',
  'implied.openMetrics': 'openMetrics',
};

const KEPT = harmless('the PVCs are retained when the release is deleted');

const SINCE_1: Keys = {
  ...SHARED,
  'replica.replicas': 'members',
  extraConfig: 'redisConf',
  extraEnv: 'env',
  ...underKey('persistence', {
    ...common.VOLUME,
    hostPath: common.OWN_VOLUMES,
    keepOnUninstall: KEPT,
  }),
  'tls.volume': dangerous('the release reads certificates from a Secret: set tls.fromSecret'),
  ...common.POLICY,
};

const BEFORE_1: Keys = {
  ...SHARED,
  'replica.replicas': 'replicas',
  ...underKey('replica.sentinel', SENTINEL),
  valkeyConfig: 'redisConf',
  env: 'env',
  replicaCount: harmless("without replica.enabled, the chart's pods share no data"),
  ...underKey('dataStorage', {
    enabled: 'persistence',
    requestedSize: common.SIZE,
    className: 'storageClass',
    accessModes: common.ACCESS_MODES,
    ...sameRule('subPath volumeName', common.DATA_PATH),
    ...sameRule('labels annotations', common.PATCH),
    ...sameRule('persistentVolumeClaimName hostPath', common.OWN_VOLUMES),
    keepPvc: KEPT,
  }),
  ...underKey('replica.persistence', {
    size: common.SIZE,
    storageClass: 'storageClass',
    accessModes: common.ACCESS_MODES,
  }),
  ...sameRule('extraValkeySecrets extraValkeyConfigs extraStorage', MOUNT_FILES),
  extraSecretValkeyConfigs: common.UNSEEN,
  'networkPolicy.ingress': 'ingress',
  'networkPolicy.egress': common.EGRESS,
};

const DEFAULTS = {
  'auth.enabled': false,
  'tls.serverPublicKey': 'server.crt',
  'tls.serverKey': 'server.key',
};

/** Before 1.0, any key creates a NetworkPolicy. One without rules rejects every client. */
function restrictsIngress(policy: unknown): boolean {
  return isTree(policy) && !isEmpty(policy) && (!isEmpty(policy.ingress) || isEmpty(policy.egress));
}

function selectMode(range: VersionRange, values: Tree): Mode {
  const isEnabled = (section: string) => isOn(valueAt(values, `${section}.enabled`));
  const omit = (keys: Keys, sections: string) =>
    withoutSections(keys, sections, 'the chart does not read this key in this mode');
  const isOld = range.since === '0';
  const defaults = {
    ...range.defaults,
    ...(isOld && { 'implied.policy': restrictsIngress(values.networkPolicy) }),
  };
  if (!isEnabled('replica'))
    return {
      ...range,
      name: 'standalone',
      keys: {
        ...omit(range.keys, 'replica sentinel haproxy'),
        ...common.service('service', 'master'),
      },
      defaults: { ...defaults, 'dataStorage.enabled': false, 'persistence.enabled': false },
      renamed: {},
    };
  let { keys } = range;
  if (isOld) keys = omit(keys, 'dataStorage');
  if (!isOn(valueAt(values, 'replica.minReplicasToWrite')))
    keys = omit(keys, 'replica.minReplicasMaxLag');
  const shared = { ...range, hasSameStatefulSet: true };
  const spread = { ...defaults, 'implied.antiAffinity': 'soft' };
  const [sentinel, other] =
    isOld && isEnabled('replica.sentinel')
      ? ['replica.sentinel', 'sentinel']
      : ['sentinel', 'replica.sentinel'];
  if (isEnabled(sentinel))
    return {
      ...shared,
      name: 'Sentinel',
      keys: isOld ? omit(keys, other) : keys,
      defaults: {
        ...spread,
        [`${sentinel}.masterSet`]: 'mymaster',
        [`${sentinel}.downAfterMilliseconds`]: 5000,
        // Sentinel always has its own password, which may come from a Secret.
        [`${sentinel}.password`]: true,
      },
      renamed: {
        '-sentinel': '',
        '-haproxy': '-master',
        '-read': isEnabled('haproxy') ? '-replicas' : '',
      },
    };
  return {
    ...shared,
    name: 'replication',
    keys: {
      ...omit(keys, 'replica.sentinel sentinel haproxy'),
      ...common.service('service', 'master'),
      'implied.proxy': common.PROXY,
      'replica.enabled': dangerous(
        'the Service <name> now points to all members: send writes to <name>-master',
      ),
    },
    defaults: { ...spread, 'implied.proxy': true },
    renamed: { '': '-master', '-read': '-replicas' },
  };
}

export const VALKEY: Chart = {
  name: 'valkey-io/valkey',
  helmName: 'valkey',
  origin: /valkey-helm|^valkey-io$/i,
  family: 'valkey',
  secretSuffix: '-auth',
  secretKey: 'default-password',
  policy: { needsNamespaceLabels: true },
  ranges: [
    {
      since: '1',
      keys: SINCE_1,
      defaults: {
        ...DEFAULTS,
        'networkPolicy.enabled': false,
        'networkPolicy.allowExternal': true,
        'implied.openMetrics': true,
      },
    },
    { since: '0', keys: BEFORE_1, defaults: DEFAULTS },
  ],
  selectMode,
};
