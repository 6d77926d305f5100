// The Redis and Valkey charts of CloudPirates, which have almost the same keys.

import { isOn, isOnByDefault, type Tree, valueAt } from '../tree';
import type { Chart, Hosts, Mode, VersionRange } from './chart';
import * as common from './common';
import { METRICS, MONITOR_LABELS } from './metrics';
import {
  dangerous,
  directive,
  enumValue,
  enumValues,
  harmless,
  ignoreSections,
  type Keys,
  sameRule,
  text,
  underKey,
} from './rule';

const SENTINEL: Keys = {
  ...common.SENTINEL,
  masterName: text('masterName'),
  'config.loglevel': text('sentinelConfig.loglevel'),
  'config.announceHostnames': common.HOSTNAMES,
  monitorTarget: common.EXTERNAL_MASTER,
  'service.port': 'port',
  'service.type': common.EXTERNAL_ACCESS,
  service: common.NEEDS_PATCH,
  ...sameRule('discoveryTimeout redisShutdownWaitFailover preStop', common.DONE_BY_SCRIPTS),
  ...sameRule('masterService.enabled masterProxy.enabled', common.PROXY),
  ...common.serviceKeys('masterService', 'master'),
  ...common.serviceKeys('masterProxy', 'master'),
  ...sameRule(
    `masterService.checkInterval masterService.image masterService.resources masterService.verbose
     masterService.affinity masterProxy.image masterProxy.resources`,
    common.MANAGED,
  ),
};

const KEYS: Keys = {
  ...common.RELEASE,
  namespaceOverride: text('namespace'),
  'image.imagePullPolicy': text('pod.imagePullPolicy'),
  architecture: common.SELECTS_MODE,
  replicaCount: 'members',
  ...sameRule(
    'clusterReplicaCount cluster clusterInitJob service.clusterPort',
    harmless('the chart reads this only for Redis Cluster'),
  ),
  ...sameRule(
    `revisionHistoryLimit updateStrategy useDeployment auth.metrics tls.client config.mountPath
     metrics.tls common`,
    common.MANAGED,
  ),
  ipFamily: dangerous('set services.ipFamilies'),
  ...common.serviceKeys('service', 'client'),
  ...sameRule('service.targetPort tls.port', 'port'),
  'service.ipFamilies': enumValues('services.ipFamilies'),
  'service.ipFamilyPolicy': enumValue('services.ipFamilyPolicy'),
  ...common.AUTH,
  ...sameRule(
    'auth.acl.existingSecret auth.acl.existingSecretACLKey auth.acl.existingFilePath',
    dangerous('import cannot read these users: list them in auth.acl.users'),
  ),
  ...common.TLS,
  'config.content': 'redisConf',
  ...sameRule('extraConfig config.extraConfig', 'memberConf'),
  ...sameRule('config.existingConfigmap config.existingConfigmapKey', common.EXTERNAL_CONFIG),
  extraFlags: 'flags',
  pdb: common.DISRUPTION_BUDGET,
  ...underKey('persistence', {
    ...common.VOLUME,
    accessMode: common.ACCESS_MODES,
    mountPath: common.DATA_PATH,
  }),
  ...common.RETENTION,
  ...sameRule('volumePermissions initContainer', common.NO_SUCH_CONTAINER),
  ...common.POD,
  ...common.CONTAINER_SECURITY,
  terminationGracePeriodSeconds: common.GRACE_PERIOD,
  ...sameRule('extraEnvVars extraEnv', 'env'),
  extraPorts: common.NEEDS_PATCH,
  ...sameRule('externalMaster externalReplica', common.EXTERNAL_MASTER),
  ...underKey('sentinel', SENTINEL),
  ...METRICS,
  'metrics.serviceMonitor.selector': MONITOR_LABELS,
  'networkPolicy.enabled': 'policyEnabled',
  'networkPolicy.allowExternal': 'allowAnyClient',
  'networkPolicy.extraIngress': 'ingress',
  'networkPolicy.egressEnabled': common.NO_EGRESS,
  'networkPolicy.extraEgress': common.EGRESS,
  // The chart has no `implied` keys. They are made up, so that `DEFAULTS` can state what the chart
  // always does: `'implied.openMetrics': true` acts like a toggle that admits any scraper.
  'implied.openMetrics': 'allowAnyScraper',
  extraObjects: common.OTHER_OBJECTS,
  customScripts: common.CUSTOM_COMMAND,
  ingress: common.EXTERNAL_ACCESS,
};

const DEFAULTS = {
  'sentinel.masterName': 'mymaster',
  'auth.acl.enabled': false,
  'persistence.size': '8Gi',
  'persistentVolumeClaimRetentionPolicy.enabled': false,
  'tls.authClients': true,
  'tls.port': 6380,
  'networkPolicy.enabled': false,
  'networkPolicy.allowExternal': true,
  // The chart always admits Prometheus, as a release does.
  'implied.openMetrics': true,
  // This takes effect only with replicas and without Sentinel, where `selectMode` adds its rule.
  'implied.proxy': true,
};

/** The chart's defaults that import ignores if the values repeat them. */
const BOILERPLATE = {
  ...common.defaultUserIds(999),
  terminationGracePeriodSeconds: 30,
  downAfterMilliseconds: 1500,
  failoverTimeout: 15000,
};

const STANDALONE_HOSTS: Hosts = { '': 'anyServer', '-headless': 'anyServer' };
const SENTINEL_HOSTS: Hosts = {
  '': 'discovery',
  '-headless': 'headless',
  '-sentinel': 'discovery',
  '-master': 'optionalMaster',
};

/** The chart runs a single server unless `architecture` asks for replicas. */
function selectMode(range: VersionRange, values: Tree): Mode {
  const shared = { ...range, boilerplate: BOILERPLATE, hasSameStatefulSetName: true };
  if (values.architecture !== 'replication') {
    const keys = keysWithoutSentinel(range, 'sentinel auth.sentinel replicaCount');
    return { ...shared, name: 'standalone', keys, hosts: STANDALONE_HOSTS };
  }
  if (isOn(valueAt(values, 'sentinel.enabled')))
    return { ...shared, name: 'Sentinel', hosts: SENTINEL_HOSTS };
  // The chart's clients do not know Sentinel, so they need the proxy to find the master.
  const keys = {
    ...keysWithoutSentinel(range, 'sentinel auth.sentinel'),
    'implied.proxy': common.PROXY,
  };
  // The oldest range of each chart predates the Service <name>-master.
  const masterService: Hosts = range.since === '0' ? {} : { '-master': 'master' };
  const hosts: Hosts = { ...masterService, ...STANDALONE_HOSTS, '-0': 'masterPod' };
  return { ...shared, name: 'replication', keys, hosts };
}

/**
 * Without Sentinel, the keys of the chart's Service go to `services.master`, because its clients
 * expect a plain server. With replication, that Service selects all pods, not only the master.
 *
 * @param unreadSections the sections that the chart does not read, separated by spaces
 */
function keysWithoutSentinel(range: VersionRange, unreadSections: string): Keys {
  return {
    ...ignoreSections(range.keys, unreadSections, 'the chart does not run these pods'),
    ...common.serviceKeys('service', 'master'),
  };
}

export const CLOUDPIRATES_REDIS: Chart = {
  name: 'cloudpirates/redis',
  helmName: 'redis',
  publisher: /cloudpirates/i,
  newestMajor: 0,
  family: 'redis',
  secretKey: 'redis-password',
  policy: { admitsNamespace: true },
  ranges: [
    { since: '0.16.2', keys: KEYS, defaults: { ...DEFAULTS, 'implied.noSnapshots': '""' } },
    { since: '0.11', keys: KEYS, defaults: DEFAULTS },
    { since: '0', keys: KEYS, defaults: DEFAULTS },
  ],
  selectMode(range, values) {
    // Without a volume, the chart adds `save ""` to its configuration file, if it has one.
    const hasFile = isOnByDefault(valueAt(values, 'config.content'));
    if (!hasFile || isOnByDefault(valueAt(values, 'persistence.enabled')))
      return selectMode(range, values);
    const keys = { ...range.keys, 'implied.noSnapshots': directive('save') };
    return selectMode({ ...range, keys }, values);
  },
};

const VALKEY_KEYS: Keys = {
  ...KEYS,
  'config.maxMemory': directive('maxmemory'),
  'config.maxMemoryPolicy': directive('maxmemory-policy'),
  'config.save': directive('save'),
};

const VALKEY_DEFAULTS = {
  ...DEFAULTS,
  'auth.existingSecretPasswordKey': 'password',
  'config.maxMemoryPolicy': 'allkeys-lru',
  'config.save': '900 1 300 10 60 10000',
};

export const CLOUDPIRATES_VALKEY: Chart = {
  ...CLOUDPIRATES_REDIS,
  name: 'cloudpirates/valkey',
  helmName: 'valkey',
  family: 'valkey',
  secretKey: 'password',
  ranges: [
    { since: '0.9', keys: VALKEY_KEYS, defaults: VALKEY_DEFAULTS },
    { since: '0', keys: VALKEY_KEYS, defaults: VALKEY_DEFAULTS },
  ],
  selectMode(range, values) {
    if (valueAt(values, 'config.maxMemory')) return selectMode(range, values);
    const unreadRule = harmless('the chart reads this key only together with config.maxMemory');
    const keys = { ...range.keys, 'config.maxMemoryPolicy': unreadRule };
    return selectMode({ ...range, keys }, values);
  },
};
