import { isOn, type Tree, valueAt } from '../tree';
import type { Chart, Mode, VersionRange } from './chart';
import * as common from './common';
import { METRICS, MONITOR_LABELS } from './metrics';
import {
  dangerous,
  directive,
  enumValue,
  enumValues,
  harmless,
  type Keys,
  sameRule,
  seconds,
  text,
  underKey,
  withoutSections,
} from './rule';

const SENTINEL: Keys = {
  ...common.SENTINEL,
  masterName: text('masterName'),
  'config.loglevel': text('sentinelConfig.loglevel'),
  'config.announceHostnames': common.ADDRESSES,
  monitorTarget: common.NO_COPY,
  'service.port': 'port',
  'service.type': common.EXTERNAL,
  service: common.PATCH,
  ...sameRule('discoveryTimeout redisShutdownWaitFailover preStop', common.SCRIPTS),
  ...sameRule('masterService.enabled masterProxy.enabled', common.PROXY),
  ...common.service('masterService', 'master'),
  ...common.service('masterProxy', 'master'),
  ...sameRule(
    `masterService.checkInterval masterService.image masterService.resources masterService.verbose
     masterService.affinity masterProxy.image masterProxy.resources`,
    common.FIXED,
  ),
};

const KEYS: Keys = {
  ...common.RELEASE,
  namespaceOverride: text('namespace'),
  'image.imagePullPolicy': text('pod.imagePullPolicy'),
  architecture: common.MODE,
  replicaCount: 'members',
  ...sameRule(
    'clusterReplicaCount cluster clusterInitJob service.clusterPort',
    harmless('the chart reads this only for Redis Cluster'),
  ),
  ...sameRule(
    `revisionHistoryLimit updateStrategy useDeployment auth.metrics tls.client config.mountPath
     metrics.tls common`,
    common.FIXED,
  ),
  ipFamily: dangerous('set services.ipFamilies'),
  ...common.service('service', 'client'),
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
  ...sameRule('config.existingConfigmap config.existingConfigmapKey', common.UNSEEN),
  extraFlags: 'flags',
  pdb: common.BUDGET,
  ...underKey('persistence', {
    ...common.VOLUME,
    accessMode: common.ACCESS_MODES,
    mountPath: common.DATA_PATH,
  }),
  ...common.RETENTION,
  ...sameRule('volumePermissions initContainer', common.NO_HELPER),
  ...common.POD,
  ...common.CONTAINER_SECURITY,
  terminationGracePeriodSeconds: seconds('pod.terminationGracePeriod'),
  ...sameRule('extraEnvVars extraEnv', 'env'),
  extraPorts: common.PATCH,
  ...sameRule('externalMaster externalReplica', common.NO_COPY),
  ...underKey('sentinel', SENTINEL),
  ...METRICS,
  'metrics.serviceMonitor.selector': MONITOR_LABELS,
  'networkPolicy.enabled': 'policy',
  'networkPolicy.allowExternal': 'openPolicy',
  'networkPolicy.extraIngress': 'ingress',
  'networkPolicy.egressEnabled': common.NO_EGRESS,
  'networkPolicy.extraEgress': common.EGRESS,
  // A synthetic key: the chart always admits Prometheus, as a release does.
  'implied.openMetrics': 'openMetrics',
  extraObjects: common.OTHER_OBJECTS,
  customScripts: common.START,
  ingress: common.EXTERNAL,
};

const DEFAULTS = {
  'sentinel.masterName': 'mymaster',
  'auth.acl.enabled': false,
  'persistence.size': '8Gi',
  'persistentVolumeClaimRetentionPolicy.enabled': false,
  'tls.authClients': true,
  'networkPolicy.enabled': false,
  'networkPolicy.allowExternal': true,
  'implied.openMetrics': true,
  'implied.proxy': true,
};

const STOCK = {
  ...common.stockIds(999),
  terminationGracePeriodSeconds: 30,
  downAfterMilliseconds: 1500,
  failoverTimeout: 15000,
};

/** The chart runs a single server unless `architecture` asks for replicas. */
function selectMode(range: VersionRange, values: Tree): Mode {
  const isStandalone = values.architecture !== 'replication';
  const shared = { ...range, stock: STOCK, hasSameStatefulSet: true };
  if (!isStandalone && isOn(valueAt(values, 'sentinel.enabled')))
    return { ...shared, name: 'Sentinel', renamed: { '-sentinel': '' } };
  const unread = `sentinel auth.sentinel${isStandalone ? ' replicaCount' : ''}`;
  return {
    ...shared,
    name: isStandalone ? 'standalone' : 'replication',
    keys: {
      ...withoutSections(range.keys, unread, 'the chart does not run these pods'),
      ...common.service('service', 'master'),
      ...(!isStandalone && { 'implied.proxy': common.PROXY }),
    },
    renamed: {},
  };
}

export const CLOUDPIRATES_REDIS: Chart = {
  name: 'cloudpirates/redis',
  helmName: 'redis',
  origin: /cloudpirates/i,
  family: 'redis',
  secretKey: 'redis-password',
  policy: { admitsNamespace: true },
  ranges: [{ since: '0', keys: KEYS, defaults: DEFAULTS }],
  selectMode,
};

export const CLOUDPIRATES_VALKEY: Chart = {
  ...CLOUDPIRATES_REDIS,
  name: 'cloudpirates/valkey',
  helmName: 'valkey',
  family: 'valkey',
  secretKey: 'password',
  ranges: [
    {
      since: '0',
      keys: {
        ...KEYS,
        'config.maxMemory': directive('maxmemory'),
        'config.maxMemoryPolicy': directive('maxmemory-policy'),
        'config.save': directive('save'),
      },
      defaults: {
        ...DEFAULTS,
        'auth.existingSecretPasswordKey': 'password',
        'config.maxMemoryPolicy': 'allkeys-lru',
        'config.save': '900 1 300 10 60 10000',
      },
    },
  ],
  selectMode: (range, values) => {
    const policy = harmless('the chart reads this key only together with config.maxMemory');
    const unread = !valueAt(values, 'config.maxMemory') && { 'config.maxMemoryPolicy': policy };
    return selectMode({ ...range, keys: { ...range.keys, ...unread } }, values);
  },
};
