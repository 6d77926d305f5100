// The official Valkey chart, valkey-io/valkey-helm. Its UPGRADE.md lists what 1.0 renamed.

import { isEmpty, isNonZero, isOn, isOnByDefault, isTree, type Tree, valueAt } from '../tree';
import type { Chart, Hosts, Mode, VersionRange } from './chart';
import * as common from './common';
import { EXPORTER, METRICS, MONITOR_LABELS } from './metrics';
import {
  dangerous,
  directive,
  enumValue,
  harmless,
  ignoreSections,
  type Keys,
  list,
  sameRule,
  stringMap,
  text,
  underKey,
} from './rule';

const SENTINEL: Keys = {
  ...common.SENTINEL,
  masterSet: text('masterName'),
  extraConfig: 'sentinelConf',
  ...sameRule('password existingSecret', 'sentinelPassword'),
  'service.port': 'port',
  ...sameRule('passwordKey monitorUser service.enabled', common.MANAGED),
  service: common.EXTERNAL_ACCESS,
  ...sameRule(
    `replicas quorum persistence persistentVolumeClaimRetentionPolicy podLabels podAnnotations
     nodeSelector tolerations affinity topologySpreadConstraints podDisruptionBudget
     securityContext`,
    harmless("Sentinel runs in each member's pod, and the quorum is a majority of them"),
  ),
  ...sameRule(
    `preStopFailover preStopFailoverTimeoutSeconds startupTimeoutSeconds masterRecordRefreshSeconds
     initialTopologyWaitSeconds orphanCheckSeconds minReadySeconds restartFailoverWaitSeconds`,
    common.DONE_BY_SCRIPTS,
  ),
};

const MOUNT_FILES = dangerous('mount the files with pod.volumes');

/** The keys under `metrics` that Bitnami's chart does not have. */
const EXTRA_METRICS: Keys = {
  ...underKey('exporter', {
    ...EXPORTER,
    args: 'exporterArguments',
    ...sameRule('extraEnv extraEnvs', 'exporterEnv'),
    extraExporterSecrets: MOUNT_FILES,
    ...sameRule('securityContext tlsServerName', common.MANAGED),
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
  workloadAnnotations: common.NEEDS_PATCH,
  runtimeClassName: text('pod.runtimeClassName'),
  ...sameRule('securityContext.runAsUser podSecurityContext.runAsUser', common.RUN_AS_USER),
  'podSecurityContext.runAsGroup': common.RUN_AS_GROUP,
  securityContext: common.RESTRICTED,
  initResources: common.NO_SUCH_CONTAINER,
  extraInitContainers: list('pod.initContainers'),
  extraContainers: list('pod.sidecars'),
  extraObjects: common.OTHER_OBJECTS,
  ...sameRule(
    'terminationGracePeriodSeconds replica.terminationGracePeriodSeconds',
    common.GRACE_PERIOD,
  ),
  deploymentStrategy: common.MANAGED,
  podDisruptionBudget: common.DISRUPTION_BUDGET,
  valkeyLogLevel: directive('loglevel'),
  'auth.enabled': 'auth',
  'auth.aclUsers': 'aclUserMap',
  'auth.aclConfig': 'aclFile',
  'auth.usersExistingSecret': 'aclSecret',
  'tls.enabled': common.TLS['tls.enabled'],
  ...common.tlsSecretKeys('existingSecret', 'serverPublicKey', 'serverKey', 'caPublicKey'),
  'tls.dhParamKey': common.DH_PARAMS,
  'tls.requireClientCertificate': 'tlsRequireClientCert',
  ...sameRule('networkPolicy.labels networkPolicy.annotations', common.LABELS),
  ...METRICS,
  ...underKey('metrics', EXTRA_METRICS),
  ...common.serviceKeys('service', 'client'),
  ...underKey('replica', {
    ...sameRule('enabled service.enabled', common.SELECTS_MODE),
    ...sameRule('replicationUser disklessSync', common.MANAGED),
    minReplicasToWrite: directive('min-replicas-to-write'),
    minReplicasMaxLag: directive('min-replicas-max-lag'),
    ...common.RETENTION,
    ...common.serviceKeys('service', 'replicas'),
  }),
  ...underKey('sentinel', SENTINEL),
  ...underKey('haproxy', common.HAPROXY),
  // The chart has no `implied` keys. They are made up, so that a default can state what the chart
  // does without being asked: `'implied.antiAffinity': 'soft'` acts like a key with that value.
  'implied.antiAffinity': 'antiAffinity',
  'implied.policy': 'policyEnabled',
  'implied.openMetrics': 'allowAnyScraper',
};

const ALWAYS_RETAINED = harmless('the PVCs are retained when the release is deleted');

const KEYS_SINCE_1: Keys = {
  ...SHARED,
  'replica.replicas': 'members',
  extraConfig: 'redisConf',
  extraEnv: 'env',
  ...underKey('persistence', {
    ...common.VOLUME,
    hostPath: common.EXISTING_VOLUME,
    keepOnUninstall: ALWAYS_RETAINED,
  }),
  'tls.volume': 'tlsVolume',
  'replica.service.trafficDistribution': enumValue('services.replicas.trafficDistribution'),
  'haproxy.service.trafficDistribution': enumValue('services.master.trafficDistribution'),
  ...common.POLICY,
};

const KEYS_BEFORE_1: Keys = {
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
    ...common.CLAIM_METADATA,
    ...sameRule('persistentVolumeClaimName hostPath', common.EXISTING_VOLUME),
    keepPvc: ALWAYS_RETAINED,
  }),
  ...underKey('replica.persistence', {
    size: common.SIZE,
    storageClass: 'storageClass',
    accessModes: common.ACCESS_MODES,
  }),
  ...sameRule('extraValkeySecrets extraValkeyConfigs extraStorage', MOUNT_FILES),
  extraSecretValkeyConfigs: common.EXTERNAL_CONFIG,
  'networkPolicy.ingress': 'ingress',
  'networkPolicy.egress': common.EGRESS,
};

const DEFAULTS = {
  'auth.enabled': false,
  'tls.serverPublicKey': 'server.crt',
  'tls.serverKey': 'server.key',
};

function selectMode(range: VersionRange, values: Tree): Mode {
  const base = withoutUnreadUsers(withImpliedPolicy(range, values), values);
  if (!isEnabled(values, 'replica')) return standaloneMode(base);
  const replicated = withReplicas(base, values);
  // Before 1.0, Sentinel's section is `replica.sentinel` or `sentinel`. The first one wins.
  if (isBefore1(range) && isEnabled(values, 'replica.sentinel'))
    return sentinelMode(ignoreUnread(replicated, 'sentinel'), 'replica.sentinel', values);
  if (!isEnabled(values, 'sentinel')) return replicationMode(replicated, values);
  if (isBefore1(range))
    return sentinelMode(ignoreUnread(replicated, 'replica.sentinel'), 'sentinel', values);
  return sentinelMode(replicated, 'sentinel', values);
}

/** Whether a range is that of the chart's 0.x versions. */
function isBefore1({ since }: VersionRange): boolean {
  return since === '0';
}

function isEnabled(values: Tree, section: string): boolean {
  return isOn(valueAt(values, `${section}.enabled`));
}

/** @param sections the sections that the chart does not read, separated by spaces */
function ignoreUnread(range: VersionRange, sections: string): VersionRange {
  const reason = 'the chart does not read this key in this mode';
  return { ...range, keys: ignoreSections(range.keys, sections, reason) };
}

/** Unlike some other charts, this one loads no users while `auth.enabled` is off. */
function withoutUnreadUsers(range: VersionRange, values: Tree): VersionRange {
  if (isEnabled(values, 'auth')) return range;
  return ignoreUnread(range, 'auth.aclUsers auth.aclConfig auth.usersExistingSecret');
}

/** Before 1.0, there is no `networkPolicy.enabled`: any key in that section creates the policy. */
function withImpliedPolicy(range: VersionRange, values: Tree): VersionRange {
  if (!isBefore1(range)) return range;
  const defaults = { ...range.defaults, 'implied.policy': restrictsIngress(values.networkPolicy) };
  return { ...range, defaults };
}

/** A policy without any rules rejects every client. One with only egress rules rejects none. */
function restrictsIngress(policy: unknown): boolean {
  if (!isTree(policy) || isEmpty(policy)) return false;
  const hasOnlyEgress = isEmpty(policy.ingress) && !isEmpty(policy.egress);
  return !hasOnlyEgress;
}

/** The keys and defaults that both modes with replicas share. */
function withReplicas(range: VersionRange, values: Tree): VersionRange {
  let result = range;
  if (isBefore1(range)) result = ignoreUnread(result, 'dataStorage');
  if (!isNonZero(valueAt(values, 'replica.minReplicasToWrite')))
    result = ignoreUnread(result, 'replica.minReplicasMaxLag');
  return { ...result, defaults: { ...range.defaults, 'implied.antiAffinity': 'soft' } };
}

function standaloneMode(range: VersionRange): Mode {
  return {
    ...range,
    name: 'standalone',
    keys: {
      ...ignoreUnread(range, 'replica sentinel haproxy').keys,
      ...common.serviceKeys('service', 'master'),
    },
    defaults: { ...range.defaults, 'dataStorage.enabled': false, 'persistence.enabled': false },
    hosts: { '': 'anyServer' },
  };
}

/** @param section the path of Sentinel's section */
function sentinelMode(range: VersionRange, section: string, values: Tree): Mode {
  return {
    ...range,
    name: 'Sentinel',
    hasSameStatefulSetName: true,
    defaults: {
      ...range.defaults,
      [`${section}.masterSet`]: 'mymaster',
      [`${section}.downAfterMilliseconds`]: 5000,
      // Sentinel always has its own password, even if the values lack one. Import only checks that
      // this key is set, so `true` stands in for the password.
      [`${section}.password`]: true,
    },
    hosts: {
      '': 'discovery',
      '-headless': 'headless',
      ...unlessDisabled(values, `${section}.service`, { '-sentinel': 'discovery' }),
      '-haproxy': 'optionalMaster',
      ...unlessDisabled(values, 'replica.service', { '-read': 'reads' }),
    },
  };
}

/** The chart's clients do not know Sentinel, so they need the proxy to find the master. */
function replicationMode(range: VersionRange, values: Tree): Mode {
  return {
    ...range,
    name: 'replication',
    hasSameStatefulSetName: true,
    keys: {
      ...ignoreUnread(range, 'replica.sentinel sentinel haproxy').keys,
      ...common.serviceKeys('service', 'master'),
      'implied.proxy': common.PROXY,
      'replica.enabled': dangerous(
        'the Service <name> now leads only to Sentinel: send writes to <name>-master',
      ),
    },
    defaults: { ...range.defaults, 'implied.proxy': true },
    hosts: {
      '': 'master',
      ...unlessDisabled(values, 'replica.service', { '-read': 'reads' }),
      '-headless': 'anyServer',
      '-0': 'masterPod',
    },
  };
}

/** The host of a Service that is on by default; none if the values turn its section off. */
function unlessDisabled(values: Tree, section: string, host: Hosts): Hosts {
  return isOnByDefault(valueAt(values, `${section}.enabled`)) ? host : {};
}

export const VALKEY: Chart = {
  name: 'valkey-io/valkey',
  helmName: 'valkey',
  publisher: /valkey-helm|^valkey-io$/i,
  newestMajor: 1,
  family: 'valkey',
  secretSuffix: '-auth',
  secretKey: 'default-password',
  policy: { needsNamespaceLabels: true },
  ranges: [
    {
      since: '1',
      keys: KEYS_SINCE_1,
      defaults: {
        ...DEFAULTS,
        'networkPolicy.enabled': false,
        'networkPolicy.allowExternal': true,
        'implied.openMetrics': true,
      },
    },
    { since: '0', keys: KEYS_BEFORE_1, defaults: DEFAULTS },
  ],
  selectMode,
};
